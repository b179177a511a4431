// helm - runs a Job for each HelmChart that is new, changed or deleted, while the setting helmImage
// names an image.
//
// The caches have only the metadata of custom objects. So a sync first lists the charts of one
// name, the HelmChartConfig and their definitions, and the next one acts on the answers.
#include "actors/controllers/helm/helm_job.h"
#include "actors/controllers/helm/helm_kinds.h"
#include "actors/controllers/helm/helm_release.h"
#include "actors/controllers/helm/helm_revision.h"
#include "actors/controllers/jobs/job_pods.h"
#include "actors/controllers/rows.h"
#include "actors/shared/helm/helm_inputs.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/str_list.h"
#include "runtime/format/base64.h"
#include "troupe/custom.pb-c.h"

extern char **environ;

#define SETUP "setup" // the key for the definitions

static constexpr int64_t MASTER_WAIT_MS = 1000;

enum { JOBS, SECRETS, CONFIGMAPS, PODS, ENDPOINTS };
static const follow_t follows[] = {
    [JOBS] = {"batch", "v1", "Job"},
    [SECRETS] = {"", "v1", "Secret", {helm_release_index}},
    [CONFIGMAPS] = {"", "v1", "ConfigMap", {helm_release_index}},
    [PODS] = {"", "v1", "Pod", {index_by_controller_uid}},
    [ENDPOINTS] = {"", "v1", "Endpoints"},
    {0},
};

enum { DEFINITIONS = HELM_KINDS, ANSWERS = 2 * HELM_KINDS }; // the objects, then their definitions
typedef struct {
    blob_t *answers[ANSWERS]; // Api__ListReply
    bool has_failed;
    bool is_stale; // the chart or its HelmChartConfig has changed since the lists were asked for
} helm_memory_t;

static const kind_t *helm_kind_of(controller_t *c, helm_kind_t kind) {
    return scheme_by_plural(controller_scheme(c), HELM_GROUP, "v1", helm_plurals[kind]);
}

// Returns NULL while the setting is off.
static const Core__ConfigMap *settings_of(controller_t *c) {
    const record_t *r = informer_get(controller_cache(c, CONFIGMAPS), NETWORK_SETTINGS_NAMESPACE,
                                     NETWORK_SETTINGS_NAME);
    return r ? RECORD_AS(Core__ConfigMap, r) : NULL;
}

static const char *image_of(controller_t *c) {
    const Core__ConfigMap *map = settings_of(c);
    return map && network_settings_of(map).has_helm
               ? str_entry_find(map->data, map->n_data, HELM_IMAGE_KEY)
               : NULL;
}

// ---- the API's address in a Job -----------------------------------------------------------------
// Returns "" if the Job uses the Service `kubernetes`.
static const char *api_host_of(const record_t *job) {
    const Core__Container *helm = RECORD_AS(Batch__Job, job)->spec->template_->spec->containers[0];
    const Core__EnvVar *host = REPEATED_NAMED(helm, env, HELM_API_HOST);
    return host ? or_empty(host->value) : "";
}

// With services=off, a chart with `bootstrap` may install the program that routes Services. Its Job
// gets a master, and keeps it while that serves. Returns false if it needs one, and there is none.
static bool choose_master(controller_t *c, const record_t *job, helm_chart_t *chart) {
    const Core__ConfigMap *settings = settings_of(c);
    if (!node_get_true(chart->spec, "bootstrap") || !settings ||
        network_settings_of(settings).service_mode != SERVICE_MODE_OFF)
        return true;
    const record_t *r = informer_get(controller_cache(c, ENDPOINTS), "default", "kubernetes");
    const Core__Endpoints *masters = r ? RECORD_AS(Core__Endpoints, r) : nullptr;
    const Core__EndpointSubset *all = masters && masters->n_subsets ? masters->subsets[0] : nullptr;
    if (!all || !all->n_addresses || !all->n_ports) return false;
    chart->api_host = or_empty(all->addresses[0]->ip);
    chart->api_port = all->ports[0]->port;
    for (size_t i = 1; job && i < all->n_addresses; i++)
        if (streq(or_empty(all->addresses[i]->ip), api_host_of(job)))
            chart->api_host = all->addresses[i]->ip;
    return true;
}

// ---- changes ------------------------------------------------------------------------------------
// Touches the objects of a namespace, and those of this name in others. `ns` NULL: all.
static void touch_objects(controller_t *c, helm_kind_t which, const char *ns, const char *name) {
    const kind_t *kind = helm_kind_of(c, which);
    informer_t *cache = kind ? controller_informer_of(c, kind) : NULL;
    records_t all = cache ? informer_all(cache) : (records_t){0};
    for (size_t i = 0; i < all.len; i++)
        if (!ns || streq(all.at[i]->namespace_, ns) || streq(all.at[i]->name, or_empty(name)))
            controller_touch_record(c, all.at[i]);
}

