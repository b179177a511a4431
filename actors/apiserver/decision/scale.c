// scale - the scale subresource of a kind, by the paths that its row names.
#include "actors/apiserver/decision/decide.h"
#include "k8s/autoscaling_v1.pb-c.h"
#include "runtime/api/selector.h"

static int32_t number_at(const ProtobufCMessage *obj, const char *path) {
    int64_t number;
    return msg_int_at(obj, path, &number) ? (int32_t)number : 0;
}

ProtobufCMessage *scale_of(arena_t *arena, const kind_t *stored, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    Autoscaling__Scale *scale = MSG_NEW(arena, Autoscaling__Scale, autoscaling__scale__descriptor);
    scale->metadata = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    scale->metadata->name = meta->name;
    scale->metadata->namespace_ = meta->namespace_;
    scale->metadata->uid = meta->uid;
    scale->metadata->resourceversion = meta->resourceversion;
    scale->metadata->creationtimestamp = meta->creationtimestamp;
    scale->spec = MSG_NEW(arena, Autoscaling__ScaleSpec, autoscaling__scale_spec__descriptor);
    scale->status = MSG_NEW(arena, Autoscaling__ScaleStatus, autoscaling__scale_status__descriptor);
    scale->spec->has_replicas = scale->status->has_replicas = true;
    const scale_paths_t *paths = stored->scale;
    scale->spec->replicas = number_at(obj, paths->spec_replicas);
    scale->status->replicas = number_at(obj, paths->status_replicas);
    if (paths->label_selector)
        scale->status->selector = selector_text_at(arena, obj, paths->label_selector);
    return &scale->base;
}

bool scale_set(arena_t *arena, const kind_t *stored, ProtobufCMessage *obj, int32_t replicas) {
    bool has_field = msg_set_int_at(arena, obj, stored->scale->spec_replicas, replicas);
    assert(has_field || kind_is_custom(stored)); // the row of a compiled kind names a field
    return has_field;
}
