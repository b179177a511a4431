#include "actors/shared/routing/port_list.h"
#include "actors/shared/previous/sentences.h"
#include "runtime/api/message/conditions.h"
#include "runtime/base/text.h"

const char *port_list_of_finding(const Core__Node *node, const char *finding) {
    const Core__NodeCondition *found = CONDITION_OF(node->status, finding);
    if (!found || !streq(or_empty(found->status), "True")) return nullptr;
    const char *previous = previous_taken_ports(found->message);
    if (previous) return previous;
    const Core__NodeCondition *ports = CONDITION_OF(node->status, TAKEN_PORTS_CONDITION);
    return ports ? ports->message : nullptr;
}

const char *port_list_next(const char *list) {
    const size_t len = strcspn(or_empty(list), " ;");
    return len ? list + len + (list[len] == ' ') : nullptr;
}

bool port_list_has(const char *list, const char *port_name) {
    for (const char *next; (next = port_list_next(list)); list = next)
        if (has_prefix(list, port_name)) return true;
    return false;
}
