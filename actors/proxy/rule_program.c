#include "actors/proxy/rule_program.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/linux/program.h"

enum {
    TIMEOUT_FIRST_MS = 60 * 1000, // 10,000 services take iptables-nft 5 s of CPU
    TIMEOUT_MAX_MS = 8 * TIMEOUT_FIRST_MS,
    FAILURES_REPORTED = 3, // in a row
    ERROR_BYTES_MAX = 200,
    RETRY_FIRST_MS = 200,
};
static const backoff_t retry_backoff = {.first_ms = RETRY_FIRST_MS, .max_ms = 30 * 1000};

void rule_program_init(rule_program_t *self, uint64_t first_tag, const char *package) {
    *self = (rule_program_t){.retry_tag = first_tag,
                             .package = package,
                             .retry_ms = RETRY_FIRST_MS,
                             .timeout_ms = TIMEOUT_FIRST_MS};
    child_init(&self->child, first_tag + 1);
    self->child.needs_whole_input = true;
    self->child.output_max_bytes = PROGRAM_OUTPUT_MAX_BYTES;
}

void rule_program_done(rule_program_t *self, actor_t *me) {
    if (self->package) child_done(&self->child, me);
    arena_done(&self->problem_arena);
}

bool rule_program_run(rule_program_t *self, actor_t *me, const char *const *argv,
                      const text_t *input) {
    why_t why;
    bytes_t in = input ? (bytes_t){(const uint8_t *)text_str(input), input->len} : (bytes_t){0};
    if (!child_start(&self->child, me, argv, in, self->timeout_ms, &why)) return true;
    self->child.timed_out = false;
    text_reset(&self->child.errors);
    text_add(&self->child.errors, why.text);
    return false;
}

bool rule_program_has_worked(const rule_program_t *self) {
    return self->child.exit_code == 0 && !self->child.timed_out && !self->child.output_cut;
}

static void keep_problem(rule_program_t *self, const char *what, const char *error,
                         bool has_rules) {
    arena_t *arena = &self->problem_arena;
    size_t len = strcspn(error, "\n");
    arena_clear(arena);
    host_finding_t problem = {
        "RulesNotWritten", has_rules ? HOST_WARNING : HOST_ERROR,
        arena_printf(arena, "%s: %s: %.*s",
                     has_rules ? "the rules of services are out of date" : "services have no rules",
                     what, (int)(len < ERROR_BYTES_MAX ? len : ERROR_BYTES_MAX), error),
        arena_printf(arena,
                     "`sudo apt install %s kmod`; if the kernel was upgraded, reboot so that it "
                     "finds its modules",
                     self->package)};
    self->problem = arena_dup(arena, &problem, sizeof problem);
}

void rule_program_fail(rule_program_t *self, actor_t *me, const char *what, bool has_rules) {
    const char *error = self->child.timed_out    ? "timed out"
                        : self->child.errors.len ? self->child.errors.at
                                                 : "it failed";
    log_warn(actor_address(me), "%s: %s; trying again in %lld ms", what, error,
             (long long)self->retry_ms);
    if (++self->failures >= FAILURES_REPORTED) keep_problem(self, what, error, has_rules);
    // The next try writes all rules again, so a slow node would never finish in the same time.
    if (self->child.timed_out && self->timeout_ms < TIMEOUT_MAX_MS) self->timeout_ms *= 2;
    actor_count(me, "proxy_sync_failures_total", 1);
    actor_timer(me, self->retry_tag, self->retry_ms);
    self->retry_ms = backoff_next_ms(retry_backoff, self->retry_ms);
}

void rule_program_succeed(rule_program_t *self) {
    self->retry_ms = RETRY_FIRST_MS;
    self->failures = 0;
    self->problem = NULL;
}