static void on_kinds(controller_t *c) { controller_touch(c, SETUP); }

// Returns the Job of a pod whose Helm has started again, or NULL.
static const record_t *restarted_job(controller_t *c, const record_t *was, const record_t *is) {
    const Meta__OwnerReference *owner = was && is ? object_controller(is->object) : NULL;
    if (!owner ||
        job_pod_restarts(RECORD_AS(Core__Pod, was)) == job_pod_restarts(RECORD_AS(Core__Pod, is)))
        return NULL;
    return informer_get(controller_cache(c, JOBS), HELM_NAMESPACE, or_empty(owner->name));
}

static void on_any(void *arg, const kind_t *kind, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was, *made = NULL;
    if ((kind == &job_kind || kind == &configmap_kind) && streq(r->namespace_, HELM_NAMESPACE))
        made = r;
    if (kind == &pod_kind && streq(r->namespace_, HELM_NAMESPACE))
        made = restarted_job(arg, was, is);
    const char *chart = made ? object_annotation(made->object, HELM_CHART_KEY) : NULL;
    if (kind == &customresourcedefinition_kind && !is && has_suffix(r->name, "." HELM_GROUP))
        on_kinds(arg);
    if (chart && strchr(chart, '/')) controller_touch(arg, chart);
    if (kind_is_custom(kind) && streq(kind->group, HELM_GROUP)) {
        ((helm_memory_t *)controller_memory(arg, r->key))->is_stale = true;
        controller_touch_record(arg, r);
    }
    if (kind == &configmap_kind && streq(r->name, NETWORK_SETTINGS_NAME)) on_kinds(arg);
    if (kind == &configmap_kind || kind == &secret_kind)
        touch_objects(arg, HELM_CHARTS, r->namespace_, helm_inputs_release(r->object));
}

static void start(controller_t *c) { controller_follow_all(c, on_any, c); }

// ---- writes -------------------------------------------------------------------------------------
// Returns false if the JSON has fields that the kind lacks.
static bool create(controller_t *c, const kind_t *kind, const char *json, why_t *why) {
    void *object;
    if (json_read_msg(controller_arena(c), kind->type, json, strlen(json), true, &object, why))
        return false;
    controller_create(c, kind, object);
    return true;
}

static void create_missing(controller_t *c, const kind_t *kind, const char *ns, const char *name,
                           const char *json) {
    informer_t *cache = controller_informer_of(c, kind);
    why_t why;
    bool is_there = cache && informer_get(cache, ns, name);
    bool is_valid = is_there || create(c, kind, json, &why);
    assert(is_valid);
}

static void sync_setup(controller_t *c) {
    arena_t *arena = controller_arena(c);
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++) touch_objects(c, kind, NULL, NULL);
    if (!image_of(c)) return;
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++)
        create_missing(c, &customresourcedefinition_kind, "",
                       arena_printf(arena, "%s." HELM_GROUP, helm_plurals[kind]),
                       helm_kinds_definition(arena, kind));
}

static void create_account(controller_t *c) {
    const char *names = json_printf(controller_arena(c),
                                    "'namespace':'" HELM_NAMESPACE "','name':'" HELM_ACCOUNT "'");
    create_missing(c, &serviceaccount_kind, HELM_NAMESPACE, HELM_ACCOUNT,
                   json_printf(controller_arena(c), "{'metadata':{%s}}", names));
    create_missing(c, &clusterrolebinding_kind, "", HELM_ACCOUNT,
                   json_printf(controller_arena(c),
                               "{'metadata':{'name':'" HELM_ACCOUNT "'},'roleRef':{'apiGroup':"
                               "'rbac.authorization.k8s.io','kind':'ClusterRole','name':"
                               "'cluster-admin'},'subjects':[{'kind':'ServiceAccount',%s}]}",
                               names));
}

// Returns true if one of them was there.
static bool delete_job(controller_t *c, const char *key) {
    const char *name = helm_job_name(controller_arena(c), key);
    bool was_there = false;
    for (size_t what = JOBS; what <= SECRETS; what++) {
        const record_t *r = informer_get(controller_cache(c, what), HELM_NAMESPACE, name);
        if (r)
            controller_delete(c, controller_kind(c, what), HELM_NAMESPACE, name,
                              &(api_delete_options_t){.uid = r->uid, .propagation = "Background"});
        was_there |= r != NULL;
    }
    return was_there;
}

static void patch_metadata(controller_t *c, const Meta__ObjectMeta *meta, const char *members) {
    controller_patch(c, helm_kind_of(c, HELM_CHARTS), meta->namespace_, meta->name, "",
                     json_printf(controller_arena(c), "{'metadata':{'resourceVersion':'%s',%s}}",
                                 meta->resourceversion, members),
                     0);
}

