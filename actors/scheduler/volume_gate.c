#include "actors/scheduler/volume_gate.h"
#include "actors/scheduler/static_claims.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"

typedef struct {
    char *why;    // to be told; NULL: nothing
    bool is_told; // `why` was
    bool was_told;
} volume_gate_told_t;

typedef struct {
    int64_t revision; // the highest of the pod's claims when they were given the node
    char node[];
} volume_gate_choice_t;

static void told_free(volume_gate_told_t *t) {
    if (t) free(t->why);
    free(t);
}

// ---- pods ---------------------------------------------------------------------------------------
size_t index_by_claim_name(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    const Core__PodSpec *spec = ((const Core__Pod *)object)->spec;
    size_t len = 0;
    for (size_t i = 0; spec && i < spec->n_volumes && len < INDEX_KEYS_MAX; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        if (source && source->persistentvolumeclaim)
            ret_keys[len++] = or_empty(source->persistentvolumeclaim->claimname);
    }
    return len;
}

size_t index_by_claim_node(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    const Core__Pod *pod = (const Core__Pod *)object;
    if (!pod_has_claims(pod) || is_empty(pod->spec->nodename)) return 0;
    ret_keys[0] = pod->spec->nodename;
    return 1;
}

void volume_gate_slim(arena_t *arena, Core__Pod *slim, const Core__Pod *pod) {
    if (!pod_has_claims(pod)) return;
    slim->spec->volumes = ARENA_ARRAY(arena, Core__Volume *, pod->spec->n_volumes);
    for (size_t i = 0; i < pod->spec->n_volumes; i++)
        if (pod_claim_name(arena, pod, pod->spec->volumes[i]))
            slim->spec->volumes[slim->spec->n_volumes++] = pod->spec->volumes[i];
}

// ---- where things are found ---------------------------------------------------------------------
static const Core__PersistentVolumeClaim *find_claim(void *arg, const char *ns, const char *name) {
    const record_t *r = informer_get(((volume_gate_t *)arg)->claims, ns, name);
    return r ? RECORD_AS(Core__PersistentVolumeClaim, r) : NULL;
}
static const Core__PersistentVolume *find_volume(void *arg, const char *name) {
    const record_t *r = informer_get(((volume_gate_t *)arg)->volumes, "", name);
    return r ? RECORD_AS(Core__PersistentVolume, r) : NULL;
}
static const Storage__StorageClass *find_class(void *arg, const char *name) {
    const record_t *r = informer_get(((volume_gate_t *)arg)->classes, "", name);
    return r ? RECORD_AS(Storage__StorageClass, r) : NULL;
}
static bool has_node(void *arg, const char *name) {
    return informer_get(((volume_gate_t *)arg)->nodes, "", name) != NULL;
}

static size_t index_by_class(const ProtobufCMessage *object, const char *ret_keys[]) {
    ret_keys[0] = volume_class((const Core__PersistentVolume *)object);
    return 1;
}

static const Core__PersistentVolume *const *volumes_of_class(void *arg, const char *class,
                                                             size_t *ret_len) {
    volume_gate_t *g = arg;
    records_t found = informer_by(g->volumes, 0, class);
    const Core__PersistentVolume **all =
        ARENA_ARRAY(actor_arena(g->me), const Core__PersistentVolume *, found.len + 1);
    for (size_t i = 0; i < found.len; i++) all[i] = RECORD_AS(Core__PersistentVolume, found.at[i]);
    *ret_len = found.len;
    return all;
}

static const Core__Pod *user_of(void *arg, const Core__Pod *pod, const char *claim) {
    volume_gate_t *g = arg;
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    records_t users = informer_by(g->pods, 0, claim);
    for (size_t i = 0; i < users.len; i++) {
        const record_t *r = users.at[i];
        const Core__Pod *other = RECORD_AS(Core__Pod, r);
        if (streq(r->namespace_, meta->namespace_) && !streq(r->name, meta->name) &&
            !pod_has_ended(other) &&
            (!is_empty(other->spec->nodename) || map_get(&g->binding, r->key)))
            return other;
    }
    return NULL;
}

static const char *awaiting_node(void *arg, const Core__Pod *pod,
                                 const Core__PersistentVolumeClaim *claim) {
    volume_gate_t *g = arg;
    records_t nodes = informer_all(g->nodes);
    for (size_t i = 0; i < nodes.len; i++) {
        const Core__Node *node = RECORD_AS(Core__Node, nodes.at[i]);
        if (node_awaits_claim(actor_arena(g->me), node, claim) && pod_selects_node(pod->spec, node))
            return nodes.at[i]->name;
    }
    return NULL;
}

