// log_copy - appends the lines of log.h to a file, besides writing them to standard error.
#pragma once

// Applies to this process and to those that it starts later. Call it before threads are started.
void log_copy_to(const char *path);
const char *log_copy_path(void); // NULL: there is no copy
