#include "actors/shared/previous/worded_status.h"
#include "runtime/api/helpers/troupe/operation.h"

// $ stands for the subject, and @ for the instance.
static const struct {
    const char *id, *title;
} previous_titles[] = {
    {.id = "write-file", .title = "write the file"},
    {.id = "make-room", .title = "delete expired copies"},
    {.id = "upload-file", .title = "upload the file"},
    {.id = "run-hook", .title = "run the hook"},
    {.id = "record-choice", .title = "record the choice of $"},
    {.id = "before-backup", .title = "before-backup in $"},
    {.id = "copy-volumes", .title = "copy the volumes"},
    {.id = "backup-refused", .title = "ask for the backup repository on $"},
    {.id = "stop-copy", .title = "stop the copy"},
    {.id = "after-backup", .title = "after-backup in $"},
    {.id = "finish-copy", .title = "finish the copy"},
    {.id = "annotate-volume", .title = "annotate $"},
    {.id = "write-catalog", .title = "write the catalog"},
    {.id = "verify-copies", .title = "verify the copies"},
    {.id = "record-outcome", .title = "record the outcome"},
    {.id = "try-successor", .title = "try the successor of pod $"},
    {.id = "measure", .title = "measure claim $"},
    {.id = "find-room", .title = "find room for claim $"},
    {.id = "search-trash", .title = "search the trash for claim $"},
    {.id = "reach-primary", .title = "reach the primary of claim $ in term @"},
    {.id = "change-copies", .title = "change the copies of claim $ in epoch @"},
    {.id = "mark", .title = "mark claim $"},
    {.id = "copy-live", .title = "copy claim $"},
    {.id = "fence", .title = "fence claim $"},
    {.id = "check-pods", .title = "check the pods"},
    {.id = "find-pod", .title = "find pod $ (@)"},
    {.id = "delete-pod", .title = "delete pod $ (@)"},
    {.id = "copy-changes", .title = "copy the changes of claim $"},
    {.id = "copy-links", .title = "copy the links of claim $"},
    {.id = "compare", .title = "compare claim $"},
    {.id = "compare-again", .title = "compare (@) claim $"},
    {.id = "clear-place", .title = "clear the place of claim $"},
    {.id = "place", .title = "place claim $"},
    {.id = "switch", .title = "switch claim $"},
    {.id = "delete-stray", .title = "delete the waiting pod $ (@)"},
    {.id = "take-back", .title = "take back claim $"},
    {.id = "record-node", .title = "record the node of claim $"},
    {.id = "release", .title = "release claim $"},
    {.id = "check-folder", .title = "check the folder of claim $"},
    {.id = "drop-copy", .title = "drop the copy of claim $"},
    {.id = "unmark", .title = "unmark claim $"},
    {.id = "earlier-take-back", .title = "take back the earlier move of claim $"},
    {.id = "earlier-record-node", .title = "record the node of the earlier move of claim $"},
    {.id = "earlier-release", .title = "release the earlier move of claim $"},
    {.id = "earlier-check-folder", .title = "check the folder of the earlier move of claim $"},
    {.id = "earlier-drop-copy", .title = "drop the copy of the earlier move of claim $"},
    {.id = "earlier-unmark", .title = "unmark the earlier move of claim $"},
    {.id = "change-class", .title = "change the class of claim $"},
    {.id = "open-repository", .title = "open the backup repository"},
    {.id = "find-data", .title = "find data to restore"},
    {.id = "await-others", .title = "wait for other operations"},
    {.id = "create-global", .title = "create the objects of the cluster"},
    {.id = "fetch-claim", .title = "bring the data of $"},
    {.id = "fetch-volume", .title = "bring the data of $ from @"},
    {.id = "restore-refused", .title = "ask for the passwords of $"},
    {.id = "check-charts", .title = "check the charts"},
    {.id = "create-needs", .title = "create what pods need"},
    {.id = "create-custom", .title = "create the custom objects"},
    {.id = "create-workloads", .title = "create the workloads"},
    {.id = "create-after-webhooks", .title = "create what has waited for a webhook"},
    {.id = "drop-download", .title = "delete the partial download"},
    {.id = "close-repository", .title = "close the backup repository"},
    {.id = "survey", .title = "examine the files and the machines"},
    {.id = "send-version", .title = "send the file to $"},
    {.id = "save-objects", .title = "write a backup"},
    {.id = "await-turn", .title = "wait for the turn of $"},
    {.id = "restart", .title = "restart $"},
    {.id = "leave-out", .title = "leave out $"},
    {.id = "end-trial", .title = "end the trial of $"},
    {.id = "await-return", .title = "wait for the return of $"},
    {.id = "stop-last", .title = "stop the last step"},
};

