#include "actors/scheduler/devices/device_search.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"

#define CANNOT_ALLOCATE "cannot allocate all claims"
enum { TRY_STEPS = 10 }; // the cost of looking at one device, or of comparing two

// ---- requests -----------------------------------------------------------------------------------
static const Resource__DeviceClass *find_class(const device_view_t *view, const char *name) {
    for (size_t i = 0; i < view->classes_len; i++)
        if (streq(object_meta_read(&view->classes[i]->base)->name, name)) return view->classes[i];
    return NULL;
}

// ExactDeviceRequest and DeviceSubRequest have these fields in common.
#define OPTION_OF(r, full_name)                                               \
    ((device_option_t){.name = (full_name),                                   \
                       .class_name = or_empty((r)->deviceclassname),          \
                       .selectors = (r)->selectors,                           \
                       .selectors_len = (r)->n_selectors,                     \
                       .tolerations = (r)->tolerations,                       \
                       .tolerations_len = (r)->n_tolerations,                 \
                       .capacity = (r)->capacity,                             \
                       .is_all = streq(or_empty((r)->allocationmode), "All"), \
                       .count = (r)->count})

static device_ask_t ask_of(arena_t *arena, const device_view_t *view,
                           const Resource__DeviceRequest *request) {
    device_ask_t ask = {.options =
                            ARENA_ARRAY(arena, device_option_t, request->n_firstavailable + 1)};
    if (request->exactly) {
        ask.options[ask.options_len++] = OPTION_OF(request->exactly, request->name);
        ask.options[0].is_admin = request->exactly->adminaccess;
    }
    for (size_t i = 0; i < request->n_firstavailable; i++) {
        const Resource__DeviceSubRequest *one = request->firstavailable[i];
        ask.options[ask.options_len++] =
            OPTION_OF(one, arena_printf(arena, "%s/%s", request->name, one->name));
    }
    for (size_t i = 0; i < ask.options_len; i++)
        ask.options[i].class = find_class(view, ask.options[i].class_name);
    return ask;
}

const char *device_missing_class(arena_t *arena, const device_view_t *view,
                                 const Resource__DeviceClaim *claim) {
    for (size_t i = 0; i < claim->n_requests; i++) {
        device_ask_t ask = ask_of(arena, view, claim->requests[i]);
        for (size_t k = 0; k < ask.options_len; k++)
            if (!ask.options[k].class)
                return arena_printf(arena, "request %s: device class %s does not exist",
                                    ask.options[k].name, ask.options[k].class_name);
    }
    return NULL;
}

// ---- the devices of the node --------------------------------------------------------------------
static void draw(quantity_t *counters, const device_t *device, int sign) {
    for (size_t i = 0; i < device->draws_len; i++)
        counters[device->draws[i].counter].nano -= sign * device->draws[i].amount.nano;
}

static device_offer_t offer_of(const device_search_t *s, const device_t *device,
                               quantity_t *counters) {
    const Resource__Device *spec = device->spec;
    device_offer_t offer = {device, counters,
                            ARENA_ARRAY(s->arena, quantity_t, spec->n_capacity + 1),
                            device_use_state(s->view->use, device->id)};
    for (size_t i = 0; i < spec->n_capacity; i++) {
        const Resource__DeviceCapacity *capacity = spec->capacity[i]->value;
        offer.left[i].nano =
            device_quantity(capacity ? capacity->value : NULL).nano -
            device_use_amount(s->view->use, device->id, or_empty(spec->capacity[i]->key)).nano;
    }
    return offer;
}

static void add_offers(device_search_t *s, const device_pool_t *pool) {
    const char *node = object_meta_read(&s->node->base)->name;
    quantity_t *counters = ARENA_ARRAY(s->arena, quantity_t, pool->counters_len + 1);
    for (size_t i = 0; i < pool->counters_len; i++) counters[i] = pool->counters[i];
    for (size_t i = 0; i < pool->devices_len; i++) {
        const device_t *device = &pool->devices[i];
        // Devices of other nodes may draw from the same counters.
        if (device->draws_len && device_use_state(s->view->use, device->id))
            draw(counters, device, 1);
        if (device->node ? !streq(device->node, node)
                         : !device_selector_has(device->selector, s->node))
            continue;
        if (pool->is_incomplete || pool->is_invalid)
            s->unusable = pool;
        else
            s->offers[s->offers_len++] = offer_of(s, device, counters);
    }
}

