#include "runtime/actor/timeouts.h"
#include "runtime/actor/actor.h"

// Only the waits are shorter. Earlier detection would make mistakes frequent, and save little.
static const timeouts_t timeouts_fast = {.name = "fast",
                                         .node_silent_ms = 800,
                                         .node_unheard_ms = 1500,
                                         .node_restart_ms = 10000,
                                         .toleration_s = 1,
                                         .link_ms = 750,
                                         .connect_ms = 500};

const timeouts_t timeouts_standard = {.name = "standard",
                                      .node_silent_ms = 800,
                                      .node_unheard_ms = 1500,
                                      .node_restart_ms = 30000,
                                      .toleration_s = 300,
                                      .link_ms = 750,
                                      .connect_ms = 500};

// A node's timeout is longer than a link's, so that a node can connect again within it.
static const timeouts_t timeouts_patient = {.name = "patient",
                                            .node_silent_ms = 20000,
                                            .node_unheard_ms = 30000,
                                            .node_restart_ms = 120000,
                                            .toleration_s = 300,
                                            .link_ms = 10000,
                                            .connect_ms = 3000,
                                            .leader_pause_ms = 10000};

err_t timeouts_find(const char *name, const timeouts_t **ret_timeouts, why_t *why) {
    static const timeouts_t *const all[] = {&timeouts_fast, &timeouts_standard, &timeouts_patient};
    for (size_t i = 0; i < LENGTH_OF(all); i++) {
        if (!streq(all[i]->name, name)) continue;
        *ret_timeouts = all[i];
        return ERR_OK;
    }
    return why_set(why, ERR_INVALID, "unknown timeouts \"%.40s\": choose fast, standard or patient",
                   name);
}

const timeouts_t *actor_timeouts(const actor_t *me) {
    return directory_timeouts(actor_directory(me));
}
