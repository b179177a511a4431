// program_log - adds the lines that the explored program prints to the story of its run.
#pragma once
#include "cli/dev/explore/run_record.h"

typedef struct {
    const char *path; // NULL: its output is not kept
    int64_t offset;   // of the first line that was not read; set it to 0 for a new file
    size_t lines;     // so far
} program_log_t;

// Adds the complete lines that are new. It cuts long ones, and stops after some thousand.
void program_log_read(program_log_t *log, run_record_t *run, size_t step);
