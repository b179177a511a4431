#include "actors/machine/admin/workload_pods.h"
#include "runtime/api/message/msg.h"

const kind_t *const workload_pod_kinds[] = {&deployment_kind, &statefulset_kind, &daemonset_kind,
                                            &cronjob_kind, nullptr};

Core__Pod *workload_pod(arena_t *arena, const kind_t *kind, const ProtobufCMessage *workload) {
    const Core__PodTemplateSpec *template = msg_message_at(workload, kind->pod_template);
    if (!template || !template->spec) return nullptr;
    Core__Pod *pod = msg_new(arena, &core__pod__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &pod->base);
    if (template->metadata) *meta = *template->metadata;
    meta->name = object_meta_read(workload)->name;
    meta->namespace_ = object_meta_read(workload)->namespace_;
    pod->spec = template->spec;
    return pod;
}