// Returns the work that this took, in steps.
static int64_t list_offers(device_search_t *s) {
    size_t len, max = 0;
    const device_pool_t **pools =
        device_pools_near(s->view->pools, object_meta_read(&s->node->base)->name, s->arena, &len);
    for (size_t i = 0; i < len; i++) max += pools[i]->devices_len;
    s->offers = ARENA_ARRAY(s->arena, device_offer_t, max + 1);
    for (size_t i = 0; i < len; i++) add_offers(s, pools[i]);
    return (int64_t)(max + 1) * TRY_STEPS * (int64_t)(s->asks_len + 1);
}

// ---- which devices could serve an option --------------------------------------------------------
static bool is_tolerated(const device_option_t *option, const Resource__Device *device) {
    for (size_t i = 0; i < device->n_taints; i++) {
        const char *effect = or_empty(device->taints[i]->effect);
        bool passes = !streq(effect, "NoSchedule") && !streq(effect, "NoExecute");
        for (size_t k = 0; !passes && k < option->tolerations_len; k++)
            passes = device_tolerates(option->tolerations[k], device->taints[i]);
        if (!passes) return false;
    }
    return true;
}

static bool has_capacities(const device_option_t *option, const Resource__Device *device) {
    for (size_t i = 0; option->capacity && i < option->capacity->n_requests; i++) {
        const char *name = or_empty(option->capacity->requests[i]->key);
        size_t k = 0;
        while (k < device->n_capacity && !streq(or_empty(device->capacity[k]->key), name)) k++;
        if (k == device->n_capacity) return false;
    }
    return true;
}

static bool has_room(const device_option_t *option, const device_offer_t *offer) {
    for (size_t i = 0; !option->is_admin && i < offer->device->spec->n_capacity; i++) {
        quantity_t amount;
        if (!device_share(option, offer->device, i, &amount) || amount.nano > offer->left[i].nano)
            return false;
    }
    return true;
}

static bool is_free(const device_option_t *option, const device_offer_t *offer) {
    if (option->is_admin) return true;
    if (offer->device->spec->allowmultipleallocations) return offer->state != DEVICE_HELD;
    return offer->state == DEVICE_FREE && !offer->picks;
}

static device_match_t select_offer(device_search_t *s, const device_option_t *option,
                                   const device_t *device) {
    const Resource__DeviceClassSpec *class = option->class->spec;
    const device_view_t *v = s->view;
    const char *why = NULL, *kind = "class", *name = option->class_name;
    device_match_t match = class ? device_select(v->matches, device, class->selectors,
                                                 class->n_selectors, v->steps, s->arena, &why)
                                 : DEVICE_MATCH_YES;
    if (match == DEVICE_MATCH_YES) {
        kind = "request";
        name = option->name;
        match = device_select(v->matches, device, option->selectors, option->selectors_len,
                              v->steps, s->arena, &why);
    }
    if (why && !s->error) s->error = arena_printf(s->arena, "%s %s: %s", kind, name, why);
    return match;
}

// Results are looked up by the text of their selector, for each device.
static int64_t lookup_steps(const device_option_t *option) {
    enum { BYTES_PER_STEP = 64 };
    size_t bytes = 0;
    for (size_t i = 0; i < option->selectors_len; i++)
        if (option->selectors[i]->cel)
            bytes += strlen(or_empty(option->selectors[i]->cel->expression));
    return (int64_t)(option->selectors_len + bytes / BYTES_PER_STEP);
}

// A request for all devices gets the count 0 if one of them is not available or not known.
// Returns false if the caller's steps ran out.
static bool list_candidates(device_search_t *s, device_option_t *option) {
    bool is_exact = !s->unusable;
    option->offers = ARENA_ARRAY(s->arena, device_offer_t *, s->offers_len + 1);
    int64_t steps = lookup_steps(option);
    for (size_t i = 0; i < s->offers_len && s->steps > 0; i++) {
        device_offer_t *offer = &s->offers[i];
        const Resource__Device *spec = offer->device->spec;
        bool is_usable = is_free(option, offer) && is_tolerated(option, spec);
        if (!is_usable && !option->is_all) continue;
        if (*s->view->steps <= 0) return false;
        s->steps -= steps;
        device_match_t match = select_offer(s, option, offer->device);
        is_exact &= match != DEVICE_MATCH_ERROR;
        if (match != DEVICE_MATCH_YES || !has_capacities(option, spec)) continue;
        is_exact &= is_usable;
        if (has_room(option, offer))
            option->offers[option->offers_len++] = offer;
        else
            is_exact &= offer->state == DEVICE_FREE; // too small, and not just in use
    }
    if (option->is_all) option->count = is_exact ? (int64_t)option->offers_len : 0;
    return true;
}

