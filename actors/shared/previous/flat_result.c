#include "actors/shared/previous/flat_result.h"
#include "runtime/base/check.h"

static size_t flat_value_bytes(const ProtobufCFieldDescriptor *field) {
    if (field->type == PROTOBUF_C_TYPE_BOOL) return sizeof(protobuf_c_boolean);
    if (field->type == PROTOBUF_C_TYPE_INT64) return sizeof(int64_t);
    return sizeof(void *);
}

void previous_result_copy(const ProtobufCMessage *from, ProtobufCMessage *to) {
    for (size_t i = 0; i < to->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *target = &to->descriptor->fields[i];
        const ProtobufCFieldDescriptor *source =
            protobuf_c_message_descriptor_get_field(from->descriptor, target->id);
        if (!source) continue;
        assert(source->type == target->type && source->label == target->label);
        memcpy((char *)to + target->offset, (const char *)from + source->offset,
               flat_value_bytes(target));
        if (!target->quantifier_offset) continue;
        memcpy((char *)to + target->quantifier_offset,
               (const char *)from + source->quantifier_offset,
               target->label == PROTOBUF_C_LABEL_REPEATED ? sizeof(size_t)
                                                          : sizeof(protobuf_c_boolean));
    }
}
