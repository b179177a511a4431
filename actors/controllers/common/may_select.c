#include "actors/controllers/common/may_select.h"
#include "runtime/api/kinds.h"

static bool is_large(const Meta__LabelSelector *selector) {
    size_t entries = selector->n_matchlabels + selector->n_matchexpressions;
    for (size_t i = 0; i < selector->n_matchexpressions && entries <= MAY_SELECT_ENTRIES_MAX; i++)
        entries += selector->matchexpressions[i]->n_values;
    return entries > MAY_SELECT_ENTRIES_MAX;
}

bool may_select(arena_t *scratch, const Meta__LabelSelector *selector,
                const ProtobufCMessage *object) {
    const selector_t *parsed;
    bool may = selector &&
               (is_large(selector) || object_meta_read(object)->n_labels > MAY_SELECT_ENTRIES_MAX ||
                (!selector_from_message(scratch, selector, &parsed, NULL) &&
                 selector_matches(parsed, object)));
    arena_clear(scratch);
    return may;
}
