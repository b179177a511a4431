// usage - NodeMetrics and PodMetrics: measured by the kubelets when a client asks.
//
//     list, get ──► usage_job ──► Measure to each kubelet, or to the pod's ──► NodeUsage ──►
//     objects
//
// A node that does not answer in time is left out, with its pods.
#include "actors/apiserver/operator/unstored.h"
#include "k8s/metrics_v1beta1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/selector.h"
#include "troupe/usage.pb-c.h"

// A busy node may need seconds, since containerd asks one shim after the other. The answer must
// still reach a client that waits for the default time.
enum { MEASURE_MS = ASK_TIMEOUT_DEFAULT_MS - 2 * 1000 };

typedef struct {
    const kind_t *kind;
    size_t pending;       // kubelets that have not answered yet
    VEC(blob_t *) usages; // packed NodeUsage
    char *ns, *name;      // name "": a list
    char *label_selector;
} usage_work_t;

typedef MetricsV1beta1__PodMetrics usage_pod_metrics_t;
typedef MetricsV1beta1__NodeMetrics usage_node_metrics_t;

static void destroy(actor_t *me, job_t *job) {
    usage_work_t *work = job->work;
    if (!work) return;
    for (size_t i = 0; i < work->usages.len; i++) blob_unref(&work->usages.at[i]);
    vec_done(&work->usages);
    free(work->ns);
    free(work->name);
    free(work->label_selector);
    free(work);
}

// ---- asking -------------------------------------------------------------------------------------
typedef VEC(char *) usage_names_t;

static void collect(void *arg, const char *address, const char *process) {
    vec_push((usage_names_t *)arg, str_dup(address));
}

static const cached_t *pod_of(actor_t *me, const char *ns, const char *name) {
    const server_t *s = actor_state(me);
    return cache_get(&s->cache, &pod_kind, arena_printf(actor_arena(me), "%s/%s", ns, name));
}

// One object is known to one kubelet; NULL: all must be asked.
static const char *only_kubelet(actor_t *me, const usage_work_t *work) {
    if (!*work->name) return NULL;
    const char *node = work->name;
    if (work->kind == &podmetrics_kind) {
        const cached_t *pod = pod_of(me, work->ns, work->name);
        node = pod ? pod->indexed : "";
    }
    return arena_printf(actor_arena(me), "kubelet/%s", or_empty(node));
}

// Of a list of one namespace only the nodes of its pods are asked: each autoscaler lists its own
// pods every few seconds.
static void collect_nodes(actor_t *me, const usage_work_t *work, usage_names_t *kubelets) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const selector_t *labels;
    cached_list_t pods = {0};
    map_t seen = {0};
    why_t why;
    if (selector_parse(arena, work->label_selector, &labels, &why)) return; // refused at the end
    err_t err = cache_snapshot(&s->cache, &pod_kind, arena_printf(arena, "%s/", work->ns), NULL, 0,
                               0, &pods);
    assert(!err); // only the past can be out of reach
    for (size_t i = 0; i < pods.len; i++) {
        const char *node = pods.at[i]->indexed;
        if (!*node || map_get(&seen, node) ||
            !selector_matches(labels, cached_object(arena, pods.at[i])))
            continue;
        map_put(&seen, node, kubelets);
        const char *kubelet = arena_printf(arena, "kubelet/%s", node);
        if (actor_is_known(me, kubelet)) vec_push(kubelets, str_dup(kubelet));
    }
    map_done(&seen);
    cached_list_done(&pods);
}

static void ask(actor_t *me, job_t *job) {
    usage_work_t *work = job->work;
    const char *only = only_kubelet(me, work);
    usage_names_t kubelets = {0};
    if (!only && work->kind == &podmetrics_kind && *work->ns)
        collect_nodes(me, work, &kubelets);
    else if (!only)
        actor_each_known(me, "kubelet", collect, &kubelets);
    else if (actor_is_known(me, only))
        vec_push(&kubelets, str_dup(only));
    Usage__Measure measure = USAGE__MEASURE__INIT;
    work->pending = kubelets.len;
    for (size_t i = 0; i < kubelets.len; i++) {
        actor_ask(me, kubelets.at[i], &measure.base, MEASURE_MS, module_tag(MODULE_USAGE, job->id));
        free(kubelets.at[i]);
    }
    vec_done(&kubelets);
}

