// clock - the three clocks of the machine. Only shells read them; cores are told the time.
#pragma once
#include "runtime/base/check.h"

int64_t clock_monotonic_ms(void);
int64_t clock_monotonic_us(void);
int64_t clock_boottime_ms(void); // goes on while the machine sleeps: for leases
int64_t clock_wall_ms(void);     // since 1970, UTC: for people and API objects
int64_t clock_wall_us(void);
