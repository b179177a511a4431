// Files of the time zone database with any bytes.
#include "runtime/format/time_zone.h"

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    arena_t arena CLEANUP(arena_done) = {0};
    const time_zone_t *zone;
    why_t why;
    if (time_zone_parse(&arena, at, len, &zone, &why)) return 0;
    static const int64_t times_s[] = {-86400, 0, 1774746000, 4102444800};
    for (size_t i = 0; i < LENGTH_OF(times_s); i++) {
        time_parts_t parts = time_zone_parts(zone, times_s[i]);
        assert(parts.month >= 1 && parts.month <= 12 && parts.hour >= 0 && parts.hour < 24);
        time_zone_midnight_s(zone, parts.year, parts.month, parts.day);
    }
    return 0;
}
