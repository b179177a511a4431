#include "runtime/client/discovery.h"
#include "runtime/api/custom.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"

static void ask(const discovery_t *d, actor_t *me) {
    Api__ListKinds list = API__LIST_KINDS__INIT;
    list.custom_only = list.without_schemas = true;
    list.known = kinds_reply_state(&d->told);
    actor_ask(me, API_SERVER, &list.base, API_TIMEOUT_MS, d->tag);
}

void discovery_start(discovery_t *d, actor_t *me, uint64_t tag) {
    *d = (discovery_t){.scheme = &scheme_compiled, .tag = tag};
    ask(d, me);
}

void discovery_refresh(discovery_t *d, actor_t *me) { ask(d, me); }

void discovery_done(discovery_t *d) {
    scheme_unref(&d->scheme);
    for (size_t i = 0; i < d->former.len; i++) scheme_unref(&d->former.at[i]);
    vec_done(&d->former);
    kinds_reply_done(&d->told);
}

static bool has_same_scale(const kind_t *k, const Api__Kind *now) {
    if (!k->scale) return is_empty(now->spec_replicas_path);
    return streq(k->scale->spec_replicas, or_empty(now->spec_replicas_path)) &&
           streq(or_empty(k->scale->status_replicas), or_empty(now->status_replicas_path)) &&
           streq(or_empty(k->scale->label_selector), or_empty(now->label_selector_path));
}

// A kind that is gone in all versions is not outdated: it has no objects.
static bool is_outdated(const kind_t *k, const kinds_reply_t *all) {
    bool has_other_version = false;
    for (size_t i = 0; i < all->kinds.len; i++) {
        const Api__Kind *now = all->kinds.at[i];
        if (now->unserved || !streq(k->plural, now->plural) || !streq(k->group, now->group))
            continue;
        if (streq(k->version, now->version))
            return !streq(k->name, now->kind) || k->namespaced != (bool)now->namespaced ||
                   !has_same_scale(k, now);
        has_other_version = true;
    }
    return has_other_version;
}

// Returns the scheme without all versions of the kinds that have an outdated one; *returned*.
static const scheme_t *without_outdated(const discovery_t *d) {
    const scheme_t *rest = scheme_ref(d->scheme), *less;
    const kind_t *k;
    why_t why;
    for (size_t i = 0; (k = scheme_at(d->scheme, i)); i++) {
        if (!kind_is_custom(k) || (k->strategy & STRATEGY_UNSERVED) || !is_outdated(k, &d->told) ||
            scheme_set(rest, k->group, k->plural, nullptr, 0, &less, &why))
            continue;
        scheme_unref(&rest);
        rest = less;
    }
    return rest;
}

// A definition that cannot be is an API server's mistake: the kinds stay as they are.
static void learn(discovery_t *d, actor_t *me, const Api__Kinds *answer) {
    const scheme_t *more;
    why_t why;
    if (kinds_reply_add(&d->told, answer)) {
        ask(d, me);
        return;
    }
    if (!d->told.is_changed) return;
    CLEANUP(scheme_unref) const scheme_t *base = without_outdated(d);
    if (kinds_reply_scheme(&d->told, base, &more, &why)) {
        log_warn("discovery", "the API server's kinds are not taken: %s", why.text);
        return;
    }
    d->has_new_kinds = more != d->scheme;
    if (base != d->scheme) vec_push(&d->former, scheme_ref(d->scheme));
    scheme_unref(&d->scheme);
    d->scheme = more;
}

bool discovery_handle(discovery_t *d, actor_t *me, const message_t *msg, const void *body) {
    d->has_new_kinds = false;
    if (!d->scheme || msg->tag != d->tag || !body) return false;
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    if (type == &api__kinds__descriptor) learn(d, me, body);
    bool failed = type == &actor__failure__descriptor;
    if (!failed && type != &api__kinds__descriptor) return false;
    bool soon = failed && err_is_retryable(api_failure(actor_arena(me), body).err);
    actor_timer(me, d->tag, soon ? DISCOVERY_RETRY_MS : DISCOVERY_INTERVAL_MS);
    return true;
}

bool discovery_timer(discovery_t *d, actor_t *me, uint64_t tag) {
    if (!d->scheme || tag != d->tag) return false;
    ask(d, me);
    return true;
}