static volume_source_t source_of(volume_gate_t *g) {
    return (volume_source_t){find_claim,       find_volume, find_class, has_node,
                             volumes_of_class, g,           user_of,    awaiting_node};
}

static pod_volumes_t look(volume_gate_t *g, const record_t *r) {
    const volume_source_t source = source_of(g);
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    pod_volumes_t volumes = pod_volumes(actor_arena(g->me), pod, &source);
    if (volumes.state != VOLUMES_WAIT && volume_room_concerns(&g->room, &source, pod) &&
        !volume_room_is_known(&g->room))
        return (pod_volumes_t){VOLUMES_WAIT};
    return volumes;
}

// ---- nodes that claims were given ---------------------------------------------------------------
static int64_t claims_revision(volume_gate_t *g, const record_t *pod,
                               const pod_volumes_t *volumes) {
    int64_t revision = 0;
    for (size_t i = 0; i < volumes->claims_len; i++) {
        const record_t *claim = informer_get(g->claims, pod->namespace_, volumes->claims[i]);
        if (claim->revision > revision) revision = claim->revision;
    }
    return revision;
}

static void note_choice(volume_gate_t *g, const record_t *pod, const pod_volumes_t *volumes,
                        const char *node) {
    size_t size = strlen(node) + 1;
    volume_gate_choice_t *choice = mem_new(sizeof *choice + size);
    choice->revision = claims_revision(g, pod, volumes);
    memcpy(choice->node, node, size);
    free(map_put(&g->chosen, pod->key, choice));
}

// Returns whether the watch has yet to show the node in the claims. A second choice during that
// time could give them different nodes.
static bool is_choice_pending(volume_gate_t *g, const record_t *pod, const pod_volumes_t *volumes) {
    const volume_gate_choice_t *choice = map_get(&g->chosen, pod->key);
    return choice && volumes->state == VOLUMES_NEED_NODE &&
           choice->revision == claims_revision(g, pod, volumes);
}

static void forget_choices(volume_gate_t *g) {
    size_t at = 0;
    const char *key;
    for (void *choice; map_next(&g->chosen, &at, &key, &choice);) free(choice);
    map_done(&g->chosen);
    g->chosen = (map_t){0};
}

// ---- room for volumes ---------------------------------------------------------------------------
static static_claims_t static_claims_in(volume_gate_t *g, const record_t *pod) {
    const volume_source_t source = source_of(g);
    return static_claims_of(actor_arena(g->me), RECORD_AS(Core__Pod, pod), &source);
}

// Pods that were given this node earlier get their volumes first.
static bool has_free_volumes(volume_gate_t *g, const record_t *pod, static_claims_t own,
                             const record_t *node) {
    VEC(static_claims_t) pods = {0};
    size_t at = 0;
    const char *key;
    for (void *value; map_next(&g->chosen, &at, &key, &value);) {
        const volume_gate_choice_t *choice = value;
        const record_t *other =
            streq(choice->node, node->name) ? informer_get_key(g->pods, key) : NULL;
        if (other && other != pod) vec_push(&pods, static_claims_in(g, other));
    }
    vec_push(&pods, own);
    bool fits = static_claims_fit(pods.at, pods.len, RECORD_AS(Core__Node, node));
    vec_done(&pods);
    return fits;
}

static const char *refusal_of(volume_gate_t *g, const record_t *pod, static_claims_t claims,
                              const record_t *node) {
    const volume_source_t source = source_of(g);
    if (node && claims.len && !has_free_volumes(g, pod, claims, node))
        return "node(s) didn't find available persistent volumes to bind";
    if (!node || !volume_room_concerns(&g->room, &source, RECORD_AS(Core__Pod, pod))) return NULL;
    records_t placed = informer_by(g->pods, 1, node->name);
    VEC(const record_t *) others = {0};
    for (size_t i = 0; i < placed.len; i++) vec_push(&others, placed.at[i]);
    size_t at = 0;
    const char *key;
    for (void *to; map_next(&g->binding, &at, &key, &to);) {
        const record_t *other = streq(to, node->name) ? informer_get_key(g->pods, key) : NULL;
        if (other && other != pod) vec_push(&others, other);
    }
    const char *why =
        volume_room_refusal(&g->room, &source, RECORD_AS(Core__Pod, pod),
                            RECORD_AS(Core__Node, node), (records_t){others.at, others.len});
    vec_done(&others);
    return why;
}