static void set_finalizer(controller_t *c, const Meta__ObjectMeta *meta, bool is_wanted) {
    if (str_list_has(meta->finalizers, meta->n_finalizers, HELM_FINALIZER) == is_wanted) return;
    text_t list = {.arena = controller_arena(c)};
    json_addf(&list, "'finalizers':[");
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], HELM_FINALIZER))
            json_addf(&list, ",'%s'", meta->finalizers[i]);
    if (is_wanted) json_addf(&list, ",'" HELM_FINALIZER "'");
    json_addf(&list, "]");
    patch_metadata(c, meta, list.at);
}

// ---- one chart ----------------------------------------------------------------------------------
typedef struct {
    controller_t *c;
    const char *ns;
    const record_t *unapproved; // a Secret or ConfigMap of which an unapproved value was read
} helm_lookup_t;

static bytes_t find_value(void *arg, bool is_secret, const char *name, const char *key) {
    helm_lookup_t *in = arg;
    const record_t *r =
        informer_get(controller_cache(in->c, is_secret ? SECRETS : CONFIGMAPS), in->ns, name);
    if (!r) return (bytes_t){0};
    if (helm_inputs_is_unapproved(r->object, key)) in->unapproved = r;
    const Core__Secret *secret = is_secret ? RECORD_AS(Core__Secret, r) : NULL;
    for (size_t i = 0; secret && i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), key))
            return (bytes_t){.at = (const uint8_t *)or_empty((char *)secret->data[i]->value.data),
                             .len = secret->data[i]->value.len};
    if (secret) return (bytes_t){0};
    const Core__ConfigMap *map = RECORD_AS(Core__ConfigMap, r);
    text_t all = {.arena = controller_arena(in->c)};
    for (size_t i = 0; i < map->n_data; i++) text_addf(&all, "%s\n", or_empty(map->data[i]->value));
    return (bytes_t){.at = (const uint8_t *)all.at, .len = all.len};
}

static bool is_service(void *arg, const char *host) {
    controller_t *c = ((helm_lookup_t *)arg)->c;
    arena_t *arena = controller_arena(c);
    const char *ns = strchr(host, '.') + 1;
    informer_t *services = controller_informer_of(c, &service_kind);
    return services && informer_get(services, arena_strndup(arena, ns, strcspn(ns, ".")),
                                    arena_strndup(arena, host, strcspn(host, ".")));
}

static const node_t *spec_of(arena_t *arena, const Custom__Object *object) {
    return helm_inputs_spec(arena, (const ProtobufCMessage *)object);
}

static const char *target_of(arena_t *arena, const Custom__Object *chart) {
    return helm_inputs_target(spec_of(arena, chart), chart->metadata->namespace_);
}

static void set_hash(controller_t *c, const Custom__Object *chart, const char *hash) {
    arena_t *arena = controller_arena(c);
    patch_metadata(
        c, chart->metadata,
        json_printf(arena, "'annotations':{'" HELM_HASH_KEY "':'%s','" HELM_TARGET_KEY "':'%s'}",
                    hash, target_of(arena, chart)));
}

// The mark is a ConfigMap. It says that a release has the values of a HelmChartConfig that is gone,
// or may go. The chart's annotation is not enough: a chart may be replaced, or come back from a
// file.
static const char *mark_name(arena_t *arena, const Custom__Object *chart) {
    const char *release =
        arena_printf(arena, "%s/%s", target_of(arena, chart), chart->metadata->name);
    return arena_printf(arena, "%s-config", helm_job_name(arena, release));
}

static const record_t *mark_of(controller_t *c, const Custom__Object *chart) {
    return informer_get(controller_cache(c, CONFIGMAPS), HELM_NAMESPACE,
                        mark_name(controller_arena(c), chart));
}

static void create_mark(controller_t *c, const Custom__Object *chart) {
    arena_t *arena = controller_arena(c);
    const char *name = mark_name(arena, chart);
    create_missing(c, &configmap_kind, HELM_NAMESPACE, name,
                   json_printf(arena,
                               "{'metadata':{'namespace':'" HELM_NAMESPACE "','name':'%s',"
                               "'annotations':{'" HELM_CHART_KEY "':'%s/%s'}}}",
                               name, chart->metadata->namespace_, chart->metadata->name));
}

// Removes the finalizer without an uninstall, after the mark is in the cache.
static void leave_release(controller_t *c, const Custom__Object *chart) {
    const Meta__ObjectMeta *meta = chart->metadata;
    const char *noted = object_annotation(&chart->base, HELM_CONFIG_KEY);
    if (is_empty(noted) || streq(noted, HELM_NO_CONFIG) || mark_of(c, chart) ||
        !str_list_has(meta->finalizers, meta->n_finalizers, HELM_FINALIZER))
        return set_finalizer(c, meta, false);
    create_mark(c, chart);
}

