// device_result - computes shares of a capacity, and writes the picks of a search as an allocation.
#include "actors/scheduler/devices/device_search.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"

// ---- shares -------------------------------------------------------------------------------------
static bool round_to_range(const Resource__CapacityRequestPolicyRange *range, quantity_t *amount) {
    __int128 min = device_quantity(range->min).nano, step = device_quantity(range->step).nano;
    if (amount->nano < min) amount->nano = min;
    if (step > 0) amount->nano = min + (amount->nano - min + step - 1) / step * step;
    return !range->max || amount->nano <= device_quantity(range->max).nano;
}

bool device_share(const device_option_t *option, const device_t *device, size_t i,
                  quantity_t *ret_amount) {
    const Resource__DeviceCapacity *capacity = device->spec->capacity[i]->value;
    const Resource__CapacityRequestPolicy *policy = capacity ? capacity->requestpolicy : NULL;
    const Resource__CapacityRequirements *wanted = option->capacity;
    const char *text = wanted ? quantity_entry_find(wanted->requests, wanted->n_requests,
                                                    or_empty(device->spec->capacity[i]->key))
                              : NULL;
    if (!text) {
        const Resource__Quantity *all = capacity ? capacity->value : NULL;
        *ret_amount = device_quantity(policy && policy->default_ ? policy->default_ : all);
        return ret_amount->nano >= 0;
    }
    // A negative share would add to the capacity that is left for other claims.
    if (quantity_parse(text, ret_amount) || ret_amount->nano < 0) return false;
    if (policy && policy->validrange) return round_to_range(policy->validrange, ret_amount);
    for (size_t k = 0; policy && k < policy->n_validvalues; k++) {
        quantity_t valid = device_quantity(policy->validvalues[k]);
        if (valid.nano < ret_amount->nano) continue;
        *ret_amount = valid;
        return true;
    }
    return !policy || !policy->n_validvalues;
}

static const char *random_uuid(arena_t *arena, rng_t *rng) {
    uint64_t a = rng_next(rng), b = rng_next(rng);
    return arena_printf(arena, "%08x-%04x-4%03x-%04x-%012llx", (unsigned)(a >> 32),
                        (unsigned)(a >> 16) & 0xffff, (unsigned)a & 0xfff,
                        0x8000 | ((unsigned)(b >> 48) & 0x3fff),
                        (unsigned long long)(b & 0xffffffffffff));
}

static void set_share(const device_search_t *s, const device_pick_t *pick,
                      Resource__DeviceRequestAllocationResult *result) {
    const device_t *device = pick->offer->device;
    quantities_t shares = {.arena = s->arena};
    result->shareid = random_uuid(s->arena, s->view->rng);
    for (size_t i = 0; !pick->ask->chosen->is_admin && i < device->spec->n_capacity; i++) {
        const Resource__DeviceCapacity *capacity = device->spec->capacity[i]->value;
        quantity_t amount;
        if (device_share(pick->ask->chosen, device, i, &amount))
            quantities_add(&shares, device->spec->capacity[i]->key, amount,
                           capacity && capacity->value ? or_empty(capacity->value->string) : "1");
    }
    result->n_consumedcapacity = shares.len;
    result->consumedcapacity = quantities_write(
        &shares, &resource__device_request_allocation_result__consumed_capacity_entry__descriptor);
}

// ---- devices ------------------------------------------------------------------------------------
static Resource__DeviceRequestAllocationResult *result_of(const device_search_t *s,
                                                          const device_pick_t *pick) {
    const device_option_t *option = pick->ask->chosen;
    const device_t *device = pick->offer->device;
    Resource__DeviceRequestAllocationResult *result =
        msg_new(s->arena, &resource__device_request_allocation_result__descriptor);
    result->request = option->name;
    result->driver = device->pool->driver;
    result->pool = device->pool->name;
    result->device = device->spec->name;
    result->has_adminaccess = result->adminaccess = option->is_admin;
    result->n_tolerations = option->tolerations_len;
    result->tolerations = option->tolerations;
    result->n_bindingconditions = device->spec->n_bindingconditions;
    result->bindingconditions = device->spec->bindingconditions;
    result->n_bindingfailureconditions = device->spec->n_bindingfailureconditions;
    result->bindingfailureconditions = device->spec->bindingfailureconditions;
    if (device->spec->allowmultipleallocations) set_share(s, pick, result);
    return result;
}

// ---- configurations -----------------------------------------------------------------------------
static Resource__DeviceAllocationConfiguration *
add_configuration(arena_t *arena, Resource__DeviceAllocationResult *devices, const char *source,
                  Resource__DeviceConfiguration *configuration) {
    Resource__DeviceAllocationConfiguration *one =
        msg_new(arena, &resource__device_allocation_configuration__descriptor);
    one->source = source;
    one->deviceconfiguration = configuration;
    REPEATED_ADD(arena, devices, config, one);
    return one;
}

