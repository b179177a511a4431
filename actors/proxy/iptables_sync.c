#include "actors/proxy/iptables_sync.h"
#include "actors/proxy/port_records.h"
#include "actors/proxy/saved.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"

enum { FAKE_MS = 100 }; // what iptables takes where there is none
#define HINT_LINE ":KUBE-IPTABLES-HINT - "

// ---- programs -----------------------------------------------------------------------------------

static const char *command(const iptables_sync_t *self) {
    return self->is_ipv6 ? "ip6tables" : "iptables";
}

// The next try reads everything again.
static void fail(iptables_sync_t *self, actor_t *me, const char *what) {
    rule_program_fail(&self->program, me, what, self->has_rules);
    self->phase = IPTABLES_FAILED;
}

// Acts on tables in memory, and ends after a while as a child does.
static void run_fake(iptables_sync_t *self, actor_t *me, const text_t *input) {
    child_t *c = &self->program.child;
    why_t why = {0};
    text_reset(&c->output);
    text_reset(&c->errors);
    c->exit_code = 0;
    if (input)
        c->exit_code = tables_fake_restore(self->fake, text_str(input), &why) != ERR_OK;
    else
        tables_fake_save(self->fake, &c->output);
    text_add(&c->errors, why.text);
    actor_timer(me, self->fake_tag, FAKE_MS);
}

// Runs -restore with `input`, or -save if that is NULL.
static void run(iptables_sync_t *self, actor_t *me, iptables_phase_t phase, const char *backend,
                const text_t *input) {
    const char *program = arena_printf(actor_arena(me), "%s-%s-%s", command(self), backend,
                                       input ? "restore" : "save");
    const char *const argv[] = {program, input ? "--noflush" : NULL, "--wait", "5", NULL};
    self->phase = phase;
    if (self->fake) return run_fake(self, me, input);
    if (!rule_program_run(&self->program, me, argv, input)) fail(self, me, program);
}

static const char *output(const iptables_sync_t *self) {
    return text_str(&self->program.child.output);
}

static void keep_saved(iptables_sync_t *self) {
    text_reset(&self->saved);
    text_add(&self->saved, output(self));
}

// ---- the backend --------------------------------------------------------------------------------

static bool has_legacy_tables(const iptables_sync_t *self) {
    char names[2];
    const char *path =
        self->is_ipv6 ? "/proc/self/net/ip6_tables_names" : "/proc/self/net/ip_tables_names";
    return fs_read_start(path, names, sizeof names) && *names;
}

// The CNI plugins and most firewalls call this one.
static bool is_default_legacy(void) {
    char *program CLEANUP(free_charp) = realpath("/usr/sbin/iptables", NULL);
    return program && strstr(program, "legacy");
}

static void use_backend(iptables_sync_t *self, actor_t *me, const char *backend) {
    self->backend = backend;
    run(self, me, IPTABLES_SAVE, backend, NULL);
}

// `saved` has the rules of nft.
static void choose_backend(iptables_sync_t *self, actor_t *me, const char *legacy) {
    const char *nft = text_str(&self->saved);
    bool is_legacy = saved_prefers_legacy(nft, legacy, is_default_legacy());
    saved_cleanup(actor_arena(me), is_legacy ? nft : legacy, &self->other_cleanup);
    log_info(actor_address(me), "%s backend: %s", command(self), is_legacy ? "legacy" : "nft");
    use_backend(self, me, is_legacy ? "legacy" : "nft");
}

static void probed_nft(iptables_sync_t *self, actor_t *me, bool ok) {
    if (!ok) {
        log_info(actor_address(me), "%s backend: legacy; %s-nft-save: %s", command(self),
                 command(self), text_str(&self->program.child.errors));
        return use_backend(self, me, "legacy");
    }
    keep_saved(self);
    // Without tables there are no rules, and iptables-legacy-save would load its modules.
    if (self->fake || !has_legacy_tables(self)) return choose_backend(self, me, "");
    run(self, me, IPTABLES_PROBE_LEGACY, "legacy", NULL);
}

// Containers choose their variant of iptables by this chain of Kubernetes' kubelet. They search
// both families, so one is enough. The chain has its own run, because the rules must not depend on
// the table mangle.
static void add_hint(iptables_sync_t *self, actor_t *me) {
    if (self->fake || self->is_ipv6 || self->has_hint_failed || strstr(output(self), HINT_LINE))
        return;
    text_t input = {.arena = actor_arena(me)};
    text_add(&input, "*mangle\n" HINT_LINE "[0:0]\nCOMMIT\n");
    self->program.commits += streq(self->backend, "nft");
    run(self, me, IPTABLES_HINT, self->backend, &input);
}

static void added_hint(iptables_sync_t *self, actor_t *me, bool ok) {
    self->phase = IPTABLES_IDLE;
    self->has_hint_failed = !ok;
    if (!ok)
        log_warn(actor_address(me),
                 "chain KUBE-IPTABLES-HINT is missing, so containers may choose the wrong variant "
                 "of iptables: %s",
                 text_str(&self->program.child.errors));
}

