#include "actors/shared/routing/object_age.h"
#include "runtime/api/message/fill.h"

static const char *former_age(const Meta__ObjectMeta *meta) {
    return or_empty(str_entry_find(meta->annotations, meta->n_annotations, OBJECT_AGE_KEY));
}

int object_age_compare(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    const int64_t a_ms = time_wall_ms(a->creationtimestamp);
    const int64_t b_ms = time_wall_ms(b->creationtimestamp);
    if (a_ms != b_ms) return a_ms < b_ms ? -1 : 1;
    int order = strcmp(or_empty(a->namespace_), or_empty(b->namespace_));
    if (!order) order = strcmp(former_age(a), former_age(b));
    return order ? order : strcmp(or_empty(a->name), or_empty(b->name));
}

// The times of earlier lives follow, since they have ordered the objects of one second.
void object_age_keep(arena_t *arena, ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    const long long created_s = time_wall_ms(meta->creationtimestamp) / 1000;
    const char *earlier = former_age(meta);
    object_set_annotation(arena, object, OBJECT_AGE_KEY,
                          arena_printf(arena, "%011lld%s%.200s", created_s, *earlier ? "," : "",
                                       earlier));
}
