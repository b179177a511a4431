// canary - bugs planted on purpose, each of which a simulator must find: a checker that cannot see
// them checks nothing.
//
//     if (CANARY(STORE_SKIPS_FENCE)) return ERR_OK;
//
// Each breaks one promise at one place, and at most one is planted in a process. They exist where
// there is a sanitizer (the dev and tsan presets); everywhere else CANARY() is the constant false:
// what it guards is not compiled, and no option, file or message can plant one.
//
// To add one: a row here, its place in the product, the test that must find it and within how many
// seeds (tests/sim/test_simulate_canaries.c; the store's own: test_raft_sim.c, test_store_sim.c,
// test_store_cluster.c; those of real machines: test_year_planted.sh, by TROUPE_CANARY), a row
// in docs/dev/simulator.md or docs/dev/store.md.
#pragma once
#include "runtime/base/check.h"

#define CANARY_ROWS(ROW)                                                                           \
    ROW(DISK_ACKS_UNSYNCED, "disk-acks-unsynced", "a disk answers before it has synced")           \
    ROW(DISK_TRUSTS_TORN_TAILS, "disk-trusts-torn-tails", "a torn record passes for a whole one")  \
    ROW(LOG_TRUSTS_SHORT_FILES, "log-trusts-short-files", "a cut segment passes for a whole one")  \
    ROW(STORE_SKIPS_VERIFYING, "store-skips-verifying", "a damaged table is not looked for")       \
    ROW(START_IGNORES_RECORD, "start-ignores-record", "a missing data folder is a first start")    \
    ROW(RESET_ENTERS_MOUNTS, "reset-enters-mounts", "mounts behind a link stay, and are emptied")  \
    ROW(RAFT_OLD_TERM_COMMIT, "raft-old-term-commit",                                              \
        "copies of an older term's entry count (figure 8)")                                        \
    ROW(RAFT_LEARNER_COUNTS, "raft-learner-counts", "a learner's acknowledgement counts")          \
    ROW(RAFT_TWO_VOTERS, "raft-two-voters", "any change of members at any time")                   \
    ROW(RAFT_READ_WITHOUT_ROUND, "raft-read-without-round",                                        \
        "a leader answers reads on its own word")                                                  \
    ROW(RAFT_VOTE_DURING_LEASE, "raft-vote-during-lease",                                          \
        "votes are given whatever was promised to a leader")                                       \
    ROW(RAFT_LEASE_AFTER_TRANSFER, "raft-lease-after-transfer",                                    \
        "a leader keeps its lease while it hands over")                                            \
    ROW(STORE_SKIPS_FENCE, "store-skips-fence", "the write of a deposed leader is taken")          \
    ROW(STORE_PROMISES_LEASES_UNPROVEN, "store-promises-leases-unproven",                          \
        "a keep-alive is answered by who only believes to lead")                                   \
    ROW(STORE_FORGETS_LEASE_TIMES, "store-forgets-lease-times",                                    \
        "a new leader counts leases from its last time, not anew")                                 \
    ROW(STORE_TELLS_VOTES_EARLY, "store-tells-votes-early", "a vote is told before it is durable") \
    ROW(ROTATION_SKIPS_MASTERS, "rotation-skips-masters",                                          \
        "a new key is used before all masters accept it")                                          \
    ROW(RECOVERY_SKIPS_LOG, "recovery-skips-log", "a recovery keeps only what the database has")   \
    ROW(STORE_IGNORES_SUCCESSOR, "store-ignores-successor",                                        \
        "an old master serves on after it has met its successor")                                  \
    ROW(DISK_FORGETS_SUCCESSOR, "disk-forgets-successor", "a replaced master starts again")        \
    ROW(ADDRESS_IS_TAKEN_AT_ONCE, "address-is-taken-at-once",                                      \
        "a new leader does not wait for the end of the former owner's lease")                      \
    ROW(ADDRESS_OUTLASTS_PAUSE, "address-outlasts-pause",                                          \
        "an owner answers after a pause, before it has asked its store member")                    \
    ROW(ADDRESS_IS_NOT_ANNOUNCED, "address-is-not-announced", "a new owner sends no ARP")          \
    ROW(VERDICT_OUTLASTS_RESTORE, "verdict-outlasts-restore", "a restored verdict is trusted")     \
    ROW(REPLICA_RESUMES_UNASKED, "replica-resumes-unasked",                                        \
        "a primary goes on alone without its own write to the store")                              \
    ROW(REPLICA_OUTDATED_LEADS, "replica-outdated-leads", "an outdated copy takes over")           \
    ROW(REPLICA_WHOLE_TOO_EARLY, "replica-whole-too-early",                                        \
        "a copy counts as current before it is connected")                                         \
    ROW(REPLICA_FORGETS_FAILURE, "replica-forgets-failure", "a disk that has failed is trusted")   \
    ROW(REPLICA_FORGETS_POWER, "replica-forgets-power", "a copy that lost power is trusted")       \
    ROW(REPLICA_FORGETS_FLUSH, "replica-forgets-flush", "a copy that failed a flush is trusted")   \
    ROW(REPLICA_TRUSTS_IMAGE, "replica-trusts-image", "an older image of a disk is trusted")       \
    ROW(REPLICA_HIDES_DIFFERENCE, "replica-hides-difference", "copies that differ are synced")     \
    ROW(DOUBT_TRUSTS_STORE, "doubt-trusts-store", "a doubt ends with the restored primary")        \
    ROW(OPERATIONS_IGNORE_LOCKS, "operations-ignore-locks", "two operations work at once")         \
    ROW(MOVE_SKIPS_LAST_COPY, "move-skips-last-copy", "the copy made under writes is used")        \
    ROW(MOVE_KEEPS_FENCE, "move-keeps-fence", "a move that fails leaves its fence")                \
    ROW(UPGRADE_SKIPS_BACKUP, "upgrade-skips-backup", "an upgrade restarts without a backup")      \
    ROW(UPGRADE_LEAVES_TRIAL, "upgrade-leaves-trial", "a cancelled upgrade leaves its trial open") \
    ROW(UPGRADE_REPEATS_TRIAL, "upgrade-repeats-trial", "a repeated step begins another trial")    \
    ROW(BACKUP_SKIPS_UNLOCK, "backup-skips-unlock", "a cancelled backup runs no after-backup")     \
    ROW(RESTORE_SKIPS_OWNERS, "restore-skips-owners", "a restore that fails gives no owners back") \
    ROW(RESTORE_SKIPS_DATA, "restore-skips-data", "a claim is created before its data are there")  \
    ROW(WATCH_SKIPS_EVENT, "watch-skips-event", "a watch resumes one change too late")             \
    ROW(WATCH_REPEATS_EVENT, "watch-repeats-event", "a watch resumes one change too early")        \
    ROW(API_DENIES_OWN_WRITE, "api-denies-own-write",                                              \
        "a creation of unknown outcome finds itself and says AlreadyExists")                       \
    ROW(API_REPEATS_CREATION, "api-repeats-creation",                                              \
        "what was made unheard and deleted is made again")                                         \
    ROW(SCHEDULER_FORGETS_ASSUMED, "scheduler-forgets-assumed",                                    \
        "pods that are being bound take no room")                                                  \
    ROW(CONTROLLERS_FORGET_WRITES, "controllers-forget-writes",                                    \
        "a controller acts again on a cache without what it has just written")                     \
    ROW(TAKEOVER_SKIPS_CATCH_UP, "takeover-skips-catch-up",                                        \
        "a new leader acts on what its cache was before it took over")                             \
    ROW(DEPLOYMENT_IGNORES_MINIMUM, "deployment-ignores-minimum",                                  \
        "a rolling update takes old pods before new ones serve")                                   \
    ROW(STATEFULSET_FORCES_DELETIONS, "statefulset-forces-deletions",                              \
        "a pod whose node is silent is taken off the list, and made again")                        \
    ROW(ENDPOINTS_KEEP_LEAVING, "endpoints-keep-leaving",                                          \
        "a pod that leaves (its node is dead) is still sent to")                                   \
    ROW(GC_FORGETS_CHILDREN, "gc-forgets-children", "what a deleted object owned stays")           \
    ROW(GC_TAKES_LIVING, "gc-takes-living", "an owner that has changed since passes for gone")     \
    ROW(NODEIPAM_DOUBLES, "nodeipam-doubles", "two nodes are given one range")                     \
    ROW(KUBELET_RESTARTS_ADOPTED, "kubelet-restarts-adopted",                                      \
        "containers that ran before the kubelet are started anew")                                 \
    ROW(KUBELET_TRUSTS_STATUS, "kubelet-trusts-status",                                            \
        "a status that a restore has brought back is not written anew")                            \
    ROW(INFORMER_KEEPS_NEWER, "informer-keeps-newer",                                              \
        "a listing does not replace a cached object with a higher revision")                       \
    ROW(NODELIFE_IS_IMPATIENT, "nodelife-is-impatient",                                            \
        "a node is declared gone after half of the time")                                          \
    ROW(PROXY_KEEPS_DEAD, "proxy-keeps-dead", "rules keep endpoints that a slice has lost")        \
    ROW(JOB_COUNTS_AT_ONCE, "job-counts-at-once",                                                  \
        "a finished pod is counted while it still has its finalizer")                              \
    ROW(CRONJOB_TRUSTS_STATUS, "cronjob-trusts-status",                                            \
        "a time is due again until the status has it")
typedef enum {
    CANARY_NONE,
#define ROW(id, name, what) CANARY_##id,
    CANARY_ROWS(ROW)
#undef ROW
        CANARIES_LEN,
} canary_t;

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define CANARY_EXISTS
#define CANARY(id) (canary_planted == CANARY_##id)
extern canary_t canary_planted; // set before the first actor runs, by a test or by `troupe`
#else
#define CANARY(id) false
#endif

// False: this build has none. CANARY_NONE is planted everywhere.
bool canary_plant(canary_t canary) MUST_USE;
// False: this build has none of that name.
bool canary_plant_named(const char *name) MUST_USE;
const char *canary_name(canary_t canary);
const char *canary_what(canary_t canary);