static void delete_mark(controller_t *c, const Custom__Object *chart) {
    const record_t *mark = mark_of(c, chart);
    if (mark)
        controller_delete(c, &configmap_kind, HELM_NAMESPACE, mark->name,
                          &(api_delete_options_t){.uid = mark->uid});
}

static bool has_restarted(controller_t *c, const record_t *job) {
    const records_t pods = controller_by(c, PODS, index_by_controller_uid, job->uid);
    for (size_t i = 0; i < pods.len; i++)
        if (job_pod_restarts(RECORD_AS(Core__Pod, pods.at[i]))) return true;
    return false;
}

static bool has_succeeded(controller_t *c, const record_t *job) {
    const records_t pods = controller_by(c, PODS, index_by_controller_uid, job->uid);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__PodStatus *status = RECORD_AS(Core__Pod, pods.at[i])->status;
        if (status && streq(or_empty(status->phase), "Succeeded")) return true;
    }
    return false;
}

// A Job that tries again must have the verb that fits the release now. Before its first retry the
// verb may differ because the Job itself has just deployed the release. A complete repair is
// never the wanted Job: the installation must follow.
static bool is_same_job(controller_t *c, const record_t *r, const helm_job_t *wanted,
                        const char *image) {
    const Batch__Job *job = RECORD_AS(Batch__Job, r);
    const Core__Container *helm = job->spec->template_->spec->containers[0];
    const bool is_retrying = !job_is_finished(job) && has_restarted(c, r) && !has_succeeded(c, r);
    const char *hash = or_empty(object_annotation(r->object, HELM_HASH_KEY));
    return ((job_is_finished(job) && streq(hash, wanted->hash)) ||
            (!job_has_condition(job, "Complete") && streq(hash, wanted->job_hash))) &&
           (job_has_condition(job, "Complete") || streq(or_empty(helm->image), image)) &&
           (!is_retrying || (helm->n_args && streq(helm->args[0], wanted->verb) &&
                             streq(api_host_of(r), or_empty(wanted->api_host))));
}

// A Helm that runs is not interrupted: its release would stay pending.
static void run_job(controller_t *c, const char *key, const Custom__Object *chart,
                    const helm_job_t *wanted, const char *image) {
    const kind_t *kind = helm_kind_of(c, HELM_CHARTS);
    const char *name = helm_job_name(controller_arena(c), key);
    const record_t *r = informer_get(controller_cache(c, JOBS), HELM_NAMESPACE, name);
    const Batch__Job *job = r ? RECORD_AS(Batch__Job, r) : NULL;
    why_t why;
    if (job && is_same_job(c, r, wanted, image)) {
        if (job_has_condition(job, "Failed"))
            controller_event(c, kind, &chart->base, EVENT_WARNING, "HelmFailed",
                             "the release stays as it is; delete job " HELM_NAMESPACE
                             "/%s to try again",
                             name);
        if (!job_is_finished(job) && has_restarted(c, r))
            controller_event(c, kind, &chart->base, EVENT_WARNING, "HelmFailed",
                             "the Job tries again; see `kubectl -n " HELM_NAMESPACE " logs job/%s`",
                             name);
        if (!job_has_condition(job, "Complete")) return;
        if (chart->metadata->deletiontimestamp) {
            delete_mark(c, chart);
            return set_finalizer(c, chart->metadata, false);
        }
        controller_event(c, kind, &chart->base, EVENT_NORMAL, "HelmDone", "Helm has succeeded");
        return set_hash(c, chart, wanted->hash);
    }
    if ((job && job->status && job->status->ready) || delete_job(c, key)) return;
    create_account(c);
    if (!create(c, &job_kind, wanted->job, &why) || !create(c, &secret_kind, wanted->secret, &why))
        return controller_event(c, kind, &chart->base, EVENT_WARNING, "InvalidChart", "%s",
                                why.text);
    controller_event(c, kind, &chart->base, EVENT_NORMAL, "HelmStarted",
                     "see `kubectl -n " HELM_NAMESPACE " logs job/%s`", name);
}

typedef struct {
    const Custom__Object *chart, *config; // `config` may be NULL
    const Custom__Object *other;          // the first other chart of the same release; may be NULL
    const char *definitions[HELM_KINDS];  // their UIDs; NULL: it is missing, or being deleted
} helm_found_t;

static bool is_unmanaged(const Custom__Object *chart) {
    return helm_inputs_is_unmanaged(&chart->base);
}

static bool has_installed(arena_t *arena, const Custom__Object *chart) {
    const char *target = object_annotation(&chart->base, HELM_TARGET_KEY);
    return object_annotation(&chart->base, HELM_HASH_KEY) &&
           (!target || streq(target, target_of(arena, chart)));
}