// Adds each configuration of a class once, with the names of all requests that have the class.
static void add_class_configurations(arena_t *arena, Resource__DeviceAllocationResult *devices,
                                     const device_ask_t *asks, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const Resource__DeviceClass *class = asks[i].chosen->class;
        size_t first = 0;
        while (asks[first].chosen->class != class) first++;
        for (size_t c = 0; first == i && class->spec && c < class->spec->n_config; c++) {
            Resource__DeviceAllocationConfiguration *one =
                add_configuration(arena, devices, "FromClass",
                                  class->spec->config[c]->deviceconfiguration);
            for (size_t k = i; k < len; k++)
                if (asks[k].chosen->class == class)
                    REPEATED_ADD(arena, one, requests, asks[k].chosen->name);
        }
    }
}

// Leaves out those that are only for alternatives that were not chosen.
static void add_claim_configurations(arena_t *arena, Resource__DeviceAllocationResult *devices,
                                     const Resource__DeviceClaim *claim, const device_ask_t *asks) {
    for (size_t c = 0; c < claim->n_config; c++) {
        const Resource__DeviceClaimConfiguration *config = claim->config[c];
        bool applies = !config->n_requests;
        for (size_t i = 0; i < config->n_requests; i++)
            for (size_t k = 0; k < claim->n_requests; k++)
                applies |= result_is_for(asks[k].chosen->name, config->requests[i]);
        if (!applies) continue;
        Resource__DeviceAllocationConfiguration *one =
            add_configuration(arena, devices, "FromClaim", config->deviceconfiguration);
        one->n_requests = config->n_requests;
        one->requests = config->requests;
    }
}

// ---- nodes --------------------------------------------------------------------------------------
static bool has_requirement(Core__NodeSelectorRequirement *const *at, size_t len,
                            const Core__NodeSelectorRequirement *r) {
    for (size_t i = 0; i < len; i++)
        if (msg_equal(&at[i]->base, &r->base)) return true;
    return false;
}

static void join_term(arena_t *arena, Core__NodeSelectorTerm *to,
                      const Core__NodeSelectorTerm *from) {
    for (size_t i = 0; i < from->n_matchfields; i++)
        if (!has_requirement(to->matchfields, to->n_matchfields, from->matchfields[i]))
            REPEATED_ADD(arena, to, matchfields, from->matchfields[i]);
    for (size_t i = 0; i < from->n_matchexpressions; i++)
        if (!has_requirement(to->matchexpressions, to->n_matchexpressions,
                             from->matchexpressions[i]))
            REPEATED_ADD(arena, to, matchexpressions, from->matchexpressions[i]);
}

// Returns the nodes that have access to all devices of the claim. NULL: all nodes.
static Core__NodeSelector *nodes_of(const device_search_t *s, size_t claim) {
    Core__NodeSelectorTerm *term = msg_new(s->arena, &core__node_selector_term__descriptor);
    bool is_local = false;
    for (size_t i = 0; i < s->picks_len; i++) {
        const device_t *device = s->picks[i].offer->device;
        if (s->picks[i].ask->claim != claim) continue;
        is_local |= device->node || device->spec->bindstonode;
        if (device->selector) join_term(s->arena, term, device->selector->nodeselectorterms[0]);
    }
    if (is_local) {
        Core__NodeSelectorRequirement *name =
            msg_new(s->arena, &core__node_selector_requirement__descriptor);
        name->key = "metadata.name";
        name->operator_ = "In";
        REPEATED_ADD(s->arena, name, values, object_meta_read(&s->node->base)->name);
        term->n_matchexpressions = term->n_matchfields = 0;
        REPEATED_ADD(s->arena, term, matchfields, name);
    }
    if (!term->n_matchfields && !term->n_matchexpressions) return NULL;
    Core__NodeSelector *selector = msg_new(s->arena, &core__node_selector__descriptor);
    REPEATED_ADD(s->arena, selector, nodeselectorterms, term);
    return selector;
}

Resource__AllocationResult *device_result(const device_search_t *s, size_t claim) {
    Resource__AllocationResult *out = msg_new(s->arena, &resource__allocation_result__descriptor);
    const device_ask_t *asks = s->asks;
    for (size_t i = 0; i < claim; i++) asks += s->claims[i]->n_requests;
    out->devices = msg_new(s->arena, &resource__device_allocation_result__descriptor);
    for (size_t i = 0; i < s->picks_len; i++)
        if (s->picks[i].ask->claim == claim)
            REPEATED_ADD(s->arena, out->devices, results, result_of(s, &s->picks[i]));
    add_class_configurations(s->arena, out->devices, asks, s->claims[claim]->n_requests);
    add_claim_configurations(s->arena, out->devices, s->claims[claim], asks);
    out->nodeselector = nodes_of(s, claim);
    out->allocationtimestamp = time_new(s->arena, s->view->now_wall_ms / 1000 * 1000);
    return out;
}
