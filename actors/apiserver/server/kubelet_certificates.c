#include "actors/apiserver/server/kubelet_certificates.h"
#include "actors/apiserver/auth/node_names.h"
#include "actors/apiserver/server/server.h"
#include "actors/shared/network/api_address.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/hash.h"
#include "runtime/base/str_list.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/pkcs10.h"

enum { REQUEST_MAX_BYTES = 2048, VALID_S = 30 * 24 * 3600 };

typedef struct {
    actor_t *me;
    arena_t *arena;
    const cache_t *cache;
    node_names_view_t view;
    VEC(reserved_name_t) reserved;
} kubelet_signing_t;

static const void *find(const kubelet_signing_t *s, const kind_t *k, const char *ns,
                        const char *name) {
    const cached_t *cached = cache_get(s->cache, k, keys_path(s->arena, k, ns, name));
    return cached ? cached_object(s->arena, cached) : NULL;
}

static cached_list_t list_of(const kubelet_signing_t *s, const kind_t *k, const char *prefix) {
    cached_list_t all = {0};
    err_t err = cache_snapshot(s->cache, k, prefix, NULL, 0, 0, &all);
    assert(err == ERR_OK); // the present is always there
    return all;
}

static void reserve(kubelet_signing_t *s, const char *name, const char *owner) {
    if (!is_empty(name)) vec_push(&s->reserved, ((reserved_name_t){name, owner}));
}

// ---- the names of others ------------------------------------------------------------------------
// The Lease of a removed master stays. Without Machine objects that cannot be seen.
static bool is_removed_master(const kubelet_signing_t *s, const char *name,
                              const Coordination__LeaseSpec *spec) {
    const Machines__Machine *machine = find(s, &machine_kind, "", name);
    if (machine) return !machine_role_stores(machine_role(machine));
    int64_t ends_ms = microtime_wall_ms(spec->renewtime) + spec->leasedurationseconds * 1000LL;
    return ends_ms < actor_wall_ms(s->me) && cache_has_any(s->cache, &machine_kind);
}

// A key of a cluster by hand may have the right to act as any kubelet, so `is_own_key` matters.
static void reserve_gateway(kubelet_signing_t *s, const Coordination__Lease *lease,
                            bool is_own_key) {
    const char *name = or_empty(lease->metadata->name);
    if (!object_label(&lease->base, GATEWAY_LABEL) || !has_prefix(name, GATEWAY_LEASE_PREFIX) ||
        !lease->spec)
        return;
    name += strlen(GATEWAY_LEASE_PREFIX);
    if (is_removed_master(s, name, lease->spec)) return;
    char *address = arena_strdup(s->arena, or_empty(lease->spec->holderidentity));
    char *port = strrchr(address, ':');
    if (port) *port = 0;
    if (is_own_key && streq(name, s->view.node)) s->view.gateway_address = address;
    reserve(s, name, "the API");
    reserve(s, address, "the API");
    char *rest = arena_strdup(s->arena, or_empty(object_annotation(&lease->base, GATEWAY_NAMES)));
    for (const char *one; (one = strsep(&rest, ","));) reserve(s, one, "the API");
}

static void reserve_api(kubelet_signing_t *s, bool is_own_key) {
    cached_list_t leases = list_of(s, &lease_kind, "kube-system/");
    for (size_t i = 0; i < leases.len; i++)
        reserve_gateway(s, cached_object(s->arena, leases.at[i]), is_own_key);
    cached_list_done(&leases);
    reserve(s,
            api_address_of(find(s, &configmap_kind, API_ADDRESS_NAMESPACE, API_ADDRESS_NAME)).host,
            "the API");
}

// Unpacks only the objects whose bytes contain the address: there may be thousands.
static void reserve_if_used(kubelet_signing_t *s, const kind_t *k, const char *address) {
    cached_list_t all = list_of(s, k, "");
    for (size_t i = 0; i < all.len; i++) {
        const cached_t *other = all.at[i];
        if (streq(other->name, s->view.node) ||
            !memmem(other->blob->at, other->blob->len, address, strlen(address)))
            continue;
        const char *owner = arena_printf(s->arena, "node %s", other->name);
        const char *used[NODE_NAMES_ADDRESSES_MAX + 1];
        const void *object = cached_object(s->arena, other);
        if (k == &node_kind) {
            node_names_reported(s->arena, ((const Core__Node *)object)->status, used);
            if (str_list_ended_has(used, address)) reserve(s, address, owner);
        } else if (((const Machines__Machine *)object)->spec) {
            reserve(s, ((const Machines__Machine *)object)->spec->address, owner);
        }
    }
    cached_list_done(&all);
}

