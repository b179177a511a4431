// selection - what a list or a watch wants: a kind, a namespace, selectors.
//
// The parts of a field selector that an index can answer (one name, one value of the indexed field)
// are pulled out: what is wholly answered by them is matched without unpacking the object.
#pragma once
#include "actors/apiserver/cache/cache.h"
#include "runtime/api/selector.h"
#include "troupe/api.pb-c.h"

typedef struct {
    const kind_t *asked; // the version that answers bear
    const kind_t *stored;
    const char *prefix;             // of paths: "" or "default/"
    const char *name;               // metadata.name=…; NULL: any
    const char *indexed;            // value of the kind's indexed field, may be ""; NULL: any
    const selector_t *labels;       // NULL: all
    const field_selector_t *fields; // NULL: all (or told by name and index)
    const char *key;                // equal for those that ask the same of a kind; NULL: `indexed`
    bool is_routing_only;           // a watch gets objects in the form of cached_routing
} selection_t;

// Everything is copied into the arena, which must outlive the selection. ERR_BAD_REQUEST.
err_t selection_parse(arena_t *arena, const kind_t *asked, const char *ns, const char *name,
                      const char *label_selector, const char *field_selector,
                      selection_t *ret_selection, why_t *why) MUST_USE;
// The resource for which rights are checked: with the one name that the field selector leaves.
const Api__Resource *selection_resource(arena_t *arena, const Api__Resource *asked,
                                        const char *field_selector);
// Does it look at more than path and indexed field?
bool selection_has_selectors(const selection_t *s);
// By path and indexed field alone: cheap, may let too much through.
bool selection_may_match(const selection_t *s, const cached_t *r);
// Fields are those of the version that is asked for. False: a webhook has to convert the object
// before they can be looked at (cached_blob); until then selection_matches lets it through.
bool selection_is_known(const selection_t *s, const cached_t *r);
// `arena` is for unpacking, where it is needed.
bool selection_matches(const selection_t *s, arena_t *arena, const cached_t *r);
// The objects it may match as of `revision` (0: now), behind the path `after`, as cache_snapshot.
err_t selection_snapshot(const selection_t *s, const cache_t *c, const char *after,
                         int64_t revision, size_t max, cached_list_t *ret_list) MUST_USE;
