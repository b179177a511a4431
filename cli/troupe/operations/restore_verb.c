#include "cli/troupe/operations/restore_verb.h"
#include "actors/shared/restore/restore_consent.h"
#include "actors/steps/backup/part_steps.h"
#include "actors/steps/call/step_client.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/clock.h"

enum { START_MS = 60 * 1000 };

static err_t perform(void *arg, const restore_request_t *request, void **ret_reply, why_t *why) {
    const restore_verb_t *v = arg;
    arena_t *arena = v->follower.arena;
    why_t own;
    if (!why) why = &own;
    if (request->message->descriptor != &steps__step__descriptor)
        return admin_ask(v->follower.client, arena, request->message, request->reply_type,
                         ret_reply, why);
    return step_client_call((step_client_t){.arena = arena, .vars = &v->ops->vars},
                            (const Steps__Step *)request->message,
                            (const Steps__Report **)ret_reply, why);
}

err_t restore_verb_init(restore_verb_t *v, arena_t *arena, const store_ops_t *ops, int64_t wait_ms,
                        why_t *why) {
    Operations__RestoreSpec *spec = msg_new(arena, &operations__restore_spec__descriptor);
    *v = (restore_verb_t){
        .follower = {.arena = arena, .kind = &restore_kind, .start_within_ms = START_MS},
        .ops = ops,
        .spec = spec,
        .client = {.arena = arena, .perform = perform, .arg = v},
        .batch = {.client = &v->client,
                  .spec = spec,
                  .now_wall_ms = clock_wall_ms(),
                  .text.arena = arena}};
    const err_t err = admin_connect(&ops->vars, wait_ms, &v->follower.client, why);
    return err ? err : restore_learn_kinds(&v->client, why);
}

void restore_verb_done(restore_verb_t *v) {
    (void)fflush(stdout); // before the error
    restore_batch_done(&v->batch);
    scheme_unref(&v->client.scheme);
    client_destroy(&v->follower.client);
}

// ---- the question -------------------------------------------------------------------------------
bool restore_verb_has_work(const restore_verb_t *v) {
    return v->batch.plan->n_objects || v->batch.plan->n_claims;
}

static void agree_to(const restore_verb_t *v, const char *uids) {
    char *rest = uids ? arena_strdup(v->follower.arena, uids) : NULL;
    for (const char *uid; (uid = strsep(&rest, ", "));)
        if (*uid) REPEATED_ADD(v->follower.arena, v->spec, namespaceuids, uid);
}

// A dry run only prints the advice.
static err_t ask_consent(const restore_verb_t *v, why_t *why) {
    if (restore_consent_is_given(&v->batch)) return ERR_OK;
    agree_to(v, v->batch.mixed_uids);
    if (!v->ops->yes && !v->ops->dry_run)
        return store_confirm(v->ops, "The objects of both namespaces would be MIXED.", why);
    printf("To mix the objects of both anyway, add --namespace-uid %s\n", v->batch.mixed_uids);
    return v->ops->dry_run ? ERR_OK
                           : why_set(why, ERR_CONFLICT,
                                     "nothing was changed: --yes does not mix two namespaces");
}

err_t restore_verb_confirm(restore_verb_t *v, const char *agreed_uids, const char *question,
                           why_t *why) {
    agree_to(v, agreed_uids);
    v->spec->planhash = restore_batch_hash(&v->batch);
    const err_t err = ask_consent(v, why);
    return err ? err : store_confirm(v->ops, question, why);
}

// ---- the object ---------------------------------------------------------------------------------
static err_t follow(restore_verb_t *v, why_t *why) {
    (void)operation_follow_signals();
    err_t err = operation_follow_create(&v->follower, why);
    const bool is_unknown_kind = err == ERR_NOT_FOUND;
    if (!err) err = operation_follow(&v->follower, why);
    return err == ERR_TIMEOUT || is_unknown_kind
               ? why_wrap(why, err, "a restore needs this release on all masters")
               : err;
}

err_t restore_verb_run(restore_verb_t *v, why_t *why) {
    v->follower.op =
        operation_follow_new(v->follower.arena, &restore_kind, &v->spec->base, "command");
    return follow(v, why);
}

err_t restore_verb_run_from(restore_verb_t *v, const location_t *l, const restore_order_t *order,
                            const Steps__PartContent *part, why_t *why) {
    arena_t *arena = v->follower.arena;
    Steps__PartContent content = part ? *part : (Steps__PartContent)STEPS__PART_CONTENT__INIT;
    content.location = order->has_location ? l->url : "";
    v->spec->node = l->vars->node;
    v->spec->before = order->choice.has_time ? time_new(arena, order->choice.before_ms) : NULL;
    v->spec->backup = *order->choice.backup ? order->choice.backup : NULL;
    v->follower.op = operation_follow_new(arena, &restore_kind, &v->spec->base, "command");
    const char *name = v->follower.op->metadata->name;
    err_t err = part_steps_hand_over(arena, l->vars, name, &content, why);
    if (!err) err = follow(v, why);
    // After an unknown outcome the object may exist, and would take the master's own location.
    if (is_empty(operation_status(v->follower.op)->phase) && !err_is_retryable(err))
        part_steps_remove(arena, l->vars, name);
    return err;
}