// ---- as objects ---------------------------------------------------------------------------------
static const char *quantity_text(arena_t *arena, int64_t amount, const char *suffix) {
    return arena_printf(arena, "%lld%s", (long long)amount, amount ? suffix : "");
}

typedef MetricsV1beta1__NodeMetrics__UsageEntry usage_amount_t;
static usage_amount_t *amount(arena_t *arena, const ProtobufCMessageDescriptor *entry,
                              const char *name, const char *text) {
    usage_amount_t *one = MSG_NEW(arena, usage_amount_t, *entry);
    one->key = name;
    one->value = MSG_NEW(arena, Resource__Quantity, resource__quantity__descriptor);
    one->value->string = text;
    return one;
}

// Entries of both kinds of map have one layout.
static usage_amount_t **amounts(arena_t *arena, const ProtobufCMessageDescriptor *entry,
                                const Usage__Amounts *used) {
    usage_amount_t **two = ARENA_ARRAY(arena, usage_amount_t *, 2);
    two[0] = amount(arena, entry, "cpu", quantity_text(arena, used->cpu_nanocores, "n"));
    two[1] = amount(arena, entry, "memory", quantity_text(arena, used->memory_bytes / 1024, "Ki"));
    return two;
}

static Meta__Duration *window(arena_t *arena, const Usage__NodeUsage *usage) {
    Meta__Duration *d = MSG_NEW(arena, Meta__Duration, meta__duration__descriptor);
    d->has_duration = true;
    d->duration = usage->window_ms * 1000 * 1000;
    return d;
}

static ProtobufCMessage *node_metrics(actor_t *me, const Usage__NodeUsage *usage) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    usage_node_metrics_t *m =
        MSG_NEW(arena, usage_node_metrics_t, metrics_v1beta1__node_metrics__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &m->base);
    const cached_t *node = cache_get(&s->cache, &node_kind, usage->node);
    const Meta__ObjectMeta *of = node ? object_meta_read(cached_object(arena, node)) : NULL;
    meta->name = usage->node;
    meta->creationtimestamp = m->timestamp = time_new(arena, usage->wall_ms);
    meta->labels = of ? of->labels : NULL;
    meta->n_labels = of ? of->n_labels : 0;
    m->window = window(arena, usage);
    m->usage = amounts(arena, &metrics_v1beta1__node_metrics__usage_entry__descriptor, usage->used);
    m->n_usage = 2;
    return &m->base;
}

// The containers from `at` on that belong to one pod; *at: behind them.
static ProtobufCMessage *pod_metrics(actor_t *me, const Usage__NodeUsage *usage, size_t *at) {
    arena_t *arena = actor_arena(me);
    const Usage__ContainerUsage *first = usage->containers[*at];
    usage_pod_metrics_t *m =
        MSG_NEW(arena, usage_pod_metrics_t, metrics_v1beta1__pod_metrics__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &m->base);
    const cached_t *pod = pod_of(me, first->namespace_, first->pod);
    const ProtobufCMessage *object = pod ? cached_object(arena, pod) : NULL;
    const Meta__ObjectMeta *of = object ? object_meta_read(object) : NULL;
    meta->name = first->pod;
    meta->namespace_ = first->namespace_;
    meta->creationtimestamp = m->timestamp = time_new(arena, usage->wall_ms);
    meta->labels = of ? of->labels : NULL;
    meta->n_labels = of ? of->n_labels : 0;
    m->window = window(arena, usage);
    m->containers =
        ARENA_ARRAY(arena, MetricsV1beta1__ContainerMetrics *, usage->n_containers - *at);
    for (; *at < usage->n_containers; ++*at) {
        const Usage__ContainerUsage *c = usage->containers[*at];
        if (!streq(c->pod, first->pod) || !streq(c->namespace_, first->namespace_) ||
            !streq(c->pod_uid, first->pod_uid))
            break;
        MetricsV1beta1__ContainerMetrics *one = m->containers[m->n_containers++] =
            MSG_NEW(arena, MetricsV1beta1__ContainerMetrics,
                    metrics_v1beta1__container_metrics__descriptor);
        one->name = c->name;
        one->usage =
            (void *)amounts(arena, &metrics_v1beta1__container_metrics__usage_entry__descriptor,
                            c->used);
        one->n_usage = 2;
    }
    // Since the measurement the pod may have been deleted, or replaced by one with its name.
    bool is_same = object && streq(first->pod_uid, pod_uid_on_node(object));
    return is_same ? &m->base : NULL;
}