static bool is_possible(const device_option_t *option) {
    return option->count > 0 && option->count <= (int64_t)option->offers_len &&
           option->count <= CLAIM_DEVICES_MAX;
}

// ---- the search ---------------------------------------------------------------------------------
static bool applies(const Resource__DeviceConstraint *constraint, const device_option_t *option) {
    for (size_t i = 0; i < constraint->n_requests; i++)
        if (result_is_for(option->name, constraint->requests[i])) return true;
    return !constraint->n_requests;
}

static bool meets(device_search_t *s, const Resource__DeviceConstraint *constraint,
                  const device_ask_t *ask, const device_t *device) {
    bool must_match = constraint->matchattribute != NULL;
    const char *name = must_match ? constraint->matchattribute : constraint->distinctattribute;
    s->steps -= TRY_STEPS;
    if (!applies(constraint, ask->chosen)) return true;
    const Resource__DeviceAttribute *own = device_attribute(device, or_empty(name));
    if (!own) return false;
    for (size_t i = s->picks_len; i-- && s->picks[i].ask->claim == ask->claim;) {
        s->steps -= TRY_STEPS;
        if (!applies(constraint, s->picks[i].ask->chosen)) continue;
        const Resource__DeviceAttribute *other = device_attribute(s->picks[i].offer->device, name);
        if (msg_equal(&own->base, &other->base) != must_match) return false;
    }
    return true;
}

static bool has_counters(const device_option_t *option, const device_offer_t *offer) {
    if (option->is_admin || offer->state != DEVICE_FREE || offer->picks) return true;
    for (size_t i = 0; i < offer->device->draws_len; i++) {
        const device_draw_t *one = &offer->device->draws[i];
        if (one->amount.nano > offer->counters[one->counter].nano) return false;
    }
    return true;
}

static bool can_pick(device_search_t *s, const device_ask_t *ask, const device_offer_t *offer) {
    const Resource__DeviceClaim *claim = s->claims[ask->claim];
    const Resource__Device *spec = offer->device->spec;
    size_t in_claim = 0;
    s->steps -= TRY_STEPS * (int64_t)(1 + spec->n_capacity) + (int64_t)offer->device->draws_len;
    for (size_t i = s->picks_len; i-- && s->picks[i].ask->claim == ask->claim; in_claim++)
        if (s->picks[i].offer == offer && !spec->allowmultipleallocations) return false;
    if (in_claim == CLAIM_DEVICES_MAX || s->picks_len == DEVICE_PICKS_MAX ||
        !is_free(ask->chosen, offer) || !has_room(ask->chosen, offer) ||
        !has_counters(ask->chosen, offer))
        return false;
    for (size_t i = 0; i < claim->n_constraints; i++)
        if (!meets(s, claim->constraints[i], ask, offer->device)) return false;
    return true;
}

// Takes the device (sign 1) or gives it back (-1). Only its first user draws from the counters.
static void count_pick(const device_option_t *option, device_offer_t *offer, int sign) {
    if (option->is_admin) return;
    if (sign < 0) offer->picks--;
    if (offer->state == DEVICE_FREE && !offer->picks) draw(offer->counters, offer->device, sign);
    if (sign > 0) offer->picks++;
    for (size_t i = 0; i < offer->device->spec->n_capacity; i++) {
        quantity_t amount;
        if (device_share(option, offer->device, i, &amount))
            offer->left[i].nano -= sign * amount.nano;
    }
}

static bool serve(device_search_t *s, size_t at);

// Picks `missing` more devices for ask `at`, from candidate `from` on, and serves the later asks.
static bool fill(device_search_t *s, size_t at, size_t from, size_t missing) {
    const device_ask_t *ask = &s->asks[at];
    const device_option_t *option = ask->chosen;
    if (!missing) return serve(s, at + 1);
    for (size_t i = from; i + missing <= option->offers_len && s->steps > 0; i++) {
        device_offer_t *offer = option->offers[i];
        if (!can_pick(s, ask, offer)) continue;
        s->picks[s->picks_len++] = (device_pick_t){offer, ask};
        count_pick(option, offer, 1);
        if (fill(s, at, i + 1, missing - 1)) return true;
        count_pick(option, offer, -1);
        s->picks_len--;
    }
    return false;
}

