// suspect - marks the stored object that a thread works on, and lists those that are set aside.
//
//     SUSPECT_MARK(suspect_of("proxy", &service_kind, &service->base));
//
// A crash or a busy hang between a mark and the end of its block is reported to the parent process
// (runtime/process/crash_report.h). After two reports the parent starts the process with the object
// in the list below. Code with a mark must then leave out that state of the object, without
// taking it for deleted and without opening what it protects (docs/dev/set-aside.md).
//
// A suspect is printed as one line; "-" stands for an empty word:
//
//     BY UID STATE KIND NAMESPACE NAME
//
// STATE is a checksum of the object without its status, because a node that hangs changes the
// status of its pods, Services and Ingresses. A mark without the object has the revision there.
#pragma once
#include "runtime/api/kinds.h"

enum { SUSPECT_LINE_MAX = 512 };

// The texts are borrowed.
typedef struct {
    const char *by; // a role or a controller; NULL: nothing is marked
    const char *kind, *namespace_, *name, *uid;
    int64_t revision;
    const ProtobufCMessage *object; // may be NULL
} suspect_t;

suspect_t suspect_of(const char *by, const kind_t *kind, const ProtobufCMessage *object);
// Cuts a long line, and adds no newline. It is async-signal-safe.
void suspect_print(const suspect_t *suspect, char line[static SUSPECT_LINE_MAX]);

// ---- marks --------------------------------------------------------------------------------------
typedef struct suspect_mark {
    suspect_t suspect;
    const struct suspect_mark *outer;
    uint64_t number;
} suspect_mark_t;

// The innermost mark of a thread. The watchdog reads it from another thread.
typedef struct {
    const suspect_mark_t *_Atomic mark;
    _Atomic uint64_t number; // of that mark; 0: there is none
    uint64_t count;
    // For `troupectl chaos`: it is called at each mark of this thread.
    void (*trap)(void *arg, const suspect_t *suspect);
    void *trap_arg;
} suspect_thread_t;
extern thread_local suspect_thread_t suspect_thread;

#define SUSPECT_MARK(of)                                                    \
    CLEANUP(suspect_leave) suspect_mark_t suspect_mark = {.suspect = (of)}; \
    suspect_enter(&suspect_mark)
void suspect_enter(suspect_mark_t *mark);
void suspect_leave(const suspect_mark_t *mark);

// ---- the objects that are set aside in this process ---------------------------------------------
typedef struct {
    suspect_t suspect;      // its revision is the STATE of the line
    _Atomic bool is_active; // an actor has left it out, and it has not changed since
} suspect_entry_t;

// Replaces the list by `lines`, which may be NULL. Call it only while no actor runs.
void suspect_load_list(const char *lines);
suspect_entry_t *suspect_list(size_t *ret_len);
// Returns true if the caller must leave the object out, and makes its entry active.
bool suspect_leave_out(suspect_t suspect);
// Makes the entries inactive that fit `was` but not `is`, which is zero for a deleted object.
void suspect_note_change(suspect_t was, suspect_t is);
