// store_ops - what the verbs on the store share: options, whom to ask, questions, progress, and the
// words that numbers are shown in.
//
// A running store is asked as an administrator over the sockets of this machine (RUN/parts/*.sock,
// RUN/troupe.sock): the first behind which the store is known.
#pragma once
#include "actors/machine/topology/vars.h"
#include "actors/shared/command/client.h"
#include "runtime/format/human_bytes.h"
#include "store/offline.h"
#include "troupe/store.pb-c.h"

typedef struct {
    topology_vars_t vars;
    const char *socket;
    int64_t timeout_s, gap;
    bool yes, dry_run, witness, set_aside, help;
    bool is_quiet; // snapshot_save shows no progress
} store_ops_t;

extern const option_t store_online_options[], store_offline_options[], store_restore_options[];

// vars_complete; what the command line does not set is as at the last start on the data folder.
err_t store_vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) MUST_USE;

// ---- asking a store that runs -------------------------------------------------------------------
// To whoever knows `peer`, "store" or one member's address. ERR_UNAVAILABLE with what to do.
err_t store_connect_to(const store_ops_t *o, const char *peer, client_t **ret_client,
                       why_t *why) MUST_USE;
err_t store_connect(const store_ops_t *o, client_t **ret_client, why_t *why) MUST_USE;
err_t store_ask(client_t *client, arena_t *arena, const char *to, const ProtobufCMessage *request,
                const ProtobufCMessageDescriptor *reply_type, void **ret_reply,
                why_t *why) MUST_USE;

// Why this machine's member has no leader: "no leader: 1 of 3 members is up (missing: …)". The
// arena's; NULL: it has one, or does not answer. ret_lacks_majority, or NULL: are too few up?
const char *store_no_leader(const store_ops_t *o, arena_t *arena, bool *ret_lacks_majority);
// Asks this machine's member, or else reads DATA/store. 0: the first configuration is in force.
size_t store_count_voters(const store_ops_t *o, arena_t *arena);

// ---- a data folder ------------------------------------------------------------------------------
// DATA/store, or the folder that was named, which may also be the data folder above it. The
// arena's.
const char *store_dir(arena_t *arena, const store_ops_t *o, const char *named);

// Describes a new cluster of this machine's member alone in `dir`, with a random id.
offline_anew_t store_anew(const store_ops_t *o, const char *dir);

// Returns true, and the message in `why`, if a successor cluster has stopped this machine's member.
bool store_is_replaced(const topology_vars_t *vars, why_t *why);
// Returns true, with the reason and the next step, if DATA/store is marked as damaged.
bool store_is_damaged(const topology_vars_t *vars, why_t *why);

// The next steps after a recovery or a restore.
#define STORE_NEW_CLUSTER                                                                   \
    "Start it with `sudo troupe up -d`. Each other master then joins it with `sudo troupe " \
    "store\nrebuild` and `sudo troupe up -d`.\n"

// ---- talking with people ------------------------------------------------------------------------
// Prints what will happen and asks; a dry run ends here. ERR_CANCELLED: nothing is to be done.
err_t store_confirm(const store_ops_t *o, const char *what, why_t *why) MUST_USE;
// Returns the result of a verb that has ended with `err`. A dry run that has reached
// store_confirm is a success.
err_t store_result(const store_ops_t *o, err_t err, const why_t *why) MUST_USE;
extern const progress_t store_progress; // one line on a terminal; nothing elsewhere
void store_progress_end(void);
// Members as the leader knows them.
void store_print_peers(arena_t *arena, Store__PeerStatus *const *peers, size_t len,
                       const char *leader);
