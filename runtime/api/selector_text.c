// selector_text - a LabelSelector message as columns and descriptions show it:
// "app=web,tier in (a,b),!old", requirements sorted by key; of one key, matchLabels come first.
#include "runtime/api/custom.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/selector.h"
#include "runtime/base/budget.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

typedef struct {
    const char *key, *text;
    size_t index; // of one key, as they were written
} requirement_t;

static int by_key(const void *a, const void *b) {
    const requirement_t *x = a, *y = b;
    int order = strcmp(x->key, y->key);
    return order ? order : x->index < y->index ? -1 : x->index > y->index;
}

static const char *expression_text(arena_t *arena, const Meta__LabelSelectorRequirement *r) {
    const char *operator= or_empty(r->operator_), *key = or_empty(r->key);
    if (streq(operator, "Exists")) return key;
    if (streq(operator, "DoesNotExist")) return arena_printf(arena, "!%s", key);
    const char **values = ARENA_ARRAY(arena, const char *, r->n_values + 1);
    for (size_t i = 0; i < r->n_values; i++) values[i] = r->values[i];
    str_list_sort(values, r->n_values);
    text_t out = {.arena = arena};
    text_addf(&out, "%s %s (", key, streq(operator, "In") ? "in" : "notin");
    for (size_t i = 0; i < r->n_values; i++) text_addf(&out, "%s%s", i ? "," : "", values[i]);
    text_addc(&out, ')');
    return text_str(&out);
}

const char *selector_text(arena_t *arena, const Meta__LabelSelector *msg) {
    if (!msg) return "";
    size_t max = msg->n_matchlabels + msg->n_matchexpressions, len = 0;
    requirement_t *at = ARENA_ARRAY(arena, requirement_t, max + 1);
    for (size_t i = 0; i < msg->n_matchlabels; i++) {
        const char *key = or_empty(msg->matchlabels[i]->key);
        const char *value = or_empty(msg->matchlabels[i]->value);
        at[len] = (requirement_t){key, arena_printf(arena, "%s=%s", key, value), len};
        len++;
    }
    for (size_t i = 0; i < msg->n_matchexpressions; i++) {
        const Meta__LabelSelectorRequirement *r = msg->matchexpressions[i];
        at[len] = (requirement_t){or_empty(r->key), expression_text(arena, r), len};
        len++;
    }
    budget_sort(at, len, sizeof *at, by_key);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? "," : "", at[i].text);
    return text_str(&out);
}

static const char *map_text(arena_t *arena, Meta__ObjectMeta__LabelsEntry *const *labels,
                            size_t len) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%s%s=%s", i ? "," : "", labels[i]->key, or_empty(labels[i]->value));
    return len ? text_str(&out) : NULL;
}

const char *selector_text_at(arena_t *arena, const ProtobufCMessage *obj, const char *path) {
    if (object_is_custom(obj)) return msg_text_at(arena, obj, path);
    const ProtobufCFieldDescriptor *f;
    const ProtobufCMessage *holder = msg_field_at(obj, path, &f);
    if (!holder) return NULL;
    if (f->descriptor == &meta__label_selector__descriptor) {
        const Meta__LabelSelector *selector = FIELD_IN(holder, f->offset, void *);
        return selector ? selector_text(arena, selector) : NULL;
    }
    if (msg_field_is_map(holder->descriptor, f))
        return map_text(arena, FIELD_IN(holder, f->offset, void *),
                        FIELD_IN(holder, f->quantifier_offset, size_t));
    return msg_text_at(arena, obj, path);
}
