// Cron schedules of any text. The times that one names increase.
#include "runtime/format/cron.h"

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    arena_t arena CLEANUP(arena_done) = {0};
    cron_t cron;
    why_t why;
    if (cron_parse(&arena, arena_strndup(&arena, (const char *)at, len), &cron, &why)) return 0;
    int64_t time_s = 1774746000; // 2026-03-29, when clocks in Europe skip an hour
    for (int i = 0; i < 3 && time_s != CRON_NEVER; i++) {
        int64_t next_s = cron_next_s(&cron, time_s);
        assert(next_s > time_s);
        time_s = next_s;
    }
    return 0;
}
