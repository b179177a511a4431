#include "actors/shared/operations/upgrade_state.h"
#include "runtime/base/canary.h"

static const struct {
    const char *key;
    size_t offset;
} fields[] = {{"running ", offsetof(upgrade_state_t, running)},
              {"installed ", offsetof(upgrade_state_t, installed)},
              {"trial ", offsetof(upgrade_state_t, trial)},
              {"failure ", offsetof(upgrade_state_t, failure)},
              {"untested ", offsetof(upgrade_state_t, untested)},
              {"process ", offsetof(upgrade_state_t, process)},
              {"architecture ", offsetof(upgrade_state_t, architecture)}};

void upgrade_state_print(const upgrade_state_t *state, text_t *out) {
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const char *value =
            or_empty(*(const char *const *)((const char *)state + fields[i].offset));
        text_addf(out, "%s%.*s\n", fields[i].key, (int)strcspn(value, "\n"), value);
    }
}

upgrade_state_t upgrade_state_parse(arena_t *arena, const char *text) {
    upgrade_state_t state;
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const char **value = (const char **)((char *)&state + fields[i].offset);
        char *rest = arena_strdup(arena, text);
        *value = "";
        for (const char *line; (line = strsep(&rest, "\n"));)
            if (has_prefix(line, fields[i].key)) *value = line + strlen(fields[i].key);
    }
    return state;
}

trial_next_t upgrade_state_next(const upgrade_state_t *state, const char *version,
                                const char *process) {
    const bool is_new = streq(state->running, version);
    if (is_new && streq(state->installed, version) && !*state->trial) return TRIAL_CONFIRMED;
    if (!is_new && *state->trial) return TRIAL_WAIT;
    if (process && (streq(state->process, process) || (!is_new && CANARY(UPGRADE_REPEATS_TRIAL))))
        return TRIAL_BEGIN;
    return is_new ? TRIAL_WATCH : TRIAL_FAILED;
}
