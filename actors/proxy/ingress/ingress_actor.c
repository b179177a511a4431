#include "actors/proxy/ingress/ingress_actor.h"
#include "actors/proxy/ingress/access_log.h"
#include "actors/proxy/ingress/certificate_files.h"
#include "actors/proxy/ingress/certificate_names.h"
#include "actors/proxy/ingress/gateway_api_follow.h"
#include "actors/proxy/ingress/haproxy_sync.h"
#include "actors/proxy/ingress/listener_ports.h"
#include "actors/proxy/ingress/request_counts.h"
#include "actors/proxy/ingress/shared_hosts.h"
#include "actors/proxy/share_events.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/routing/ingress_follow.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/client/recorder.h"
#include "runtime/client/records.h"
#include "runtime/linux/thread_pool.h"
#include <unistd.h>

enum {
    TAG_SETTINGS = 1,
    TAG_INGRESSES,
    TAG_CLASSES,
    TAG_SERVICES,
    TAG_SLICES,
    TAG_LIST,
    TAG_COUNTS,
    TAG_PORTS,
    TAG_LOSSES,
    TAG_TICK,
    TAG_GATEWAYS,
    TAG_SECRET = TAG_GATEWAYS + GATEWAY_API_FOLLOW_TAGS,
    TAG_EVENTS = TAG_SECRET + CERTIFICATE_FILES_TAGS,
    TAG_SHARES,
    TAG_HAPROXY = TAG_SHARES + SHARE_EVENTS_TAGS, // and the tags after it
};
enum {
    THREADS_MAX = 4,
    FETCH_AGAIN_MS = 1000,
    FIRST_START_WAIT_MS = 30 * 1000,  // for certificates
    REPORT_AGAIN_MS = 30 * 60 * 1000, // events expire after an hour
    CLOSED_PORTS_MAX_BYTES = 500,     // in a finding
    REPORTED_INGRESSES_MAX = 20,      // for one failure of this node
};

typedef struct {
    const char *node;
    char *folder;
    informers_t informers;
    informer_t *settings, *ingresses, *classes, *services;
    informer_t *slices, *list; // they are started with the first Ingress or Gateway of our class
    gateway_api_follow_t gateways;
    listener_ports_t ports;
    map_t refused_authorities; // by id
    map_t reported_losses;     // "UID MESSAGE"
    network_held_t held;
    recorder_t recorder;
    share_events_t shares;
    certificate_files_t certificates;
    former_certificates_t secrets; // for the Ingresses
    haproxy_sync_t haproxy;
    haproxy_host_t host;
    access_log_t log;
    request_counts_t counts;
    map_t used_services; // by key
    bool is_dirty;       // it stays set while HAProxy is not wanted
    bool has_ingresses;  // that this node serves
    bool follows_backends, is_removed, is_list_dirty, is_ticking;
    uint64_t config_hash;
    int64_t first_start_ms; // at the latest; 0: no start is waiting
    int64_t told_revision;  // of the EndpointSlices; 0: the API servers wait for no report
    bool is_untold;         // an API server went away, and the next one has no report
    uint64_t reported_hash;
    uint64_t finding_hash; // of the text that the proxy has; 0: none was sent
    int64_t reported_ms;
} ingress_t;

// ---- changes ------------------------------------------------------------------------------------

static void on_change(void *arg, const record_t *was, const record_t *is) {
    ((ingress_t *)arg)->is_dirty = true;
}

// Such a Service is no backend, so it is not among the used ones.
static bool is_protected(const record_t *service) {
    CLEANUP(arena_done) arena_t scratch = {0};
    return service &&
           *ingress_annotations_of_service(&scratch, RECORD_AS(Core__Service, service)).protecting;
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    ingress_t *self = arg;
    self->is_dirty |= map_get(&self->used_services, (is ? is : was)->key) != NULL ||
                      is_protected(was) ||
                      ingress_follow_is_port_owner(was) != ingress_follow_is_port_owner(is);
}

