// event_share - limits the memory that the Events of one namespace take on each master.
//
// As in Kubernetes, no quota counts Events. A namespace may write them while it holds less than
// what is still free: so one namespace can take half of the limit, the next a quarter, and so on.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/shares.h"

enum {
    EVENTS_MAX_BYTES = 128 << 20,
    EVENTS_ASSURED_BYTES = 1 << 20, // for each namespace, also beyond the limit
};

// Updates are refused, too: they could enlarge an Event, and they put off its expiry.
bool event_share_validate(deciding_t *d) {
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &event_kind) return true;
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    if (d->old && meta->deletiontimestamp && !meta->n_finalizers) return true; // it is removed
    size_t own = d->world->events.namespace_bytes, all = d->world->events.all_bytes;
    if (own < EVENTS_ASSURED_BYTES || all + own < EVENTS_MAX_BYTES ||
        shares_item_of(meta).is_exempt)
        return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "namespace %s exceeds its share of the %d MiB for events; "
                                         "delete some, or wait until they expire",
                                         d->r->ns, EVENTS_MAX_BYTES >> 20));
}
