// volume_verify - asks for a comparison of a replicated volume's two copies, and follows it.
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/problems/problem.h"
#include "actors/shared/volumes/verdict_text.h"
#include "cli/troupe/operations/volume_move.h"
#include "cli/troupe/operations/volume_verdict.h"
#include "runtime/client/api_client.h"
#include <poll.h>

enum { POLL_MS = 500, STALLED_POLLS_MAX = 240, WAIT_POLLS = 4, CONFLICTS_MAX = 10 };

static err_t check_difference(const volume_verdict_t *v, arena_t *arena, why_t *why) {
    if (!v->verdict.different_bytes) return ERR_OK;
    return why_set(why, ERR_CORRUPT, "claim %s: %s", v->claim,
                   verdict_explain_difference(arena, &v->verdict, v->claim));
}

static err_t request(volume_verdict_t *v, arena_t *arena, why_t *why) {
    err_t err = volume_verdict_read(v, arena, why);
    if (!err) err = check_difference(v, arena, why);
    if (err) return err;
    if (!v->verdict.is_whole)
        return why_set(why, ERR_UNAVAILABLE,
                       "claim %s has no current second copy; see `troupe status`", v->claim);
    verdict_t next = verdict_next(&v->verdict, object_revision(&v->volume->base));
    verdict_request_comparison(&next);
    next.comparison = next.epoch; // a new one ends the primary's back-off
    return volume_verdict_write(v, arena, &next, why);
}

typedef struct {
    char *text; // NULL: none
    int polls;  // since it has changed
} verify_wait_t;

static void wait_done(verify_wait_t *wait) { free(wait->text); }

// A reason that lasts only a moment may be from before the request.
static void print_wait(verify_wait_t *wait, const volume_verdict_t *v, arena_t *arena) {
    const verdict_scene_t scene = {.verdict = &v->verdict,
                                   .primary_is_ready = !v->verdict.is_primary_away,
                                   .second_is_ready = !v->verdict.is_second_away};
    const char *text = or_empty(verdict_waits(arena, &scene));
    if (!streq(or_empty(wait->text), text)) {
        wait_done(wait);
        *wait = (verify_wait_t){.text = str_dup(text)};
    }
    if (++wait->polls != WAIT_POLLS || !*text) return;
    printf("%s\n", problem_escape(arena, text));
    (void)fflush(stdout);
}

// The volume is not whole for a moment if the comparison meets the traces of a growth.
static err_t follow(volume_verdict_t *v, why_t *why) {
    CLEANUP(wait_done) verify_wait_t wait = {0};
    for (int stalls = 0; stalls < STALLED_POLLS_MAX; (void)poll(NULL, 0, POLL_MS)) {
        CLEANUP(arena_done) arena_t arena = {0};
        err_t err = volume_verdict_read(v, &arena, why);
        if (!err) err = check_difference(v, &arena, why);
        if (err || v->verdict.compared_wall_s) return err;
        print_wait(&wait, v, &arena);
        stalls = verdict_expects_comparison(&v->verdict) ? 0 : stalls + 1;
    }
    return why_set(why, ERR_UNAVAILABLE,
                   "the copies of claim %s are compared later; `troupe status` says why", v->claim);
}

err_t volume_verify(const store_ops_t *ops, const char *claim, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    volume_verdict_t v = {.claim = claim};
    err_t err = admin_connect(&ops->vars, 0, &v.client, why);
    if (!err) err = request(&v, &arena, why);
    for (int i = 0; err == ERR_CONFLICT && i < CONFLICTS_MAX; i++) err = request(&v, &arena, why);
    const int64_t term = v.verdict.term;
    if (!err) {
        printf("Nodes %s and %s are asked to read the whole volume. That goes on without this "
               "command.\n",
               v.verdict.primary.node, v.verdict.second.node);
        (void)fflush(stdout);
        err = follow(&v, why);
    }
    if (!err && v.verdict.term == term) printf("The copies of claim %s are equal.\n", claim);
    if (!err && v.verdict.term != term)
        printf("A restart or a takeover came before the result, and its sync may have overwritten "
               "blocks that differed. Since that sync the copies of claim %s are equal.\n",
               claim);
    client_destroy(&v.client);
    return err;
}
