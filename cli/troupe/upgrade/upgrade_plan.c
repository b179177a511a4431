#include "cli/troupe/upgrade/upgrade_plan.h"

// ---- a machine's state: a line "KEY VALUE" for each field ---------------------------------------
static const struct {
    const char *key;
    size_t offset;
} fields[] = {{"running ", offsetof(upgrade_state_t, running)},
              {"installed ", offsetof(upgrade_state_t, installed)},
              {"trial ", offsetof(upgrade_state_t, trial)},
              {"failure ", offsetof(upgrade_state_t, failure)},
              {"untested ", offsetof(upgrade_state_t, untested)},
              {"process ", offsetof(upgrade_state_t, process)}};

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

// ---- the plan -----------------------------------------------------------------------------------
static int by_turn(const void *left, const void *right) {
    const upgrade_machine_t *a = left, *b = right;
    return a->is_master != b->is_master ? b->is_master - a->is_master : strcmp(a->name, b->name);
}

static void release_of(const single_file_t *file, char release[static SINGLE_FILE_WORD_MAX]) {
    snprintf(release, SINGLE_FILE_WORD_MAX, "%.*s", (int)strcspn(file->name, "-"), file->name);
}

static err_t check_files(const single_file_t *files, size_t len, const char *release, why_t *why) {
    for (size_t i = 1; i < len; i++) {
        char other[SINGLE_FILE_WORD_MAX];
        release_of(&files[i], other);
        if (!streq(other, release))
            return why_set(why, ERR_INVALID, "the files are of two releases, %s and %s", release,
                           other);
        for (size_t k = 0; k < i; k++)
            if (streq(files[k].arch, files[i].arch))
                return why_set(why, ERR_INVALID, "two files are for %s", files[i].arch);
    }
    return ERR_OK;
}

static bool skips_a_release(const char *from, const char *to) {
    char *from_rest, *to_rest;
    return strtol(from, &from_rest, 10) == strtol(to, &to_rest, 10) && *from_rest && *to_rest &&
           strtol(to_rest + 1, NULL, 10) - 1 > strtol(from_rest + 1, NULL, 10);
}

static err_t choose(upgrade_machine_t *m, const single_file_t *files, size_t files_len,
                    const char *release, why_t *why) {
    m->action = UPGRADE_AWAY;
    if (m->problem && !m->is_master) return ERR_OK;
    if (m->problem) return why_set(why, ERR_UNAVAILABLE, "%s: %s", m->name, m->problem);
    if (strverscmp(m->release, release) > 0)
        return why_set(why, ERR_CONFLICT,
                       "%s runs %s, which is newer than %s. To go back, type `sudo ./FILE install` "
                       "and restart Troupe on one machine after the other, workers first",
                       m->name, m->release, release);
    m->action = UPGRADE_BY_HAND;
    if (is_empty(m->state.running) || is_empty(m->state.installed)) return ERR_OK;
    for (m->file = 0; m->file < files_len && !streq(files[m->file].arch, m->arch);) m->file++;
    if (m->file == files_len)
        return why_set(why, ERR_NOT_FOUND, "%s needs a file for %s; name that one, too", m->name,
                       m->arch);
    const char *name = files[m->file].name;
    bool has_it = streq(m->state.running, name) && streq(m->state.installed, name);
    m->action = has_it ? UPGRADE_NOTHING : UPGRADE_BY_FILE;
    return ERR_OK;
}

err_t upgrade_plan(upgrade_machine_t *machines, size_t len, const single_file_t *files,
                   size_t files_len, why_t *why) {
    char release[SINGLE_FILE_WORD_MAX];
    assert(files_len);
    release_of(files, release);
    err_t err = check_files(files, files_len, release, why);
    bool has_older_master = false;
    qsort(machines, len, sizeof *machines, by_turn);
    for (upgrade_machine_t *m = machines; !err && m < machines + len; m++) {
        err = choose(m, files, files_len, release, why);
        if (!err && len > 1 && skips_a_release(m->release, release))
            err = why_set(why, ERR_CONFLICT,
                          "%s runs %s. A cluster may run only one release and the next, so upgrade "
                          "to the releases between first",
                          m->name, m->release);
        if (m->is_master && m->action == UPGRADE_BY_HAND)
            has_older_master |= !streq(m->release, release);
        if (!m->is_master && m->action == UPGRADE_BY_FILE && has_older_master)
            m->action = UPGRADE_LATER;
    }
    return err;
}
