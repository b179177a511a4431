// Watches the kinds that the page shows.
#include "actors/shared/page/page_rows.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/client/informer.h"

typedef struct {
    informers_t informers;
    informer_t *nodes; // NULL: no page is open
} ui_objects_t;

static ui_objects_t *objects_of(actor_t *me) { return module_state(me, MODULE_OBJECTS); }

static void on_change(void *me, const record_t *was, const record_t *is) {
    page_rows_of_object(ui_feed(me), was, is);
    if (is && is->object->descriptor == experiment_kind.type && was) ui_set_busy(me); // it runs
}

static void watch_all(actor_t *me) {
    static const kind_t *const kinds[] = {&node_kind,
                                          &deployment_kind,
                                          &pod_kind,
                                          &event_kind,
                                          &experiment_kind,
                                          &machine_kind,
                                          &persistentvolume_kind,
                                          &persistentvolumeclaim_kind,
                                          &backup_kind,
                                          &backuppolicy_kind,
                                          &volumemove_kind,
                                          &restore_kind,
                                          &upgrade_kind};
    ui_objects_t *o = objects_of(me);
    for (size_t i = 0; i < LENGTH_OF(kinds); i++) {
        informer_spec_t spec = {.kind = kinds[i], .tag = module_tag(MODULE_OBJECTS, i + 1)};
        informer_subscribe(informers_add(&o->informers, &spec), on_change, me);
    }
    // A cut between pods needs the Services. The page does not show them.
    (void)informers_add(&o->informers, &(informer_spec_t){.kind = &service_kind,
                                                          .tag = module_tag(MODULE_OBJECTS,
                                                                            LENGTH_OF(kinds) + 1)});
    o->nodes = o->informers.all.at[0];
    informers_start(&o->informers, me);
}

static void stop(actor_t *me) {
    ui_objects_t *o = objects_of(me);
    for (size_t i = 0; i < o->informers.all.len; i++) informer_stop(o->informers.all.at[i], me);
    informers_done(&o->informers);
    *o = (ui_objects_t){0};
}

static void settle(actor_t *me) {
    bool is_watched = ((ui_t *)actor_state(me))->is_watched;
    if (is_watched && !objects_of(me)->nodes) watch_all(me);
    if (!is_watched && objects_of(me)->nodes) stop(me);
}

void ui_objects_refresh(actor_t *me) {
    ui_objects_t *o = objects_of(me);
    for (size_t i = 0; i < o->informers.all.len; i++) informer_refresh(o->informers.all.at[i], me);
}

bool ui_objects_read(actor_t *me, const kind_t *kind, records_t *ret_all) {
    const ui_objects_t *o = objects_of(me);
    for (size_t i = 0; i < o->informers.all.len; i++) {
        informer_t *informer = o->informers.all.at[i];
        if (informer_kind(informer) != kind || !informer_is_synced(informer)) continue;
        *ret_all = informer_all(informer);
        return true;
    }
    return false;
}

bool ui_objects_may_have_real_nodes(actor_t *me) {
    informer_t *nodes = objects_of(me)->nodes;
    if (!nodes || !informer_is_synced(nodes)) return true;
    records_t all = informer_all(nodes);
    for (size_t i = 0; i < all.len; i++)
        if (!page_node_is_simulated(RECORD_AS(Core__Node, all.at[i]))) return true;
    return false;
}

static void on_events(actor_t *me, const message_t *msg, const void *body) {
    informers_handle(&objects_of(me)->informers, me, msg, body);
}

static void on_end(actor_t *me, const message_t *msg, const module_failure_t *end) {
    on_events(me, msg, end->body);
}

static void on_timer(actor_t *me, uint64_t id) {
    informers_timer(&objects_of(me)->informers, me, module_tag(MODULE_OBJECTS, id));
}

const module_t ui_objects_module = {.state_size = sizeof(ui_objects_t),
                                    .stop = stop,
                                    .settle = settle,
                                    .on_timer = on_timer,
                                    .replies = {{&api__watch_events__descriptor, on_events}},
                                    .on_failure = on_end,
                                    .on_stream_end = on_end};
