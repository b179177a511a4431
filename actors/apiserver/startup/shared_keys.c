// shared_keys - keeps this master's keyring equal to those of the other masters, and takes the
// steps that change its keys and values (runtime/crypto/keyring.h, keyring_values.h).
//
//     command ──Step──► API server ──Report──► other API servers
//                           │                       │
//                  file, own keys, gateway     the same
//
// The keyring travels only on the links between masters. It is not in the store, because it
// decrypts the store, and because a master may need it before it can read the store.
// Writing it waits for the disk. That happens only for such a step.
#include "actors/apiserver/startup/startup.h"
#include "actors/shared/previous/previous.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/keyring_lineage.h"
#include "runtime/crypto/keyring_values.h"
#include "runtime/crypto/new_key.h"

enum { CHECK_MS = 250, RELOAD_TIMEOUT_MS = 5000 };

typedef struct {
    arena_t arena;       // of `ring`
    Keys__Keyring *ring; // NULL: there was no step yet
    map_t peers;         // address of an API server -> blob_t * of its last Keys__MasterState
    char *problem;       // why the last keyring was not applied; NULL: it was
    char *missing_key;   // why the store could not be read last; NULL: no key was missing
    char *settings;      // see Keys__MasterState
    bool has_refused;    // the keyring of another cluster was offered, and that is logged
    uint64_t gateway_generation;
    bool is_reloading;
    int64_t checked_ms;
} shared_keys_t;

static shared_keys_t *state_of(actor_t *me) { return module_state(me, MODULE_SHARED_KEYS); }
static const char *dir_of(actor_t *me) { return ((server_t *)actor_state(me))->args.pki_dir; }

static const char *own_gateway(actor_t *me) {
    return arena_printf(actor_arena(me), "gateway/%s", actor_name(me));
}

static bool is_gateway_behind(actor_t *me) {
    const shared_keys_t *self = state_of(me);
    return self->ring && self->gateway_generation != self->ring->generation &&
           actor_is_known(me, own_gateway(me));
}

static void set_problem(actor_t *me, const char *problem) {
    shared_keys_t *self = state_of(me);
    if (problem && !streq(problem, or_empty(self->problem)))
        log_error("apiserver", "the cluster's new keys are not in use: %s", problem);
    free(self->problem);
    self->problem = problem ? str_dup(problem) : NULL;
}

// ---- this master's keyring ----------------------------------------------------------------------
static err_t current(actor_t *me, Keys__Keyring **ret_ring, why_t *why) {
    *ret_ring = state_of(me)->ring;
    if (*ret_ring) return ERR_OK;
    if (is_empty(dir_of(me))) return why_set(why, ERR_INVALID, "its API server has no pkiDir");
    return keyring_from_files(actor_arena(me), dir_of(me), ret_ring, why);
}

static void use(actor_t *me, const Keys__Keyring *ring) {
    shared_keys_t *self = state_of(me);
    server_t *s = actor_state(me);
    arena_t old = self->arena;
    self->arena = (arena_t){0};
    self->ring = msg_dup(&self->arena, &ring->base);
    encryption_set_keyring(me, self->ring);
    arena_done(&old);
    accounts_forget_keys(me);
    s->ca_map_done = false;
    self->gateway_generation = 0;
    self->checked_ms = 0;
}

// A keyring is used only when it is on the disk: what it encrypts must open after a power failure.
static err_t adopt(actor_t *me, const Keys__Keyring *ring, why_t *why) {
    err_t err = keyring_write(dir_of(me), ring, why);
    set_problem(me, err ? why->text : NULL);
    if (err) return err;
    use(me, ring);
    log_info("apiserver", "the cluster's keys are of generation %llu now",
             (unsigned long long)ring->generation);
    return ERR_OK;
}

static void read_settings(actor_t *me) {
    enum { HASHES_MAX_BYTES = 4096 };
    const char *path = ((server_t *)actor_state(me))->args.hashes_file;
    text_t hashes = {.arena = actor_arena(me)};
    const err_t err = path ? fs_read(path, HASHES_MAX_BYTES, &hashes, NULL) : ERR_UNSUPPORTED;
    if (!err || err == ERR_NOT_FOUND)
        state_of(me)->settings = str_printf("uses%s", text_str(&hashes));
}

