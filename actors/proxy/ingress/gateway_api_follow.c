#include "actors/proxy/ingress/gateway_api_follow.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"
#include "runtime/client/records.h"

enum { PUBLISHED = GATEWAY_API_KINDS, NAMESPACES };
enum { REFUSED_WAIT_MS = 10 * 1000 };

// ---- changes ------------------------------------------------------------------------------------

bool gateway_api_follow_handle(gateway_api_follow_t *self, actor_t *me, const message_t *msg,
                               const void *body) {
    uint64_t at = msg->tag - self->tag;
    if (at >= GATEWAY_API_FOLLOW_TAGS) return false;
    if (self->informers[at]) informer_handle(self->informers[at], me, msg, body);
    return true;
}

bool gateway_api_follow_timer(gateway_api_follow_t *self, actor_t *me, uint64_t tag) {
    uint64_t at = tag - self->tag;
    if (at >= GATEWAY_API_FOLLOW_TAGS) return false;
    if (self->informers[at]) informer_timer(self->informers[at], me, tag);
    return true;
}

void gateway_api_follow_on_service(void *arg, const record_t *was, const record_t *is) {
    gateway_api_follow_t *self = arg;
    self->is_dirty |= map_get(&self->used, (is ? is : was)->key) ||
                      (was && load_balancer_is_of_gateway(RECORD_AS(Core__Service, was))) ||
                      (is && load_balancer_is_of_gateway(RECORD_AS(Core__Service, is)));
}

static bool is_same(const Custom__Object *a, const Custom__Object *b) {
    return streq(a->content, b->content) && REPEATED_EQUAL(a->metadata, b->metadata, labels) &&
           REPEATED_EQUAL(a->metadata, b->metadata, annotations);
}

static void on_object(void *arg, const record_t *was, const record_t *is) {
    ((gateway_api_follow_t *)arg)->is_dirty |=
        !was || !is || !object_is_custom(is->object) || !streq(was->uid, is->uid) ||
        !is_same(RECORD_AS(Custom__Object, was), RECORD_AS(Custom__Object, is));
}

static void on_published(void *arg, const record_t *was, const record_t *is) {
    gateway_api_follow_t *self = arg;
    if (!is) return;
    record_unref(&self->published);
    self->published = (record_t *)record_ref(is);
    self->is_dirty = self->has_new_list = true;
}

// ---- watching -----------------------------------------------------------------------------------

// Keeps what the plan reads: the spec, the labels and one annotation.
static ProtobufCMessage *spec_alone(arena_t *arena, const ProtobufCMessage *object) {
    ProtobufCMessage *slim = msg_new(arena, object->descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, slim);
    node_t *content = custom_outline(arena, object);
    const Meta__ObjectMeta *whole = object_meta_read(object);
    *meta = *whole;
    meta->n_managedfields = meta->n_annotations = 0;
    for (size_t i = 0; i < whole->n_annotations; i++) {
        if (!streq(or_empty(whole->annotations[i]->key), GATEWAY_API_KONG_PLUGINS)) continue;
        meta->annotations = &whole->annotations[i];
        meta->n_annotations = 1;
    }
    node_remove(content, "status");
    custom_set_content(arena, slim, content);
    return slim;
}

static void end_watch(gateway_api_follow_t *self, actor_t *me, size_t at) {
    if (!self->informers[at]) return;
    informer_stop(self->informers[at], me);
    informer_destroy(&self->informers[at]);
    self->is_dirty = true;
}

static void begin_watch(gateway_api_follow_t *self, actor_t *me, size_t at, informer_spec_t spec) {
    if (self->informers[at]) return;
    spec.tag = self->tag + at;
    self->informers[at] = informer_new(&spec);
    informer_subscribe_to_all(self->informers[at], at == PUBLISHED ? on_published : on_object,
                              self);
    informer_start(self->informers[at], me);
    self->is_dirty = true;
}

const Core__ConfigMap *gateway_api_follow_published(const gateway_api_follow_t *self) {
    return self->published ? RECORD_AS(Core__ConfigMap, self->published) : NULL;
}

static void follow_kinds(gateway_api_follow_t *self, actor_t *me) {
    const Core__ConfigMap *published = gateway_api_follow_published(self);
    for (gateway_api_kind_t k = 0; published && k < GATEWAY_API_KINDS; k++) {
        const char *version = or_empty(
            gateway_api_published(published, GATEWAY_API_VERSION, gateway_api_names[k].plural));
        if (!streq(version, self->versions[k])) end_watch(self, me, k);
        if (!*version || strlen(version) >= GATEWAY_API_VERSION_BYTES || self->informers[k])
            continue;
        snprintf(self->versions[k], sizeof self->versions[k], "%s", version);
        self->kinds[k] = gateway_api_kind(k, self->versions[k]);
        begin_watch(self, me, k, (informer_spec_t){.kind = &self->kinds[k], .slim = spec_alone});
    }
}