// ---- outcomes -----------------------------------------------------------------------------------

// The plugin writes to the default backend, and would not delete rules in the other one.
static void print_host_ports(const iptables_sync_t *self, arena_t *arena, const char *saved,
                             text_t *out) {
    port_sandboxes_t sandboxes;
    if (self->fake || streq(self->backend, "legacy") != is_default_legacy()) return;
    if (port_records_read(arena, PORT_RECORDS_DIR, self->run_dir, self->is_ipv6, &sandboxes))
        host_ports_restore(&sandboxes, saved, out);
}

static bool has_all_host_ports(const iptables_sync_t *self, arena_t *arena) {
    text_t changes = {.arena = arena};
    print_host_ports(self, arena, output(self), &changes);
    return !changes.len;
}

static void saved_arrived(iptables_sync_t *self, actor_t *me) {
    bool is_check = self->phase == IPTABLES_CHECK;
    saved_t saved;
    saved_read(actor_arena(me), output(self), &saved);
    self->phase = IPTABLES_IDLE;
    if (is_check && saved_is_intact(&saved, &self->applied) &&
        has_all_host_ports(self, actor_arena(me)))
        return add_hint(self, me);
    if (is_check)
        log_warn(actor_address(me), "another program has changed the rules: writing them again");
    keep_saved(self);
    self->has_rules = !saved.missing_jumps;
    self->is_removed = false;
    self->applied = (chains_t){0};
    self->has_hint_failed = false;
    add_hint(self, me);
}

static void restored(iptables_sync_t *self, actor_t *me) {
    arena_t old = self->applied_arena;
    self->applied_arena = self->next_arena;
    self->next_arena = old;
    arena_clear(&self->next_arena);
    self->applied = self->next;
    self->phase = IPTABLES_IDLE;
    self->has_rules = self->has_written = !self->is_removed;
    rule_program_succeed(&self->program);
    if (!self->other_cleanup.len) return;
    // Rules that stayed there would go on sending clients to the endpoints of that time.
    run(self, me, IPTABLES_CLEAN, streq(self->backend, "nft") ? "legacy" : "nft",
        &self->other_cleanup);
    text_done(&self->other_cleanup);
}

static void child_ended(iptables_sync_t *self, actor_t *me) {
    bool ok = rule_program_has_worked(&self->program);
    switch (self->phase) {
    case IPTABLES_PROBE: return probed_nft(self, me, ok);
    case IPTABLES_PROBE_LEGACY: return choose_backend(self, me, ok ? output(self) : "");
    case IPTABLES_SAVE:
    case IPTABLES_CHECK:
        if (ok) return saved_arrived(self, me);
        return fail(self, me, self->is_ipv6 ? "ip6tables-save" : "iptables-save");
    case IPTABLES_RESTORE:
        if (ok) return restored(self, me);
        return fail(self, me, self->is_ipv6 ? "ip6tables-restore" : "iptables-restore");
    case IPTABLES_GUARD:
        self->phase = IPTABLES_IDLE;
        if (!ok) run(self, me, IPTABLES_SAVE, self->backend, NULL);
        return;
    case IPTABLES_CLEAN:
        if (!ok)
            log_warn(actor_address(me), "old rules stay in the other %s backend: %s", command(self),
                     text_str(&self->program.child.errors));
        self->phase = IPTABLES_IDLE;
        return;
    case IPTABLES_HINT: return added_hint(self, me, ok);
    default: assert(false); // no child runs then
    }
}

// ---- for the proxy ------------------------------------------------------------------------------

static size_t transaction_max(const iptables_sync_t *self) {
    return streq(self->backend, "nft") ? NFT_TRANSACTION_MAX : 0;
}

static void print_all(iptables_sync_t *self, arena_t *arena, text_t *out) {
    saved_t saved;
    chains_t stale;
    saved_read(arena, text_str(&self->saved), &saved);
    saved_stale(&saved, &self->next, arena, &stale);
    chains_print(&self->next, &stale, saved.missing_jumps, transaction_max(self), out);
}

// A CNI plugin may set route_localnet, too. Kubernetes' kubelet has this chain with any proxy.
static void print_localnet_guard(const iptables_sync_t *self, arena_t *arena, text_t *out) {
    chain_t guard = proxy_localnet_guard;
    const chains_t chains = {&guard, 1};
    saved_t saved;
    saved_read(arena, text_str(&self->saved), &saved);
    for (size_t i = 0; i < proxy_jumps_len; i++)
        if (!streq(proxy_jumps[i].target, guard.name)) saved.missing_jumps &= ~(1U << i);
    if (!saved_is_intact(&saved, &chains)) chains_print(&chains, NULL, saved.missing_jumps, 0, out);
}

