#include "actors/shared/operations/upgrade_choice.h"
#include "actors/shared/problems/problem.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/release.h"

static int by_turn(const void *left, const void *right) {
    const upgrade_machine_t *a = left, *b = right;
    return a->is_master != b->is_master ? b->is_master - a->is_master : strcmp(a->name, b->name);
}

static const char *release_of(arena_t *arena, const Operations__UpgradeVersion *version) {
    const char *name = or_empty(version->name);
    return arena_strndup(arena, name, strcspn(name, "-"));
}

// Returns the index of the first file for that processor, or the number of files.
static size_t find_file(const Operations__SurveyResult *survey, const char *architecture) {
    size_t i = 0;
    while (i < survey->n_versions &&
           !streq(or_empty(survey->versions[i]->architecture), or_empty(architecture)))
        i++;
    return i;
}

static err_t check_files(arena_t *arena, const Operations__SurveyResult *survey, why_t *why) {
    if (!survey->n_versions) return why_set(why, ERR_INVALID, "no file is known");
    const char *release = release_of(arena, survey->versions[0]);
    for (size_t i = 1; i < survey->n_versions; i++) {
        const Operations__UpgradeVersion *version = survey->versions[i];
        if (!streq(release_of(arena, version), release))
            return why_set(why, ERR_INVALID, "the files are of two releases, %s and %s", release,
                           release_of(arena, version));
        if (find_file(survey, version->architecture) < i)
            return why_set(why, ERR_INVALID, "two files are for %s",
                           or_empty(version->architecture));
    }
    return ERR_OK;
}

static err_t choose(upgrade_machine_t *m, const Operations__UpgradeMachine *found,
                    const Operations__SurveyResult *survey, const char *release, why_t *why) {
    m->action = UPGRADE_AWAY;
    if (*m->problem && !m->is_master) return ERR_OK;
    if (*m->problem) return why_set(why, ERR_UNAVAILABLE, "%s: %s", m->name, m->problem);
    if (strverscmp(m->release, release) > 0)
        return why_set(why, ERR_CONFLICT,
                       "%s runs %s, which is newer than %s. To go back, type `sudo ./FILE install` "
                       "and restart Troupe on one machine after the other, workers first",
                       m->name, m->release, release);
    m->action = UPGRADE_BY_HAND;
    if (is_empty(found->running) || !*m->installed) return ERR_OK;
    m->file = find_file(survey, found->architecture);
    if (m->file == survey->n_versions)
        return why_set(why, ERR_NOT_FOUND, "%s needs a file for %s; name that one, too", m->name,
                       or_empty(found->architecture));
    m->version = or_empty(survey->versions[m->file]->name);
    const bool has_it = streq(found->running, m->version) && streq(m->installed, m->version);
    m->action = has_it ? UPGRADE_NOTHING : UPGRADE_BY_FILE;
    return ERR_OK;
}

static upgrade_machine_t machine_of(arena_t *arena, const Operations__UpgradeMachine *found) {
    return (upgrade_machine_t){.name = problem_escape(arena, found->name),
                               .release = problem_escape(arena, found->release),
                               .installed = problem_escape(arena, found->installed),
                               .problem = problem_escape(arena, found->problem),
                               .is_master = streq(or_empty(found->role), MACHINE_ROLE_MASTER),
                               .is_witness = streq(or_empty(found->role), MACHINE_ROLE_WITNESS)};
}

err_t upgrade_choose(arena_t *arena, const Operations__SurveyResult *survey, upgrade_choice_t *ret,
                     why_t *why) {
    *ret = (upgrade_choice_t){.at = ARENA_ARRAY(arena, upgrade_machine_t, survey->n_machines + 1)};
    err_t err = check_files(arena, survey, why);
    if (err) return err;
    const char *release = release_of(arena, survey->versions[0]);
    bool has_older_master = false;
    for (size_t i = 0; i < survey->n_machines; i++) {
        upgrade_machine_t *m = &ret->at[i];
        *m = machine_of(arena, survey->machines[i]);
        err = choose(m, survey->machines[i], survey, release, why);
        if (!err) err = release_check_step(m->name, m->release, release, why);
        if (err) return err;
        if (m->is_master && m->action == UPGRADE_BY_HAND)
            has_older_master |= !streq(m->release, release);
    }
    ret->len = survey->n_machines;
    for (upgrade_machine_t *m = ret->at; has_older_master && m < ret->at + ret->len; m++)
        if (!m->is_master && m->action == UPGRADE_BY_FILE) m->action = UPGRADE_LATER;
    qsort(ret->at, ret->len, sizeof *ret->at, by_turn);
    return ERR_OK;
}

size_t upgrade_count(upgrade_choice_t choice, upgrade_action_t action) {
    size_t found = 0;
    for (size_t i = 0; i < choice.len; i++) found += choice.at[i].action == action;
    return found;
}

const char *upgrade_describe_rest(arena_t *arena, upgrade_choice_t choice) {
    if (upgrade_count(choice, UPGRADE_AWAY))
        return arena_printf(arena,
                            "workers that were left out: %zu. Upgrade again when they are back",
                            upgrade_count(choice, UPGRADE_AWAY));
    if (!upgrade_count(choice, UPGRADE_LATER)) return NULL;
    return "no worker was upgraded, because none may be newer than a master. Upgrade again after "
           "the masters";
}
