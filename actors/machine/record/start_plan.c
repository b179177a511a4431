#include "actors/machine/record/start_plan.h"
#include <assert.h>

static start_plan_t waits(start_cause_t cause) {
    return (start_plan_t){.verdict = START_WAITS, .cause = cause};
}

static start_plan_t refuses(start_cause_t cause, size_t store) {
    return (start_plan_t){.verdict = START_IS_REFUSED, .cause = cause, .store = store};
}

static bool is_lost(const start_store_t *s) {
    return s->is_recorded && !s->is_marked && !s->has_log;
}

// Without the data folder its disk may be missing, with the only good store on it.
bool start_plan_rebuilds(const start_view_t *view, size_t store) {
    assert(store < view->stores_len);
    const start_store_t *s = &view->stores[store];
    return is_lost(s) && view->has_data && (s->joins || s->has_peers);
}

bool start_plan_makes_keys(const start_view_t *view) {
    for (size_t i = 0; i < view->stores_len; i++) {
        const start_store_t *s = &view->stores[i];
        if (s->is_recorded || s->has_log || s->is_marked || s->joins) return false;
    }
    return view->stores_len > 0;
}

// The first master began alone, and its configuration stays so when others have joined.
static bool founds_beside_others(const start_view_t *view) {
    bool founds = view->stores_len;
    for (size_t i = 0; i < view->stores_len; i++) {
        const start_store_t *s = &view->stores[i];
        founds &= !s->has_log && !s->is_marked && !s->joins && !s->has_peers;
    }
    return founds && view->names_others;
}

// Without a record, the data folder may still be one that the user has given up.
static start_plan_t check_founding(const start_view_t *view) {
    return founds_beside_others(view) ? refuses(START_CAUSE_OTHER_MASTERS, 0)
                                      : (start_plan_t){.verdict = START_GOES};
}

// A master that joins has the cluster's CA before its first start.
static start_plan_t check_unrecorded(const start_view_t *view) {
    const start_store_t s = view->stores_len ? view->stores[0] : (start_store_t){0};
    if (view->has_broken_link) return waits(START_CAUSE_LINK);
    if (view->is_given_up) return refuses(START_CAUSE_GIVEN_UP, 0);
    if (s.joins && !s.has_log && view->names_others && view->lacks_ca)
        return refuses(START_CAUSE_OTHER_MASTERS, 0);
    return check_founding(view);
}

start_plan_t start_plan(const start_view_t *view) {
    if (view->is_unfinished) return refuses(START_CAUSE_UNFINISHED, 0);
    if (view->lacks_disk) return waits(START_CAUSE_DISK);
    if (!view->is_recorded) return check_unrecorded(view);
    bool has_data = view->has_data, founds = view->stores_len;
    for (size_t i = 0; i < view->stores_len; i++) {
        const start_store_t *s = &view->stores[i];
        if (is_lost(s) && !start_plan_rebuilds(view, i))
            return refuses(START_CAUSE_STORE_MISSING, i);
        if (s->is_recorded && !s->is_marked && s->has_log && s->is_of_other)
            return refuses(START_CAUSE_STORE_OF_OTHER, i);
        has_data |= s->has_log || s->is_marked; // a restore or a rebuild has begun to fill it
        founds &= !s->joins && !s->has_log;
    }
    if (!has_data) return refuses(START_CAUSE_DATA_MISSING, 0);
    if (founds && view->has_former_store) return refuses(START_CAUSE_SECOND_CLUSTER, 0);
    if (view->is_outdated_copy) return refuses(START_CAUSE_OUTDATED_COPY, 0);
    return view->lacks_needed_file ? refuses(START_CAUSE_NEEDED_FILE, 0) : check_founding(view);
}
