#include "actors/machine/import/import_nodes.h"
#include "actors/machine/import/import_settings.h"
#include "runtime/base/text.h"
#include "runtime/format/ip.h"
#include "runtime/linux/own_address.h"

static const node_t *ready_condition(const import_object_t *node) {
    const node_t *n = import_first_at(node->tree, "status.conditions");
    while (n && !streq(import_text_at(n, "type"), "Ready")) n = n->next;
    return n;
}

// A machine that has got another name leaves its earlier Node, with the same address.
static bool is_more_recent(const import_object_t *node, const import_object_t *other) {
    const node_t *a = ready_condition(node), *b = ready_condition(other);
    const bool is_ready = streq(import_text_at(a, "status"), "True");
    if (is_ready != streq(import_text_at(b, "status"), "True")) return is_ready;
    return strcmp(import_text_at(a, "lastHeartbeatTime"), import_text_at(b, "lastHeartbeatTime")) >
           0;
}

const import_object_t *import_nodes_find_own(const import_objects_t *all) {
    const import_object_t *own = NULL;
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (import_object_is(o, "Node") && ip_parse(import_node_address(o)).family &&
            own_address_is_local(import_node_address(o)) && (!own || is_more_recent(o, own)))
            own = o;
    return own;
}

const import_object_t *import_nodes_find_successor(const import_objects_t *all,
                                                   const import_object_t *node) {
    const char *address = import_node_address(node);
    if (!*address || streq(import_text_at(ready_condition(node), "status"), "True")) return NULL;
    for (const import_object_t *o = all->at; o < all->at + all->len; o++)
        if (import_object_is(o, "Node") && streq(import_node_address(o), address) &&
            is_more_recent(o, node))
            return o;
    return NULL;
}
