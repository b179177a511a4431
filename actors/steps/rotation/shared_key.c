// shared_key - rotates the CA, the key of service accounts or the key of Secrets on all masters.
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/status/status_query.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/steps/rotation/rotation.h"
#include "actors/steps/rotation/rotation_plan.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/key_copies.h"

// Programs read their token and the CA again within minutes; people need longer.
enum { OVERLAP_MIN_MINUTES = 60 };

static err_t list_masters(rotation_t *r, arena_t *arena, const char *const **ret_names,
                          why_t *why) {
    cluster_status_t status;
    err_t err = status_query(&r->ops, arena, &status, why);
    if (err) return err;
    const char **names = ARENA_ARRAY(arena, const char *, status.store->n_peers + 1);
    for (size_t i = 0, len = 0; i < status.store->n_peers; i++)
        if (!streq(status.store->peers[i]->role, "witness"))
            names[len++] = status.store->peers[i]->member;
    *ret_names = names;
    return ERR_OK;
}

static err_t ask(rotation_t *r, arena_t *arena, const Keys__Step *step,
                 const Keys__MasterStates **ret_states, why_t *why) {
    void *reply = NULL;
    err_t err =
        admin_ask(r->client, arena, &step->base, &keys__master_states__descriptor, &reply, why);
    *ret_states = reply;
    return err;
}

static err_t prepare_retiring(rotation_t *r, arena_t *arena, const Keys__Keyring *ring,
                              Keys__Purpose purpose, why_t *why) {
    const Keys__Key *active = keyring_find(ring, purpose, KEYS__STAGE__ACTIVE);
    const Keys__Key *former = keyring_find(ring, purpose, KEYS__STAGE__FORMER);
    int64_t minutes = (clock_wall_ms() - former->since_wall_ms) / 60000;
    if (minutes >= OVERLAP_MIN_MINUTES || r->forces)
        return rotation_update_dependents(r, arena, active, why);
    return why_set(why, ERR_INVALID,
                   "the overlap began %lld minutes ago, and %s will be refused. Wait until %d "
                   "minutes are over, or add --force",
                   (long long)minutes,
                   active->purpose == KEYS__PURPOSE__CA ? "all certificates of the old CA"
                                                        : "all tokens of the old key",
                   OVERLAP_MIN_MINUTES);
}

// Takes one step, or waits. *ret_done gets the keyring when nothing is left to do.
static err_t advance(rotation_t *r, arena_t *arena, rotation_view_t *view,
                     const Keys__Keyring **ret_done, why_t *why) {
    Keys__Step step = KEYS__STEP__INIT;
    err_t err = ask(r, arena, &step, &view->states, why);
    if (err) return err;
    const rotation_plan_t plan = rotation_plan(arena, view);
    if (plan.secrets_left && plan.secrets_left != r->secrets_left) r->waits_since_ms = 0;
    r->secrets_left = plan.secrets_left;
    if (plan.wait) return why_set(why, ERR_UNAVAILABLE, "%s", plan.wait);
    const Keys__Keyring *ring = view->states->masters[0]->keyring;
    if (!plan.action) {
        *ret_done = ring;
        return ERR_OK;
    }
    if (plan.action == KEYS__STEP__ACTION__RETIRE)
        err = prepare_retiring(r, arena, ring, view->purpose, why);
    step.action = plan.action;
    step.purpose = view->purpose;
    step.version = keyring_version(arena, ring);
    step.is_plain = r->is_plain;
    if (!err) err = ask(r, arena, &step, &view->states, why);
    view->has_stepped |= !err;
    return err;
}

static err_t conclude(rotation_t *r, arena_t *arena, const rotation_view_t *view,
                      const Keys__Keyring *ring, why_t *why) {
    const Keys__Key *active = keyring_find(ring, view->purpose, KEYS__STAGE__ACTIVE);
    bool is_ca = view->purpose == KEYS__PURPOSE__CA;
    if (view->purpose == KEYS__PURPOSE__SECRETS) {
        if (r->is_plain)
            puts("All Secrets are stored in plain text.");
        else
            printf("All Secrets are encrypted with the new key %s, which all masters have.\n"
                   "They cannot be read without it, so make a backup now: sudo troupe backup\n",
                   active->id);
        return ERR_OK;
    }
    err_t err = is_ca ? own_kubeconfig_renew(arena, &r->ops.vars, why) : ERR_OK;
    if (err) return err;
    if (r->finishes) {
        printf("All masters accept only the %s %s.\n", is_ca ? "CA" : "key", active->id);
        const problem_row_t *old_ca = &problem_rows[PROBLEM_OLD_FRONT_CA_ACCEPTED];
        if (is_ca && key_copies_kept_old_front(ring))
            printf("%s. %s\n", old_ca->message, old_ca->next_step);
        return ERR_OK;
    }
    printf("All masters sign with the new %s %s, and still accept the old one.\n",
           is_ca ? "CA" : "key", active->id);
    err = rotation_update_dependents(r, arena, active, why);
    if (!err)
        printf("Then end the overlap: sudo troupe rotate %s --finish\n",
               is_ca ? "ca" : "service-accounts");
    return err;
}

// An import of release 0.4 has not tied k3s' CA of clients to that of the API.
static err_t check_no_k3s_clients(const rotation_t *r, arena_t *arena, why_t *why) {
    const char *path = arena_printf(arena, "%s/" IMPORT_CLIENT_CA, r->ops.vars.config);
    char start[PATH_MAX];
    if (!fs_read_start(path, start, sizeof start) || ca_chain_is_tied(start)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the client certificates of k3s would stay valid. Type `sudo troupe config set "
                   "clientCAFile=`. On each master, remove that key from config.yaml, delete %s, "
                   "and restart Troupe. To keep them, give that file another name",
                   path);
}

err_t rotation_of_shared_key(rotation_t *r, Keys__Purpose purpose, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(arena_done) arena_t round = {0};
    rotation_view_t view = {.purpose = purpose, .finishes = r->finishes};
    const Keys__Keyring *done = NULL;
    err_t err =
        r->finishes && purpose == KEYS__PURPOSE__CA ? check_no_k3s_clients(r, &arena, why) : ERR_OK;
    if (!err) err = list_masters(r, &arena, &view.masters, why);
    while (!err && !done) {
        arena_clear(&round);
        err = rotation_judge(r, advance(r, &round, &view, &done, why), why);
    }
    return err ? err : conclude(r, &arena, &view, done, why);
}
