// link_relay - decides what a hub lists and forwards for its parts. See link.h.
#include "runtime/link/link_inner.h"

static bool is_principal(const name_t *principal, const char *text) {
    return streq(principal->text, text);
}

bool link_is_local(const name_t *principal) {
    return is_principal(principal, "part") || is_principal(principal, LINK_PRINCIPAL_HUB) ||
           is_principal(principal, LINK_PRINCIPAL_EDGE);
}

// Links and stewards have the same names in every process. Pods, of which there are most, send only
// to their kubelet and its runtime.
bool link_lists(const link_t *l, const place_t *place) {
    const char *address = place->address->text;
    if (has_prefix(address, "link/") || has_prefix(address, "steward/") ||
        has_prefix(address, "pod/"))
        return false;
    return !place->link || place->is_in_part || l->args->listen.is_for_parts;
}

// The process of a single actor has that actor's address as its name.
bool link_has_process(const conn_t *c, const char *process) {
    const link_process_t *of = &c->link->args->of;
    const char *own = c->peer->process;
    if (streq(process, own) || is_principal(c->principal, LINK_PRINCIPAL_HUB)) return true;
    if (is_principal(c->principal, LINK_PRINCIPAL_EDGE)) return false;
    return (has_prefix(process, own) && process[strlen(own)] == '/') ||
           (strchr(process, '/') &&
            of->may_speak_as(of->may_speak_as_arg, c->principal->text, process));
}

bool link_may_relay(const link_t *l, const envelope_t *env) {
    return l->args->listen.is_for_parts || is_principal(env->principal, "part") ||
           is_principal(env->principal, LINK_PRINCIPAL_EDGE);
}