static bool serve(device_search_t *s, size_t at) {
    if (at == s->asks_len) return true;
    device_ask_t *ask = &s->asks[at];
    for (size_t i = 0; i < ask->options_len; i++) {
        ask->chosen = &ask->options[i];
        if (is_possible(ask->chosen) && fill(s, at, 0, (size_t)ask->chosen->count)) return true;
    }
    return false;
}

// ---- the whole ----------------------------------------------------------------------------------
// Returns why no node can serve the claims, or NULL.
static const char *list_asks(device_search_t *s, size_t claims_len) {
    size_t max = 0;
    int64_t picks_max = 0;
    for (size_t i = 0; i < claims_len; i++) max += s->claims[i]->n_requests;
    if (max > DEVICE_PICKS_MAX)
        return arena_printf(s->arena, "the pod has more than %d requests", DEVICE_PICKS_MAX);
    s->asks = ARENA_ARRAY(s->arena, device_ask_t, max + 1);
    for (size_t i = 0; i < claims_len; i++) {
        const char *why = device_missing_class(s->arena, s->view, s->claims[i]);
        int64_t least = 0;
        if (why) return why;
        for (size_t k = 0; k < s->claims[i]->n_requests; k++) {
            const Resource__DeviceRequest *request = s->claims[i]->requests[k];
            s->asks[s->asks_len] = ask_of(s->arena, s->view, request);
            s->asks[s->asks_len++].claim = i;
            if (request->exactly && least <= CLAIM_DEVICES_MAX)
                least += request->exactly->count < INT32_MAX ? request->exactly->count : INT32_MAX;
        }
        if (least > CLAIM_DEVICES_MAX)
            return arena_printf(s->arena,
                                "number of requested devices exceeds the claim limit of %d",
                                CLAIM_DEVICES_MAX);
        if (picks_max < DEVICE_PICKS_MAX) picks_max += CLAIM_DEVICES_MAX;
    }
    s->picks = ARENA_ARRAY(s->arena, device_pick_t, (size_t)picks_max + 1);
    return NULL;
}

static device_allocations_t refusal(const device_search_t *s) {
    if (s->error) return (device_allocations_t){DEVICES_NOWHERE, s->error};
    const char *why = CANNOT_ALLOCATE;
    if (s->steps <= 0)
        why = "timed out trying to allocate devices";
    else if (s->unusable)
        why = s->unusable->is_incomplete ? CANNOT_ALLOCATE " while a resource pool is being updated"
                                         : "invalid resource pools were encountered";
    return (device_allocations_t){DEVICES_NOT_HERE, why};
}

static device_allocations_t search(device_search_t *s, size_t claims_len) {
    for (size_t i = 0; i < s->asks_len; i++) {
        bool has_option = false;
        for (size_t k = 0; k < s->asks[i].options_len; k++) {
            if (!list_candidates(s, &s->asks[i].options[k]))
                return (device_allocations_t){DEVICES_LATER};
            has_option |= is_possible(&s->asks[i].options[k]);
        }
        if (!has_option || s->steps <= 0) return refusal(s);
    }
    if (!serve(s, 0)) return refusal(s);
    device_allocations_t out = {
        .allocations = ARENA_ARRAY(s->arena, Resource__AllocationResult *, claims_len + 1)};
    for (size_t i = 0; i < claims_len; i++) out.allocations[i] = device_result(s, i);
    for (size_t i = 0; i < s->asks_len; i++)
        out.rank += (int)(s->asks[i].chosen - s->asks[i].options);
    return out;
}

device_allocations_t device_allocate(arena_t *arena, const device_view_t *view,
                                     const Core__Node *node,
                                     const Resource__DeviceClaim *const *claims, size_t len) {
    device_search_t s = {arena, view, node, claims, .steps = DEVICE_SEARCH_STEPS_MAX};
    if (*view->steps <= 0) return (device_allocations_t){DEVICES_LATER};
    const char *why = list_asks(&s, len);
    if (why) return (device_allocations_t){DEVICES_NOWHERE, why};
    int64_t listing = list_offers(&s);
    device_allocations_t out = search(&s, len);
    // Subtracted last: with any steps left, a call either decides or adds to `matches`.
    *view->steps -= listing + DEVICE_SEARCH_STEPS_MAX - s.steps;
    return out;
}
