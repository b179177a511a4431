// step_key - identifies the steps of an operation in its status, and gives them their titles. Pure.
//
// Code finds a step by its key. The title, in the field `name`, is only for people.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/operations.pb-c.h"

typedef enum {
    // Backup:
    STEP_ID_WRITE_FILE,
    STEP_ID_MAKE_ROOM,
    STEP_ID_UPLOAD_FILE,
    STEP_ID_RUN_HOOK,
    STEP_ID_RECORD_CHOICE,
    STEP_ID_BEFORE_BACKUP,
    STEP_ID_COPY_VOLUMES,
    STEP_ID_BACKUP_REFUSED,
    STEP_ID_STOP_COPY,
    STEP_ID_AFTER_BACKUP,
    STEP_ID_FINISH_COPY,
    STEP_ID_ANNOTATE_VOLUME,
    STEP_ID_WRITE_CATALOG,
    STEP_ID_VERIFY_COPIES,
    STEP_ID_RECORD_OUTCOME,
    // VolumeMove:
    STEP_ID_TRY_SUCCESSOR,
    STEP_ID_MEASURE,
    STEP_ID_FIND_ROOM,
    STEP_ID_SEARCH_TRASH,
    STEP_ID_REACH_PRIMARY,
    STEP_ID_CHANGE_COPIES,
    STEP_ID_MARK,
    STEP_ID_COPY_LIVE,
    STEP_ID_FENCE,
    STEP_ID_CHECK_PODS,
    STEP_ID_FIND_POD,
    STEP_ID_DELETE_POD,
    STEP_ID_COPY_CHANGES,
    STEP_ID_COPY_LINKS,
    STEP_ID_COMPARE,
    STEP_ID_COMPARE_AGAIN,
    STEP_ID_CLEAR_PLACE,
    STEP_ID_PLACE,
    STEP_ID_SWITCH,
    STEP_ID_DELETE_STRAY,
    STEP_ID_TAKE_BACK,
    STEP_ID_RECORD_NODE,
    STEP_ID_RELEASE,
    STEP_ID_CHECK_FOLDER,
    STEP_ID_DROP_COPY,
    STEP_ID_UNMARK,
    STEP_ID_EARLIER_TAKE_BACK,
    STEP_ID_EARLIER_RECORD_NODE,
    STEP_ID_EARLIER_RELEASE,
    STEP_ID_EARLIER_CHECK_FOLDER,
    STEP_ID_EARLIER_DROP_COPY,
    STEP_ID_EARLIER_UNMARK,
    STEP_ID_CHANGE_CLASS,
    // Restore:
    STEP_ID_OPEN_REPOSITORY,
    STEP_ID_FIND_DATA,
    STEP_ID_AWAIT_OTHERS,
    STEP_ID_CREATE_GLOBAL,
    STEP_ID_FETCH_CLAIM,
    STEP_ID_FETCH_VOLUME,
    STEP_ID_RESTORE_REFUSED,
    STEP_ID_CHECK_CHARTS,
    STEP_ID_CREATE_NEEDS,
    STEP_ID_CREATE_CUSTOM,
    STEP_ID_CREATE_WORKLOADS,
    STEP_ID_CREATE_AFTER_WEBHOOKS,
    STEP_ID_DROP_DOWNLOAD,
    STEP_ID_CLOSE_REPOSITORY,
    // Upgrade:
    STEP_ID_SURVEY,
    STEP_ID_SEND_VERSION,
    STEP_ID_SAVE_OBJECTS,
    STEP_ID_AWAIT_TURN,
    STEP_ID_RESTART,
    STEP_ID_LEAVE_OUT,
    STEP_ID_END_TRIAL,
    STEP_ID_AWAIT_RETURN,
    // All kinds:
    STEP_ID_STOP_LAST,
    STEP_IDS_LEN,
} step_id_t;

// The texts have no spaces, and are nullptr where the title of the id does not name them.
typedef struct {
    step_id_t id;
    const char *subject;  // a claim, volume, pod or machine
    const char *instance; // separates steps with the same id and subject
} step_key_t;

// STEP_KEY(id), STEP_KEY(id, subject) or STEP_KEY(id, subject, instance).
#define STEP_KEY(id_, ...) ((step_key_t){.id = (id_)__VA_OPT__(, .subject = __VA_ARGS__)})

// Writes the key and its title into the step, which borrows the texts of the key.
void step_key_set(arena_t *arena, Operations__OperationStep *step, step_key_t key);
// Returns the step if it has begun, else nullptr.
Operations__OperationStep *step_key_find(const Operations__OperationStatus *status, step_key_t key);
bool step_has_id(const Operations__OperationStep *step, step_id_t id);
