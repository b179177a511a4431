#include "cli/troupectl/objects/taints.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"

bool taint_is_change(const char *word) { return strpbrk(word, "=:") || has_suffix(word, "-"); }

err_t taint_parse(arena_t *arena, const char *word, taint_changes_t *changes, why_t *why) {
    static const char *const effects[] = {"NoSchedule", "PreferNoSchedule", "NoExecute"};
    char *key = arena_strdup(arena, word);
    taint_change_t change = {.key = key, .value = "", .effect = ""};
    change.removes = has_suffix(key, "-");
    if (change.removes) key[strlen(key) - 1] = 0;
    char *colon = strrchr(key, ':');
    if (colon) {
        *colon = 0;
        change.effect = colon + 1;
    }
    char *equals = strchr(key, '=');
    if (equals) {
        *equals = 0;
        change.value = equals + 1;
    }
    bool is_known = change.removes && !colon;
    for (size_t i = 0; i < LENGTH_OF(effects); i++) is_known |= streq(change.effect, effects[i]);
    if (!*key || !is_known)
        return why_set(why, ERR_USAGE,
                       "invalid taint \"%s\": want KEY=VALUE:EFFECT with one of the effects "
                       "NoSchedule, PreferNoSchedule, NoExecute",
                       word);
    vec_push(changes, change);
    return ERR_OK;
}

static size_t remove_taints(Core__NodeSpec *spec, const taint_change_t *change) {
    size_t kept = 0, before = spec->n_taints;
    for (size_t i = 0; i < before; i++) {
        Core__Taint *t = spec->taints[i];
        bool goes =
            streq(t->key, change->key) && (!change->effect[0] || streq(t->effect, change->effect));
        if (!goes) spec->taints[kept++] = t;
    }
    spec->n_taints = kept;
    return before - kept;
}

static void add_taint(arena_t *arena, Core__NodeSpec *spec, const taint_change_t *change) {
    Core__Taint *taint = MSG_NEW(arena, Core__Taint, core__taint__descriptor);
    taint->key = change->key;
    taint->value = change->value;
    taint->effect = change->effect;
    REPEATED_ADD(arena, spec, taints, taint);
}

err_t taints_change(arena_t *arena, Core__Node *node, const taint_changes_t *changes,
                    bool overwrite, why_t *why) {
    const char *name = node->metadata->name;
    if (!node->spec) node->spec = MSG_NEW(arena, Core__NodeSpec, core__node_spec__descriptor);
    for (size_t i = 0; i < changes->len; i++) {
        const taint_change_t *change = &changes->at[i];
        size_t removed = remove_taints(node->spec, change);
        if (change->removes && !removed)
            return why_set(why, ERR_NOT_FOUND, "taint \"%s%s%s\" not found", change->key,
                           change->effect[0] ? ":" : "", change->effect);
        if (!change->removes && removed && !overwrite)
            return why_set(why, ERR_EXISTS,
                           "node %s already has %s taint(s) with same effect(s) and --overwrite is "
                           "false",
                           name, change->key);
        if (!change->removes) add_taint(arena, node->spec, change);
    }
    return ERR_OK;
}

const char *taints_done(const taint_changes_t *changes) {
    size_t removals = 0;
    for (size_t i = 0; i < changes->len; i++) removals += changes->at[i].removes;
    return removals == 0 ? "tainted" : removals == changes->len ? "untainted" : "modified";
}
