#include "actors/controllers/nodes/nodeipam_plan.h"
#include "runtime/base/canary.h"

static uint32_t mask_of(int bits) { return bits ? ~UINT32_C(0) << (32 - bits) : 0; }

// Marks every part that `held` touches: a node may hold a range of another size, from an older
// configuration.
static void mark(const nodeipam_view_t *view, const char *held, uint8_t *taken, uint32_t parts) {
    cidr_t range;
    if (!cidr_parse_v4(held, &range)) return;
    uint32_t first = ip_to_v4(cidr_masked(range).ip), last = first | ~mask_of(range.bits);
    uint32_t low = ip_to_v4(view->range.ip), high = low | ~mask_of(view->range.bits);
    if (last < low || first > high) return;
    if (first < low) first = low;
    if (last > high) last = high;
    int shift = 32 - view->node_bits;
    for (uint32_t part = (first - low) >> shift; part <= (last - low) >> shift; part++) {
        assert(part < parts);
        taken[part] = 1;
    }
}

// The part that `text` names; `parts`: it names none, or the part is not free.
static uint32_t free_part(const nodeipam_view_t *view, const char *text, const uint8_t *taken,
                          uint32_t parts) {
    cidr_t range;
    if (!cidr_parse_v4(text, &range)) return parts;
    if (range.bits != view->node_bits || !cidr_contains(view->range, range.ip)) return parts;
    uint32_t part = (ip_to_v4(range.ip) - ip_to_v4(view->range.ip)) >> (32 - view->node_bits);
    return part < parts && !taken[part] ? part : parts;
}

// Reserves the parts that nodes were offered, then those that nodes ask for. Returns the part of
// each node; `parts`: any free one will do, or the node has a range.
static const uint32_t *reserve(const nodeipam_view_t *view, arena_t *arena, uint8_t *taken,
                               uint32_t parts) {
    uint32_t *reserved = ARENA_ARRAY(arena, uint32_t, view->nodes_len + 1);
    for (size_t i = 0; i < view->nodes_len; i++) reserved[i] = parts;
    for (int is_wish = 0; is_wish <= 1; is_wish++) {
        for (size_t i = 0; i < view->nodes_len; i++) {
            const nodeipam_node_t *node = &view->nodes[i];
            if (*node->range || reserved[i] < parts) continue;
            reserved[i] = free_part(view, is_wish ? node->wanted : node->offered, taken, parts);
            if (reserved[i] < parts) taken[reserved[i]] = 1;
        }
    }
    return reserved;
}

static void give(const nodeipam_view_t *view, arena_t *arena, const nodeipam_node_t *node,
                 uint32_t part, nodeipam_plan_t *plan) {
    cidr_t own = {ip_add(view->range.ip, part << (32 - view->node_bits)), view->node_bits};
    plan->actions[plan->actions_len++] = (nodeipam_action_t){node->name, cidr_print(arena, own)};
}

void nodeipam_plan(const nodeipam_view_t *view, arena_t *arena, nodeipam_plan_t *ret_plan) {
    assert(view->node_bits > view->range.bits && view->node_bits <= 30);
    assert(view->node_bits - view->range.bits <= 24);
    uint32_t parts = UINT32_C(1) << (view->node_bits - view->range.bits);
    uint8_t *taken = arena_alloc(arena, parts);
    for (size_t i = 0; i < view->nodes_len; i++)
        if (*view->nodes[i].range) mark(view, view->nodes[i].range, taken, parts);

    *ret_plan =
        (nodeipam_plan_t){.actions = ARENA_ARRAY(arena, nodeipam_action_t, NODEIPAM_BURST_MAX)};
    const uint32_t *reserved = reserve(view, arena, taken, parts);
    for (size_t i = 0; i < view->nodes_len; i++) {
        if (reserved[i] == parts) continue;
        if (ret_plan->actions_len == NODEIPAM_BURST_MAX) {
            ret_plan->cut = true;
            return;
        }
        give(view, arena, &view->nodes[i], reserved[i], ret_plan);
    }
    uint32_t part = 0;
    for (size_t i = 0; i < view->nodes_len; i++) {
        if (*view->nodes[i].range || reserved[i] < parts) continue;
        while (part < parts && taken[part]) part++;
        if (ret_plan->actions_len == NODEIPAM_BURST_MAX) {
            ret_plan->cut = part < parts; // else the rest, too, waits for one to be given back
            return;
        }
        if (part == parts) {
            ret_plan->actions[ret_plan->actions_len++].node = view->nodes[i].name;
            continue;
        }
        give(view, arena, &view->nodes[i], part, ret_plan);
        if (!CANARY(NODEIPAM_DOUBLES)) part++;
    }
}

const char *nodeipam_ipv6_part(const nodeipam_view_t *view, cidr_t range_ipv6, const char *part,
                               arena_t *arena) {
    enum { USUAL_BITS = 64 };
    cidr_t own;
    if (!cidr_parse_v4(part, &own) || own.bits != view->node_bits ||
        !cidr_contains(view->range, own.ip))
        return NULL;
    uint32_t number = (ip_to_v4(own.ip) - ip_to_v4(view->range.ip)) >> (32 - view->node_bits);
    cidr_t result = {range_ipv6.ip, range_ipv6.bits + view->node_bits - view->range.bits};
    if (result.bits < USUAL_BITS) result.bits = USUAL_BITS;
    for (int bit = result.bits - 1; number; bit--, number >>= 1)
        result.ip.at[bit / 8] |= (uint8_t)((number & 1) << (7 - bit % 8));
    return cidr_print(arena, result);
}

void nodeipam_plan_print(const nodeipam_plan_t *plan, text_t *out) {
    if (!plan->actions_len) text_add(out, "nothing to do\n");
    for (size_t i = 0; i < plan->actions_len; i++) {
        const nodeipam_action_t *action = &plan->actions[i];
        text_addf(out, "%s: %s\n", action->node, action->range ? action->range : "nothing left");
    }
    if (plan->cut) text_add(out, "and more\n");
}
