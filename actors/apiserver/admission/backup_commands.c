// backup_commands - the plugin BackupCommands. A backup runs the commands in a pod's annotations,
// so the user who sets one on an existing pod needs the right to run commands in it. The creator of
// a pod chooses its commands anyway.
#include "actors/shared/operations/backup_commands.h"
#include "actors/apiserver/admission/plugins.h"

static const char *find_new_key(const deciding_t *d) {
    static const char *const keys[] = {BACKUP_HOOK_BEFORE, BACKUP_HOOK_AFTER,
                                       BACKUP_HOOK_CONTAINER};
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        const char *value = object_annotation(d->obj, keys[i]);
        if (!is_empty(value) && !streq(value, or_empty(object_annotation(d->old, keys[i]))))
            return keys[i];
    }
    return nullptr;
}

// It is a `mutate`: a Binding also sets annotations, and is not validated.
bool backup_commands_check(deciding_t *d) {
    if (!d->old || !d->obj || d->obj->descriptor != pod_kind.type || !d->world->rights) return true;
    const char *key = find_new_key(d);
    const access_t exec = {.verb = "create",
                           .group = "",
                           .plural = "pods",
                           .subresource = "exec",
                           .ns = d->r->ns,
                           .name = d->r->name};
    if (!key || rights_allow(d->world->rights, &d->r->who, &exec)) return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "the annotation %s runs a command in the pod, and needs "
                                         "the right to create pods/exec",
                                         key));
}