// Orders two charts of one release. The chart that has installed it is first, else the older one.
static bool comes_before(arena_t *arena, const Custom__Object *a, const Custom__Object *b) {
    if (has_installed(arena, a) != has_installed(arena, b)) return has_installed(arena, a);
    const int64_t a_s = a->metadata->creationtimestamp->seconds,
                  b_s = b->metadata->creationtimestamp->seconds;
    return a_s != b_s ? a_s < b_s : strcmp(a->metadata->namespace_, b->metadata->namespace_) < 0;
}

// `note` NULL: the chart has no HelmChartConfig.
static void note_config(controller_t *c, const Meta__ObjectMeta *meta, const char *note) {
    arena_t *arena = controller_arena(c);
    patch_metadata(c, meta,
                   note ? json_printf(arena, "'annotations':{'" HELM_CONFIG_KEY "':'%s'}", note)
                        : json_printf(arena, "'annotations':{'" HELM_CONFIG_KEY "':null}"));
}

// A missing HelmChartConfig is no order to upgrade without its values if it has gone with its
// definition, or if the chart has come back without it. Returns false if the chart must wait.
static bool follow_config(controller_t *c, const helm_found_t *found) {
    const Custom__Object *chart = found->chart;
    const char *noted = or_empty(object_annotation(&chart->base, HELM_CONFIG_KEY));
    const char *definition = found->definitions[HELM_CONFIGS];
    const char *present =
        definition ? arena_printf(controller_arena(c), "%s/%s", definition, chart->metadata->uid)
                   : NULL;
    const char *wanted = found->config ? present : NULL;
    const bool is_noted = wanted ? streq(noted, wanted) : !*noted && !mark_of(c, chart);
    const bool is_waived = !wanted && streq(noted, HELM_NO_CONFIG);
    if (is_noted || is_waived) {
        delete_mark(c, chart);
        return true;
    }
    if (wanted || (*noted && streq(noted, or_empty(present)))) {
        note_config(c, chart->metadata, wanted);
        return false;
    }
    create_mark(c, chart);
    controller_event(c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING, "InvalidChart",
                     "its HelmChartConfig is missing, so the release stays as it is. Create or "
                     "undelete that, or set the annotation " HELM_CONFIG_KEY "=" HELM_NO_CONFIG);
    return false;
}

// ---- approval -----------------------------------------------------------------------------------
static bool is_unapproved(const Custom__Object *object) {
    return object && helm_inputs_is_unapproved(&object->base, "");
}

// `selection` names the objects on kubectl's command line.
static void report_hold(controller_t *c, const Custom__Object *chart, const char *kind,
                        const char *ns, const char *name, const char *selection) {
    controller_event(c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING, "HelmHeld",
                     "no user with the role cluster-admin has approved %s %s/%s, so Helm does not "
                     "run. Check it, then type: kubectl annotate %s -n %s %s " HELM_UNAPPROVED_KEY
                     "-",
                     kind, ns, name, kind, ns, selection);
}

static void report_unapproved(controller_t *c, const Custom__Object *chart, const char *kind,
                              const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    report_hold(c, chart, kind, meta->namespace_, meta->name, meta->name);
}

// An earlier release of Troupe has accepted any user's object while the setting was off. One that
// admission has not checked, and that no Job has used, must not run when the setting is turned on.
static void mark_unchecked(controller_t *c, const helm_found_t *found) {
    const Custom__Object *const objects[] = {[HELM_CHARTS] = found->chart,
                                             [HELM_CONFIGS] = found->config};
    static const char *const proofs_of_use[] = {[HELM_CHARTS] = HELM_HASH_KEY,
                                                [HELM_CONFIGS] = HELM_CONFIG_KEY};
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++) {
        const Custom__Object *object = objects[kind];
        if (!object || object_annotation(&object->base, HELM_UNAPPROVED_KEY) ||
            (found->chart && object_annotation(&found->chart->base, proofs_of_use[kind])))
            continue;
        const Meta__ObjectMeta *meta = object->metadata;
        controller_patch(c, helm_kind_of(c, kind), meta->namespace_, meta->name, "",
                         json_printf(controller_arena(c),
                                     "{'metadata':{'resourceVersion':'%s','annotations':{"
                                     "'" HELM_UNAPPROVED_KEY "':'" HELM_WHOLE_OBJECT "'}}}",
                                     meta->resourceversion),
                         0);
    }
}

// ---- the release --------------------------------------------------------------------------------
static helm_release_t release_of(controller_t *c, const Meta__ObjectMeta *chart,
                                 const node_t *spec) {
    const kind_t *kind = helm_release_kind(spec);
    if (!kind) return (helm_release_t){0};
    return helm_release_of(controller_by(c, kind == &secret_kind ? SECRETS : CONFIGMAPS,
                                         helm_release_index, chart->name),
                           helm_inputs_target(spec, chart->namespace_));
}