typedef VEC(ProtobufCMessage *) usage_objects_t;

static void add_objects(actor_t *me, const usage_work_t *work, const Usage__NodeUsage *usage,
                        usage_objects_t *all) {
    if (work->kind == &nodemetrics_kind) {
        vec_push(all, node_metrics(me, usage));
        return;
    }
    for (size_t at = 0; at < usage->n_containers;) {
        ProtobufCMessage *one = pod_metrics(me, usage, &at);
        if (one && (!*work->ns || streq(object_meta_read(one)->namespace_, work->ns)))
            vec_push(all, one);
    }
}

static int by_name(const void *a, const void *b) {
    const Meta__ObjectMeta *x = object_meta_read(*(ProtobufCMessage *const *)a),
                           *y = object_meta_read(*(ProtobufCMessage *const *)b);
    int order = strcmp(or_empty(x->namespace_), or_empty(y->namespace_));
    return order ? order : strcmp(x->name, y->name);
}

static const ProtobufCMessage *find(const usage_objects_t *all, const char *name) {
    for (size_t i = 0; i < all->len; i++)
        if (streq(object_meta_read(all->at[i])->name, name)) return all->at[i];
    return NULL;
}

static void finish(actor_t *me, job_t *job) {
    arena_t *arena = actor_arena(me);
    const usage_work_t *work = job->work;
    const kind_t *k = work->kind;
    usage_objects_t all = {0};
    for (size_t i = 0; i < work->usages.len; i++) {
        const Usage__NodeUsage *usage =
            msg_unpack_own(arena, &usage__node_usage__descriptor, blob_bytes(work->usages.at[i]));
        if (usage) add_objects(me, work, usage, &all);
    }
    const ProtobufCMessage *one = *work->name ? find(&all, work->name) : NULL;
    if (!*work->name) {
        if (all.len) qsort(all.at, all.len, sizeof *all.at, by_name);
        unstored_answer_list(me, job, k, all.at, all.len, work->label_selector);
    } else if (one) {
        unstored_answer(me, job, k, msg_pack(arena, one), API__OUTCOME__UNCHANGED);
    } else {
        job_fail_status(me, job, status_not_found(arena, k->group, k->plural, work->name));
    }
    vec_done(&all);
}

// `usage` NULL: the node did not answer.
static void take(actor_t *me, uint64_t id, blob_t *usage) {
    job_t *job = job_of(actor_state(me), id);
    usage_work_t *work = job ? job->work : NULL;
    if (!work || !work->pending) return;
    if (usage) vec_push(&work->usages, blob_ref(usage));
    if (--work->pending == 0) finish(me, job);
}

static void run(actor_t *me, job_t *job) {
    const ProtobufCMessage *body = job_body(me, job);
    usage_work_t *work = job->work = NEW(usage_work_t);
    bool is_list = body->descriptor == &api__list__descriptor;
    const Api__Resource *of =
        is_list ? ((const Api__List *)body)->resource : ((const Api__Get *)body)->resource;
    work->kind = streq(of->plural, podmetrics_kind.plural) ? &podmetrics_kind : &nodemetrics_kind;
    work->ns = str_dup(or_empty(of->namespace_));
    work->name = str_dup(is_list ? "" : or_empty(of->name));
    work->label_selector =
        str_dup(is_list ? or_empty(((const Api__List *)body)->label_selector) : "");
    job->state = JOB_WAITS_OTHERS;
    ask(me, job);
    if (!work->pending) finish(me, job);
}

const job_type_t usage_job = {.run = run, .destroy = destroy};

static void on_usage(actor_t *me, const message_t *msg, const void *body) {
    take(me, tag_id(msg->tag), msg->body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    take(me, tag_id(msg->tag), NULL);
}

const module_t usage_module = {.on_failure = on_failure,
                               .replies = {{&usage__node_usage__descriptor, on_usage}}};
