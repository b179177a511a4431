// special - API values whose JSON is not the field-by-field form: times, durations, quantities,
// "int or string", raw JSON. The JSON around them is the codec's.
#pragma once
#include "k8s/intstr.pb-c.h"
#include "k8s/meta_v1.pb-c.h"
#include "runtime/api/message/fields.h"
#include "runtime/base/err.h"
#include "runtime/base/text.h"

// The text of one special message as people read it ("80", "http", "500m", a time). NULL: unset.
const char *special_text(arena_t *arena, special_t special, const ProtobufCMessage *msg);