// Helm supersedes this revision before it stores the repair as deployed. If it is killed between
// the two, only the label shows that the release is new.
static void mark_due(controller_t *c, const kind_t *kind, const helm_release_t *release) {
    const record_t *r = release->last;
    assert(r && release->inputs);
    if (has_prefix(release->inputs, HELM_DUE)) return;
    controller_patch(c, kind, r->namespace_, r->name, "",
                     json_printf(controller_arena(c),
                                 "{'metadata':{'labels':{'" HELM_INPUTS_KEY "':'" HELM_DUE "'}}}"),
                     r->revision);
}

static bytes_t stored_revision(controller_t *c, const kind_t *kind, const record_t *r) {
    helm_lookup_t lookup = {.c = c, .ns = r->namespace_};
    return find_value(&lookup, kind == &secret_kind, r->name, "release");
}

// Gives the last revision the status "failed", and the label `inputs` unless that is NULL, in one
// write. Returns false if the revision cannot be read.
static bool fail_revision(controller_t *c, const kind_t *kind, const record_t *r,
                          const char *inputs) {
    assert(r); // a pending or repaired release has a revision
    arena_t *arena = controller_arena(c);
    const char *failed = helm_revision_as_failed(arena, stored_revision(c, kind, r));
    if (!failed) return false;
    text_t patch = {.arena = arena};
    json_addf(&patch, "{'metadata':{'labels':{'status':'failed'");
    if (inputs) json_addf(&patch, ",'" HELM_INPUTS_KEY "':'%s'", inputs);
    json_addf(&patch, "}},'data':{'release':'%s'}}",
              kind == &secret_kind ? base64_encode(arena, failed, strlen(failed)) : failed);
    controller_patch(c, kind, r->namespace_, r->name, "", patch.at, r->revision);
    return true;
}

// Turns a successful repair into a failed installation of the same inputs.
static void finish_repair(controller_t *c, const Custom__Object *chart, const kind_t *kind,
                          const helm_release_t *release) {
    const record_t *r = release->last;
    if (!fail_revision(c, kind, r, release->inputs + strlen(HELM_DUE)))
        controller_event(c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING, "HelmFailed",
                         "the install hooks have not run, because %s %s/%s cannot be read. To "
                         "go on without them, remove its label " HELM_INPUTS_KEY,
                         kind->name, r->namespace_, r->name);
}

// Returns true if a Helm of this Job has found a revision that another one had left pending.
static bool was_refused(controller_t *c, const record_t *job) {
    const records_t pods = controller_by(c, PODS, index_by_controller_uid, job->uid);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__PodStatus *status = RECORD_AS(Core__Pod, pods.at[i])->status;
        const Core__ContainerStatus *helm =
            status && status->n_containerstatuses ? *status->containerstatuses : NULL;
        const Core__ContainerState *state = helm ? helm->laststate : NULL;
        const char *said = state && state->terminated ? or_empty(state->terminated->message) : "";
        if (strstr(said, ") is in progress") || strstr(said, "name that is still in use"))
            return true;
    }
    return false;
}

static bool has_pod_of(controller_t *c, const char *job) {
    const records_t pods = informer_all(controller_cache(c, PODS));
    for (size_t i = 0; i < pods.len; i++)
        if (streq(pods.at[i]->namespace_, HELM_NAMESPACE) && has_prefix(pods.at[i]->name, job) &&
            !pod_has_ended(RECORD_AS(Core__Pod, pods.at[i])))
            return true;
    return false;
}

// A Helm that was killed leaves its revision pending, and each later one refuses the release. The
// revision fails when no Helm of the chart can run any more. Returns false if a Job is at work.
static bool clear_pending(controller_t *c, const char *key, const Custom__Object *chart,
                          const kind_t *kind, const record_t *pending) {
    enum { POD_WAIT_MS = 1000 };
    const char *name = helm_job_name(controller_arena(c), key);
    const record_t *job = informer_get(controller_cache(c, JOBS), HELM_NAMESPACE, name);
    if (job) return was_refused(c, job) && delete_job(c, key);
    if (has_pod_of(c, name))
        controller_touch_after(c, key, POD_WAIT_MS);
    else if (!fail_revision(c, kind, pending, NULL))
        controller_event(c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING, "HelmFailed",
                         "%s %s/%s is pending, and cannot be read; delete it to go on", kind->name,
                         pending->namespace_, pending->name);
    return true;
}

