#include "actors/shared/steps/step_result.h"
#include "actors/shared/previous/flat_result.h"
#include "actors/shared/problems/problem.h"
#include "runtime/api/message/msg.h"

static void *result_member(const void *message, size_t offset) { return (char *)message + offset; }

static const ProtobufCMessageDescriptor *result_type_at(size_t offset) {
    const ProtobufCFieldDescriptor *field = operations__step_result__descriptor.fields;
    while (field->offset != offset) field++;
    assert(field->type == PROTOBUF_C_TYPE_MESSAGE && field->label == PROTOBUF_C_LABEL_OPTIONAL);
    return field->descriptor;
}

// Returns the typed result in this field, or nullptr.
static ProtobufCMessage *result_in(const Operations__StepResult *result,
                                   const ProtobufCFieldDescriptor *field) {
    if (field->type != PROTOBUF_C_TYPE_MESSAGE || field->label != PROTOBUF_C_LABEL_OPTIONAL)
        return nullptr;
    return *(ProtobufCMessage **)result_member(result, field->offset);
}

const void *step_result_read(const Operations__StepResult *result, size_t offset,
                             ProtobufCMessage *empty) {
    empty->descriptor = result_type_at(offset);
    if (!result) return empty;
    const ProtobufCMessage *typed = *(ProtobufCMessage **)result_member(result, offset);
    if (typed) return typed;
    previous_result_copy(&result->base, empty);
    return empty;
}

void *step_result_edit(arena_t *arena, Operations__StepResult *result, size_t offset) {
    ProtobufCMessage **typed = result_member(result, offset);
    if (!*typed) *typed = msg_new(arena, result_type_at(offset));
    return *typed;
}

static void result_mark_values(ProtobufCMessage *typed) {
    for (size_t i = 0; i < typed->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &typed->descriptor->fields[i];
        const void *value = result_member(typed, field->offset);
        protobuf_c_boolean *has = result_member(typed, field->quantifier_offset);
        if (field->type == PROTOBUF_C_TYPE_BOOL) *has = *(const protobuf_c_boolean *)value != 0;
        if (field->type == PROTOBUF_C_TYPE_INT64) *has = *(const int64_t *)value != 0;
    }
}

void step_result_complete(Operations__StepResult *result) {
    for (size_t i = 0; i < operations__step_result__descriptor.n_fields; i++) {
        ProtobufCMessage *typed = result_in(result, &operations__step_result__descriptor.fields[i]);
        if (!typed) continue;
        result_mark_values(typed);
        previous_result_copy(typed, &result->base);
    }
}

static void result_escape_texts(arena_t *arena, ProtobufCMessage *message) {
    for (size_t i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const char **text = result_member(message, field->offset);
        if (field->type == PROTOBUF_C_TYPE_STRING && field->label == PROTOBUF_C_LABEL_OPTIONAL &&
            *text)
            *text = problem_escape(arena, *text);
    }
}

void step_result_escape(arena_t *arena, Operations__StepResult *result) {
    result_escape_texts(arena, &result->base);
    for (size_t i = 0; i < operations__step_result__descriptor.n_fields; i++) {
        ProtobufCMessage *typed = result_in(result, &operations__step_result__descriptor.fields[i]);
        if (typed) result_escape_texts(arena, typed);
    }
}
