// restore_batch - the objects that one restore brings back, and what happens to each. Pure.
//
// The verb and the controller make it in the same way (restore_survey.h). The verb shows its text,
// and the controller stores its plan.
#pragma once
#include "actors/shared/restore/restore_client.h"
#include "actors/shared/restore/restore_copy.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *source;      // the id of its copy, or its place in the backup
    restore_object_t object; // as it will be created
    restore_turn_t turn;
    Meta__ObjectMeta former; // with its UID and its owners
    const void *present;     // the object that has its name now; NULL: none
    bool is_held;
    restore_copy_t copy; // zeroed unless it goes to another namespace
    // The caller sets these.
    const ProtobufCMessage *former_namespace; // NULL: an earlier one that is not known
    bool has_data;                            // a claim gets data, on `node`
    const char *node;
    const Core__PersistentVolume *former_volume; // the volume that had the data, or NULL
    bool is_retained; // the new volume of the data gets the policy Retain
    bool is_unbound;  // a claim does not get its former volume
    const char *note; // replaces the usual text of the plan; may be NULL
} restore_item_t;

// The caller sets the first five fields, and the others begin zeroed.
typedef struct {
    restore_client_t *client;
    const Operations__RestoreSpec *spec;
    const Steps__PartContent *part; // for `only`
    const char *options;            // that a command in an advice must repeat; may be NULL
    int64_t now_wall_ms;
    VEC(restore_item_t *) all;
    const scheme_t *scheme; // owned: the client's, with the kinds of a deleted definition; or NULL
    text_t text;            // for people: the plan, and its warnings
    VEC(const char *) warnings; // the lines of the text on what does not come back
    int32_t unreadable;         // objects of a backup whose kind the cluster lacks
    const char
        *lost_policy;       // the kind of an access policy that a backup has, and the cluster lacks
    const char *mixed_uids; // the namespaces that need consent, with commas; NULL: none
    bool has_ending_pod;    // the survey has failed only for a deleted pod that still runs
    Operations__RestorePlan *plan;
} restore_batch_t;

// Adds the object, unless the `copy` of `*ret` has a refusal. Fails while one of its name is being
// deleted.
err_t restore_batch_add(restore_batch_t *b, const char *source, const restore_object_t *o,
                        restore_item_t **ret, why_t *why) MUST_USE;
// Returns what happens to the object, such as "is created".
const char *restore_batch_describe(arena_t *arena, const restore_item_t *r);
// Adds a line to the text and to the warnings.
PRINTF_LIKE(2, 3) void restore_batch_warn(restore_batch_t *b, const char *format, ...);
// Adds the role and the subjects of each binding that will be created to the text.
void restore_batch_add_bindings(restore_batch_t *b);
// Admission has not guarded a Secret or ConfigMap while no chart named it. Returns a line for each
// existing one that this HelmChart or HelmChartConfig names; "": it need not be held.
err_t restore_batch_find_holds(restore_client_t *c, const restore_object_t *o, const char **ret,
                               why_t *why) MUST_USE;
// Checks the classes, holds charts, and fills the plan.
err_t restore_batch_complete(restore_batch_t *b, why_t *why) MUST_USE;
// Returns the value for `spec.planHash`.
const char *restore_batch_hash(const restore_batch_t *b);
void restore_batch_done(restore_batch_t *b);

// Changes the object for its new life.
restore_copy_t restore_batch_prepare(arena_t *arena, const Operations__RestoreSpec *spec,
                                     const restore_object_t *o);
// Returns the object at this place of a backup. Its message is NULL if it is missing or corrupt.
restore_object_t restore_batch_read_part(arena_t *arena, const scheme_t *scheme,
                                         const Steps__PartContent *part, const char *place);
// Returns the object of a compiled kind in a backup, or NULL.
void *restore_batch_find(arena_t *arena, const Steps__PartContent *part, const kind_t *kind,
                         const char *ns, const char *name);

// The states of a RestoreClaim before the last one.
#define RESTORE_CLAIM_PENDING  "Pending"
#define RESTORE_CLAIM_FETCHING "Fetching"
#define RESTORE_CLAIM_BINDING  "Binding"

// Texts that the verbs and the controller share.
#define RESTORE_LEFT_OUT \
    "%d objects are left out. Bring their definitions back, and type the command again"
