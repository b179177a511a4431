#include "runtime/client/discovery.h"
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
    kinds_reply_done(&d->told);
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
    if (kinds_reply_scheme(&d->told, d->scheme, &more, &why)) {
        log_warn("discovery", "the API server's kinds are not taken: %s", why.text);
        return;
    }
    d->has_new_kinds = more != d->scheme;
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
    // An API server of an older release does not take the question.
    bool soon = failed && err_is_retryable(api_failure(actor_arena(me), body).err);
    actor_timer(me, d->tag, soon ? DISCOVERY_RETRY_MS : DISCOVERY_INTERVAL_MS);
    return true;
}

bool discovery_timer(discovery_t *d, actor_t *me, uint64_t tag) {
    if (!d->scheme || tag != d->tag) return false;
    ask(d, me);
    return true;
}
