// Node authorization: a kubelet reads what the pods on its node use, and nothing else.
#include "actors/apiserver/auth/node_rights.h"
#include "runtime/base/text.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

static const char pod[] =
    "apiVersion: v1\n"
    "kind: Pod\n"
    "metadata: {name: web, namespace: a}\n"
    "spec:\n"
    "  nodeName: n1\n"
    "  serviceAccountName: robot\n"
    "  imagePullSecrets: [{name: pull}]\n"
    "  containers:\n"
    "  - name: c\n"
    "    image: i\n"
    "    envFrom: [{secretRef: {name: s1}}, {configMapRef: {name: m1}}]\n"
    "    env: [{name: X, valueFrom: {secretKeyRef: {name: s2, key: k}}}]\n"
    "  volumes:\n"
    "  - {name: v1, secret: {secretName: s3}}\n"
    "  - {name: v2, persistentVolumeClaim: {claimName: disk}}\n"
    "  - name: v3\n"
    "    projected: {sources: [{secret: {name: s4}}, {configMap: {name: m2}}]}\n";

static change_t *put(cache_t *c, node_uses_t *x, const char *yaml) {
    arena_t arena = {0};
    const ProtobufCMessage *obj = valid_object(&arena, yaml);
    const kind_t *k = kind_of(obj);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const char *path =
        k->namespaced ? arena_printf(&arena, "%s/%s", meta->namespace_, meta->name) : meta->name;
    blob_t *value = object_encode_stored(k, obj);
    change_t *ch = cache_put(c, k, bytes_of_str(path), blob_bytes(value), c->revision + 1);
    cache_advance(c, c->revision + 1);
    node_uses_change(x, ch->was, ch->now);
    blob_unref(&value);
    arena_done(&arena);
    return ch;
}

static void drop(cache_t *c, node_uses_t *x, const kind_t *k, const char *path) {
    change_t *ch = cache_remove(c, k, bytes_of_str(path), c->revision + 1);
    cache_advance(c, c->revision + 1);
    node_uses_change(x, ch->was, ch->now);
}

// "ok", or the reason.
static const char *may(arena_t *arena, const node_uses_t *x, const char *node, const char *verb,
                       const char *resource, const char *name) {
    const identity_t who = {.node = node, .is_client = true};
    size_t len = strcspn(resource, "/");
    const access_t what = {.verb = verb,
                           .group = "",
                           .plural = arena_strndup(arena, resource, len),
                           .subresource = resource + len + (resource[len] == '/'),
                           .ns = streq(resource, "persistentvolumes") ? "" : "a",
                           .name = name};
    const char *why = node_refusal(x, &who, &what);
    return why ? node_why_text(arena, &who, &what, why) : "ok";
}

#define UNRELATED(node) "no relationship found between node '" node "' and this object"

Test(node_rights, a_node_reads_what_its_pods_use)
{
    static const struct {
        const char *verb, *resource, *name, *want;
    } rows[] = {
        {"get", "secrets", "s1", "ok"},
        {"watch", "secrets", "s2", "ok"},
        {"list", "secrets", "s3", "ok"},
        {"get", "secrets", "s4", "ok"},
        {"get", "secrets", "pull", "ok"},
        {"get", "secrets", "stage", "ok"},
        {"get", "secrets", "attach", UNRELATED("n1")},
        {"get", "configmaps", "m1", "ok"},
        {"get", "configmaps", "m2", "ok"},
        {"get", "persistentvolumeclaims", "disk", "ok"},
        {"get", "persistentvolumes", "pv", "ok"},
        {"get", "serviceaccounts", "robot", "ok"},
        {"create", "serviceaccounts/token", "robot", "ok"},
        {"get", "secrets", "m1", UNRELATED("n1")},
        {"get", "secrets", "other", UNRELATED("n1")},
        {"get", "persistentvolumes", "free", UNRELATED("n1")},
        {"create", "serviceaccounts/token", "default", UNRELATED("n1")},
        {"list", "secrets", "", "No Object name found"},
        {"update", "secrets", "s1", "can only read resources of this type"},
        {"list", "persistentvolumeclaims", "", "can only get individual resources of this type"},
        {"update", "nodes/status", "n1", "ok"},
        {"update", "nodes/status", "n2", ""},
        {"update", "pods", "web", ""},
        {"get", "pods", "web", "ok"},
        {"watch", "pods", "web", "ok"},
        {"get", "pods", "other", UNRELATED("n1")},
        {"list", "pods", "", "can only list/watch pods with spec.nodeName field selector"},
        {"watch", "nodes", "n1", "ok"},
        {"get", "nodes", "n2", "node 'n1' cannot read 'n2', only its own Node object"},
        {"list", "nodes", "", "node 'n1' cannot read all nodes, only its own Node object"},
        {"patch", "persistentvolumeclaims/status", "disk", "ok"},
        {"patch", "persistentvolumeclaims/status", "other", UNRELATED("n1")},
    };
    cache_t c;
    arena_t arena = {0};
    node_uses_t x = {0};
    cache_init(&c, &scheme_compiled);
    cache_reset(&c, 1);
    put(&c, &x, pod);
    put(&c, &x,
        "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: pv}\n"
        "spec: {claimRef: {namespace: a, name: disk}, csi: {nodeStageSecretRef: {namespace: a, "
        "name: stage}, controllerPublishSecretRef: {namespace: a, name: attach}}}\n");
    put(&c, &x, "apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: free}\n");
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(may(&arena, &x, "n1", rows[i].verb, rows[i].resource, rows[i].name),
                         rows[i].want, "%s %s %s", rows[i].verb, rows[i].resource, rows[i].name);
    cr_expect_str_eq(may(&arena, &x, "n2", "get", "secrets", "s1"), UNRELATED("n2"));
    cr_expect_str_eq(may(&arena, &x, "n2", "get", "secrets", "stage"), UNRELATED("n2"));
    cr_expect_str_eq(may(&arena, &x, "n2", "get", "persistentvolumes", "pv"), UNRELATED("n2"));
    node_uses_done(&x);
    cache_done(&c);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node_rights, a_node_reads_machines_and_changes_none)
{
    static const struct {
        const char *verb;
        bool may;
    } rows[] = {{"get", true},     {"list", true},   {"watch", true},  {"create", false},
                {"update", false}, {"patch", false}, {"delete", false}};
    const identity_t who = {.node = "n1"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        access_t what = {
            .verb = rows[i].verb, .group = "cluster.troupe.io", .plural = "machines", .name = "n1"};
        cr_expect_eq(node_refusal(NULL, &who, &what) == NULL, rows[i].may, "%s", rows[i].verb);
    }
}