static bool is_used_slice(const ingress_t *self, const record_t *slice) {
    const char *keys[INDEX_KEYS_MAX];
    return slice && index_by_service_name(slice->object, keys) &&
           map_get(&self->used_services, keys[0]);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    ingress_t *self = arg;
    self->is_dirty |= is_used_slice(self, was) || is_used_slice(self, is);
}

static void on_settings(void *arg, const record_t *was, const record_t *is) {
    ((ingress_t *)arg)->gateways.is_dirty = true;
}

static void on_list(void *arg, const record_t *was, const record_t *is) {
    ((ingress_t *)arg)->is_list_dirty = true;
}

static void on_message(actor_t *me, const message_t *msg, const void *body) {
    ingress_t *self = actor_state(me);
    bool is_reply = streq(msg->type, api__reply__descriptor.name);
    if (recorder_handle(&self->recorder, me, msg, body) ||
        recorder_handle(&self->shares.recorder, me, msg, body) ||
        gateway_api_follow_handle(&self->gateways, me, msg, body))
        return;
    if (msg->tag != TAG_SECRET) {
        informers_handle(&self->informers, me, msg, body);
        if (msg->tag != TAG_SLICES) return;
        if (!streq(msg->type, api__watch_events__descriptor.name))
            self->is_untold = true;
        else if (self->is_untold && !self->is_removed)
            self->is_untold = false, self->told_revision = -1;
    } else if (certificate_files_fetched(&self->certificates, me, msg, is_reply ? body : NULL)) {
        self->is_list_dirty |= !self->certificates.fetching;
    } else {
        actor_timer(me, TAG_SECRET, FETCH_AGAIN_MS);
    }
}

static void on_tick(ingress_t *self) {
    self->is_ticking = false;
    certificate_files_tick(&self->certificates);
    self->is_list_dirty |= self->certificates.has_unlisted;
    self->is_dirty |= former_certificates_tick(&self->secrets);
    self->gateways.is_dirty |= former_certificates_tick(&self->gateways.secrets);
}

static void on_timer(actor_t *me, uint64_t tag) {
    ingress_t *self = actor_state(me);
    if (informers_timer(&self->informers, me, tag) || recorder_timer(&self->recorder, me, tag) ||
        gateway_api_follow_timer(&self->gateways, me, tag))
        return;
    if (tag == TAG_TICK) on_tick(self);
    if (tag == TAG_LOSSES) map_done(&self->reported_losses);
    if (tag == TAG_COUNTS) // the sync kills an HAProxy that hangs
        self->haproxy.is_due |= !request_counts_on_timer(&self->counts, me);
    else if (tag == TAG_SECRET || certificate_files_on_timer(&self->certificates, me, tag))
        self->is_list_dirty = true;
    else if (tag == TAG_PORTS || tag == TAG_LOSSES || share_events_on_timer(&self->shares, me, tag))
        self->is_dirty = true;
    else if (tag >= TAG_HAPROXY)
        haproxy_sync_on_timer(&self->haproxy, me, tag);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    ingress_t *self = actor_state(me);
    if (fd == self->log.fd)
        access_log_read(&self->log);
    else if (fd == self->counts.socket.fd)
        request_counts_on_fd(&self->counts, me);
    else if (certificate_files_on_fd(&self->certificates, me, fd))
        self->is_list_dirty = true;
    else
        haproxy_sync_on_fd(&self->haproxy, me, fd);
}

// ---- the wanted state ---------------------------------------------------------------------------

static const Core__Service *find_service(void *arg, const char *key) {
    const record_t *r = informer_get_key(((ingress_t *)arg)->services, key);
    return r ? RECORD_AS(Core__Service, r) : NULL;
}

static const char *certificate_names(void *arg, const char *key) {
    return certificate_files_names(&((ingress_t *)arg)->certificates, key);
}

