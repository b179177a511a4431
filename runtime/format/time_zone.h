// time_zone - what the clocks of a place show: reads the system's time zone database by the names
// that people use ("Europe/Berlin"). The C library knows one zone for the whole process; a cluster
// has a zone for each schedule.
//
//     const time_zone_t *zone;
//     if (time_zone_load(arena, "Asia/Tokyo", &zone, &why)) …
//     int64_t shown_s = unix_s + time_zone_offset_s(zone, unix_s);
//
// The database is in $ZONEINFO or /usr/share/zoneinfo, as files of RFC 8536.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include <stdint.h>

typedef struct time_zone time_zone_t;
// "" and "UTC" give NULL, which is UTC. ERR_NOT_FOUND with Go's text: "unknown time zone X".
err_t time_zone_load(arena_t *arena, const char *name, const time_zone_t **ret_zone,
                     why_t *why) MUST_USE;
// The same from the bytes of a file. ERR_MALFORMED. `bytes` may go afterwards.
err_t time_zone_parse(arena_t *arena, const void *bytes, size_t len, const time_zone_t **ret_zone,
                      why_t *why) MUST_USE;

// Seconds to add to UTC at this moment.
int32_t time_zone_offset_s(const time_zone_t *zone, int64_t unix_s);

// A moment as the clocks there show it.
typedef struct {
    int year, month, day;     // month, day: from 1
    int hour, minute, second; // no leap seconds
    int weekday;              // 0: Sunday
} time_parts_t;
time_parts_t time_zone_parts(const time_zone_t *zone, int64_t unix_s);
// When the clocks there show midnight of this day, or would: some days begin later. Months past 12
// and days past the month's last count on.
int64_t time_zone_midnight_s(const time_zone_t *zone, int year, int month, int day);