// Starts a Job if the release is not as the chart says.
static void sync_release(controller_t *c, const char *key, const helm_found_t *found,
                         const node_t *spec, const helm_release_t *release) {
    arena_t *arena = controller_arena(c);
    const Custom__Object *chart = found->chart;
    const Meta__ObjectMeta *meta = chart->metadata;
    helm_lookup_t lookup = {.c = c, .ns = meta->namespace_};
    const kind_t *stored_in = helm_release_kind(spec);
    const node_t *config = spec_of(arena, found->config);
    const bool may_force = node_get(spec, "forceConflicts") || node_get(config, "forceConflicts");
    const bool was_server_side =
        may_force && release->last &&
        helm_revision_is_server_side(arena, stored_revision(c, stored_in, release->last));
    helm_chart_t input = {.namespace_name = meta->namespace_,
                          .name = meta->name,
                          .uid = meta->uid,
                          .spec = spec,
                          .config = config,
                          .is_deleted = meta->deletiontimestamp,
                          .is_new = release->is_new,
                          .failed_inputs = release->inputs,
                          .was_server_side = was_server_side,
                          .image = image_of(c),
                          .environment = (const char *const *)environ,
                          .find = find_value,
                          .is_service = is_service,
                          .arg = &lookup};
    const record_t *job =
        informer_get(controller_cache(c, JOBS), HELM_NAMESPACE, helm_job_name(arena, key));
    if (!choose_master(c, job, &input)) return controller_touch_after(c, key, MASTER_WAIT_MS);
    const helm_job_t wanted = helm_job_render(arena, &input);
    const char *done = or_empty(object_annotation(&chart->base, HELM_HASH_KEY));
    const char *own_image = node_get_str(input.spec, "jobImage");
    // A Job for other values may have changed the release, even if it has failed.
    bool is_last = !job || streq(or_empty(object_annotation(job->object, HELM_HASH_KEY)), done);
    const ProtobufCMessage *unapproved = lookup.unapproved ? lookup.unapproved->object : NULL;
    if (release->surplus)
        controller_delete(c, stored_in, release->surplus->namespace_, release->surplus->name,
                          &(api_delete_options_t){.uid = release->surplus->uid});
    if (unapproved)
        report_unapproved(c, chart,
                          unapproved->descriptor == secret_kind.type ? "Secret" : "ConfigMap",
                          unapproved);
    else if (wanted.problem)
        controller_event(c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING,
                         "InvalidChart", "%s", wanted.problem);
    else if (streq(done, HELM_IMPORTED) && !input.is_deleted)
        set_hash(c, chart, wanted.hash);
    else if (!is_last && *done)
        set_hash(c, chart, "");
    else if (release->is_repaired && !input.is_deleted) {
        if (!release->surplus) finish_repair(c, chart, stored_in, release);
    } else if (!streq(done, wanted.hash)) {
        if (release->is_pending && !input.is_deleted &&
            clear_pending(c, key, chart, stored_in, release->last))
            return;
        if (wanted.is_repair && !job) mark_due(c, stored_in, release);
        run_job(c, key, chart, &wanted, is_empty(own_image) ? input.image : own_image);
    }
}

// A Job that tries again would read the unapproved revision.
static void delete_unfinished_job(controller_t *c, const char *key) {
    const record_t *job = informer_get(controller_cache(c, JOBS), HELM_NAMESPACE,
                                       helm_job_name(controller_arena(c), key));
    if (job && !job_is_finished(RECORD_AS(Batch__Job, job))) (void)delete_job(c, key);
}

// A chart that goes because its definition or the setting goes is not uninstalled. Nor is an
// unapproved one, or one whose release another chart has.
static void sync_chart(controller_t *c, const char *key, const helm_found_t *found) {
    arena_t *arena = controller_arena(c);
    const Custom__Object *chart = found->chart;
    const Meta__ObjectMeta *meta = chart->metadata;
    const node_t *spec = spec_of(arena, chart);
    const helm_release_t release = release_of(c, meta, spec);
    const bool has_finalizer = str_list_has(meta->finalizers, meta->n_finalizers, HELM_FINALIZER);
    const Meta__ObjectMeta *other = found->other ? found->other->metadata : NULL;
    if (other && (meta->deletiontimestamp || is_unmanaged(chart)))
        controller_touch(c, arena_printf(arena, "%s/%s", other->namespace_, other->name));
    if (release.is_unapproved || is_unapproved(chart)) delete_unfinished_job(c, key);
    if (is_unmanaged(chart)) return set_finalizer(c, meta, false);
    if (!image_of(c) || !found->definitions[HELM_CHARTS]) return leave_release(c, chart);
    if (is_unapproved(chart)) {
        report_unapproved(c, chart, "HelmChart", &chart->base);
        return leave_release(c, chart);
    }
    if (meta->deletiontimestamp && other) return set_finalizer(c, meta, false);
    if (!has_finalizer) return set_finalizer(c, meta, !meta->deletiontimestamp);
    if (other && comes_before(arena, found->other, chart))
        return controller_event(
            c, helm_kind_of(c, HELM_CHARTS), &chart->base, EVENT_WARNING, "InvalidChart",
            "the HelmChart in the namespace %s has this release; delete one of the two",
            other->namespace_);
    if (release.is_unapproved)
        return report_hold(c, chart, helm_release_kind(spec)->name,
                           helm_inputs_target(spec, meta->namespace_),
                           arena_printf(arena, "sh.helm.release.v1.%s.*", meta->name),
                           arena_printf(arena, "-l owner=helm,name=%s", meta->name));
    if (!meta->deletiontimestamp && is_unapproved(found->config))
        return report_unapproved(c, chart, "HelmChartConfig", &found->config->base);
    if (meta->deletiontimestamp || follow_config(c, found))
        sync_release(c, key, found, spec, &release);
}