static const char *certificate_id(void *arg, const char *key) {
    return certificate_files_id(&((ingress_t *)arg)->certificates, key);
}

static const char *secret_problem(void *arg, const char *key) {
    return certificate_id(arg, key) ? NULL : "this node has no copy";
}

static const char *choose_secret(void *arg, const char *slot, const char *key) {
    return former_certificates_choose(&((ingress_t *)arg)->secrets, slot, key);
}

static ingress_plan_t make_plan(actor_t *me, ingress_t *self) {
    ingress_view_t view = ingress_follow_view(actor_arena(me), self->ingresses, self->classes);
    view.find_service = find_service;
    view.secret_problem = secret_problem;
    view.choose_secret = choose_secret;
    view.arg = self;
    if (!self->has_ingresses) view.ingresses_len = 0;
    const ingress_plan_t plan = ingress_plan(actor_arena(me), &view);
    former_certificates_sweep(&self->secrets);
    return plan;
}

// `losers` has Services by their keys.
static void report_losers(actor_t *me, ingress_t *self, const map_t *losers) {
    const char **keys = map_sorted_keys(losers);
    share_loss_t *losses = ARENA_ARRAY(actor_arena(me), share_loss_t, map_len(losers) + 1);
    for (size_t i = 0; i < map_len(losers); i++)
        losses[i] =
            (share_loss_t){.object = map_get(losers, keys[i]), .limit = &haproxy_servers_limit};
    share_events_report(&self->shares, me, losses, map_len(losers));
    free(keys);
}

static haproxy_slices_t find_slices(void *me, const char *service_key) {
    records_t found = informer_by(((ingress_t *)actor_state(me))->slices, 0, service_key);
    return (haproxy_slices_t){.at = records_objects(actor_arena(me), found), .len = found.len};
}

static haproxy_servers_t find_servers(actor_t *me, ingress_t *self, const ingress_plan_t *plan) {
    CLEANUP(map_done) map_t losers = {0};
    map_done(&self->used_services);
    for (size_t i = 0; i < plan->backends.len; i++)
        map_put(&self->used_services, plan->backends.at[i].service_key, self);
    haproxy_servers_t servers = haproxy_servers_of(actor_arena(me), plan, find_slices, me, &losers);
    report_losers(me, self, &losers);
    return servers;
}

// ---- reports ------------------------------------------------------------------------------------

static void tell_synced(actor_t *me, ingress_t *self, int64_t revision) {
    if (revision == self->told_revision) return;
    Api__EndpointsSynced synced = {.base.descriptor = &api__endpoints_synced__descriptor,
                                   .node = self->node,
                                   .revision = self->told_revision = revision};
    api_tell_all(me, &synced.base);
}

static void warn(actor_t *me, ingress_t *self, const Networking__Ingress *ingress,
                 const char *reason) {
    recorder_event(&self->recorder, me, &ingress_kind, &ingress->base, NULL, EVENT_WARNING, reason,
                   "node %s: %s", self->node, self->haproxy.problem.text);
}

// Returns the cause for a finding, or NULL. Only ports 80 and 443 make the node lose its addresses:
// any tenant could ask for another one.
static const char *closed_ports(actor_t *me, const ingress_t *self, bool is_web,
                                Node__HostFinding *finding) {
    text_t ports = {.arena = actor_arena(me)};
    finding->taken_ports =
        ARENA_ARRAY(ports.arena, int32_t, imap_len(&self->host.closed_ports) + 1);
    uint64_t port;
    for (size_t at = 0; imap_next(&self->host.closed_ports, &at, &port, NULL);)
        if (is_web == (port == HAPROXY_HTTP_PORT || port == HAPROXY_HTTPS_PORT) &&
            ports.len < CLOSED_PORTS_MAX_BYTES) {
            text_addf(&ports, " %d/TCP", (int)port);
            finding->taken_ports[finding->n_taken_ports++] = (int32_t)port;
        }
    if (!ports.len) return NULL;
    return arena_printf(
        ports.arena,
        "another program has these ports:%s; stop it, and run `sudo troupe accept ports`",
        ports.at);
}

