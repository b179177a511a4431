// cron - schedules such as "*/5 8-17 * * mon-fri" or "@daily", read as Kubernetes reads them (the
// parser of robfig/cron, with its texts), and the times that they name.
//
//     cron_t cron;
//     if (cron_parse(arena, "0 3 * * *", &cron, &why)) …
//     cron.zone = zone;                        // NULL: UTC
//     int64_t next_s = cron_next_s(&cron, now_s);
//
// A time that the clocks of the zone skip in spring is left out; one that they show twice in autumn
// is named twice.
#pragma once
#include "runtime/format/time_zone.h"

typedef struct {
    // Bit n: the value n is named. Both days are asked where one of them is "*", else one of them
    // is enough.
    uint64_t minutes, hours, days, months, weekdays;
    bool any_day, any_weekday;
    int64_t every_s; // "@every 90m": so long after the last time; 0: the fields above
    const time_zone_t *zone;
} cron_t;

// ERR_INVALID with Kubernetes' text. A prefix "TZ=Europe/Berlin " sets the zone, which lives in
// the arena.
err_t cron_parse(arena_t *arena, const char *text, cron_t *ret_cron, why_t *why) MUST_USE;
// The first time after this one. CRON_NEVER: none within five years ("0 0 30 2 *").
#define CRON_NEVER INT64_MAX
int64_t cron_next_s(const cron_t *cron, int64_t after_s);