static gateway_api_follow_state_t find_state(gateway_api_follow_t *self, actor_t *me) {
    const informer_t *refused = NULL;
    bool is_synced = true;
    for (size_t i = 0; i < GATEWAY_API_FOLLOW_TAGS; i++) {
        if (!self->informers[i] || informer_is_synced(self->informers[i])) continue;
        is_synced = false;
        if (informer_is_refused(self->informers[i])) refused = self->informers[i];
    }
    if (is_synced) self->give_up_ms = 0;
    if (is_synced) return GATEWAY_API_FOLLOW_READY;
    if (refused && !self->give_up_ms) self->give_up_ms = actor_now_ms(me) + REFUSED_WAIT_MS;
    if (!self->give_up_ms || actor_now_ms(me) < self->give_up_ms) return GATEWAY_API_FOLLOW_WAITING;
    if (refused && self->state != GATEWAY_API_FOLLOW_PARTIAL)
        log_warn(actor_address(me),
                 "this node serves no Gateway, because it cannot list %s; check their definition",
                 informer_kind(refused)->plural);
    return GATEWAY_API_FOLLOW_PARTIAL;
}

void gateway_api_follow_start(gateway_api_follow_t *self, actor_t *me) {
    begin_watch(self, me, PUBLISHED,
                (informer_spec_t){.kind = &configmap_kind,
                                  .namespace_ = GATEWAY_API_NAMESPACE,
                                  .field_selector = "metadata.name=" GATEWAY_API_MAP});
    begin_watch(self, me, NAMESPACES, (informer_spec_t){.kind = &namespace_kind, .shared = true});
    follow_kinds(self, me);
    self->state = find_state(self, me);
    self->is_dirty |= self->state != GATEWAY_API_FOLLOW_READY; // an empty list calls no subscriber
}

// ---- the plan -----------------------------------------------------------------------------------

static void drop_plan(gateway_api_follow_t *self) {
    void *value;
    for (size_t at = 0; map_next(&self->used, &at, NULL, &value);) {
        record_t *r = value;
        if (value != self) record_unref(&r);
    }
    map_done(&self->used);
    gateway_api_plan_done(&self->plan);
    arena_done(&self->arena);
}

void gateway_api_follow_stop(gateway_api_follow_t *self, actor_t *me) {
    self->has_new_list |= self->informers[PUBLISHED] != NULL;
    for (size_t i = 0; i < GATEWAY_API_FOLLOW_TAGS; i++) end_watch(self, me, i);
    drop_plan(self);
    record_unref(&self->published);
    former_certificates_done(&self->secrets);
    self->state = GATEWAY_API_FOLLOW_NONE;
    self->give_up_ms = 0;
}

static const Core__Service *find_service(void *arg, const char *key) {
    gateway_api_follow_t *self = arg;
    const record_t *r = informer_get_key(self->services, key);
    if (!map_get(&self->used, key)) map_put(&self->used, key, r ? (void *)record_ref(r) : self);
    return r ? RECORD_AS(Core__Service, r) : NULL;
}

static const ProtobufCMessage *find_namespace(void *arg, const char *name) {
    const record_t *r =
        informer_get_key(((gateway_api_follow_t *)arg)->informers[NAMESPACES], name);
    return r ? r->object : NULL;
}

static const char *secret_problem(void *arg, const char *key) {
    const gateway_api_follow_t *self = arg;
    return self->secrets.secret_problem(self->secrets.arg, key);
}

static const char *choose_secret(void *arg, const char *slot, const char *key) {
    return former_certificates_choose(&((gateway_api_follow_t *)arg)->secrets, slot, key);
}

static bool lacks_hosts(const gateway_api_follow_t *self) {
    static const size_t decisive[] = {GATEWAY_API_CLASSES, GATEWAY_API_GATEWAYS,
                                      GATEWAY_API_SETS,    GATEWAY_API_HTTP,
                                      GATEWAY_API_GRPC,    GATEWAY_API_TLS,
                                      PUBLISHED,           NAMESPACES};
    for (size_t i = 0; i < LENGTH_OF(decisive); i++)
        if (self->informers[decisive[i]] && !informer_is_synced(self->informers[decisive[i]]))
            return true;
    return false;
}

const gateway_api_plan_t *gateway_api_follow_plan(gateway_api_follow_t *self,
                                                  const network_settings_t *settings) {
    if (!self->informers[PUBLISHED]) self->is_dirty = false;
    const bool is_partial = self->state == GATEWAY_API_FOLLOW_PARTIAL;
    if (self->state != GATEWAY_API_FOLLOW_READY && !is_partial) return NULL;
    if (!self->is_dirty) return &self->plan;
    self->is_dirty = is_partial;
    drop_plan(self);
    const records_t balancers = informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY);
    gateway_api_view_t view = {.is_on = true,
                               .has_pool = settings->pool.len,
                               .is_partial = is_partial,
                               .lacks_hosts = lacks_hosts(self),
                               .services = {.at = records_objects(&self->arena, balancers),
                                            .len = balancers.len},
                               .find_service = find_service,
                               .find_namespace = find_namespace,
                               .secret_problem = secret_problem,
                               .choose_secret = choose_secret,
                               .published = gateway_api_follow_published(self),
                               .arg = self};
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++) {
        records_t all = self->informers[k] ? informer_all(self->informers[k]) : (records_t){0};
        view.lists[k] =
            (gateway_api_list_t){.at = records_objects(&self->arena, all), .len = all.len};
        // Events need the parents, whose change of status brings no new plan.
        for (size_t i = 0; (k == GATEWAY_API_GATEWAYS || k == GATEWAY_API_SETS) && i < all.len; i++)
            map_put(&self->used, arena_printf(&self->arena, "%d %s", k, all.at[i]->key),
                    (void *)record_ref(all.at[i]));
    }
    self->plan = gateway_api_plan(&self->arena, &view);
    former_certificates_sweep(&self->secrets);
    return &self->plan;
}
