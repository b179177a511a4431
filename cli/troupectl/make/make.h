// make - objects that short commands build: pods, deployments, services, namespaces. Pure: words
// in, object out; what is wrong with the words is said through why.
#pragma once
#include "cli/troupectl/flags.h"
#include "cli/troupectl/objects/workload.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"

Core__Pod *make_pod(arena_t *arena, const char *name, const flags_t *o, const words_t *args,
                    why_t *why);
// `label_key`: "run" for run --replicas, "app" for create deployment, as kubectl has it.
Apps__Deployment *make_deployment(arena_t *arena, const char *name, const char *label_key,
                                  const flags_t *o, const words_t *args, why_t *why);
Core__Namespace *make_namespace(arena_t *arena, const char *name);
// A port that pods or a service serve.
typedef struct {
    int32_t number;
    const char *protocol;
} served_t;
typedef VEC(served_t) serveds_t;
// The ports of an object, each once: of its containers, or a service's own.
void make_served(ProtobufCMessage *obj, serveds_t *ret_served);
// A service in front of what `selector` selects. Its ports are those of --port, else all that are
// served; without --protocol each has the protocols that are served at its number.
Core__Service *make_service(arena_t *arena, const char *name, const labels_t *selector,
                            const serveds_t *served, const flags_t *o, why_t *why);
// create service: --tcp=PORT[:TARGET]…, or --external-name; it selects pods with the label
// app=NAME.
Core__Service *make_typed_service(arena_t *arena, const char *name, const char *type,
                                  const flags_t *o, why_t *why);
// "a=b,c=d" into labels of the object.
err_t make_labels(arena_t *arena, ProtobufCMessage *obj, const char *text, why_t *why) MUST_USE;