// All nodes are checked only for a pod whose chosen node had no room.
static const Core__Pod *without_full_nodes(volume_gate_t *g, const record_t *r,
                                           const Core__Pod *pod) {
    records_t nodes = informer_all(g->nodes);
    const char **full = ARENA_ARRAY(actor_arena(g->me), const char *, nodes.len + 1);
    static_claims_t claims = static_claims_in(g, r);
    text_t reasons = TEXT_HEAP;
    size_t len = 0;
    for (size_t i = 0; i < nodes.len; i++) {
        if (!pod_selects_node(pod->spec, RECORD_AS(Core__Node, nodes.at[i]))) continue;
        const char *why = refusal_of(g, r, claims, nodes.at[i]);
        if (why) full[len++] = nodes.at[i]->name;
        if (why && !strstr(text_str(&reasons), why))
            text_addf(&reasons, "%s%s", reasons.len ? ", or " : "", why);
    }
    free(map_put(&g->limited, r->key, len ? str_printf("%zu %s", len, reasons.at) : str_dup("")));
    text_done(&reasons);
    return pod_without_nodes(actor_arena(g->me), pod, full, len);
}

// ---- why a pod fits nowhere ---------------------------------------------------------------------
// Returns the host name if the selector allows only one, else NULL.
static const char *only_host(const Core__NodeSelector *nodes) {
    const Core__NodeSelectorTerm *term =
        nodes && nodes->n_nodeselectorterms == 1 ? nodes->nodeselectorterms[0] : NULL;
    for (size_t i = 0; term && i < term->n_matchexpressions; i++) {
        const Core__NodeSelectorRequirement *r = term->matchexpressions[i];
        if (streq(or_empty(r->key), LABEL_HOSTNAME) && streq(or_empty(r->operator_), "In") &&
            r->n_values == 1)
            return r->values[0];
    }
    return NULL;
}

// Adds nothing for a volume that several nodes reach.
static void explain_volume(volume_gate_t *g, const Core__PersistentVolumeClaim *claim,
                           text_t *out) {
    const Core__PersistentVolume *volume = find_volume(g, claim->spec->volumename);
    const Core__NodeSelector *selector = volume ? volume_nodes(volume) : NULL;
    records_t nodes = informer_all(g->nodes);
    const char *node = NULL;
    if (!selector) return;
    for (size_t i = 0; i < nodes.len; i++) {
        if (!node_is_selected(selector, RECORD_AS(Core__Node, nodes.at[i]))) continue;
        if (node) return;
        node = nodes.at[i]->name;
    }
    text_addf(out, " The volume \"%s\" of claim \"%s\" ", claim->spec->volumename,
              claim->metadata->name);
    if (node)
        text_addf(out, "is on node \"%s\".", node);
    else if (only_host(selector))
        text_addf(out, "is on node \"%s\", which is not in the cluster.", only_host(selector));
    else
        text_add(out, "has a node affinity that no node matches.");
}

static void explain_claims(volume_gate_t *g, const record_t *r, text_t *out) {
    enum { EXPLAINED_MAX_BYTES = 1000 };
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    size_t len_max = out->len + EXPLAINED_MAX_BYTES;
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes && out->len < len_max; i++) {
        const char *name = pod_claim_name(actor_arena(g->me), pod, pod->spec->volumes[i]);
        const Core__PersistentVolumeClaim *claim = name ? find_claim(g, r->namespace_, name) : NULL;
        if (!claim) continue;
        const char *awaiting = claim_is_bound(claim) ? NULL : awaiting_node(g, pod, claim);
        if (awaiting)
            text_addf(out, " The earlier data of claim \"%s\" are on node \"%s\".", name, awaiting);
        if (claim_is_bound(claim)) explain_volume(g, claim, out);
        const Core__Pod *user = REPEATED_HAS(claim->spec, accessmodes, "ReadWriteOncePod")
                                    ? user_of(g, pod, name)
                                    : NULL;
        if (user)
            text_addf(out, " The ReadWriteOncePod claim \"%s\" is in use by pod \"%s\".", name,
                      user->metadata->name);
    }
}

const char *volume_gate_explain(volume_gate_t *g, const char *ns, const char *name,
                                const char *message) {
    const record_t *pod = informer_get(g->pods, ns, name);
    if (!pod || !pod_has_claims(RECORD_AS(Core__Pod, pod))) return message;
    const char *why = map_get(&g->limited, pod->key);
    text_t out = {.arena = actor_arena(g->me)};
    text_add(&out, message);
    if (!is_empty(why)) text_addf(&out, " volumes: %s.", why);
    explain_claims(g, pod, &out);
    return text_str(&out);
}

