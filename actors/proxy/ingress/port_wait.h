// port_wait - decides when the ingress may take ports that another program had. Pure.
//
// A web server of the machine frees its ports while it restarts or is upgraded. If HAProxy took
// them then, that server could not start again. After a boot it may start later than Troupe. A
// file in the data folder marks the ports, so the wait outlasts both, and an administrator can end
// it.
#pragma once
#include <stdint.h>

#define PORT_WAIT_FILE "ingress-port-taken" // in the data folder

enum {
    PORT_WAIT_FREE_MS = 10 * 60 * 1000,
    PORT_WAIT_TAKEN_MS = 500, // a killed HAProxy has its ports for a moment
};

typedef struct {
    bool is_known, is_taken;
    int64_t since_ms; // when `is_taken` last changed
} port_wait_t;

typedef struct {
    int64_t now_ms;
    bool is_taken;  // a program other than the ingress listens on a port
    bool is_marked; // the file exists
} port_wait_view_t;

typedef enum {
    PORT_WAIT_START, // delete the file, and start HAProxy
    PORT_WAIT_TAKEN,
    PORT_WAIT_MARK, // taken; create the file
    PORT_WAIT_KEEP_FREE,
} port_wait_action_t;

port_wait_action_t port_wait_step(port_wait_t *self, port_wait_view_t view);
