#include "actors/controllers/workloads/history.h"
#include "actors/controllers/common/owned.h"
#include "runtime/api/helpers/revision.h"
#include "runtime/format/json_writer.h"

void history_forget(history_memory_t *m) { adopter_done(&m->adopter); }

static void add(records_t from, const char *ns, const Apps__ControllerRevision **list,
                size_t *len) {
    for (size_t i = 0; i < from.len; i++)
        if (streq(from.at[i]->namespace_, ns))
            list[(*len)++] = RECORD_AS(Apps__ControllerRevision, from.at[i]);
}

void history_decide(controller_t *c, const adoption_t *what, history_memory_t *m,
                    int32_t status_collisions, history_view_t *view, history_plan_t *ret_plan) {
    const Meta__ObjectMeta *meta = object_meta_read(view->owner);
    if (m->counted != status_collisions) m->collisions = 0; // they are in the status by now
    m->counted = status_collisions;
    records_t own = controller_by(c, what->owned, index_by_controller_uid, meta->uid),
              orphans = controller_by(c, what->owned, index_by_controller_uid, "");
    const Apps__ControllerRevision **list =
        ARENA_ARRAY(controller_arena(c), const Apps__ControllerRevision *,
                    own.len + orphans.len + 1);
    add(own, meta->namespace_, list, &view->revisions_len);
    add(orphans, meta->namespace_, list, &view->revisions_len);
    view->revisions = list;
    view->collisions = collisions_sum(status_collisions, m->collisions);
    history_plan(view, controller_arena(c), ret_plan);
}

void history_perform(controller_t *c, const adoption_t *what, history_memory_t *m,
                     const ProtobufCMessage *owner, const history_plan_t *plan) {
    const kind_t *kind = controller_kind(c, what->owned);
    adoption_begin(&m->adopter);
    for (size_t i = 0; i < plan->actions_len; i++) {
        const history_action_t *a = &plan->actions[i];
        const Meta__ObjectMeta *meta = object_meta_read(a->revision ? &a->revision->base : owner);
        switch (a->kind) {
        case HISTORY_ADOPT: adoption_take(c, what, &m->adopter, owner, &a->revision->base); break;
        case HISTORY_RELEASE: adoption_release(c, what, owner, &a->revision->base); break;
        case HISTORY_CREATE: controller_create(c, kind, &a->made->base); break;
        case HISTORY_RENUMBER:
            controller_patch(c, kind, meta->namespace_, meta->name, NULL,
                             json_printf(controller_arena(c), "{'revision':%lld}",
                                         (long long)a->number),
                             object_revision(&a->revision->base));
            break;
        case HISTORY_DELETE:
            controller_delete(c, kind, meta->namespace_, meta->name,
                              &(api_delete_options_t){.uid = meta->uid});
            break;
        }
    }
}

// The name of a new revision was taken: by an earlier try, which the cache has by now, or by
// another object, and then another name is tried.
static bool is_ours(controller_t *c, const record_t *owner, const Apps__ControllerRevision *taken) {
    const Meta__OwnerReference *by = object_controller(&taken->base);
    const Core__PodTemplateSpec *its = revision_template(controller_arena(c), taken),
                                *wanted = msg_message_at(owner->object, ".spec.template");
    return (!by || streq(or_empty(by->uid), owner->uid)) && its && wanted &&
           msg_equal(&its->base, &wanted->base);
}

void history_outcome(controller_t *c, const adoption_t *what, history_memory_t *m, const write_t *w,
                     const ProtobufCMessage *obj, const api_failure_t *failure) {
    bool is_revision = w->kind == controller_kind(c, what->owned);
    if (is_revision && w->verb == WRITE_CREATE && failure && failure->err == ERR_EXISTS)
        controller_look(c, w);
    if (is_revision && w->verb == WRITE_GET && obj) {
        const record_t *owner = informer_get_key(controller_cache(c, what->owners), w->key);
        m->collisions += owner && !is_ours(c, owner, (const Apps__ControllerRevision *)obj);
        controller_touch(c, w->key);
    }
    adoption_heard(c, what, &m->adopter, w, failure ? NULL : obj);
}