// ---- changes ------------------------------------------------------------------------------------
void volume_gate_look(volume_gate_t *g) {
    size_t at = 0, len = 0;
    const char *key;
    void *value;
    const char **keys = ARENA_ARRAY(actor_arena(g->me), const char *,
                                    map_len(&g->waiting) + map_len(&g->limited) + 1);
    while (map_next(&g->waiting, &at, &key, &value))
        keys[len++] = arena_strdup(actor_arena(g->me), key);
    for (at = 0; map_next(&g->limited, &at, &key, &value);)
        keys[len++] = arena_strdup(actor_arena(g->me), key);
    for (size_t i = 0; i < len; i++) {
        const record_t *pod = informer_get_key(g->pods, keys[i]);
        if (pod) g->again(g->arg, pod);
    }
}

void volume_gate_retry(volume_gate_t *g) {
    forget_choices(g);
    volume_gate_look(g);
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    volume_gate_t *g = arg;
    const record_t *r = is ? is : was;
    records_t pods = informer_by(g->pods, 0, r->name);
    for (size_t i = 0; i < pods.len; i++)
        if (streq(pods.at[i]->namespace_, r->namespace_)) g->again(g->arg, pods.at[i]);
    // Claims of ephemeral volumes are not in the index.
    if (object_controller(r->object)) volume_gate_look(g);
}

static void on_other(void *arg, const record_t *was, const record_t *is) { volume_gate_look(arg); }

static void on_room(void *arg, const record_t *was, const record_t *is) {
    volume_gate_t *g = arg;
    g->has_changes |= map_len(&g->limited) > 0;
}

static const char *awaited_on(const record_t *node) {
    return node ? or_empty(object_annotation(node->object, ANNOTATION_AWAITED)) : "";
}

static void pass_all_again(volume_gate_t *g) {
    records_t pods = informer_all(g->pods);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, pods.at[i]);
        if (pod_has_claims(pod) && is_empty(pod->spec->nodename)) g->again(g->arg, pods.at[i]);
    }
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    if (!streq(awaited_on(was), awaited_on(is))) pass_all_again(arg);
}

static const ProtobufCMessage *affinity_of(const record_t *volume) {
    const Core__PersistentVolumeSpec *spec = RECORD_AS(Core__PersistentVolume, volume)->spec;
    return spec && spec->nodeaffinity ? &spec->nodeaffinity->base : NULL;
}

// A pod that has passed the gate has the affinity of that moment.
static void on_volume(void *arg, const record_t *was, const record_t *is) {
    const ProtobufCMessage *a = was ? affinity_of(was) : NULL, *b = is ? affinity_of(is) : NULL;
    if (a && b && !msg_equal(a, b)) pass_all_again(arg);
    volume_gate_look(arg);
}

void volume_gate_settle(volume_gate_t *g) {
    bool is_known = volume_room_is_known(&g->room);
    bool is_due = g->has_changes || is_known != g->was_room_known;
    g->was_room_known = is_known;
    g->has_changes = false;
    if (is_due) volume_gate_look(g);
    if (g->has_changes) actor_settle_again(g->me);
}

void volume_gate_start(volume_gate_t *g, informers_t *set, uint64_t first_tag) {
    g->room = (volume_room_t){g->me, set, first_tag + 3, on_room, g};
    g->claims = informers_add(set, &(informer_spec_t){.kind = &persistentvolumeclaim_kind,
                                                      .tag = first_tag,
                                                      .shared = true});
    g->volumes = informers_add(set, &(informer_spec_t){.kind = &persistentvolume_kind,
                                                       .tag = first_tag + 1,
                                                       .indexes = {index_by_class},
                                                       .shared = true});
    g->classes = informers_add(
        set, &(informer_spec_t){.kind = &storageclass_kind, .tag = first_tag + 2, .shared = true});
    informer_subscribe(g->nodes, on_node, g);
    informer_subscribe(g->claims, on_claim, g);
    informer_subscribe(g->volumes, on_volume, g);
    informer_subscribe(g->classes, on_other, g);
}

void volume_gate_done(volume_gate_t *g) {
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&g->waiting, &at, &key, &value)) told_free(value);
    map_done(&g->waiting);
    for (at = 0; map_next(&g->binding, &at, &key, &value);) free(value);
    map_done(&g->binding);
    for (at = 0; map_next(&g->limited, &at, &key, &value);) free(value);
    map_done(&g->limited);
    forget_choices(g);
}