// The proxy passes the finding on for the node's conditions. `cause` NULL: HAProxy has not failed.
static void tell_finding(actor_t *me, ingress_t *self, const char *cause, bool serves) {
    arena_t *arena = actor_arena(me);
    Node__HostFinding finding = {.base.descriptor = &node__host_finding__descriptor,
                                 .name = "",
                                 .text = ""};
    if (serves) cause = closed_ports(me, self, true, &finding);
    if (cause && self->haproxy.pid && self->haproxy.failures) {
        finding.name = "IngressOutdated";
        finding.text =
            arena_printf(arena, "this node serves earlier Ingresses, also deleted ones: %s", cause);
    } else if (cause) {
        finding.name = LOAD_BALANCER_NO_INGRESS;
        finding.text = arena_printf(arena, "this node serves no Ingress: %s", cause);
    } else if ((cause = closed_ports(me, self, false, &finding))) {
        finding.name = GATEWAY_API_PORT_TAKEN;
        finding.text = arena_printf(arena, "this node does not serve all Gateways: %s", cause);
    }
    uint64_t hash = hash_fnv64a(finding.text, strlen(finding.text));
    if (hash != self->finding_hash)
        actor_tell(me, arena_printf(arena, "proxy/%s", actor_name(me)), &finding.base);
    self->finding_hash = hash;
}

static void tell_new_ports(actor_t *me) {
    const Node__NetworkChanged changed = NODE__NETWORK_CHANGED__INIT;
    actor_tell(me, arena_printf(actor_arena(me), "proxy/%s", actor_name(me)), &changed.base);
}

static void report_rejected(actor_t *me, ingress_t *self) {
    ingress_plan_t plan CLEANUP(ingress_plan_done) = make_plan(me, self);
    for (size_t i = 0; i < plan.served.len; i++) {
        const Networking__Ingress *ingress = plan.served.at[i];
        for (size_t k = 0; k < ingress->spec->n_tls; k++) {
            const char *key = arena_printf(actor_arena(me), "%s/%s", ingress->metadata->namespace_,
                                           or_empty(ingress->spec->tls[k]->secretname));
            if (!map_get(&self->certificates.rejected, key)) continue;
            recorder_event(&self->recorder, me, &ingress_kind, &ingress->base, NULL, EVENT_WARNING,
                           "InvalidCertificate",
                           "node %s: HAProxy refuses the certificate of Secret %s; check that its "
                           "keys and signatures are strong enough for OpenSSL",
                           self->node, key);
            break;
        }
    }
    map_done(&self->certificates.rejected);
}

// HAProxy's TLS library may refuse an authority that ours accepts. Its backends then get no
// traffic.
static bool refuse_authorities(actor_t *me, ingress_t *self) {
    const gateway_api_plan_t *plan = &self->gateways.plan;
    const char *errors = text_str(&self->haproxy.starter.errors);
    bool has_found = false;
    for (size_t i = 0; i < plan->backends.len; i++) {
        const ingress_upstream_t *backend = &plan->backends.at[i];
        if (!backend->authority ||
            !strstr(errors, arena_printf(actor_arena(me), "/%s", backend->authority_id)) ||
            map_put(&self->refused_authorities, backend->authority_id, self))
            continue;
        recorder_event(&self->recorder, me, &service_kind, &backend->service->base, NULL,
                       EVENT_WARNING, "InvalidCertificate",
                       "node %s: HAProxy refuses the authorities of the BackendTLSPolicy",
                       self->node);
        has_found = true;
    }
    return has_found;
}

