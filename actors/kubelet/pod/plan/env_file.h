// env_file - reads the files that fileKeyRef names (KEP-3721). Pure.
//
//     # a comment
//     NAME='a value, which may have
//     several lines'  # a comment
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/why.h"

// Finds the first value of the key; it is a part of `file`, and empty if the key is missing. Lines
// after that one are not read. ERR_INVALID: the why names the line, and quotes nothing of it.
err_t env_file_find(bytes_t file, const char *key, bytes_t *ret_value, why_t *why) MUST_USE;
