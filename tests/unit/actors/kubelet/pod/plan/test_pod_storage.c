// Which pods are measured, and which of their limits they exceed.
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

enum { MEBI = 1 << 20 };

#define BOX        "containers: [{name: c, image: i}]"
#define LIMITED(s) "{name: c, image: i, resources: {limits: {ephemeral-storage: " s "}}}"
#define TWO        "containers: [" LIMITED("2Mi") ", {name: d, image: i}]"
#define VOLUME(s)  "volumes: [{name: v, emptyDir: {" s "}}, {name: w, configMap: {name: m}}], "

static pod_scene_t scene_of(arena_t *arena, const kubelet_args_t *args, const char *spec) {
    const char *yaml = arena_printf(arena,
                                    "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: "
                                    "ns, uid: u}, spec: {%s}}",
                                    spec);
    return (pod_scene_t){.args = args, .pod = (const Core__Pod *)valid_object(arena, yaml)};
}

#define OWN_FILES "/data/pods/u/containers /data/pods/u/etc-hosts "

Test(pod_storage, only_pods_with_limits_are_measured)
{
    static const struct {
        const char *spec, *want;
    } rows[] = {
        {BOX, ""},
        {VOLUME("") BOX, ""},
        {VOLUME("sizeLimit: 0") BOX, ""},
        {VOLUME("sizeLimit: 1Mi") BOX, "/data/pods/u/volumes/v "},
        {VOLUME("sizeLimit: 1Mi, medium: Memory") BOX, ""},
        {VOLUME("sizeLimit: 1Mi") "priority: 2000000000, " BOX, ""},
        {TWO, "/logs/ns_p_u/c /logs/ns_p_u/d " OWN_FILES},
        {VOLUME("") TWO, "/data/pods/u/volumes/v /logs/ns_p_u/c /logs/ns_p_u/d " OWN_FILES},
    };
    static const kubelet_args_t args = {.data_dir = "/data", .pod_log_dir = "/logs"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        pod_scene_t scene = scene_of(&arena, &args, rows[i].spec);
        storage_folder_t *folders;
        text_t out = {.arena = &arena};
        size_t len = pod_storage_folders(&scene, &arena, &folders);
        for (size_t k = 0; k < len; k++) text_addf(&out, "%s ", folders[k].path);
        cr_expect_str_eq(text_str(&out), rows[i].want, "row %zu: %s", i, text_str(&out));
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_storage, an_annotation_does_not_make_a_pod_static)
{
    arena_t arena = {0};
    const Core__Pod *pod = scene_of(&arena, NULL, BOX).pod;
    object_set_annotation(&arena, (ProtobufCMessage *)&pod->base, KUBELET_CONFIG_SOURCE, "file");
    cr_expect(pod_is_never_evicted(pod));
    pod->metadata->resourceversion = "7";
    cr_expect_not(pod_is_never_evicted(pod));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static Cri__ListContainerStatsResponse *layer_of_c(arena_t *arena, uint64_t bytes) {
    Cri__ListContainerStatsResponse *all = MSG_NEW(arena, Cri__ListContainerStatsResponse,
                                                   cri__list_container_stats_response__descriptor);
    Cri__ContainerStats *s = MSG_NEW(arena, Cri__ContainerStats, cri__container_stats__descriptor);
    s->attributes = MSG_NEW(arena, Cri__ContainerAttributes, cri__container_attributes__descriptor);
    s->attributes->metadata =
        MSG_NEW(arena, Cri__ContainerMetadata, cri__container_metadata__descriptor);
    s->attributes->metadata->name = "c";
    s->writable_layer = MSG_NEW(arena, Cri__FilesystemUsage, cri__filesystem_usage__descriptor);
    s->writable_layer->used_bytes = MSG_NEW(arena, Cri__UInt64Value, cri__uint64_value__descriptor);
    s->writable_layer->used_bytes->value = bytes;
    all->stats = arena_dup(arena, &s, sizeof(void *));
    all->n_stats = 1;
    return all;
}

Test(pod_storage, names_the_limit_that_is_exceeded)
{
    static const struct {
        const char *story, *spec;
        int64_t volume, log_c, log_d, layer_c; // used, in MiB
        const char *want;
    } rows[] = {
        {"within its limit", VOLUME("sizeLimit: 2Mi") BOX, 2, 0, 0, 0, NULL},
        {"a volume", VOLUME("sizeLimit: 2Mi") BOX, 3, 0, 0, 0,
         "Usage of EmptyDir volume \"v\" exceeds the limit \"2Mi\". "},
        {"the volume comes first", VOLUME("sizeLimit: 2Mi") TWO, 3, 9, 0, 0,
         "Usage of EmptyDir volume \"v\" exceeds the limit \"2Mi\". "},
        {"everything together", VOLUME("") TWO, 1, 1, 0, 1,
         "Pod ephemeral local storage usage exceeds the total limit of containers 2Mi. "},
        {"a container without a limit has that of the pod", TWO, 0, 0, 3, 0,
         "Pod ephemeral local storage usage exceeds the total limit of containers 2Mi. "},
        {"one container of two with limits",
         "containers: [" LIMITED(
             "2Mi") ", {name: d, image: i, resources: {limits: {ephemeral-storage: 8Mi}}}]",
         0, 2, 0, 1, "Container c exceeded its local ephemeral storage limit \"2Mi\". "},
        {"a container fills its layer up to the limit", TWO, 0, 1, 0, 1, NULL},
    };
    static const kubelet_args_t args = {.data_dir = "/data", .pod_log_dir = "/logs"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        pod_scene_t scene = scene_of(&arena, &args, rows[i].spec);
        storage_folder_t *folders;
        size_t len = pod_storage_folders(&scene, &arena, &folders);
        int64_t bytes[6] = {0};
        for (size_t k = 0; k < len && (folders[k].volume || folders[k].container); k++)
            bytes[k] = MEBI * (folders[k].volume                  ? rows[i].volume
                               : streq(folders[k].container, "c") ? rows[i].log_c
                                                                  : rows[i].log_d);
        const Core__PodSpec *spec = scene.pod->spec;
        Cri__ListContainerStatsResponse *layers =
            pod_limits_layers(spec, &arena) ? layer_of_c(&arena, (uint64_t)rows[i].layer_c * MEBI)
                                            : NULL;
        const char *is = pod_storage_excess(spec, folders, bytes, len, layers, &arena);
        cr_expect_str_eq(or_empty(is), or_empty(rows[i].want), "%s: %s", rows[i].story,
                         or_empty(is));
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