// After an upgrade, HAProxy may refuse a certificate that has passed its trial. It then starts
// without that one.
static void report_problem(actor_t *me, ingress_t *self) {
    const char *reason = x_steal(&self->haproxy.problem_reason), *text = self->haproxy.problem.text;
    listener_ports_doubt(&self->ports);
    if (certificate_files_reject(&self->certificates, text) || refuse_authorities(me, self)) {
        haproxy_sync_retry_now(&self->haproxy);
        actor_settle_again(me);
        return;
    }
    if (!self->haproxy.pid || self->haproxy.failures > 1) tell_finding(me, self, text, false);
    ingress_plan_t plan CLEANUP(ingress_plan_done) = make_plan(me, self);
    uint64_t hash = hash_words(text, strlen(text)) + plan.served.len;
    if (hash == self->reported_hash && actor_now_ms(me) - self->reported_ms < REPORT_AGAIN_MS)
        return;
    self->reported_hash = hash;
    self->reported_ms = actor_now_ms(me);
    log_warn(actor_address(me), "%s", text);
    for (size_t i = 0; i < plan.served.len && i < REPORTED_INGRESSES_MAX; i++)
        warn(me, self, plan.served.at[plan.served.len - 1 - i], reason);
}

// ---- settle -------------------------------------------------------------------------------------

// They are never stopped: after a new start, they would count as synced with their old objects.
static void follow_backends(actor_t *me, ingress_t *self) {
    if (self->follows_backends) return;
    self->follows_backends = true;
    informer_start(self->slices, me);
    informer_start(self->list, me);
}

static void remove_haproxy(actor_t *me, ingress_t *self) {
    if (self->is_removed) return;
    self->is_removed = self->is_list_dirty = true;
    haproxy_sync_done(&self->haproxy, me);
    certificate_files_done(&self->certificates, me);
    former_certificates_done(&self->secrets);
    access_log_close(&self->log, me);
    request_counts_stop(&self->counts, me);
    listener_ports_done(&self->ports);
    imap_done(&self->host.closed_ports);
    haproxy_process_remove(self->folder);
    tell_finding(me, self, NULL, false);
    self->config_hash = self->reported_hash = 0;
    self->first_start_ms = 0;
    share_events_report(&self->shares, me, NULL, 0);
    map_done(&self->used_services);
    if (self->told_revision) tell_synced(me, self, INT64_MAX); // no pod has to wait for this actor
}

static void sync_certificates(actor_t *me, ingress_t *self) {
    const record_t *list =
        informer_get(self->list, INGRESS_CERTIFICATES_NAMESPACE, INGRESS_CERTIFICATES_NAME);
    certificate_files_try(&self->certificates, me);
    if (map_len(&self->certificates.rejected)) report_rejected(me, self);
    if (self->is_list_dirty || self->gateways.has_new_list || self->certificates.has_changed)
        certificate_files_sync(&self->certificates, me,
                               list ? RECORD_AS(Core__ConfigMap, list) : NULL,
                               gateway_api_follow_published(&self->gateways));
    if (!child_is_running(&self->haproxy.starter))
        certificate_files_delete_replaced(&self->certificates);
    self->gateways.is_dirty |= self->certificates.has_changed;
    self->is_dirty |= self->gateways.is_dirty;
    self->is_list_dirty = self->gateways.has_new_list = self->certificates.has_changed = false;
}

static void report_port(actor_t *me, ingress_t *self, const ingress_plan_t *plan, int port) {
    const char *text =
        arena_printf(actor_arena(me),
                     "node %s does not serve port %d, because another program has "
                     "it; after you have stopped that, run `sudo troupe accept ports`",
                     self->node, port);
    const Core__Service *last = NULL;
    log_warn(actor_address(me), "%s", text);
    for (size_t i = 0; i < plan->gateways->listeners.len; i++) {
        const gateway_api_listener_t *l = plan->gateways->listeners.at[i];
        if (!l->is_open || l->port != port || l->parent->gateway->service == last) continue;
        last = l->parent->gateway->service;
        recorder_event(&self->recorder, me, &service_kind, &last->base, NULL, EVENT_WARNING,
                       "PortTaken", "%s", text);
    }
}