// Neither has a space or a bracket.
static bool previous_match_title(arena_t *arena, const char *title,
                                 Operations__OperationStep *step) {
    if (!step->name) return false;
    const char *name = step->name, *starts[2] = {};
    for (; *title; title++) {
        if (*title == '$' || *title == '@') {
            starts[*title == '@'] = name;
            name += strcspn(name, " )");
        } else if (*name++ != *title) {
            return false;
        }
    }
    if (*name) return false;
    const char **const fields[] = {&step->subject, &step->instance};
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        *fields[i] =
            starts[i] ? arena_strndup(arena, starts[i], strcspn(starts[i], " )")) : nullptr;
    return true;
}

static Operations__OperationStep *previous_read_step(arena_t *arena,
                                                     const Operations__OperationStep *stored) {
    Operations__OperationStep *step = arena_dup(arena, stored, sizeof *stored);
    for (size_t i = 0; i < LENGTH_OF(previous_titles); i++) {
        if (!previous_match_title(arena, previous_titles[i].title, step)) continue;
        step->id = previous_titles[i].id;
        break;
    }
    return step;
}

static const char *previous_wait_reason(const Operations__OperationStatus *status) {
    const char *wait = or_empty(status->waitingfor);
    if (!*wait) return nullptr;
    if (has_prefix(wait, "the next attempt to ")) return OPERATION_WAIT_RETRY;
    if (has_prefix(wait, "the deleted node of ") || strstr(wait, ", which has "))
        return OPERATION_WAIT_VOLUME_NODE;
    if (has_prefix(wait, "node ")) return OPERATION_WAIT_NODE;
    if (streq(wait, "a master")) return OPERATION_WAIT_MASTER;
    if (has_prefix(wait, "the sync of ")) return OPERATION_WAIT_SYNC;
    if (has_prefix(wait, "`troupe rotate`")) return OPERATION_WAIT_ROTATION;
    if (strstr(wait, "." OPERATION_GROUP "/")) return OPERATION_WAIT_OPERATION;
    return status->waitingreason;
}

const Operations__OperationStatus *previous_status_read(arena_t *arena,
                                                        const Operations__OperationStatus *status) {
    Operations__OperationStatus *read = arena_dup(arena, status, sizeof *status);
    read->waitingreason = previous_wait_reason(status);
    read->steps = ARENA_ARRAY(arena, Operations__OperationStep *, status->n_steps + 1);
    for (size_t i = 0; i < status->n_steps; i++)
        read->steps[i] = previous_read_step(arena, status->steps[i]);
    read->volumes = ARENA_ARRAY(arena, Operations__OperationVolume *, status->n_volumes + 1);
    for (size_t i = 0; i < status->n_volumes; i++) {
        Operations__OperationVolume *volume = status->volumes[i];
        if (has_suffix(or_empty(volume->message), " has its folder, which stays")) {
            volume = arena_dup(arena, volume, sizeof *volume);
            volume->reason = OPERATION_FOLDER_KEPT;
        }
        read->volumes[i] = volume;
    }
    return read;
}