static node_names_t names_for(kubelet_signing_t *s, const char *const *addresses, bool is_own_key) {
    reserve_api(s, is_own_key);
    for (; *addresses; addresses++) {
        reserve_if_used(s, &node_kind, *addresses);
        reserve_if_used(s, &machine_kind, *addresses);
    }
    s->view.reserved = s->reserved.at;
    s->view.reserved_len = s->reserved.len;
    node_names_t names = node_names(s->arena, &s->view);
    vec_done(&s->reserved);
    return names;
}

// ---- signing ------------------------------------------------------------------------------------
// The CA is read for each certificate: a rotation may have replaced it.
static err_t sign(actor_t *me, const char *pem, const char *user, const node_names_t *names,
                  Keys__KubeletCertificate *reply, why_t *why) {
    static const char *const groups[] = {GROUP_NODES, NULL};
    arena_t *arena = actor_arena(me);
    if (!*names->dns_names && !*names->addresses)
        return why_set(why, ERR_FORBIDDEN, "no name of the node is its own: %s", names->left_out);
    if (strlen(pem) > REQUEST_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "the request has more than %d bytes", REQUEST_MAX_BYTES);
    const pki_subject_t subject = {user, groups, true, names->dns_names, names->addresses};
    CLEANUP(pki_close) pki_ca_t *ca = NULL;
    CLEANUP(free_charp) char *certificate = NULL;
    pkcs10_t request;
    err_t err = pkcs10_parse(arena, pem, strlen(pem), &request, why);
    if (!err) err = pki_open(((const server_t *)actor_state(me))->args.pki_dir, &ca, why);
    if (!err) err = pkcs10_sign_server(ca, &request, &subject, VALID_S, &certificate, why);
    if (err) return err;
    reply->chain = arena_printf(arena, "%s%s", certificate, pki_ca_chain(ca));
    reply->client_ca = ca_chain_for_clients(arena, pki_ca_cert(ca));
    reply->left_out = names->left_out;
    return ERR_OK;
}

static uint64_t state_of(actor_t *me, const char *const *addresses) {
    const Keys__Keyring *ring = ((const server_t *)actor_state(me))->encryption.ring;
    text_t all = {.arena = actor_arena(me)};
    text_addf(&all, "%llu %s", ring ? (unsigned long long)ring->generation : 0, accounts_ca(me));
    for (; *addresses; addresses++) text_addf(&all, " %s", *addresses);
    return hash_fnv64a(all.at, all.len);
}

void kubelet_certificates_on_sign(actor_t *me, const message_t *msg, const void *body) {
    const server_t *server = actor_state(me);
    const char *pem = ((const Keys__SignKubelet *)body)->request;
    const identity_t who = rights_identify(actor_arena(me), msg->from, msg->principal);
    kubelet_signing_t s = {me, actor_arena(me), &server->cache};
    if (!server->feed.is_ready || !accounts_ca(me))
        return actor_fail(me, msg, ERR_UNAVAILABLE, "the API server has no CA, or is starting");
    const Core__Node *node = who.node ? find(&s, &node_kind, "", who.node) : NULL;
    if (!node) return actor_fail(me, msg, ERR_NOT_FOUND, "the node is not registered");
    s.view = (node_names_view_t){who.node, node->status, .services = server->ranges.services};
    const char *addresses[NODE_NAMES_ADDRESSES_MAX + 1];
    node_names_reported(s.arena, node->status, addresses);
    Keys__KubeletCertificate reply = KEYS__KUBELET_CERTIFICATE__INIT;
    reply.state = state_of(me, addresses);
    if (!*pem) return actor_reply(me, msg, &reply.base);
    bool is_own_key =
        !msg->principal || streq(msg->principal, "part") || streq(msg->principal, who.node);
    const node_names_t names = names_for(&s, addresses, is_own_key);
    why_t why;
    err_t err = sign(me, pem, who.user, &names, &reply, &why);
    if (err)
        actor_fail(me, msg, err, why.text);
    else
        actor_reply(me, msg, &reply.base);
}