// ---- the gate -----------------------------------------------------------------------------------
void volume_gate_forget(volume_gate_t *g, const record_t *pod) {
    told_free(map_remove(&g->waiting, pod->key));
    free(map_remove(&g->limited, pod->key));
    free(map_remove(&g->chosen, pod->key));
}

void volume_gate_release(volume_gate_t *g, const char *key) {
    free(map_remove(&g->binding, key));
    free(map_remove(&g->chosen, key));
    volume_gate_look(g);
}

static void hold(volume_gate_t *g, const char *key, const char *why) {
    volume_gate_told_t *told = map_get(&g->waiting, key);
    if (!told) {
        told = NEW(volume_gate_told_t);
        map_put(&g->waiting, key, told);
    }
    if (why && told->why && streq(told->why, why)) return;
    free(told->why);
    told->why = why ? str_dup(why) : NULL;
    told->is_told = false;
}

static bool is_ours(const volume_gate_t *g, const Core__PodSpec *spec) {
    return is_empty(spec->schedulername) || streq(spec->schedulername, g->scheduler);
}

const Core__Pod *volume_gate_pass(volume_gate_t *g, const record_t *r) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    if (!pod->spec || !is_empty(pod->spec->nodename) || !pod_has_claims(pod) ||
        pod->spec->n_schedulinggates || !is_ours(g, pod->spec)) {
        if (map_len(&g->waiting) || map_len(&g->limited)) volume_gate_forget(g, r);
        if (map_len(&g->binding)) free(map_remove(&g->binding, r->key));
        const volume_source_t source = source_of(g);
        return pod_has_claims(pod) ? pod_with_claim_ports(actor_arena(g->me), pod, &source) : pod;
    }
    pod_volumes_t volumes = look(g, r);
    bool waits = volumes.state == VOLUMES_WAIT || is_choice_pending(g, r, &volumes);
    if ((!waits || volumes.why) && map_get(&g->chosen, r->key)) {
        free(map_remove(&g->chosen, r->key));
        g->has_changes |= map_len(&g->limited) > 0;
    }
    if (waits) {
        hold(g, r->key, volumes.why);
        return NULL;
    }
    if (volumes.must_preempt || volumes.state == VOLUMES_NEED_NODE)
        hold(g, r->key, NULL); // it is passed again when a claim is released or a volume changes
    else
        told_free(map_remove(&g->waiting, r->key));
    return map_get(&g->limited, r->key) ? without_full_nodes(g, r, volumes.pod) : volumes.pod;
}

bool volume_gate_holds(volume_gate_t *g, const char *ns, const char *name, const char *node,
                       uint64_t tag) {
    const record_t *r = informer_get(g->pods, ns, name);
    if (!r || !pod_has_claims(RECORD_AS(Core__Pod, r))) return false;
    pod_volumes_t volumes = look(g, r);
    if (volumes.must_preempt) volumes.state = VOLUMES_WAIT;
    if (volumes.state != VOLUMES_WAIT &&
        refusal_of(g, r, static_claims_in(g, r), informer_get(g->nodes, "", node))) {
        free(map_put(&g->limited, r->key, str_dup("")));
        g->has_changes = true;
        actor_settle_again(g->me);
        return true;
    }
    free(map_remove(&g->limited, r->key));
    if (volumes.state == VOLUMES_READY) {
        free(map_put(&g->binding, r->key, str_dup(node)));
        return false;
    }
    text_t json = {.arena = actor_arena(g->me)};
    json_addf(&json, "{'metadata':{'annotations':{'" ANNOTATION_SELECTED_NODE "':'%s'", node);
    text_add(&json, "}}}");
    for (size_t i = 0; volumes.state == VOLUMES_NEED_NODE && i < volumes.claims_len; i++)
        api_patch(g->me, &persistentvolumeclaim_kind, ns, volumes.claims[i], NULL,
                  API__PATCH__TYPE__MERGE, text_str(&json), 0, tag);
    if (volumes.state == VOLUMES_NEED_NODE) note_choice(g, r, &volumes, node);
    hold(g, r->key, volumes.why);
    if (volumes.why) actor_settle_again(g->me);
    return true;
}

bool volume_gate_next(volume_gate_t *g, size_t *at, waiting_pod_t *ret) {
    const char *key;
    void *value;
    while (map_next(&g->waiting, at, &key, &value)) {
        volume_gate_told_t *told = value;
        const record_t *pod = informer_get_key(g->pods, key);
        if (!told->why || told->is_told || !pod) continue;
        *ret = (waiting_pod_t){pod, told->why, !told->was_told};
        told->is_told = told->was_told = true;
        return true;
    }
    return false;
}