err_t shared_keys_start(actor_t *me, why_t *why) {
    Keys__Keyring *ring = NULL;
    read_settings(me);
    err_t err =
        is_empty(dir_of(me)) ? ERR_OK : keyring_read(actor_arena(me), dir_of(me), &ring, why);
    if (!ring) return err;
    // A crash may have left old copies beside the keyring.
    if (keyring_write(dir_of(me), ring, why)) log_warn("apiserver", "%s", why->text);
    use(me, ring);
    return ERR_OK;
}

void shared_keys_note_missing(actor_t *me, const char *problem) {
    free(state_of(me)->missing_key);
    state_of(me)->missing_key = str_dup(problem);
}

static Keys__MasterState *own_state(actor_t *me) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    Keys__MasterState *state = MSG_NEW(arena, Keys__MasterState, keys__master_state__descriptor);
    Keys__Keyring *ring = NULL;
    why_t why;
    state->name = actor_name(me);
    state->problem = arena_strdup(arena, or_empty(state_of(me)->problem));
    if (state_of(me)->missing_key) state->problem = arena_strdup(arena, state_of(me)->missing_key);
    if (current(me, &ring, &why))
        state->problem = arena_strdup(arena, why.text);
    else
        state->keyring = keyring_without_secrets(arena, ring);
    previous_complete_master_state(state);
    state->settings = or_empty(state_of(me)->settings);
    state->is_applied = s->feed.is_ready && ca_map_is_current(me) && !is_gateway_behind(me);
    state->secrets_left = map_len(&s->encryption.old) + deleted_upkeep_must_seal(me);
    return state;
}

// ---- the other masters --------------------------------------------------------------------------
typedef struct {
    actor_t *me;
    VEC(const char *) all;
} keys_peers_t;

static void add_peer(void *arg, const char *address, const char *process) {
    keys_peers_t *peers = arg;
    if (!streq(address, actor_address(peers->me)))
        vec_push(&peers->all, arena_strdup(actor_arena(peers->me), address));
}

static Keys__MasterState *peer_state(actor_t *me, const char *address) {
    const blob_t *packed = map_get(&state_of(me)->peers, address);
    if (!packed) return NULL;
    return msg_unpack_own(actor_arena(me), &keys__master_state__descriptor, blob_bytes(packed));
}

static bool has_our_keyring(actor_t *me, const char *address) {
    const Keys__Keyring *ring = state_of(me)->ring;
    return !ring || keyring_is_reported(actor_arena(me), ring, peer_state(me, address));
}

bool shared_keys_are_agreed(actor_t *me) {
    keys_peers_t peers = {.me = me};
    bool agree = true;
    actor_each_known(me, "apiserver", add_peer, &peers);
    for (size_t i = 0; i < peers.all.len; i++) agree &= has_our_keyring(me, peers.all.at[i]);
    vec_done(&peers.all);
    return agree;
}

static void report(actor_t *me, const char *address, bool wants_answer) {
    Keys__Report message = KEYS__REPORT__INIT;
    message.state = own_state(me);
    message.keyring = has_our_keyring(me, address) ? NULL : state_of(me)->ring;
    message.wants_answer = wants_answer;
    actor_tell(me, address, &message.base);
}

// Adds the last states of all peers to `states`, if that is not NULL, and asks all for new ones.
// Else only the peers get a report that may lack the keyring.
static void report_to_peers(actor_t *me, Keys__MasterStates *states) {
    keys_peers_t peers = {.me = me};
    actor_each_known(me, "apiserver", add_peer, &peers);
    for (size_t i = 0; i < peers.all.len; i++) {
        Keys__MasterState *state = states ? peer_state(me, peers.all.at[i]) : NULL;
        if (state) REPEATED_ADD(actor_arena(me), states, masters, state);
        if (states || !has_our_keyring(me, peers.all.at[i])) report(me, peers.all.at[i], true);
    }
    vec_done(&peers.all);
}

static void forget_peer(actor_t *me, const char *address) {
    blob_t *packed = map_remove(&state_of(me)->peers, address);
    blob_unref(&packed);
}

static void take_keyring(actor_t *me, const char *from, const Keys__Keyring *offered) {
    shared_keys_t *self = state_of(me);
    Keys__Keyring *own = NULL;
    why_t why;
    // Without its own keys a master cannot check the offer. The peer repeats it.
    if (current(me, &own, &why)) return;
    const Keys__Keyring *next = keyring_after_offer(actor_arena(me), own, self->ring, offered);
    if (next && next != own) (void)adopt(me, next, &why); // it logs a failure
    if (next || self->has_refused) return;
    self->has_refused = true;
    log_error("apiserver",
              "%s has the keys of another cluster, which are not used here; see `troupe status`",
              from);
}

