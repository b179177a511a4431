#include "actors/machine/status/master_keys.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/base/wait.h"
#include "runtime/crypto/keyring.h"

enum { ASKS_MAX = 10, ASK_AGAIN_MS = 20 };

// The API server answers with the last states of its peers, and only then asks them for new ones.
err_t master_keys_ask(client_t *client, arena_t *arena, const char *to, size_t masters_len,
                      const Keys__MasterStates **ret_states, why_t *why) {
    const Keys__Step step = KEYS__STEP__INIT;
    const Keys__MasterStates *states = NULL;
    failure_t failure = {.message = "the answer is empty"};
    err_t err = ERR_OK;
    for (size_t i = 0; i < ASKS_MAX; i++) {
        void *reply = NULL;
        if (i) wait_for(ASK_AGAIN_MS);
        err = client_call(client, arena, to, &step.base, &keys__master_states__descriptor, &reply,
                          &failure);
        if (err == ERR_UNAVAILABLE) continue;
        if (err) break;
        states = reply;
        if (states->n_masters >= masters_len && (i || masters_len <= 1)) break;
    }
    *ret_states = states;
    if (states && states->n_masters) return ERR_OK;
    return why_set(why, err ? err : ERR_UNAVAILABLE, "%s", failure.message);
}

// Adds the keys that `own` has, and for which `other` has another value or none.
static void add_differing_keys(const char *own, const char *other, text_t *out) {
    char *rest = arena_strdup(out->arena, own);
    (void)strsep(&rest, " ");
    for (const char *word; (word = strsep(&rest, " "));) {
        const char *key = arena_strndup(out->arena, word, strcspn(word, "="));
        const bool has_own_problem = streq(key, "apiPort");
        if (!has_own_problem && !strstr(other, word) && !strstr(text_str(out), key))
            text_addf(out, "%s%s", out->len ? ", " : "", key);
    }
}

static void compare_settings(const Keys__MasterState *own, const Keys__MasterState *other,
                             problems_t *out) {
    text_t keys = {.arena = out->arena};
    if (!*own->settings || !*other->settings) return;
    add_differing_keys(own->settings, other->settings, &keys);
    add_differing_keys(other->settings, own->settings, &keys);
    if (keys.len)
        PROBLEMS_REPORT(out, PROBLEM_SETTINGS_DIFFER, .name = other->name, .node = own->name,
                        .value = keys.at);
}

void master_keys_find_problems(const Keys__MasterStates *states, problems_t *out) {
    const Keys__MasterState *own = states->masters[0];
    for (size_t i = 1; i < states->n_masters; i++) {
        const Keys__MasterState *m = states->masters[i];
        compare_settings(own, m, out);
        if (!m->keyring) continue;
        if (*m->problem)
            PROBLEMS_REPORT(out, PROBLEM_KEYS_MISSING, .name = m->name, .report = m->problem);
        if (own->keyring && !keyring_is_reported(out->arena, own->keyring, m))
            PROBLEMS_REPORT(out, PROBLEM_KEYS_DIFFER, .name = m->name, .node = own->name);
    }
}