bool iptables_sync_remove(iptables_sync_t *self, actor_t *me) {
    // Other programs use "KUBE-", too. Without its chain KUBE-PROXY-CANARY, a kube-proxy that
    // already runs writes its rules again.
    static const char *const prefixes[] = {"KUBE-SE",    "KUBE-SV",          "KUBE-EXT",
                                           "KUBE-FW-",   "KUBE-NODEPORTS",   "KUBE-PROXY-",
                                           "KUBE-MARK-", "KUBE-POSTROUTING", "KUBE-FORWARD",
                                           NULL};
    if (self->phase != IPTABLES_IDLE || self->is_removed) return false;
    if (self->applied.len) {
        run(self, me, IPTABLES_SAVE, self->backend, NULL);
        return false;
    }
    text_t input = {.arena = actor_arena(me)};
    if (self->has_written || saved_has_own_rules(text_str(&self->saved)))
        saved_remove_chains(actor_arena(me), text_str(&self->saved), prefixes, &input);
    const bool removes_rules = input.len;
    if (!self->is_ipv6) print_localnet_guard(self, actor_arena(me), &input);
    self->is_removed = true;
    self->next = (chains_t){0};
    input.len ? run(self, me, IPTABLES_RESTORE, self->backend, &input)
              : rule_program_succeed(&self->program);
    return removes_rules;
}

void iptables_sync_write(iptables_sync_t *self, actor_t *me, const proxy_view_t *view) {
    if (self->phase != IPTABLES_IDLE) return;
    if (self->is_removed) return run(self, me, IPTABLES_SAVE, self->backend, NULL);
    text_t input = TEXT_HEAP;
    arena_clear(&self->next_arena);
    proxy_rules(view, &self->next_arena, &self->next);
    if (!self->is_ipv6) actor_gauge(me, "proxy_chains", (int64_t)self->next.len);
    if (!self->applied.len) print_all(self, actor_arena(me), &input);
    if (!self->applied.len ||
        chains_print_change(&self->applied, &self->next, transaction_max(self), &input)) {
        for (const char *at = text_str(&input); (at = strstr(at, "COMMIT\n")); at++)
            self->program.commits += streq(self->backend, "nft");
        // This transaction is not counted as ours, so a check follows: a pod may just be ending.
        if (!self->applied.len)
            print_host_ports(self, actor_arena(me), text_str(&self->saved), &input);
        actor_count(me, "proxy_restores_total", 1);
        run(self, me, IPTABLES_RESTORE, self->backend, &input);
    }
    text_done(&input);
}

// iptables-save would read all rules of the user's proxy, too.
static void check_localnet_guard(iptables_sync_t *self, actor_t *me) {
    text_t input = {.arena = actor_arena(me)};
    text_addf(&input, "*filter\n-C%s", proxy_localnet_guard.rules + strlen("-A"));
    for (const jump_t *jump = proxy_jumps; jump < proxy_jumps + proxy_jumps_len; jump++)
        if (streq(jump->target, proxy_localnet_guard.name))
            text_addf(&input, "-C %s -j %s\n", jump->chain, jump->target);
    text_add(&input, "COMMIT\n");
    run(self, me, IPTABLES_GUARD, self->backend, &input);
}

void iptables_sync_check(iptables_sync_t *self, actor_t *me) {
    if (self->phase != IPTABLES_IDLE) return;
    if (self->applied.len)
        run(self, me, IPTABLES_CHECK, self->backend, NULL);
    else if (self->is_removed && !self->is_ipv6 && !self->fake)
        check_localnet_guard(self, me);
}

static void begin(iptables_sync_t *self, actor_t *me) {
    run(self, me, self->backend ? IPTABLES_SAVE : IPTABLES_PROBE,
        self->backend ? self->backend : "nft", NULL);
}

bool iptables_sync_on_fd(iptables_sync_t *self, actor_t *me, int fd) {
    child_state_t state = self->phase ? child_ready(&self->program.child, me, fd) : CHILD_NOT_MINE;
    if (state == CHILD_DONE) child_ended(self, me);
    return state != CHILD_NOT_MINE;
}

bool iptables_sync_on_timer(iptables_sync_t *self, actor_t *me, uint64_t tag) {
    if (self->phase == IPTABLES_UNUSED) return false;
    child_state_t state = child_timer(&self->program.child, me, tag);
    if (tag == self->fake_tag) child_ended(self, me);
    if (tag == self->program.retry_tag && self->phase == IPTABLES_FAILED) begin(self, me);
    return state != CHILD_NOT_MINE || tag == self->fake_tag || tag == self->program.retry_tag;
}

void iptables_sync_start(iptables_sync_t *self, actor_t *me, const proxy_args_t *args, bool is_ipv6,
                         uint64_t first_tag) {
    *self = (iptables_sync_t){.fake = args->fake,
                              .is_ipv6 = is_ipv6,
                              .run_dir = args->run_dir,
                              .fake_tag = first_tag + RULE_PROGRAM_TAGS,
                              .backend = streq(args->backend, "auto") ? NULL : args->backend};
    rule_program_init(&self->program, first_tag, "iptables");
    begin(self, me);
}

void iptables_sync_stop(iptables_sync_t *self, actor_t *me) {
    rule_program_done(&self->program, me);
    text_done(&self->saved);
    text_done(&self->other_cleanup);
    arena_done(&self->applied_arena);
    arena_done(&self->next_arena);
}
