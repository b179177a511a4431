// replica_plan - decides what a node does next with its copy of a replicated volume. Pure.
//
//     second:   REBUILD ─► UP ─► CONNECT ─ ─ asked to take over ─► DISCONNECT ─► write ─┐
//     primary:  CREATE ──► UP ─► write ─► PROMOTE ◄─────────────────────────────────────┘
//               PROMOTE ─► MOUNT ─► CONNECT ─► both are equal ─► write: whole
//               the peer is lost, and DRBD holds all writes ─► write: not whole ─► RESUME ─►
//               CONNECT
//     deposed:  EVICT ─► UNMOUNT ─► DOWN, and then as a second copy
//     a second copy after a power cut: write: a new term, not whole ─► UP ─► a full sync
//     a comparison: write ─► COMPARE ─┬─► write: compared
//                                     └─► marks ─► DISCONNECT ─► write: different ─► RESUME
//
// A cache may be old, and an earlier write may still be on its way. So each step that could lose
// data follows a write of this node directly. That write makes all earlier ones fail.
#pragma once
#include "actors/shared/volumes/verdict.h"
#include "troupe/replicas.pb-c.h"

typedef Replicas__Order__Step replica_step_t;
#define REPLICA_STEP(name)       REPLICAS__ORDER__STEP__##name
#define REPLICA_CONNECTION(name) REPLICAS__DEVICE__CONNECTION__##name
#define REPLICA_DISK(name)       REPLICAS__DEVICE__DISK__##name

enum { REPLICA_PROBLEM_BYTES = 300 };

// All zero at the start of a kubelet. Only the functions below change it.
typedef struct {
    int64_t granted_epoch;   // set by this node's write; one step uses it up
    int64_t files_bytes;     // the file system is known to have this size
    int64_t comparison;      // the verdict's, if it has begun and the connection has lasted since
    int64_t last_comparison; // the last one that has begun
    int64_t read_bytes;      // the device's counter at the last reading
    int64_t compared_bytes;  // its growth since the last comparison began
    uint32_t resting;        // a bit for each step that is in back-off
    unsigned connects;       // since the last connection, in one term
    int64_t connects_term;
    unsigned breaks;             // connections lost in that term since the copies were last equal
    unsigned pause_polls;        // until the next connection
    unsigned stamp_polls;        // until the next stamp
    unsigned broken_comparisons; // since one has ended
    unsigned compare_polls;      // until the next comparison
    replica_step_t device_step, files_step; // in progress
    replica_step_t failed_step;
    char problem[REPLICA_PROBLEM_BYTES]; // why `failed_step` has failed
    bool is_writing, write_has_failed, was_connected, was_comparing;
} replica_memory_t;

typedef struct {
    const char *node;
    const Replicas__Facts *facts; // read after the last step
    const replica_memory_t *memory;
    const verdict_t *verdict; // NULL: not known, or `is_gone`
    int64_t revision;         // the latest known one of the store
    const char *volume_uid;
    int64_t bytes;       // that the volume asks for
    const char *address; // this node's address; "": not known yet
    bool is_tunnelled, has_secret;
    bool is_gone;    // the API has no such volume
    bool is_ending;  // it is deleted
    bool keeps_data; // its reclaim policy is Retain
    bool is_leaving; // the node shuts down
    bool is_stalled; // its disk has completed no request for a long time
    bool is_busy;    // the node compares another volume
    int64_t now_wall_s;
} replica_view_t;

typedef struct {
    bool writes;
    verdict_t next;      // with `writes`
    replica_step_t step; // else; with the next three
    Replicas__Record record;
    Replicas__Link link;
    int64_t comparison;   // with COMPARE
    bool is_current;      // the copy has all writes
    bool may_lack_writes; // it has lost power as a second copy
} replica_plan_t;

replica_plan_t replica_plan(const replica_view_t *view);
bool replica_step_touches_files(replica_step_t step);
bool replica_disk_is_lost(Replicas__Device__Disk disk);
// Returns true if the device's own disk has failed a write or a flush.
bool replica_device_has_failed(const Replicas__Device *device);
// Returns true if the copy's device is gone without a flush after its last connection. A second
// copy may then lack writes that it has answered, and any copy may be an older image.
bool replica_has_lost_power(const Replicas__Facts *facts);
// Clears the fields that the device's connection has outdated. Returns true if the record has
// changed. Both may be NULL.
bool replica_record_note_connection(Replicas__Record *record, const Replicas__Device *device);
// Returns true if another node has the same data, or later ones. The record may be NULL.
bool replica_record_is_spare(const Replicas__Record *record, const char *node);

// Call it for each plan, also for an empty one.
void replica_memory_begin(replica_memory_t *m, const replica_plan_t *plan);
void replica_memory_end_write(replica_memory_t *m, int64_t epoch); // 0: it has failed, or may have
// `problem` NULL: the step has worked; "": it has failed for a passing cause.
void replica_memory_end_step(replica_memory_t *m, replica_step_t step, const char *problem,
                             int64_t bytes);
void replica_memory_read(replica_memory_t *m, const Replicas__Facts *facts);
void replica_memory_end_rest(replica_memory_t *m);
void replica_memory_poll(replica_memory_t *m); // every 30 s