void shared_keys_on_report(actor_t *me, const message_t *msg, const void *body) {
    const Keys__Report *message = body;
    if (!message->state) return;
    if (!map_get(&state_of(me)->peers, msg->from)) actor_monitor(me, msg->from);
    forget_peer(me, msg->from);
    map_put(&state_of(me)->peers, msg->from, msg_blob(&message->state->base));
    if (message->keyring) take_keyring(me, msg->from, message->keyring);
    if (message->wants_answer) report(me, msg->from, false);
}

// ---- steps --------------------------------------------------------------------------------------
static err_t decide_step(actor_t *me, const Keys__Step *step, const Keys__Keyring **ret_next,
                         why_t *why) {
    Keys__Keyring *ring = NULL, *next = NULL;
    Keys__Key added = KEYS__KEY__INIT;
    err_t err = current(me, &ring, why);
    if (!err && step->action == KEYS__STEP__ACTION__SET_VALUE)
        return keyring_values_step(actor_arena(me), ring, step, actor_name(me), actor_wall_ms(me),
                                   ret_next, why);
    if (!err && step->action == KEYS__STEP__ACTION__ADD)
        err = new_key_make(actor_arena(me), ring, step, &added, why);
    if (!err)
        err = keyring_step(actor_arena(me), ring, step, &added, actor_wall_ms(me), &next, why);
    *ret_next = next;
    return err;
}

static err_t take_step(actor_t *me, const Keys__Step *step, why_t *why) {
    const Keys__Keyring *next = NULL;
    err_t err = decide_step(me, step, &next, why);
    if (err) return err;
    err = adopt(me, next, why);
    set_problem(me, NULL); // the command shows the error, and may be typed again
    return err;
}

void shared_keys_on_step(actor_t *me, const message_t *msg, const Keys__Step *step) {
    why_t why;
    err_t err = step->action ? take_step(me, step, &why) : ERR_OK;
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    Keys__MasterStates states = KEYS__MASTER_STATES__INIT;
    Keys__MasterState *own = own_state(me);
    REPEATED_ADD(actor_arena(me), &states, masters, own);
    report_to_peers(me, &states);
    actor_reply(me, msg, &states.base);
}

// ---- the module ---------------------------------------------------------------------------------
// There is no timer: the renewals of leaders wake each API server several times a second.
static void settle(actor_t *me) {
    shared_keys_t *self = state_of(me);
    if (self->missing_key && ((const server_t *)actor_state(me))->feed.is_ready) {
        free(self->missing_key);
        self->missing_key = NULL;
    }
    if (!self->ring || (self->checked_ms && actor_now_ms(me) - self->checked_ms < CHECK_MS)) return;
    self->checked_ms = actor_now_ms(me);
    if (!((const server_t *)actor_state(me))->ca_map_done) actor_settle_again(me);
    report_to_peers(me, NULL);
    if (self->is_reloading || !is_gateway_behind(me)) return;
    const Keys__Reload reload = KEYS__RELOAD__INIT;
    self->is_reloading = true;
    actor_ask(me, own_gateway(me), &reload.base, RELOAD_TIMEOUT_MS,
              module_tag(MODULE_SHARED_KEYS, 0));
}

static void on_reloaded(actor_t *me, const message_t *msg, const void *body) {
    shared_keys_t *self = state_of(me);
    self->is_reloading = false;
    self->gateway_generation = ((const Keys__Reloaded *)body)->generation;
    set_problem(me, self->gateway_generation ? NULL : "its gateway has another pkiDir");
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    state_of(me)->is_reloading = false;
    set_problem(me, arena_printf(actor_arena(me), "its gateway: %s", failure->why));
}

// A peer that comes back may have another disk.
static void on_down(actor_t *me, const char *address) {
    forget_peer(me, address);
    state_of(me)->has_refused = false;
}

static void stop(actor_t *me) {
    shared_keys_t *self = state_of(me);
    size_t at = 0;
    void *value;
    while (map_next(&self->peers, &at, NULL, &value)) blob_unref(&(blob_t *){value});
    map_done(&self->peers);
    arena_done(&self->arena);
    free(self->problem);
    free(self->missing_key);
    free(self->settings);
}

const module_t shared_keys_module = {.state_size = sizeof(shared_keys_t),
                                     .stop = stop,
                                     .settle = settle,
                                     .replies = {{&keys__reloaded__descriptor, on_reloaded}},
                                     .on_failure = on_failure,
                                     .on_down = on_down};
