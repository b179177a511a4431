#include "runtime/api/message/special.h"
#include "k8s/resource.pb-c.h"
#include "k8s/runtime.pb-c.h"
#include "runtime/format/duration.h"
#include "runtime/format/rfc3339.h"

const char *special_text(arena_t *arena, special_t special, const ProtobufCMessage *msg) {
    char out[TIME_TEXT_MAX];
    switch (special) {
    case SPECIAL_TIME: {
        const Meta__Time *t = (const Meta__Time *)msg;
        if (!t->has_seconds) return NULL;
        rfc3339_print(t->seconds, 0, 0, out);
        return arena_strdup(arena, out);
    }
    case SPECIAL_MICRO_TIME: {
        const Meta__MicroTime *t = (const Meta__MicroTime *)msg;
        if (!t->has_seconds) return NULL;
        rfc3339_print(t->seconds, t->nanos, 6, out);
        return arena_strdup(arena, out);
    }
    case SPECIAL_DURATION:
        duration_print(((const Meta__Duration *)msg)->duration, out);
        return arena_strdup(arena, out);
    case SPECIAL_QUANTITY: return ((const Resource__Quantity *)msg)->string;
    case SPECIAL_INT_OR_STRING: {
        const Intstr__IntOrString *v = (const Intstr__IntOrString *)msg;
        return v->type == 1 ? or_empty(v->strval) : arena_printf(arena, "%d", v->intval);
    }
    case SPECIAL_RAW: {
        const Runtime__RawExtension *raw = (const Runtime__RawExtension *)msg;
        return raw->raw.len ? arena_strndup(arena, (char *)raw->raw.data, raw->raw.len) : NULL;
    }
    case SPECIAL_STRINGS:
    case SPECIAL_SCHEMA_OR_BOOL:
    case SPECIAL_SCHEMA_OR_LIST:
    case SPECIAL_SCHEMA_OR_STRINGS:
    case SPECIAL_NONE: return NULL;
    }
    return NULL;
}
