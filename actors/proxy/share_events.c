#include "actors/proxy/share_events.h"
#include "runtime/base/log.h"

void share_events_init(share_events_t *self, const char *node, const kind_t *kind,
                       const char *effect, uint64_t first_tag) {
    *self = (share_events_t){.kind = kind, .effect = effect, .timer_tag = first_tag};
    recorder_init(&self->recorder, "kube-proxy", node, first_tag + 1);
}

void share_events_done(share_events_t *self) {
    recorder_done(&self->recorder);
    map_done(&self->reported);
}

static void report_loss(share_events_t *self, actor_t *me, const share_loss_t *loss) {
    const Meta__ObjectMeta *meta = object_meta_read(loss->object);
    const char *message =
        arena_printf(actor_arena(me),
                     "node %s %s: namespace %s exceeds its share of the node's %llu %s; delete or "
                     "shrink some of its %s",
                     self->recorder.host, self->effect, or_empty(meta->namespace_),
                     (unsigned long long)loss->limit->max, loss->limit->what, self->kind->plural);
    log_warn(actor_address(me), "%s %s/%s: %s", self->kind->singular, or_empty(meta->namespace_),
             or_empty(meta->name), message);
    recorder_event(&self->recorder, me, self->kind, loss->object, NULL, EVENT_WARNING,
                   SHARE_EVENT_REASON, "%s", message);
}

void share_events_report(share_events_t *self, actor_t *me, const share_loss_t *losses,
                         size_t len) {
    map_t reported = {0};
    const char *namespace_name = "";
    size_t in_namespace = 0;
    for (size_t i = 0; i < len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(losses[i].object);
        in_namespace = streq(namespace_name, or_empty(meta->namespace_)) ? in_namespace + 1 : 1;
        namespace_name = or_empty(meta->namespace_);
        if (in_namespace > SHARE_EVENTS_PER_NAMESPACE) continue;
        map_put(&reported, or_empty(meta->uid), self);
        if (!map_get(&self->reported, or_empty(meta->uid))) report_loss(self, me, &losses[i]);
    }
    if (len && !map_len(&self->reported)) actor_timer(me, self->timer_tag, SHARE_REPORT_AGAIN_MS);
    if (!len && map_len(&self->reported)) actor_timer_cancel(me, self->timer_tag);
    map_done(&self->reported);
    self->reported = reported;
}

bool share_events_on_timer(share_events_t *self, actor_t *me, uint64_t tag) {
    if (recorder_timer(&self->recorder, me, tag) || tag != self->timer_tag) return false;
    map_done(&self->reported);
    self->reported = (map_t){0};
    return true;
}
