// virtual_address - gives this machine the API's address while its store member leads.
//
// Raft chooses the owner, so no further election can disagree with it. address_lease.h decides,
// and address_guard.h for an only master.
#include "actors/apiserver/http/address/address_guard.h"
#include "actors/apiserver/http/address/address_lease.h"
#include "actors/apiserver/http/tables.h"
#include "actors/shared/network/api_address.h"
#include "runtime/base/log.h"
#include "runtime/linux/own_alias.h"

enum { TAG_INFORMER, TAG_ASK };

typedef struct {
    actor_t *me;
    char *host; // owned; NULL: none is set
    bool is_virtual, is_asking, has_warned;
    bool may_have, is_held; // it has tried to take the address; it has succeeded
    own_alias_t alias;
    address_lease_t lease;
    bool is_alone; // the store has no other member
    bool was_held; // a pause ends the lease, and must not give the address to a clone
    address_guard_t guard;
    int64_t asked_ms;
} gateway_address_t;

static gateway_address_t *state_of(actor_t *me) {
    return gateway_module_state(me, &virtual_address_module);
}

const char *gateway_api_host(actor_t *me) { return or_empty(state_of(me)->host); }

static const gateway_args_t *args_of(const gateway_address_t *a) {
    return &((const gateway_state_t *)actor_state(a->me))->args;
}

static err_t change(gateway_address_t *a, own_alias_step_t step, why_t *why) {
    return own_alias_change(&a->alias, step, or_empty(args_of(a)->node_ip), a->host, why);
}

static void release(gateway_address_t *a) {
    if (a->may_have) (void)!change(a, OWN_ALIAS_RELEASE, NULL);
    if (a->is_held) log_info("gateway", "gives up the API's address %s", a->host);
    a->may_have = a->is_held = false;
}

static void hold(gateway_address_t *a, bool announces) {
    why_t said;
    a->may_have = true;
    err_t err =
        gateway_listens_on_all(args_of(a))
            ? change(a, announces ? OWN_ALIAS_ANNOUNCE : OWN_ALIAS_HOLD, &said)
            : why_set(&said, ERR_INVALID, "the gateway listens only on %s", args_of(a)->address);
    if (!err && !a->is_held)
        log_info("gateway", "takes the API's address %s on %s", a->host, said.text);
    if (err && !a->has_warned)
        log_warn("gateway", "the API's address %s is not served: %s", a->host, said.text);
    a->is_held |= !err;
    a->was_held |= !err;
    a->has_warned = err;
}

const char *gateway_address_warning(actor_t *me) {
    const gateway_address_t *a = state_of(me);
    if (!a->is_virtual || !a->is_alone || !address_guard_has_conflict(&a->guard, a->was_held))
        return NULL;
    return arena_printf(actor_arena(me),
                        "another machine has answered for the API's address %s, as a clone of this "
                        "master would. Stop that machine, or choose another apiAddress.%s",
                        a->host,
                        a->was_held ? ""
                                    : " This master takes it within ten minutes then, or after a "
                                      "restart.");
}

// Returns false while another machine may have the address.
static bool guard(gateway_address_t *a) {
    const int64_t now_ms = actor_now_ms(a->me);
    why_t why;
    if (!a->is_alone) return true;
    if (address_guard_is_due(&a->guard, now_ms)) {
        a->may_have = true;
        const err_t err = change(a, OWN_ALIAS_PROBE, &why); // `hold` reports other errors
        address_guard_note(&a->guard,
                           err == ERR_EXISTS        ? ADDRESS_PROBE_CLAIMED
                           : err == ERR_UNAVAILABLE ? ADDRESS_PROBE_NO_LINK
                                                    : ADDRESS_PROBE_UNANSWERED,
                           now_ms);
        gateway_report_warnings(a->me);
    }
    return a->was_held || a->guard.is_free;
}

// The HTTP server runs after this, so it sends no reply from an address whose lease has ended.
static void settle(actor_t *me) {
    gateway_address_t *a = state_of(me);
    if (!a->is_virtual) return;
    address_step_t step = address_lease_step(&a->lease, actor_now_ms(me));
    if (step == ADDRESS_STEP_RELEASE) release(a);
    if (a->lease.is_held && guard(a) && step >= ADDRESS_STEP_RENEW)
        hold(a, step == ADDRESS_STEP_ANNOUNCE || !a->is_held);
}

static void on_timer(actor_t *me, uint64_t number) {
    gateway_address_t *a = state_of(me);
    const gateway_state_t *g = actor_state(me);
    uint64_t tag = gateway_tag(&virtual_address_module, TAG_ASK);
    if (!a->is_virtual) return;
    actor_beat(me, tag, ADDRESS_LEASE_ASK_MS);
    if (a->is_asking || !g->http) return;
    a->is_asking = true;
    a->asked_ms = actor_now_ms(me);
    actor_ask(me, arena_printf(actor_arena(me), "store/%s", actor_name(me)),
              msg_new(actor_arena(me), &store__status_request__descriptor),
              ADDRESS_LEASE_ASK_TIMEOUT_MS, tag);
}

static void on_message(actor_t *me, uint64_t number, const ProtobufCMessage *body) {
    gateway_address_t *a = state_of(me);
    const Store__StatusReply *status =
        body->descriptor == &store__status_reply__descriptor ? (const void *)body : NULL;
    a->is_asking = false;
    if (status) a->is_alone = status->n_peers <= 1;
    address_lease_update(&a->lease, status, a->asked_ms, actor_now_ms(me));
}

static void on_setting(void *arg, const record_t *was, const record_t *is) {
    gateway_address_t *a = arg;
    api_address_t wanted = api_address_of(is ? RECORD_AS(Core__ConfigMap, is) : NULL);
    if (streq(wanted.host, or_empty(a->host)) && wanted.is_virtual == a->is_virtual) return;
    release(a);
    free(a->host);
    a->host = str_dup(wanted.host);
    a->is_virtual = wanted.is_virtual;
    a->has_warned = a->was_held = false;
    a->lease = (address_lease_t){0};
    a->guard = (address_guard_t){0};
    gateway_report_warnings(a->me);
    gateway_renew_certificate(a->me);
    actor_timer(a->me, gateway_tag(&virtual_address_module, TAG_ASK), 0);
}

static err_t start(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    const informer_spec_t spec = {.kind = &configmap_kind,
                                  .namespace_ = API_ADDRESS_NAMESPACE,
                                  .field_selector = "metadata.name=" API_ADDRESS_NAME,
                                  .tag = gateway_tag(&virtual_address_module, TAG_INFORMER)};
    *state_of(me) =
        (gateway_address_t){.me = me, .alias = OWN_ALIAS_INIT(ADDRESS_LEASE_LIFETIME_S)};
    informer_subscribe(informers_add(&g->informers, &spec), on_setting, state_of(me));
    return ERR_OK;
}

static void stop(actor_t *me) {
    gateway_address_t *a = state_of(me);
    if (!a->me) return;
    release(a);
    own_alias_done(&a->alias);
    free(a->host);
}

const gateway_module_t virtual_address_module = {.state_size = sizeof(gateway_address_t),
                                                 .start = start,
                                                 .on_timer = on_timer,
                                                 .on_message = on_message,
                                                 .settle = settle,
                                                 .stop = stop};
