#include "actors/controllers/common/pod_control.h"

void pod_control_done(pod_control_t *p) {
    for (size_t i = 0; i < p->names_kept.len; i++) free(p->names_kept.at[i]);
    vec_done(&p->names_kept);
    free(p->create_failure);
    *p = (pod_control_t){0};
}

static void keep_name(pod_control_t *p, const char *name) {
    for (size_t i = 0; i < p->names_kept.len; i++)
        if (streq(p->names_kept.at[i], name)) return;
    vec_push(&p->names_kept, str_dup(name));
}

static void drop_name(pod_control_t *p, const char *name) {
    for (size_t i = 0; i < p->names_kept.len; i++) {
        if (!streq(p->names_kept.at[i], name)) continue;
        free(p->names_kept.at[i]);
        vec_swap_remove(&p->names_kept, i);
        return;
    }
}

void pod_control_refresh(controller_t *c, size_t pods, pod_control_t *p, const char *ns) {
    for (size_t i = p->names_kept.len; i-- > 0;)
        if (informer_get(controller_cache(c, pods), ns, p->names_kept.at[i]))
            drop_name(p, p->names_kept.at[i]);
}

static void on_created(controller_t *c, const kind_t *kind, const record_t *owner, pod_control_t *p,
                       const write_t *w, const api_failure_t *failure) {
    // There already: made by an earlier try whose answer was lost, perhaps, and not in the cache
    // yet. A refusal says nothing of earlier tries: a name once kept stays.
    bool is_there = failure && failure->err == ERR_EXISTS;
    if (is_there) controller_look(c, w);
    if (is_there || (failure && failure->is_unknown)) keep_name(p, w->name);
    if (!failure) drop_name(p, w->name);
    free(p->create_failure);
    p->create_failure = failure && !is_there ? str_dup(failure->why) : NULL;
    if (!owner || is_there) return;
    if (failure)
        controller_event(c, kind, owner->object, EVENT_WARNING, "FailedCreate",
                         "Error creating: %s", failure->why);
    else
        controller_event(c, kind, owner->object, EVENT_NORMAL, "SuccessfulCreate",
                         "Created pod: %s", w->name);
}

static void on_deleted(controller_t *c, const kind_t *kind, const record_t *owner, const write_t *w,
                       const api_failure_t *failure) {
    if (!owner || (failure && failure->err == ERR_NOT_FOUND)) return;
    if (failure)
        controller_event(c, kind, owner->object, EVENT_WARNING, "FailedDelete",
                         "Error deleting: %s", failure->why);
    else
        controller_event(c, kind, owner->object, EVENT_NORMAL, "SuccessfulDelete",
                         "Deleted pod: %s", w->name);
}

void pod_control_outcome(controller_t *c, size_t owners, size_t pods, pod_control_t *p,
                         const write_t *w, const api_failure_t *failure) {
    if (w->kind != controller_kind(c, pods)) return;
    const record_t *owner = informer_get_key(controller_cache(c, owners), w->key);
    const kind_t *kind = controller_kind(c, owners);
    if (w->verb == WRITE_CREATE) on_created(c, kind, owner, p, w, failure);
    if (w->verb == WRITE_DELETE) on_deleted(c, kind, owner, w, failure);
    if (w->verb == WRITE_GET && failure && failure->err == ERR_NOT_FOUND)
        drop_name(p, w->name); // made and gone
}

bool pod_records_alike(const record_t *was, const record_t *is) {
    const Core__Pod *a = RECORD_AS(Core__Pod, was), *b = RECORD_AS(Core__Pod, is);
    const Meta__ObjectMeta *ma = object_meta_read(was->object), *mb = object_meta_read(is->object);
    return streq(was->uid, is->uid) && pod_ready_since_ms(a) == pod_ready_since_ms(b) &&
           pod_has_ended(a) == pod_has_ended(b) &&
           !ma->deletiontimestamp == !mb->deletiontimestamp && object_labels_equal(ma, mb) &&
           object_owners_equal(ma, mb);
}
