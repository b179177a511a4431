// dev_record - stores the options of a named cluster in its folder, for its next start.
//
//     {"containers":true,"controllers":true,"masters":1,"nodes":3,"port":41877,
//      "host":1,"mounts":["/home/user/shop"],"localPorts":["5001"]}
#pragma once
#include "cli/dev/dev_cluster.h"
#include "runtime/io/options.h"

typedef struct {
    dev_shape_t shape;
    int64_t port;
    int64_t host;                // see dev_cluster_t; 0: none
    words_t mounts, local_ports; // as on the command line
} dev_record_t;

err_t dev_record_write(const dev_cluster_t *c, const dev_options_t *options, why_t *why) MUST_USE;
bool dev_record_exists(const char *folder);
// The texts are in the arena. Call dev_record_done also after an error.
err_t dev_record_read(arena_t *arena, const char *folder, dev_record_t *ret_record,
                      why_t *why) MUST_USE;
void dev_record_done(dev_record_t *record);
// Fails if a master or a machine has lost its data folder: its start would found a new cluster.
err_t dev_record_check_data(arena_t *arena, const char *folder, const dev_record_t *record,
                            why_t *why) MUST_USE;
