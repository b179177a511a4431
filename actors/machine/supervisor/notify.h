// notify - tells the service manager how we are (sd_notify(3)'s datagrams); a no-op without one.
#pragma once
#include "runtime/base/check.h"

// Takes NOTIFY_SOCKET out of the environment, so that no child speaks in our name.
void notify_init(void);
// "READY=1\nSTATUS=…". Its queue may be full: after so long the word is lost.
enum { NOTIFY_WAIT_MS = 1000 };
void notify_send(const char *state);
// How often the service manager wants to hear that we are alive (half its limit); 0: never.
int64_t notify_watchdog_ms(void);
void notify_alive(void); // never waits: where there is no room others of its kind lie already

#define NOTIFY_FAILED  "failed: " // begins the status of a start that has failed
#define NOTIFY_SERVING "serving" // the status once commands and pods work on this machine