static void report_lost_hosts(actor_t *me, ingress_t *self, const ingress_plan_t *plan) {
    arena_t *arena = actor_arena(me);
    const shared_hosts_loss_t *loss =
        plan->gateways ? shared_hosts_divide(arena, plan).losses : NULL;
    map_t reported = {0};
    if (loss && !map_len(&self->reported_losses)) actor_timer(me, TAG_LOSSES, REPORT_AGAIN_MS);
    for (; loss; loss = loss->next) {
        const gateway_api_object_t *parent = &loss->listener->parent->object;
        const ProtobufCMessage *loser = loss->ingress ? &loss->ingress->base : parent->message;
        const char *key =
            arena_printf(arena, "%s %s", or_empty(object_meta_read(loser)->uid), loss->message);
        map_put(&reported, key, self);
        if (!map_get(&self->reported_losses, key))
            recorder_event(&self->recorder, me,
                           loss->ingress ? &ingress_kind : &self->gateways.kinds[parent->kind],
                           loser, NULL, EVENT_WARNING, "HostTaken", "%s", loss->message);
    }
    map_done(&self->reported_losses);
    self->reported_losses = reported;
}

static void sync_ports(actor_t *me, ingress_t *self, const ingress_plan_t *plan) {
    imap_t closed = {0};
    uint64_t port;
    if (plan->gateways)
        closed = listener_ports_update(&self->ports, plan, actor_now_ms(me));
    else
        listener_ports_done(&self->ports);
    for (size_t at = 0; plan->gateways && imap_next(&closed, &at, &port, NULL);)
        if (!imap_get(&self->host.closed_ports, port)) report_port(me, self, plan, (int)port);
    if (imap_len(&closed)) actor_timer(me, TAG_PORTS, self->ports.again_ms);
    imap_done(&self->host.closed_ports);
    self->host.closed_ports = closed;
}

static void sync_haproxy(actor_t *me, ingress_t *self) {
    arena_t *arena = actor_arena(me);
    ingress_plan_t plan CLEANUP(ingress_plan_done) = make_plan(me, self);
    const gateway_api_plan_t *gateways =
        gateway_api_follow_plan(&self->gateways, &self->held.settings);
    if (gateways) gateway_api_plan_merge(gateways, &plan);
    haproxy_config_place_authorities(arena, self->folder, &self->refused_authorities, &plan);
    sync_ports(me, self, &plan);
    haproxy_servers_t servers = find_servers(me, self, &plan);
    certificate_names_apply(arena, &plan, certificate_names, self);
    report_lost_hosts(me, self, &plan);
    self->host.settings = self->held.settings.ingress;
    self->host.settings.log == INGRESS_LOG_OFF ? access_log_close(&self->log, me)
                                               : access_log_open(&self->log, me);
    request_counts_start(&self->counts, me);
    haproxy_files_t files = haproxy_config_render(arena, &self->host, &plan, &servers);
    uint64_t hash = hash_words(files.config, strlen(files.config));
    if (files.table) hash = hash_words_more(hash, files.table, strlen(files.table));
    self->haproxy.is_due |= hash != self->config_hash;
    self->config_hash = hash;
    self->is_dirty = false;
    if (haproxy_sync_has_work(&self->haproxy))
        haproxy_sync_step(&self->haproxy, me, &(haproxy_wanted_t){&plan, &servers, &files});
    vec_done(&servers);
}

