#include "actors/shared/steps/step_key.h"
#include "runtime/base/text.h"

// In a title, $ stands for the subject, and @ for the instance.
static const struct {
    const char *id, *title;
} step_rows[STEP_IDS_LEN] = {
    [STEP_ID_WRITE_FILE] = {.id = "write-file", .title = "write the file"},
    [STEP_ID_MAKE_ROOM] = {.id = "make-room", .title = "delete expired copies"},
    [STEP_ID_UPLOAD_FILE] = {.id = "upload-file", .title = "upload the file"},
    [STEP_ID_RUN_HOOK] = {.id = "run-hook", .title = "run the hook"},
    [STEP_ID_RECORD_CHOICE] = {.id = "record-choice", .title = "record the choice of $"},
    [STEP_ID_BEFORE_BACKUP] = {.id = "before-backup", .title = "before-backup in $"},
    [STEP_ID_COPY_VOLUMES] = {.id = "copy-volumes", .title = "copy the volumes"},
    [STEP_ID_BACKUP_REFUSED] = {.id = "backup-refused",
                                .title = "ask for the backup repository on $"},
    [STEP_ID_STOP_COPY] = {.id = "stop-copy", .title = "stop the copy"},
    [STEP_ID_AFTER_BACKUP] = {.id = "after-backup", .title = "after-backup in $"},
    [STEP_ID_FINISH_COPY] = {.id = "finish-copy", .title = "finish the copy"},
    [STEP_ID_ANNOTATE_VOLUME] = {.id = "annotate-volume", .title = "annotate $"},
    [STEP_ID_WRITE_CATALOG] = {.id = "write-catalog", .title = "write the catalog"},
    [STEP_ID_VERIFY_COPIES] = {.id = "verify-copies", .title = "verify the copies"},
    [STEP_ID_RECORD_OUTCOME] = {.id = "record-outcome", .title = "record the outcome"},
    [STEP_ID_TRY_SUCCESSOR] = {.id = "try-successor", .title = "try the successor of pod $"},
    [STEP_ID_MEASURE] = {.id = "measure", .title = "measure claim $"},
    [STEP_ID_FIND_ROOM] = {.id = "find-room", .title = "find room for claim $"},
    [STEP_ID_SEARCH_TRASH] = {.id = "search-trash", .title = "search the trash for claim $"},
    [STEP_ID_REACH_PRIMARY] = {.id = "reach-primary",
                               .title = "reach the primary of claim $ in term @"},
    [STEP_ID_CHANGE_COPIES] = {.id = "change-copies",
                               .title = "change the copies of claim $ in epoch @"},
    [STEP_ID_MARK] = {.id = "mark", .title = "mark claim $"},
    [STEP_ID_COPY_LIVE] = {.id = "copy-live", .title = "copy claim $"},
    [STEP_ID_FENCE] = {.id = "fence", .title = "fence claim $"},
    [STEP_ID_CHECK_PODS] = {.id = "check-pods", .title = "check the pods"},
    [STEP_ID_FIND_POD] = {.id = "find-pod", .title = "find pod $ (@)"},
    [STEP_ID_DELETE_POD] = {.id = "delete-pod", .title = "delete pod $ (@)"},
    [STEP_ID_COPY_CHANGES] = {.id = "copy-changes", .title = "copy the changes of claim $"},
    [STEP_ID_COPY_LINKS] = {.id = "copy-links", .title = "copy the links of claim $"},
    [STEP_ID_COMPARE] = {.id = "compare", .title = "compare claim $"},
    [STEP_ID_COMPARE_AGAIN] = {.id = "compare-again", .title = "compare (@) claim $"},
    [STEP_ID_CLEAR_PLACE] = {.id = "clear-place", .title = "clear the place of claim $"},
    [STEP_ID_PLACE] = {.id = "place", .title = "place claim $"},
    [STEP_ID_SWITCH] = {.id = "switch", .title = "switch claim $"},
    [STEP_ID_DELETE_STRAY] = {.id = "delete-stray", .title = "delete the waiting pod $ (@)"},
    [STEP_ID_TAKE_BACK] = {.id = "take-back", .title = "take back claim $"},
    [STEP_ID_RECORD_NODE] = {.id = "record-node", .title = "record the node of claim $"},
    [STEP_ID_RELEASE] = {.id = "release", .title = "release claim $"},
    [STEP_ID_CHECK_FOLDER] = {.id = "check-folder", .title = "check the folder of claim $"},
    [STEP_ID_DROP_COPY] = {.id = "drop-copy", .title = "drop the copy of claim $"},
    [STEP_ID_UNMARK] = {.id = "unmark", .title = "unmark claim $"},
    [STEP_ID_EARLIER_TAKE_BACK] = {.id = "earlier-take-back",
                                   .title = "take back the earlier move of claim $"},
    [STEP_ID_EARLIER_RECORD_NODE] = {.id = "earlier-record-node",
                                     .title = "record the node of the earlier move of claim $"},
    [STEP_ID_EARLIER_RELEASE] = {.id = "earlier-release",
                                 .title = "release the earlier move of claim $"},
    [STEP_ID_EARLIER_CHECK_FOLDER] = {.id = "earlier-check-folder",
                                      .title = "check the folder of the earlier move of claim $"},
    [STEP_ID_EARLIER_DROP_COPY] = {.id = "earlier-drop-copy",
                                   .title = "drop the copy of the earlier move of claim $"},
    [STEP_ID_EARLIER_UNMARK] = {.id = "earlier-unmark",
                                .title = "unmark the earlier move of claim $"},
    [STEP_ID_CHANGE_CLASS] = {.id = "change-class", .title = "change the class of claim $"},
    [STEP_ID_OPEN_REPOSITORY] = {.id = "open-repository", .title = "open the backup repository"},
    [STEP_ID_FIND_DATA] = {.id = "find-data", .title = "find data to restore"},
    [STEP_ID_AWAIT_OTHERS] = {.id = "await-others", .title = "wait for other operations"},
    [STEP_ID_CREATE_GLOBAL] = {.id = "create-global", .title = "create the objects of the cluster"},
    [STEP_ID_FETCH_CLAIM] = {.id = "fetch-claim", .title = "bring the data of $"},
    [STEP_ID_FETCH_VOLUME] = {.id = "fetch-volume", .title = "bring the data of $ from @"},
    [STEP_ID_RESTORE_REFUSED] = {.id = "restore-refused", .title = "ask for the passwords of $"},
    [STEP_ID_CHECK_CHARTS] = {.id = "check-charts", .title = "check the charts"},
    [STEP_ID_CREATE_NEEDS] = {.id = "create-needs", .title = "create what pods need"},
    [STEP_ID_CREATE_CUSTOM] = {.id = "create-custom", .title = "create the custom objects"},
    [STEP_ID_CREATE_WORKLOADS] = {.id = "create-workloads", .title = "create the workloads"},
    [STEP_ID_CREATE_AFTER_WEBHOOKS] = {.id = "create-after-webhooks",
                                       .title = "create what has waited for a webhook"},
    [STEP_ID_DROP_DOWNLOAD] = {.id = "drop-download", .title = "delete the partial download"},
    [STEP_ID_CLOSE_REPOSITORY] = {.id = "close-repository", .title = "close the backup repository"},
    [STEP_ID_SURVEY] = {.id = "survey", .title = "examine the files and the machines"},
    [STEP_ID_SEND_VERSION] = {.id = "send-version", .title = "send the file to $"},
    [STEP_ID_SAVE_OBJECTS] = {.id = "save-objects", .title = "write a backup"},
    [STEP_ID_AWAIT_TURN] = {.id = "await-turn", .title = "wait for the turn of $"},
    [STEP_ID_RESTART] = {.id = "restart", .title = "restart $"},
    [STEP_ID_LEAVE_OUT] = {.id = "leave-out", .title = "leave out $"},
    [STEP_ID_END_TRIAL] = {.id = "end-trial", .title = "end the trial of $"},
    [STEP_ID_AWAIT_RETURN] = {.id = "await-return", .title = "wait for the return of $"},
    [STEP_ID_STOP_LAST] = {.id = "stop-last", .title = "stop the last step"},
};

void step_key_set(arena_t *arena, Operations__OperationStep *step, step_key_t key) {
    assert(key.id < STEP_IDS_LEN);
    text_t title = {.arena = arena};
    for (const char *at = step_rows[key.id].title; *at; at++) {
        if (*at == '$')
            text_add(&title, or_empty(key.subject));
        else if (*at == '@')
            text_add(&title, or_empty(key.instance));
        else
            text_addc(&title, *at);
    }
    step->id = step_rows[key.id].id;
    step->subject = key.subject;
    step->instance = key.instance;
    step->name = text_str(&title);
}

bool step_has_id(const Operations__OperationStep *step, step_id_t id) {
    return streq(or_empty(step->id), step_rows[id].id);
}

Operations__OperationStep *step_key_find(const Operations__OperationStatus *status,
                                         step_key_t key) {
    for (size_t i = status->n_steps; i-- > 0;) {
        Operations__OperationStep *step = status->steps[i];
        if (step_has_id(step, key.id) && streq(or_empty(step->subject), or_empty(key.subject)) &&
            streq(or_empty(step->instance), or_empty(key.instance)))
            return step;
    }
    return nullptr;
}
