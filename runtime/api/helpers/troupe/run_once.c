#include "runtime/api/helpers/troupe/run_once.h"

void run_once_exclude_from_backup(arena_t *arena, ProtobufCMessage *obj) {
    if (!object_label(obj, RUN_ONCE_LABEL)) object_set_label(arena, obj, RUN_ONCE_LABEL, "true");
}

void run_once_stamp(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    const ProtobufCMessage *first = old ? old : obj;
    const char *stamp = object_annotation(first, RUN_ONCE_ANNOTATION);
    object_set_annotation(arena, obj, RUN_ONCE_ANNOTATION,
                          is_empty(stamp) ? object_meta_read(first)->uid : stamp);
    run_once_exclude_from_backup(arena, obj);
}

bool run_once_is_copy(const ProtobufCMessage *obj) {
    const char *stamp = object_annotation(obj, RUN_ONCE_ANNOTATION);
    return !is_empty(stamp) && !streq(stamp, or_empty(object_meta_read(obj)->uid));
}
