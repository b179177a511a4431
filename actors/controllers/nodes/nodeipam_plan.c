#include "actors/controllers/nodes/nodeipam_plan.h"
#include "runtime/base/canary.h"

// Returns the number of the part that contains an address of the range.
static uint32_t part_number(const nodeipam_view_t *view, ip_t ip) {
    uint32_t number = 0;
    for (int bit = view->range.bits; bit < view->node_bits; bit++)
        number = number << 1 | (ip.at[bit / 8] >> (7 - bit % 8) & 1);
    return number;
}

static const char *print_part(arena_t *arena, cidr_t range, int bits, uint32_t number) {
    cidr_t part = {range.ip, bits};
    for (int bit = bits - 1; number; bit--, number >>= 1)
        part.ip.at[bit / 8] |= (uint8_t)((number & 1) << (7 - bit % 8));
    return cidr_print(arena, part);
}

// Marks every part that `held` touches: a node may hold a range of another size, from an older
// configuration.
static void mark(const nodeipam_view_t *view, const char *held, uint8_t *taken, uint32_t parts) {
    cidr_t range;
    if (!cidr_parse(held, &range) || !cidr_overlaps(range, view->range)) return;
    range = range.bits < view->range.bits ? view->range : cidr_masked(range);
    uint32_t first = part_number(view, range.ip);
    uint32_t count =
        range.bits < view->node_bits ? UINT32_C(1) << (view->node_bits - range.bits) : 1;
    assert(first + count <= parts);
    memset(taken + first, 1, count);
}

// The part that `text` names; `parts`: it names none, or the part is not free.
static uint32_t free_part(const nodeipam_view_t *view, const char *text, const uint8_t *taken,
                          uint32_t parts) {
    cidr_t range;
    if (!cidr_parse(text, &range)) return parts;
    if (range.bits != view->node_bits || !cidr_contains(view->range, range.ip)) return parts;
    uint32_t part = part_number(view, range.ip);
    return taken[part] ? parts : part;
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
    plan->actions[plan->actions_len++] =
        (nodeipam_action_t){node->name, print_part(arena, view->range, view->node_bits, part)};
}

void nodeipam_plan(const nodeipam_view_t *view, arena_t *arena, nodeipam_plan_t *ret_plan) {
    assert(view->node_bits > view->range.bits && view->node_bits < 8 * (int)ip_len(view->range.ip));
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
    int bits = range_ipv6.bits + view->node_bits - view->range.bits;
    return print_part(arena, range_ipv6, bits < USUAL_BITS ? USUAL_BITS : bits,
                      part_number(view, own.ip));
}

void nodeipam_plan_print(const nodeipam_plan_t *plan, text_t *out) {
    if (!plan->actions_len) text_add(out, "nothing to do\n");
    for (size_t i = 0; i < plan->actions_len; i++) {
        const nodeipam_action_t *action = &plan->actions[i];
        text_addf(out, "%s: %s\n", action->node, action->range ? action->range : "nothing left");
    }
    if (plan->cut) text_add(out, "and more\n");
}
