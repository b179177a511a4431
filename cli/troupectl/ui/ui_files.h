// ui_files - the files of cli/troupectl/ui/page, which are part of the program.
#pragma once
#include "runtime/base/bytes.h"

// Returns the file for a URL's path and sets its media type. `at` NULL: there is no such file.
bytes_t ui_file(const char *path, const char **ret_type);
