#include "cli/troupe/view/master_keys.h"
#include "runtime/base/text.h"
#include "runtime/crypto/keyring.h"
#include "runtime/retry/wait.h"

enum { ASKS_MAX = 10, ASK_AGAIN_MS = 20 };

// The API server answers with the last states of its peers, and only then asks them for new ones.
const Keys__MasterStates *master_keys_ask(client_t *client, arena_t *arena, const char *to,
                                          size_t masters_len) {
    const Keys__Step step = KEYS__STEP__INIT;
    const Keys__MasterStates *states = NULL;
    for (size_t i = 0; i < ASKS_MAX; i++) {
        void *reply = NULL;
        if (i) wait_for(ASK_AGAIN_MS);
        failure_t failure;
        err_t err = client_call(client, arena, to, &step.base, &keys__master_states__descriptor,
                                &reply, &failure);
        if (err == ERR_UNAVAILABLE) continue;
        if (err) break;
        states = reply;
        if (states->n_masters >= masters_len && (i || masters_len <= 1)) break;
    }
    return states && states->n_masters ? states : NULL;
}

const char *master_keys_describe(arena_t *arena, const Keys__MasterStates *states) {
    const Keys__MasterState *own = states->masters[0];
    text_t lines = {.arena = arena};
    bool differ = false;
    for (size_t i = 1; i < states->n_masters; i++) {
        const Keys__MasterState *m = states->masters[i];
        if (!m->keyring) continue;
        if (*m->problem) text_addf(&lines, "Master %s: %s\n", m->name, m->problem);
        if (!own->keyring ||
            streq(keyring_version(arena, m->keyring), keyring_version(arena, own->keyring)))
            continue;
        text_addf(&lines, "The keys of master %s differ from those of %s.\n", m->name, own->name);
        differ = true;
    }
    if (differ)
        text_add(&lines, "They may refuse each other's tokens and certificates. If that lasts, see "
                         "\"Masters with different keys\" in docs/rotation.md.\n");
    return lines.len ? arena_strndup(arena, lines.at, lines.len - 1) : NULL;
}
