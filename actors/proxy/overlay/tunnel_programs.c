#include "actors/proxy/overlay/tunnel_programs.h"
#include "runtime/format/base64.h"
#include "runtime/linux/nftables.h"
#include <sys/random.h>

enum { PROGRAM_MS = 30 * 1000, ERROR_BYTES_MAX = 200, PRIVATE_KEY_BYTES = 32 };

void tunnel_programs_init(tunnel_programs_t *self, uint64_t timer_tag) {
    *self = (tunnel_programs_t){0};
    child_init(&self->child, timer_tag);
}

void tunnel_programs_done(tunnel_programs_t *self, actor_t *me) {
    child_done(&self->child, me);
    arena_done(&self->arena);
    free(self->written_rules);
}

// Returns an error's text, or NULL.
static const char *start_step(tunnel_programs_t *self, actor_t *me, tunnel_step_t step,
                              const char *const *argv, const char *input) {
    why_t why;
    bytes_t bytes = {(const uint8_t *)input, strlen(input)};
    if (child_start(&self->child, me, argv, bytes, PROGRAM_MS, &why))
        return arena_strdup(&self->arena, why.text);
    self->step = step;
    return NULL;
}

// Only the first line is kept: in later ones the programs quote their input.
static const char *error_of_child(tunnel_programs_t *self, const char *program) {
    const child_t *child = &self->child;
    if (!child->exit_code && !child->timed_out) return NULL;
    const char *text = child->timed_out ? "timed out" : text_str(&child->errors);
    size_t len = strcspn(text, "`\n");
    return arena_printf(&self->arena, "%s: %.*s", program,
                        (int)(len < ERROR_BYTES_MAX ? len : ERROR_BYTES_MAX), text);
}

// ---- steps --------------------------------------------------------------------------------------
static void write_rules(tunnel_programs_t *self, actor_t *me) {
    static const char *const argv[] = {"nft", "-f", "-", NULL};
    if (self->rules) self->nft_error = start_step(self, me, TUNNEL_STEP_RULES, argv, self->rules);
}

static void rules_written(tunnel_programs_t *self) {
    self->nft_error = error_of_child(self, "nft");
    free(self->written_rules);
    self->written_rules = self->nft_error ? NULL : str_dup(self->rules);
}

static const char *show(tunnel_programs_t *self, actor_t *me, tunnel_step_t step) {
    static const char *const argv[] = {"wg", "show", TUNNEL_WIREGUARD_DEVICE, "dump", NULL};
    return start_step(self, me, step, argv, "");
}

static const char *shown(tunnel_programs_t *self, actor_t *me, bool may_configure) {
    static const char *const argv[] = {"wg", "syncconf", TUNNEL_WIREGUARD_DEVICE, "/dev/stdin",
                                       NULL};
    arena_t *arena = actor_arena(me);
    wireguard_device_t device;
    uint8_t key[PRIVATE_KEY_BYTES];
    if (!wireguard_parse(text_str(&self->child.output), arena, &device))
        return "the output of `wg show` has an unknown form";
    if (getrandom(key, sizeof key, 0) != sizeof key) return "no random numbers for a key";
    const char *config =
        wireguard_config(&device, self->peers, base64_encode(arena, key, sizeof key),
                         actor_wall_ms(me) / 1000, arena);
    self->public_key = device.public_key ? arena_strdup(&self->arena, device.public_key) : NULL;
    self->unconnected = wireguard_first_unconnected(&device, self->peers);
    return config && may_configure ? start_step(self, me, TUNNEL_STEP_CONFIGURE, argv, config)
                                   : NULL;
}

bool tunnel_programs_on_fd(tunnel_programs_t *self, actor_t *me, int fd) {
    child_state_t state = self->step ? child_ready(&self->child, me, fd) : CHILD_NOT_MINE;
    if (state != CHILD_DONE) return state != CHILD_NOT_MINE;
    tunnel_step_t ended = self->step;
    self->step = TUNNEL_STEP_IDLE;
    if (ended == TUNNEL_STEP_RULES) {
        rules_written(self);
        return true;
    }
    self->wg_error = error_of_child(self, "wg");
    if (!self->wg_error)
        self->wg_error = ended == TUNNEL_STEP_CONFIGURE
                             ? show(self, me, TUNNEL_STEP_SHOW_AGAIN)
                             : shown(self, me, ended == TUNNEL_STEP_SHOW);
    if (!self->step) write_rules(self, me);
    return true;
}

// ---- a run --------------------------------------------------------------------------------------
static const char *wish_of(wireguard_peers_t peers, unsigned device_index, const char *rules,
                           arena_t *arena) {
    text_t wish = {.arena = arena};
    text_addf(&wish, "%u %s", device_index, rules);
    for (size_t i = 0; i < peers.len; i++)
        text_addf(&wish, "%s %s %s\n", peers.at[i].key, peers.at[i].endpoint, peers.at[i].ranges);
    return wish.at;
}

static bool needs_rules(const tunnel_programs_t *self, bool is_wanted, const char *rules) {
    bool is_written = streq(or_empty(self->written_rules), rules);
    if (is_wanted) return !is_written || !nftables_has_table("inet", TUNNEL_TABLE);
    return !is_written && nftables_has_table("inet", TUNNEL_TABLE);
}

void tunnel_programs_run(tunnel_programs_t *self, actor_t *me, const tunnel_plan_t *plan,
                         unsigned device_index, const char *pod_ranges, bool is_due) {
    assert(!self->step);
    arena_t *round = actor_arena(me), *kept = &self->arena;
    const char *rules = tunnel_rules(plan, pod_ranges, round);
    const char *wish = wish_of(wireguard_wanted(plan, round), device_index, rules, round);
    if (!is_due && streq(or_empty(self->wish), wish)) return;
    arena_clear(kept);
    self->wish = arena_strdup(kept, wish);
    self->peers = wireguard_wanted(plan, kept);
    self->rules = needs_rules(self, plan->kind, rules) ? arena_strdup(kept, rules) : NULL;
    self->public_key = self->wg_error = self->nft_error = NULL;
    self->unconnected = NULL;
    if (plan->kind == TUNNEL_WIREGUARD && device_index)
        self->wg_error = show(self, me, TUNNEL_STEP_SHOW);
    if (!self->step) write_rules(self, me);
}
