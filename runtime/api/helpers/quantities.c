#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/budget.h"

// The place of `name`, or the one where it belongs.
static size_t place_of(const quantities_t *a, const char *name) {
    size_t low = 0, high = a->len;
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (strcmp(a->at[middle].name, name) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_at(const quantities_t *a, size_t at, const char *name) {
    return at < a->len && streq(a->at[at].name, name);
}

const quantities_item_t *quantities_find(const quantities_t *a, const char *name) {
    size_t at = place_of(a, name);
    return is_at(a, at, name) ? &a->at[at] : NULL;
}

static quantities_item_t *insert(quantities_t *a, size_t at, const char *name, const char *like) {
    if (a->len == a->cap) {
        a->cap = a->cap ? 2 * a->cap : 8;
        quantities_item_t *more = ARENA_ARRAY(a->arena, quantities_item_t, a->cap);
        if (a->len) memcpy(more, a->at, a->len * sizeof *more);
        a->at = more;
    }
    budget_spend(a->len - at);
    memmove(&a->at[at + 1], &a->at[at], (a->len++ - at) * sizeof *a->at);
    a->at[at] = (quantities_item_t){.name = name, .like = like};
    return &a->at[at];
}

void quantities_add(quantities_t *to, const char *name, quantity_t q, const char *like) {
    size_t at = place_of(to, name);
    quantities_item_t *amount = is_at(to, at, name) ? &to->at[at] : insert(to, at, name, like);
    assert(amount);
    if (!amount->q.nano) amount->like = like; // as Go does: a zero has no format of its own
    amount->q.nano += q.nano;
}

void quantities_add_count(quantities_t *to, const char *name, int64_t count) {
    quantities_add(to, name, (quantity_t){(__int128)count * 1000 * 1000 * 1000}, "0");
}

void quantities_add_all(quantities_t *to, const quantities_t *from) {
    for (size_t i = 0; i < from->len; i++)
        quantities_add(to, from->at[i].name, from->at[i].q, from->at[i].like);
}

void quantities_raise_all(quantities_t *to, const quantities_t *from) {
    for (size_t i = 0; i < from->len; i++) {
        const quantities_item_t *other = &from->at[i];
        size_t at = place_of(to, other->name);
        if (!is_at(to, at, other->name))
            insert(to, at, other->name, other->like)->q = other->q;
        else if (quantity_cmp(to->at[at].q, other->q) < 0)
            to->at[at] = *other;
    }
}

quantities_t quantities_read(arena_t *arena, const void *entries, size_t len) {
    quantity_entry_t *const *at = entries;
    quantities_t a = {.arena = arena};
    quantity_t q;
    for (size_t i = 0; i < len; i++) {
        const char *text = at[i]->value ? or_empty(at[i]->value->string) : "0";
        if (!quantity_parse(text, &q)) quantities_add(&a, or_empty(at[i]->key), q, text);
    }
    return a;
}

void *quantities_write(const quantities_t *a, const ProtobufCMessageDescriptor *type) {
    quantity_entry_t **entries = ARENA_ARRAY(a->arena, quantity_entry_t *, a->len + 1);
    for (size_t i = 0; i < a->len; i++) {
        entries[i] = msg_new(a->arena, type);
        entries[i]->key = a->at[i].name;
        entries[i]->value = MSG_NEW(a->arena, Resource__Quantity, resource__quantity__descriptor);
        entries[i]->value->string = quantities_text(a->arena, &a->at[i]);
    }
    return entries;
}

// Prints all 128 bits: a sum may be beyond the range of printf.
static const char *number_text(arena_t *arena, __int128 number, const char *unit) {
    static const long long LOW = 1000000000000000000;
    long long high = (long long)(number / LOW), low = (long long)(number % LOW);
    return high ? arena_printf(arena, "%lld%018lld%s", high, low < 0 ? -low : low, unit)
                : arena_printf(arena, "%lld%s", low, unit);
}

const char *quantities_text(arena_t *arena, const quantities_item_t *amount) {
    static const struct {
        int64_t nano;
        const char *unit;
    } units[] = {{1000000000, ""}, {1000000, "m"}, {1000, "u"}, {1, "n"}};
    if (!amount) return "0";
    __int128 nano = amount->q.nano, kibi = (__int128)1024 * units[0].nano;
    size_t len = strlen(amount->like), i = 0;
    bool is_binary = len && amount->like[len - 1] == 'i';
    if (is_binary && nano % kibi == 0)
        return quantity_canonical(arena, number_text(arena, nano / kibi, "Ki"));
    while (nano % units[i].nano) i++;
    const char *text = number_text(arena, nano / units[i].nano, units[i].unit);
    return is_binary ? text : quantity_canonical(arena, text);
}

// ---- pods ---------------------------------------------------------------------------------------
static quantities_t of_resources(arena_t *arena, const Core__ResourceRequirements *r, bool limits) {
    if (!r) return (quantities_t){.arena = arena};
    return limits ? quantities_read(arena, r->limits, r->n_limits)
                  : quantities_read(arena, r->requests, r->n_requests);
}

static int by_name(const void *a, const void *b) {
    return strcmp(((const quantities_item_t *)a)->name, ((const quantities_item_t *)b)->name);
}

static const Core__ResourceRequirements *resources_at(const Core__PodSpec *spec, size_t i) {
    return i < spec->n_containers ? spec->containers[i]->resources
                                  : spec->initcontainers[i - spec->n_containers]->resources;
}

// Returns a zero for each resource if the containers name many, so that adding inserts nothing.
// Insertions into a long list would take quadratic time.
static quantities_t zeros_for(arena_t *arena, const Core__PodSpec *spec, bool limits) {
    enum { FEW = 64 };
    quantities_t zeros = {.arena = arena};
    size_t containers = spec->n_containers + spec->n_initcontainers, most = 0, len = 0;
    for (size_t i = 0; i < containers; i++) {
        const Core__ResourceRequirements *r = resources_at(spec, i);
        if (r) most += limits ? r->n_limits : r->n_requests;
    }
    if (most <= FEW) return zeros;
    quantities_item_t *all = ARENA_ARRAY(arena, quantities_item_t, most);
    for (size_t i = 0; i < containers; i++) {
        quantities_t one = of_resources(arena, resources_at(spec, i), limits);
        for (size_t k = 0; k < one.len; k++) all[len++] = one.at[k];
    }
    budget_sort(all, len, sizeof *all, by_name);
    for (size_t i = 0; i < len; i++)
        quantities_add(&zeros, all[i].name, (quantity_t){0}, all[i].like);
    return zeros;
}

static quantities_t copy_of(const quantities_t *a) {
    quantities_t copy = {.arena = a->arena};
    quantities_add_all(&copy, a);
    return copy;
}

// Sidecars go on beside the containers, and beside each init container that starts after them.
quantities_t pod_containers_total(arena_t *arena, const Core__PodSpec *spec, bool limits) {
    quantities_t sum = zeros_for(arena, spec, limits);
    quantities_t sidecars = copy_of(&sum), most = copy_of(&sum);
    for (size_t i = 0; i < spec->n_containers; i++) {
        quantities_t one = of_resources(arena, spec->containers[i]->resources, limits);
        quantities_add_all(&sum, &one);
    }
    for (size_t i = 0; i < spec->n_initcontainers; i++) {
        quantities_t one = of_resources(arena, spec->initcontainers[i]->resources, limits);
        if (container_is_sidecar(spec->initcontainers[i])) {
            quantities_add_all(&sum, &one);
            quantities_add_all(&sidecars, &one);
            continue;
        }
        // Resources that only the sidecars use are in the sum already.
        for (size_t k = 0; k < one.len; k++) {
            const quantities_item_t *beside = quantities_find(&sidecars, one.at[k].name);
            if (beside && beside->q.nano)
                quantities_add(&one, beside->name, beside->q, beside->like);
        }
        quantities_raise_all(&most, &one);
    }
    quantities_raise_all(&sum, &most);
    return sum;
}

// An amount in spec.resources replaces the total of the containers.
static quantities_t of_pod(arena_t *arena, const Core__PodSpec *spec, bool limits) {
    quantities_t sum = pod_containers_total(arena, spec, limits);
    quantities_t own = of_resources(arena, spec->resources, limits);
    for (size_t i = 0; i < own.len; i++) {
        if (!pod_level_supports(own.at[i].name)) continue;
        size_t at = place_of(&sum, own.at[i].name);
        if (!is_at(&sum, at, own.at[i].name)) insert(&sum, at, own.at[i].name, own.at[i].like);
        sum.at[at] = own.at[i];
    }
    return sum;
}

// Limits get the overhead only where there is one: no limit plus something is still no limit.
quantities_t pod_limits(arena_t *arena, const Core__PodSpec *spec) {
    quantities_t sum = of_pod(arena, spec, true);
    quantities_t overhead = quantities_read(arena, spec->overhead, spec->n_overhead);
    for (size_t i = 0; i < overhead.len; i++)
        if (quantities_find(&sum, overhead.at[i].name))
            quantities_add(&sum, overhead.at[i].name, overhead.at[i].q, overhead.at[i].like);
    return sum;
}

quantities_t pod_requests(arena_t *arena, const Core__PodSpec *spec) {
    quantities_t sum = of_pod(arena, spec, false);
    quantities_t overhead = quantities_read(arena, spec->overhead, spec->n_overhead);
    quantities_add_all(&sum, &overhead);
    return sum;
}
