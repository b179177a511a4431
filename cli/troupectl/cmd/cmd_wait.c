// wait: until objects are created, deleted, or in a wanted state.
#include "cli/troupectl/objects/condition.h"
#include "cli/troupectl/ctl.h"
#include "runtime/format/number.h"

enum { WAIT_TIMEOUT_MS = 30 * 1000 };
typedef struct {
    condition_t condition;
    int64_t timeout_ms; // 0: no limit
    const kind_t *kind;
    const char *name, *uid;
} waiting_t;

static bool not_met_yet(void *arg, Api__WatchEvent__Type type, ProtobufCMessage *obj,
                        int64_t revision) {
    const waiting_t *w = arg;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    if (!streq(or_empty(meta->name), w->name)) return true;
    bool is_deleted = type == API__WATCH_EVENT__TYPE__DELETED;
    switch (w->condition.form) {
    case CONDITION_CREATED: return is_deleted;
    case CONDITION_DELETED: return !is_deleted && streq(or_empty(meta->uid), w->uid);
    default: return is_deleted || !condition_is_met(&w->condition, w->kind, obj);
    }
}

// `obj` as it is now; NULL: it does not exist.
static int wait_one(ctl_t *ctl, waiting_t *w, const target_t *t, ProtobufCMessage *obj) {
    failure_t failure;
    int64_t revision = 0;
    w->kind = t->kind;
    w->name = t->name;
    w->uid = obj ? or_empty(object_meta_read(obj)->uid) : "";
    if (obj)
        number_parse(or_empty(object_meta_read(obj)->resourceversion), 0, INT64_MAX, &revision);
    err_t err = ERR_OK;
    if (!obj || not_met_yet(w, API__WATCH_EVENT__TYPE__MODIFIED, obj, revision))
        err = ctl_watch(ctl, t->kind, t->ns, NULL,
                        arena_printf(&ctl->arena, "metadata.name=%s", t->name), revision,
                        w->timeout_ms, not_met_yet, w, &failure);
    if (err == ERR_TIMEOUT)
        return refuse("timed out waiting for the condition on %s/%s", t->kind->plural, t->name);
    if (err) return refuse_failure(&failure);
    printf("%s condition met\n", object_ref(ctl, t->kind, t->name));
    return 0;
}

static int wait_listed(ctl_t *ctl, waiting_t *w, const target_t *t) {
    objects_t found;
    failure_t failure;
    if (!ctl->o.all && !ctl->o.selector)
        return refuse("resource(s) were provided, but no name was specified");
    if (ctl_list(ctl, t->kind, t->ns, ctl->o.selector, NULL, &found, &failure))
        return refuse_failure(&failure);
    if (found.len == 0 && w->condition.form != CONDITION_DELETED)
        return refuse("no matching resources found");
    int worst = 0;
    for (size_t i = 0; i < found.len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(found.at[i]);
        target_t one = {t->kind, meta->name, or_empty(meta->namespace_)};
        int code = wait_one(ctl, w, &one, found.at[i]);
        if (code) worst = code;
    }
    return worst;
}

static int wait_named(ctl_t *ctl, waiting_t *w, const target_t *t) {
    ProtobufCMessage *obj = NULL;
    failure_t failure;
    err_t err = ctl_get(ctl, t->kind, t->ns, t->name, &obj, &failure);
    if (err == ERR_NOT_FOUND && w->condition.form == CONDITION_DELETED) return 0;
    if (err == ERR_NOT_FOUND && w->condition.form == CONDITION_CREATED) err = ERR_OK;
    return err ? refuse_failure(&failure) : wait_one(ctl, w, t, obj);
}

int cmd_wait(ctl_t *ctl) {
    waiting_t waiting = {.timeout_ms = WAIT_TIMEOUT_MS};
    targets_t targets = {0};
    why_t why;
    const char *timeout = ctl->o.timeout;
    if (timeout && *timeout == '-')
        waiting.timeout_ms = 0;
    else if (timeout && !parse_duration_ms(timeout, &waiting.timeout_ms))
        return refuse("invalid --timeout \"%s\"", timeout);
    if (!ctl->o.for_)
        return refuse("required flag(s) \"for\" not set: --for=condition=Ready, --for=create, "
                      "--for=delete or --for=jsonpath='{.a}'=b");
    if (condition_parse(&ctl->arena, ctl->o.for_, &waiting.condition, &why))
        return refuse("%s", why.text);
    bool ok =
        ctl->o.filenames.len ? targets_from_files(ctl, &targets) : targets_parse(ctl, 0, &targets);
    int worst = ok ? 0 : EXIT_FAILED;
    for (size_t i = 0; i < targets.len; i++) {
        const target_t *t = &targets.at[i];
        int code = t->name ? wait_named(ctl, &waiting, t) : wait_listed(ctl, &waiting, t);
        if (code) worst = code;
    }
    return worst;
}
