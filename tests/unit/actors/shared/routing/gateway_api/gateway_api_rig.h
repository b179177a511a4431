// gateway_api_rig - makes the plan of the Gateway API from manifests, for unit tests.
//
// The cluster has the Services web and db in each namespace, each with the ports 80 and 81. Each
// namespace has the label team=NAME. The Secret and the ConfigMap "good" are usable. The
// ConfigMap "roots" has 150 certificates. An object may have one of `labels` or `annotations`.
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "tests/support/build.h"
#include <criterion/criterion.h>

// Objects are the older the earlier they stand. A Gateway "d/g" with a port 80 has its Service.
#define GATEWAY_API_OBJECT(kind, ns, name, rest) \
    "---\n{kind: " kind ", ns: '" ns "', name: " name ", " rest "}\n"
#define CLASS \
    GATEWAY_API_OBJECT("GatewayClass", "", "troupe", "spec: {controllerName: troupe.io/gateway}")
#define GATEWAY(name, listeners, more)       \
    GATEWAY_API_OBJECT("Gateway", "d", name, \
                       "spec: {gatewayClassName: troupe, listeners: [" listeners "], " more "}")
#define LISTENER(name, more) "{name: " name ", port: 80, protocol: HTTP, " more "},"
#define ROUTE(ns, name, spec)                 \
    GATEWAY_API_OBJECT("HTTPRoute", ns, name, \
                       "spec: {parentRefs: [{namespace: d, name: g}], " spec "}")
#define TO(port) "backendRefs: [{name: web, port: " #port "}]"

static const Core__Service *rig_find_service(void *arena, const char *key) {
    const char *name = strchr(key, '/') + 1;
    if (streq(key, "d/g-troupe"))
        return build(
            arena, &core__service__descriptor,
            "metadata.ownerReferences[0].uid=g; metadata.ownerReferences[0].controller=true;"
            "spec.type=LoadBalancer; spec.loadBalancerClass=troupe.io/load-balancer;"
            "spec.ports[0].port=80; spec.ports[1].port=443;"
            "status.loadBalancer.ingress[0].ip=10.0.0.1; status.conditions[0].status=True;"
            "status.conditions[0].type=troupe.io/LoadBalancer;"
            "status.conditions[0].reason=SharedNodeAddresses;"
            "status.conditions[0].message=each node shares 80/TCP 443/TCP;"
            "status.conditions[1].type=troupe.io/Gateway");
    if (streq(name, "taken-troupe"))
        return build(arena, &core__service__descriptor, "spec.type=ClusterIP");
    if (!streq(name, "web") && !streq(name, "db")) return NULL;
    return build(arena, &core__service__descriptor,
                 arena_printf(arena,
                              "metadata.namespace=%.*s; metadata.name=%s; spec.ports[0].port=80;"
                              "spec.ports[1].port=81; spec.ports[1].name=secure",
                              (int)(name - 1 - key), key, name));
}

static const ProtobufCMessage *rig_find_namespace(void *arena, const char *name) {
    return build(arena, &core__namespace__descriptor,
                 arena_printf(arena, "metadata.labels[team]=%s", name));
}

static const char *rig_secret_problem(void *arg, const char *key) {
    return has_suffix(key, "/good") ? NULL : "broken";
}

static const char *rig_service_problem(void *arg, const char *key) {
    return has_suffix(key, "/forbidden-troupe") ? "exceeded quota" : NULL;
}

static const char *rig_find_bundle(void *arg, const char *key) {
    text_t pem = {.arena = arg};
    for (int i = 0; has_suffix(key, "/roots") && i < 150; i++) text_add(&pem, "-----BEGIN\n");
    return has_suffix(key, "/good") ? "PEM" : pem.at;
}

static void rig_copy_metadata(arena_t *arena, const node_t *from, Meta__ObjectMeta *meta) {
    const node_t *label = node_get(from, "labels"), *annotation = node_get(from, "annotations");
    if (!label && !annotation) return;
    const node_t *entry = label ? label->first : annotation->first;
    const Meta__ObjectMeta *built =
        build(arena, &meta__object_meta__descriptor,
              arena_printf(arena, "%s[%s]=%s", label ? "labels" : "annotations", entry->key,
                           entry->text));
    meta->labels = built->labels;
    meta->n_labels = built->n_labels;
    meta->annotations = built->annotations;
    meta->n_annotations = built->n_annotations;
}

static void rig_read_lists(arena_t *arena, const char *yaml, gateway_api_view_t *view) {
    nodes_t all;
    why_t why;
    cr_assert_eq(node_parse_yaml(arena, yaml, strlen(yaml), SIZE_MAX, SIZE_MAX, &all, &why), ERR_OK,
                 "%s", why.text);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++) {
        const ProtobufCMessage **at = ARENA_ARRAY(arena, const ProtobufCMessage *, all.len + 1);
        view->lists[k].at = at;
        for (size_t i = 0; i < all.len; i++) {
            if (!streq(node_get_str(all.at[i], "kind"), gateway_api_names[k].name)) continue;
            ProtobufCMessage *object = msg_new(arena, &custom__object__descriptor);
            Meta__ObjectMeta *meta = object_meta(arena, object);
            meta->namespace_ = node_get_str(all.at[i], "ns");
            meta->uid = meta->name = node_get_str(all.at[i], "name");
            meta->generation = 7;
            rig_copy_metadata(arena, all.at[i], meta);
            meta->creationtimestamp = msg_new(arena, &meta__time__descriptor);
            meta->creationtimestamp->seconds = (int64_t)i + 1;
            custom_set_content(arena, object, all.at[i]);
            at[view->lists[k].len++] = object;
        }
    }
}

// Fills in the view's lists and functions. A given `find_service` stays.
static gateway_api_plan_t rig_plan_of(arena_t *arena, const char *yaml, gateway_api_view_t view) {
    rig_read_lists(arena, yaml, &view);
    view.is_on = true;
    if (!view.find_service) view.find_service = rig_find_service;
    view.find_namespace = rig_find_namespace;
    view.secret_problem = rig_secret_problem;
    view.find_bundle = rig_find_bundle;
    view.service_problem = rig_service_problem;
    view.arg = arena;
    return gateway_api_plan(arena, &view);
}

[[maybe_unused]] static gateway_api_plan_t rig_plan(arena_t *arena, const char *yaml) {
    return rig_plan_of(arena, yaml, (gateway_api_view_t){});
}