Test(node_rights, a_right_goes_with_the_last_pod_that_gave_it)
{
    static const char two[] = "apiVersion: v1\nkind: Pod\nmetadata: {name: b, namespace: a}\n"
                              "spec: {nodeName: n1, imagePullSecrets: [{name: s1}]}\n";
    static const char mirror[] =
        "apiVersion: v1\nkind: Pod\n"
        "metadata: {name: m, namespace: a, annotations: {kubernetes.io/config.mirror: x}}\n"
        "spec: {nodeName: n1, imagePullSecrets: [{name: wanted}]}\n";
    cache_t c;
    arena_t arena = {0};
    node_uses_t x = {0};
    cache_init(&c, &scheme_compiled);
    cache_reset(&c, 1);
    put(&c, &x, pod);
    put(&c, &x, two);
    put(&c, &x, two); // a new status
    put(&c, &x, mirror);
    cr_expect_str_eq(may(&arena, &x, "n1", "get", "secrets", "wanted"), UNRELATED("n1"));
    drop(&c, &x, &pod_kind, "a/web");
    cr_expect_str_eq(may(&arena, &x, "n1", "get", "secrets", "s1"), "ok");
    cr_expect_str_eq(may(&arena, &x, "n1", "get", "secrets", "s2"), UNRELATED("n1"));
    drop(&c, &x, &pod_kind, "a/b");
    drop(&c, &x, &pod_kind, "a/m");
    cr_expect_str_eq(may(&arena, &x, "n1", "get", "secrets", "s1"), UNRELATED("n1"));
    cr_expect_eq(map_len(&x.nodes), 0);
    node_uses_done(&x);
    cache_done(&c);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define SECRET(name) "{kind: Secret, apiVersion: v1, metadata: {name: " name "}}"

Test(node_rights, the_api_server_follows_its_cache)
{
    api_rig_t *rig = rig_new(7);
    static const char user[] = "{kind: Pod, apiVersion: v1, metadata: {name: p}, spec: "
                               "{serviceAccountName: default, automountServiceAccountToken: false, "
                               "imagePullSecrets: [{name: s}], containers: [{name: c, image: i}]}}";
    cr_expect_str_eq(rig_create(rig, SECRET("s")), "CREATED");
    cr_expect_str_eq(rig_create(rig, SECRET("other")), "CREATED");
    cr_expect_str_eq(rig_create(rig, user), "CREATED");
    rig->as = "kubelet/n1";
    static const char refused[] = "secrets \"s\" is forbidden: User \"system:node:n1\" cannot get "
                                  "resource \"secrets\" in API "
                                  "group \"\" in the namespace \"default\": " UNRELATED("n1");
    cr_expect_str_eq(rig_get(rig, "v1", "Secret", "default", "s"), refused);
    rig->as = "test/t";
    cr_expect_str_eq(rig_bind(rig, "default", "p", "n1"), "CONFIGURED");
    rig->as = "kubelet/n1";
    cr_expect_eq(rig_get(rig, "v1", "Secret", "default", "s") && !rig->err, true);
    cr_expect_neq(rig_get(rig, "v1", "Secret", "default", "other") && !rig->err, true);
    rig->as = "kubelet/n2";
    cr_expect_neq(rig_get(rig, "v1", "Secret", "default", "s") && !rig->err, true);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
