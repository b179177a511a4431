// disk_health - finds out whether a file system still takes writes, without writing to it.
#pragma once
#include <stdbool.h>

// Returns true if the folder's file system is read-only, or has stopped after an error.
bool disk_refuses_writes(const char *folder);
