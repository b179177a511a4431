#include "runtime/api/print/explain_text.h"
#include "texts.inc" // in the build folder, made by proto/gen/texts.py

static const char *text_at(uint32_t offset) { return offset ? EXPLAIN_TEXTS + offset : NULL; }

const char *explain_type_text(const api_type_t *type) {
    size_t index = (size_t)(type - api_type_at(0));
    assert(index < LENGTH_OF(EXPLAIN_TYPE_OFFSETS));
    return text_at(EXPLAIN_TYPE_OFFSETS[index]);
}

const char *explain_field_text(const api_type_t *type, const api_field_t *field) {
    size_t row = (size_t)(field - api_fields(type));
    assert(row < type->len && type->first + row < LENGTH_OF(EXPLAIN_FIELD_OFFSETS));
    return text_at(EXPLAIN_FIELD_OFFSETS[type->first + row]);
}