// Returns true if HAProxy is wanted, and all that it needs is known.
static bool follow_wanted(actor_t *me, ingress_t *self) {
    const records_t balancers = informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY);
    if (load_balancer_has_gateway(balancers))
        gateway_api_follow_start(&self->gateways, me);
    else
        gateway_api_follow_stop(&self->gateways, me);
    const bool has_gateways = self->gateways.state != GATEWAY_API_FOLLOW_NONE;
    self->has_ingresses =
        ingress_follow_has_served(actor_arena(me), self->ingresses, self->classes) &&
        !ingress_follow_port_owner(balancers);
    if (!has_gateways && !self->has_ingresses) {
        remove_haproxy(me, self);
        return false;
    }
    // Without Gateways, only a start waits for a taken port.
    if (!has_gateways && closed_ports(me, self, true, &(Node__HostFinding){}))
        remove_haproxy(me, self);
    follow_backends(me, self);
    return self->gateways.state != GATEWAY_API_FOLLOW_WAITING && informer_is_synced(self->slices) &&
           informer_is_synced(self->list);
}

static void keep_ticking(actor_t *me, ingress_t *self) {
    if (self->is_ticking) return;
    self->is_ticking = self->certificates.has_unlisted || self->secrets.is_waiting ||
                       self->gateways.secrets.is_waiting;
    if (self->is_ticking) actor_timer(me, TAG_TICK, 1000);
}

static void settle(actor_t *me) {
    ingress_t *self = actor_state(me);
    if (!informer_is_synced(self->settings)) return;
    actor_set_ready(me, true); // a problem of HAProxy is a finding
    if (!network_follow_held(&self->held, self->settings).has_ingress) {
        gateway_api_follow_stop(&self->gateways, me);
        return remove_haproxy(me, self);
    }
    if (!informer_is_synced(self->ingresses) || !informer_is_synced(self->classes) ||
        !informer_is_synced(self->services))
        return;
    self->is_dirty |= self->gateways.is_dirty;
    if (self->is_dirty && !follow_wanted(me, self)) return;
    self->is_removed = false;
    sync_certificates(me, self);
    // The first start waits for the certificates, so that clients do not get the default one.
    if (!self->first_start_ms) self->first_start_ms = actor_now_ms(me) + FIRST_START_WAIT_MS;
    if (!self->config_hash && certificate_files_is_busy(&self->certificates) &&
        actor_now_ms(me) < self->first_start_ms)
        return;
    if (self->is_dirty || haproxy_sync_has_work(&self->haproxy)) {
        sync_haproxy(me, self);
        if (listener_ports_note(&self->ports, actor_arena(me), &self->host.closed_ports))
            tell_new_ports(me);
    }
    keep_ticking(me, self);
    if (self->haproxy.problem_reason) report_problem(me, self);
    if (self->haproxy.pid && !self->haproxy.failures) tell_finding(me, self, NULL, true);
    if (haproxy_sync_has_servers(&self->haproxy))
        tell_synced(me, self, informer_revision(self->slices));
}

// ---- life ---------------------------------------------------------------------------------------

static informer_t *follow(ingress_t *self, informer_spec_t spec, informer_changed_fn changed) {
    spec.shared = true;
    informer_t *informer = informers_add(&self->informers, &spec);
    informer_subscribe(informer, changed, self);
    return informer;
}

static int count_threads(void) {
    int count = (int)thread_pool_count_processors();
    return count < THREADS_MAX ? count : THREADS_MAX;
}

static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    request_counts_collect(((const ingress_t *)actor_state(me))->counts.table, sink);
}

static char *folder_of(const char *run_dir) { return str_printf("%s/" INGRESS_FOLDER, run_dir); }

