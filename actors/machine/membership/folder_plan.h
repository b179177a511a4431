// folder_plan - what changes in a machine's folder of certificates, so that it says the same as the
// cluster's Machine objects.
//
//     on a master     all machines
//     on the others   masters and witnesses: the machines that they connect to
//
// A file that this program has written or confirmed is *kept*: it goes when its object is gone. Any
// other file was written by `troupe init`, `troupe join` or a person. It stays, and a master that
// the cluster does not know yet creates the objects for these files, its own one last. So a crash
// in between leaves nothing out.
//
// A file with `moved_from` has a newer address than its object. It stays while the object has the
// old address. The machine's own file stays until the object has the new one, and a master writes
// that into the object.
//
// The machine's own file is never removed. Without any Machine object nothing is removed: a new or
// restored cluster would lose all connections. For the same reason, the file of the only linked
// master stays without an object: that master may have joined after the backup that it has
// restored. Pure.
#pragma once
#include "runtime/base/text.h"

typedef struct {
    const char *name, *role, *address, *public_key; // address "": none
    bool is_kept;                                   // a file: see above
    bool is_accepted;       // an object: the cluster accepts its key (machine_is_accepted)
    bool is_linked;         // a file: it is that of a master whose API server is reachable
    const char *moved_from; // a file: see above; "" or NULL: it has not moved
    const char *second_key; // during a rotation of its key; "" or NULL: none
} known_machine_t;

typedef struct {
    const char *self; // name of this machine
    const known_machine_t *files, *objects;
    size_t files_len, objects_len;
} folder_view_t;

typedef enum {
    FOLDER_WRITE,    // the file, from the object
    FOLDER_SWITCH,   // use this machine's next secret key, then write its file
    FOLDER_REMOVE,   // the file
    FOLDER_REGISTER, // create the object, from the file
    FOLDER_PUBLISH,  // write the file's address into the object
    FOLDER_LEAVE,    // nothing, but say that the file has no object
} folder_step_t;
typedef struct {
    folder_step_t step;
    const known_machine_t *machine;
} folder_action_t;
typedef struct {
    folder_action_t *at;
    size_t len;
} folder_plan_t;

folder_plan_t folder_plan(arena_t *arena, const folder_view_t *view);
void folder_plan_print(const folder_plan_t *plan, text_t *out); // a line for each action