// Returns the listed objects, and NULL behind them.
static const void **objects_of(arena_t *arena, const kind_t *kind, blob_t *answer) {
    const Api__ListReply *list =
        msg_unpack_own(arena, &api__list_reply__descriptor, blob_bytes(answer));
    const void **all = ARENA_ARRAY(arena, const void *, list->n_items + 1);
    for (size_t i = 0; i < list->n_items; i++) {
        const bytes_t packed = {.at = list->items[i].data, .len = list->items[i].len};
        all[i] = msg_unpack_own(arena, kind->type, packed);
        assert(all[i]);
    }
    all[list->n_items] = NULL;
    return all;
}

static helm_found_t read_answers(controller_t *c, const helm_memory_t *m, const char *ns) {
    arena_t *arena = controller_arena(c);
    helm_found_t found = {
        .config = *objects_of(arena, helm_kind_of(c, HELM_CONFIGS), m->answers[HELM_CONFIGS])};
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++) {
        const ProtobufCMessage *definition =
            *objects_of(arena, &customresourcedefinition_kind, m->answers[DEFINITIONS + kind]);
        if (definition && !object_meta_read(definition)->deletiontimestamp)
            found.definitions[kind] = object_meta_read(definition)->uid;
    }
    const void **charts = objects_of(arena, helm_kind_of(c, HELM_CHARTS), m->answers[HELM_CHARTS]);
    for (const void **at = charts; *at; at++)
        if (streq(object_meta_read(*at)->namespace_, ns)) found.chart = *at;
    for (const void **at = charts; *at && found.chart; at++)
        if (*at != found.chart && !object_meta_read(*at)->deletiontimestamp &&
            (!is_unmanaged(*at) || has_installed(arena, *at)) &&
            streq(target_of(arena, *at), target_of(arena, found.chart)) &&
            (!found.other || comes_before(arena, *at, found.other)))
            found.other = *at;
    return found;
}

static void forget(void *memory) {
    helm_memory_t *m = memory;
    for (size_t i = 0; i < ANSWERS; i++) blob_unref(&m->answers[i]);
    m->has_failed = m->is_stale = false;
}

static void sync(controller_t *c, const char *key) {
    if (streq(key, SETUP)) return sync_setup(c);
    arena_t *arena = controller_arena(c);
    helm_memory_t *m = controller_memory(c, key);
    if (m->has_failed || !helm_kind_of(c, HELM_CHARTS) || !helm_kind_of(c, HELM_CONFIGS)) {
        if (m->has_failed) controller_retry(c);
        return controller_forget(c, key);
    }
    const char *name = strchr(key, '/') + 1, *ns = arena_strndup(arena, key, strcspn(key, "/"));
    if (!m->answers[HELM_CHARTS]) {
        m->is_stale = false;
        for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++)
            controller_list(c, helm_kind_of(c, kind), kind == HELM_CHARTS ? "" : ns, NULL,
                            arena_printf(arena, "metadata.name=%s", name));
        return;
    }
    // They are asked for after the objects, so they are at least as new.
    for (helm_kind_t kind = 0; kind < HELM_KINDS; kind++)
        if (!m->answers[DEFINITIONS + kind])
            return controller_list(c, &customresourcedefinition_kind, "", NULL,
                                   arena_printf(arena, "metadata.name=%s." HELM_GROUP,
                                                helm_plurals[kind]));
    const helm_found_t found = read_answers(c, m, ns);
    const bool is_stale = m->is_stale;
    controller_forget(c, key);
    if (is_stale) return controller_touch(c, key);
    if (!image_of(c)) mark_unchecked(c, &found);
    if (found.chart)
        sync_chart(c, key, &found);
    else
        (void)delete_job(c, key);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->verb != WRITE_LIST) return;
    helm_memory_t *m = controller_memory(c, w->key);
    bool is_config = streq(w->kind->plural, helm_plurals[HELM_CONFIGS]);
    const size_t next_definition = DEFINITIONS + (m->answers[DEFINITIONS] != NULL);
    blob_t **answer = &m->answers[!kind_is_custom(w->kind) ? next_definition
                                  : is_config              ? HELM_CONFIGS
                                                           : HELM_CHARTS];
    blob_unref(answer);
    m->has_failed |= failure != NULL;
    if (!failure) *answer = msg_blob(obj);
    controller_touch(c, w->key);
}

const controller_def_t helm_controller = {
    .name = "helm-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .memory_size = sizeof(helm_memory_t),
    .forget = forget,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
    .on_kinds = on_kinds,
};