static err_t start(actor_t *me, const void *args, why_t *why) {
    const proxy_args_t *proxy = args;
    ingress_t *self = actor_state(me);
    self->node = is_empty(proxy->node) ? actor_name(me) : proxy->node;
    self->folder = folder_of(proxy->run_dir);
    haproxy_process_free_ports(self->folder, &proxy->own_ports);
    self->host = (haproxy_host_t){.folder = self->folder,
                                  .threads = count_threads(),
                                  .has_ipv6 = haproxy_process_has_ipv6(),
                                  .certificate_id = certificate_id,
                                  .certificate_names = certificate_names,
                                  .arg = self,
                                  .lacks_account = haproxy_process_find_uid() == HAPROXY_OWN_ID,
                                  .bundle = bundle_folder()};
    self->is_dirty = self->is_list_dirty = true;
    self->log = (access_log_t){.folder = self->folder, .fd = -1};
    self->counts = (request_counts_t){.folder = self->folder, .tag = TAG_COUNTS, .socket.fd = -1};
    metrics_set_collector(me, collect_metrics);
    recorder_init(&self->recorder, "ingress", self->node, TAG_EVENTS);
    share_events_init(&self->shares, self->node, &service_kind,
                      "sends no requests of Ingresses to this Service", TAG_SHARES);
    certificate_files_init(&self->certificates, self->folder, TAG_SECRET);
    haproxy_sync_init(&self->haproxy, self->folder, &proxy->own_ports, TAG_HAPROXY);
    self->settings = follow(self, network_follow_spec(TAG_SETTINGS), on_settings);
    self->ingresses =
        follow(self, (informer_spec_t){&ingress_kind, .tag = TAG_INGRESSES}, on_change);
    self->classes =
        follow(self, (informer_spec_t){&ingressclass_kind, .tag = TAG_CLASSES}, on_change);
    self->services = follow(self,
                            (informer_spec_t){&service_kind, .tag = TAG_SERVICES,
                                              .indexes = {load_balancer_index}},
                            on_service);
    informer_subscribe_to_all(self->services, gateway_api_follow_on_service, &self->gateways);
    informers_start(&self->informers, me);
    self->secrets = (former_certificates_t){.secret_problem = secret_problem, .arg = self};
    self->gateways = (gateway_api_follow_t){.tag = TAG_GATEWAYS,
                                            .services = self->services,
                                            .secrets = self->secrets};
    self->ports = (listener_ports_t){.folder = self->folder, .own_ports = &proxy->own_ports};
    self->slices = follow(self,
                          (informer_spec_t){&endpointslice_kind, .tag = TAG_SLICES,
                                            .indexes = {index_by_service_name}},
                          on_slice);
    self->list =
        follow(self,
               (informer_spec_t){&configmap_kind, INGRESS_CERTIFICATES_NAMESPACE,
                                 .field_selector = "metadata.name=" INGRESS_CERTIFICATES_NAME,
                                 .tag = TAG_LIST},
               on_list);
    return ERR_OK;
}

static void stop(actor_t *me) {
    ingress_t *self = actor_state(me);
    haproxy_sync_done(&self->haproxy, me);
    certificate_files_done(&self->certificates, me);
    access_log_close(&self->log, me);
    request_counts_stop(&self->counts, me);
    former_certificates_done(&self->secrets);
    recorder_done(&self->recorder);
    share_events_done(&self->shares);
    gateway_api_follow_stop(&self->gateways, me);
    listener_ports_done(&self->ports);
    imap_done(&self->host.closed_ports);
    map_done(&self->refused_authorities);
    map_done(&self->reported_losses);
    informers_done(&self->informers);
    map_done(&self->used_services);
    free(self->folder);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_message},
    {&actor__stream_end__descriptor, on_message},
    {&actor__failure__descriptor, on_message},
    {&api__reply__descriptor, on_message, "apiserver"},
    {&api__recorded__descriptor, on_message, "apiserver"},
    {NULL},
};

static const actor_def_t ingress_actor = {
    .role = "ingress",
    .state_size = sizeof(ingress_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
    .starts_unready = true,
};

static bool is_on(const network_settings_t *settings) { return settings->has_ingress; }

static bool has_leftovers(const proxy_args_t *args) {
    char *folder CLEANUP(free_charp) = folder_of(args->run_dir);
    return access(folder, F_OK) == 0;
}

const proxy_part_t ingress_part = {&ingress_actor, is_on, &ingress_kind, has_leftovers,
                                   load_balancer_has_gateway};

void ingress_remove(const char *run_dir) {
    char *folder CLEANUP(free_charp) = folder_of(run_dir);
    haproxy_process_remove(folder);
}
