#include "runtime/process/trim.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <malloc.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

void trim_set_kept_bytes(int bytes) {
    mallopt(M_TRIM_THRESHOLD, bytes);
    mallopt(M_MMAP_THRESHOLD, bytes);
    mallopt(M_TOP_PAD, bytes); // above the threshold all but this goes back
}

bool trim_is_quiet(trim_t *t, int64_t now_ms, int64_t cpu_ms) {
    int64_t past_ms = now_ms - t->looked_ms, busy_ms = cpu_ms - t->cpu_ms;
    if (past_ms < TRIM_LOOK_MS) return false;
    bool is_first = !t->looked_ms;
    t->looked_ms = now_ms;
    t->cpu_ms = cpu_ms;
    if (is_first || now_ms < t->due_ms || busy_ms * 100 > past_ms * TRIM_CPU_MAX_PERCENT)
        return false;
    t->due_ms = now_ms + TRIM_PAUSE_MS;
    return true;
}

bool trim_is_worthwhile(trim_t *t, uint64_t spare_bytes) {
    if (spare_bytes < t->stuck_bytes) t->stuck_bytes = spare_bytes;
    return spare_bytes > t->stuck_bytes + TRIM_SPARE_MIN;
}

static int64_t process_cpu_ms(void) {
    struct timespec at;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &at);
    return at.tv_sec * 1000 + at.tv_nsec / 1000000;
}

// Resident pages but those of files. 0: unknown.
static uint64_t private_bytes(void) {
    long total, resident, shared;
    char text[128];
    fs_read_start("/proc/self/statm", text, sizeof text);
    int fields = sscanf(text, "%ld %ld %ld", &total, &resident, &shared);
    return fields == 3 ? (uint64_t)(resident - shared) * (uint64_t)sysconf(_SC_PAGESIZE) : 0;
}

static uint64_t spare_bytes(void) {
    struct mallinfo2 heap = mallinfo2();
    uint64_t resident = private_bytes(), used = heap.uordblks + heap.hblkhd;
    return resident > used ? resident - used : 0;
}

void trim_look(trim_t *t) {
    if (!trim_is_quiet(t, clock_monotonic_ms(), process_cpu_ms())) return;
    if (!trim_is_worthwhile(t, spare_bytes())) return;
    malloc_trim(0);
    t->stuck_bytes = spare_bytes();
}
