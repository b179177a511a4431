// servicecidrs - says whether a ServiceCIDR is ready, and keeps a deleted one until no service
// depends on it. One key: a range can stand in for another.
#include "actors/controllers/common/adoption.h"
#include "actors/controllers/rows.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/base/str_list.h"
#include "runtime/format/json_writer.h"

#define KEY       "ranges"
#define FINALIZER "networking.k8s.io/service-cidr-finalizer"
enum { GRACE_MS = 10 * 1000 }; // an API server may give out an address before it sees the deletion

enum { RANGES, SERVICES, CONFIGMAPS };
static const follow_t follows[] = {
    [RANGES] = {"networking.k8s.io", "v1", "ServiceCIDR"},
    [SERVICES] = {"", "v1", "Service"},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    {0},
};

static void on_range(void *arg, const record_t *was, const record_t *is) {
    controller_touch(arg, KEY);
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    if (was && informer_len(controller_cache(arg, RANGES)) > 1) controller_touch(arg, KEY);
}

static void on_configmap(void *arg, const record_t *was, const record_t *is) {
    if (is && streq(is->name, NETWORK_SETTINGS_NAME)) controller_touch(arg, KEY);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, RANGES), on_range, c);
    informer_subscribe(controller_cache(c, SERVICES), on_service, c);
    informer_subscribe(controller_cache(c, CONFIGMAPS), on_configmap, c);
}

static bool contains(const record_t *range, ip_t ip) {
    const Networking__ServiceCIDRSpec *spec = RECORD_AS(Networking__ServiceCIDR, range)->spec;
    cidr_t cidr;
    for (size_t i = 0; spec && i < spec->n_cidrs; i++)
        if (cidr_parse_sloppy(spec->cidrs[i], &cidr) && cidr_contains(cidr, ip)) return true;
    return false;
}

static bool is_in_lasting_range(records_t ranges, ip_t ip) {
    for (size_t i = 0; i < ranges.len; i++)
        if (!object_meta_read(ranges.at[i]->object)->deletiontimestamp &&
            contains(ranges.at[i], ip))
            return true;
    return false;
}

static bool is_needed(controller_t *c, records_t ranges, const record_t *range) {
    records_t services = informer_all(controller_cache(c, SERVICES));
    for (size_t i = 0; i < services.len; i++) {
        const Core__ServiceSpec *spec = RECORD_AS(Core__Service, services.at[i])->spec;
        for (size_t k = 0; spec && k < spec->n_clusterips; k++) {
            ip_t ip = ip_parse_sloppy(spec->clusterips[k]);
            if (contains(range, ip) && !is_in_lasting_range(ranges, ip)) return true;
        }
    }
    return false;
}

static void patch(controller_t *c, const record_t *range, const char *json) {
    controller_patch(c, controller_kind(c, RANGES), "", range->name, NULL, json, range->revision);
}

static void set_finalizer(controller_t *c, const record_t *range, bool has) {
    arena_t *arena = controller_arena(c);
    patch(c, range,
          arena_printf(arena, "{\"metadata\":{\"finalizers\":%s}}",
                       finalizers_json(arena, range->object, FINALIZER, has)));
}

static void set_ready(controller_t *c, const record_t *range, bool is_ready) {
    arena_t *arena = controller_arena(c);
    const Networking__ServiceCIDRStatus *old = RECORD_AS(Networking__ServiceCIDR, range)->status;
    size_t old_len = old ? old->n_conditions : 0;
    Meta__Condition *ready = MSG_NEW(arena, Meta__Condition, meta__condition__descriptor);
    ready->type = "Ready";
    ready->status = is_ready ? "True" : "False";
    ready->reason = is_ready ? "" : "Terminating";
    ready->message = is_ready ? "services get addresses of this range"
                              : "services have addresses that only this range contains";
    ready->lasttransitiontime = time_new(arena, actor_wall_ms(controller_actor(c)) / 1000 * 1000);
    Networking__ServiceCIDRStatus *status =
        MSG_NEW(arena, Networking__ServiceCIDRStatus, networking__service_cidrstatus__descriptor);
    status->conditions = ARENA_ARRAY(arena, Meta__Condition *, old_len + 1);
    for (size_t i = 0; i < old_len; i++) {
        if (!streq(or_empty(old->conditions[i]->type), ready->type))
            status->conditions[status->n_conditions++] = old->conditions[i];
        else if (streq(or_empty(old->conditions[i]->status), ready->status))
            return;
    }
    status->conditions[status->n_conditions++] = ready;
    controller_write_status(c, RANGES, range->object, &status->base);
}

// The default object shows the cluster's own ranges. The API server creates it again when it is
// deleted, so it needs no finalizer.
static void sync_default(controller_t *c, const record_t *range) {
    const record_t *map = informer_get(controller_cache(c, CONFIGMAPS), NETWORK_SETTINGS_NAMESPACE,
                                       NETWORK_SETTINGS_NAME);
    cidr_t ipv6 =
        network_settings_of(map ? RECORD_AS(Core__ConfigMap, map) : NULL).service_range_ipv6;
    const Networking__ServiceCIDRSpec *spec = RECORD_AS(Networking__ServiceCIDR, range)->spec;
    if (!ipv6.bits || !spec || spec->n_cidrs != 1) return set_ready(c, range, true);
    patch(c, range,
          json_printf(controller_arena(c), "{'spec':{'cidrs':['%s','%s']}}", spec->cidrs[0],
                      cidr_print(controller_arena(c), ipv6)));
}

static void sync_further(controller_t *c, records_t ranges, const record_t *range) {
    const Meta__ObjectMeta *meta = object_meta_read(range->object);
    bool has_finalizer = str_list_has(meta->finalizers, meta->n_finalizers, FINALIZER);
    if (!meta->deletiontimestamp)
        return has_finalizer ? set_ready(c, range, true) : set_finalizer(c, range, true);
    if (!has_finalizer) return;
    if (is_needed(c, ranges, range)) return set_ready(c, range, false);
    int64_t left_ms =
        time_wall_ms(meta->deletiontimestamp) + GRACE_MS - actor_wall_ms(controller_actor(c));
    if (left_ms > 0 && left_ms <= GRACE_MS) return controller_touch_after(c, KEY, left_ms);
    set_finalizer(c, range, false);
}

static void sync(controller_t *c, const char *key) {
    records_t ranges = informer_all(controller_cache(c, RANGES));
    for (size_t i = 0; i < ranges.len; i++) {
        if (streq(ranges.at[i]->name, "kubernetes"))
            sync_default(c, ranges.at[i]);
        else
            sync_further(c, ranges, ranges.at[i]);
    }
}

const controller_def_t servicecidrs_controller = {.name = "service-cidr-controller",
                                                  .rest_ms = CONTROLLER_REST_MS,
                                                  .follows = follows,
                                                  .start = start,
                                                  .sync = sync};
