#include "actors/chaos/run.h"
#include "actors/chaos/verdict.h"
#include "actors/shared/previous/sentences.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"

enum {
    ERROR_EVERY_MS = 500, // for each address; abortAfterErrors counts them
    CONFIRM_MS = 4000,    // an order's timeout, and then a list of actors or faults
};

static const char *const outcome_names[] = {[HIT_UNKNOWN] = "Unknown",
                                            [HIT_MADE] = "Made",
                                            [HIT_RESTARTED] = EXPERIMENT_RESTARTED,
                                            [HIT_CUT_SHORT] = "CutShort",
                                            [HIT_NO_TARGET] = "NoTarget",
                                            [HIT_NOT_MADE] = "NotMade"};

// An address that cannot be read, from an earlier release, never answers.
static void read_address(arena_t *arena, const Experiments__ExperimentCheck *check, url_monitor_t *m) {
    why_t why;
    if (!streq(check->type, "HTTP") ||
        experiment_read_address(arena, or_empty(check->address), &m->address, &why))
        return;
    m->ip = m->address.url.host;
    m->needs_success = experiment_has_demands(check);
    m->host = !is_empty(check->host) ? check->host
              : m->address.is_bare   ? "troupe"
                                     : m->address.url.authority;
}

run_t *run_new(const Experiments__Experiment *experiment) {
    run_t *r = NEW(run_t);
    r->spec = (Experiments__Experiment *)msg_dup(&r->arena, &experiment->base);
    const Meta__ObjectMeta *meta = r->spec->metadata;
    r->id = meta->generation > 1
                ? arena_printf(&r->arena, "%s.%lld", meta->name, (long long)meta->generation)
                : meta->name;
    schedule_plan(&r->arena, r->spec->spec, &r->schedule);
    size_t checks = r->spec->spec->n_steadystate;
    r->addresses = ARENA_ARRAY(&r->arena, run_address_t, checks + 1);
    for (size_t i = 0; i < checks; i++)
        read_address(&r->arena, r->spec->spec->steadystate[i], &r->addresses[i].monitor);
    return r;
}

static void hit_done(hit_t *hit) {
    free(hit->name);
    free(hit->action);
    free(hit->target);
    free(hit->process);
    free(hit->watched);
    free(hit->message);
    free(hit->early_end);
    free(hit->node);
    free(hit->leader);
    free(hit->owner_uid);
    free(hit->owner_key);
    blob_unref(&hit->order);
}

void run_destroy(run_t **run) {
    run_t *r = x_steal(run);
    if (!r) return;
    for (size_t i = 0; i < r->hits.len; i++) hit_done(&r->hits.at[i]);
    for (size_t i = 0; i < r->errors.len; i++) {
        free(r->errors.at[i].source);
        free(r->errors.at[i].message);
    }
    for (size_t i = 0; i < r->spec->spec->n_steadystate; i++) {
        url_monitor_stop(&r->addresses[i].monitor, NULL);
        free(r->addresses[i].announcer);
    }
    vec_done(&r->hits);
    vec_done(&r->errors);
    ledger_done(&r->ledger);
    crowd_done(&r->crowd);
    arena_done(&r->arena);
    free(r);
}

#define PROCESS "process/"
#define CLEARED "it was cleared, or lost with its process"
#define UNMADE  "not made, as far as is known: no chaos actor was there"

// ---- who was hit --------------------------------------------------------------------------------

static const Experiments__ExperimentFault *fault_of(const run_t *r, size_t number) {
    return r->spec->spec->faults[r->schedule.at[number - 1].fault];
}

bool run_rule(const run_t *r, arena_t *arena, size_t strike, Actor__FaultRule *ret_rule) {
    const Experiments__ExperimentFault *f = fault_of(r, strike + 1);
    int64_t left_ms = r->schedule.duration_ms - r->schedule.at[strike].at_ms;
    if (!strike_rule(arena, r->id, f, strike + 1, ret_rule)) return false;
    if (has_prefix(f->targets[0], EXPERIMENT_PODS) && left_ms > FAULT_FOR_MAX_MS)
        left_ms = FAULT_FOR_MAX_MS;
    if (ret_rule->for_ms > left_ms) ret_rule->for_ms = (uint32_t)left_ms;
    return true;
}

bool hit_was_made(const hit_t *hit) {
    return hit->outcome == HIT_MADE || hit->outcome == HIT_RESTARTED || hit->outcome == HIT_CUT_SHORT;
}

static void set_outcome(run_t *r, hit_t *hit, hit_outcome_t outcome, const char *message) {
    free(hit->message);
    hit->message = message ? str_dup(message) : NULL;
    hit->outcome = outcome;
    hit->is_open = false;
    r->outcomes++;
}

static void confirm(run_t *r, hit_t *hit) {
    if (hit->outcome == HIT_UNKNOWN) set_outcome(r, hit, HIT_MADE, NULL);
}

static hit_t *add_hit(run_t *r, size_t number, const char *target, int64_t at_ms) {
    const Experiments__ExperimentFault *f = fault_of(r, number);
    hit_t hit = {.number = number,
                 .name = str_dup(f->name),
                 .action = str_dup(f->action),
                 .target = str_dup(target),
                 .at_ms = at_ms,
                 .detected_ms = -1,
                 .recovered_ms = -1};
    vec_push(&r->hits, hit);
    return &r->hits.at[r->hits.len - 1];
}

// Who dies, and a process that is paused, is not heard.
static void hit_rule(hit_t *hit, const Actor__FaultRule *rule) {
    const char *process = has_prefix(hit->target, PROCESS) ? hit->target + strlen(PROCESS) : NULL;
    const bool is_of_pod = has_prefix(hit->target, EXPERIMENT_PODS);
    hit->for_ms = is_of_pod && !fault_lasts(rule->kind) ? (int64_t)POD_STRIKES_GRACE_S * 1000 : rule->for_ms;
    hit->lasts = fault_lasts(rule->kind);
    hit->is_of_bus = !is_of_pod && fault_is_of_the_bus(rule->kind);
    hit->is_of_machine = fault_is_of_a_machine(rule->kind);
    hit->has_boot = hit->is_of_machine && rule->kind != ACTOR__FAULT_RULE__KIND__UNPLUG;
    if (is_of_pod ||
        (fault_lasts(rule->kind) && !(rule->kind == ACTOR__FAULT_RULE__KIND__PAUSE && process)))
        return;
    hit->watched = process ? str_printf("system/%s", process) : str_dup(hit->target);
}

void hit_find_signs(hit_t *hit, const Actor__ActorInfos *actors) {
    size_t kubelets = 0;
    for (size_t i = 0; i < actors->n_actors; i++) {
        const Actor__ActorInfo *a = actors->actors[i];
        if (!target_means(hit->target, a)) continue;
        if (a->epoch && !hit->leader) {
            hit->leader = str_dup(a->address);
            hit->epoch = a->epoch;
        }
        if (!streq(a->role, "kubelet")) continue;
        free(hit->node);
        hit->node = kubelets++ ? NULL : str_dup(strchr(a->address, '/') + 1);
    }
}

hit_t *run_announce(run_t *r, const Actor__FaultRule *rule, const char *target, int64_t now_ms) {
    hit_t *hit = add_hit(r, r->next + 1, target, now_ms - r->began_ms);
    if (rule) hit_rule(hit, rule);
    hit->is_open = rule;
    hit->outcome = rule ? HIT_UNKNOWN : HIT_NOT_MADE;
    return hit;
}

void run_set(run_t *r, hit_t *hit, int64_t now_ms) {
    hit->at_ms = now_ms - r->began_ms;
    hit->set_ms = now_ms;
    hit->end_ms = now_ms + hit->for_ms;
    hit->confirm_ms = now_ms + CONFIRM_MS;
    hit->is_down = hit->for_ms && (hit->watched || (hit->is_of_machine && hit->node));
}

void run_drop_announced(run_t *r) {
    while (r->hits.len > r->given) hit_done(&r->hits.at[--r->hits.len]);
}

// An order without an answer may still be confirmed by its effect.
void run_answered(run_t *r, size_t first, const char *lost) {
    CLEANUP(free_charp) char *message = lost ? str_printf("the request may be lost: %s", lost) : NULL;
    for (size_t i = first; i < r->hits.len && r->hits.at[i].number == r->hits.at[first].number; i++)
        if (r->hits.at[i].outcome == HIT_UNKNOWN)
            set_outcome(r, &r->hits.at[i], lost ? HIT_UNKNOWN : HIT_MADE, message);
}

// A process that is away gets the rules of the bus when it returns.
void run_refused(run_t *r, size_t first, const char *process, err_t err, const char *why) {
    const bool is_away = err == ERR_UNAVAILABLE || err == ERR_TIMEOUT;
    CLEANUP(free_charp) char *message = str_printf("process %s: %s", process, why);
    for (size_t i = first; i < r->hits.len; i++) {
        hit_t *hit = &r->hits.at[i];
        bool is_its = hit->number == r->hits.at[first].number &&
                      (hit->process ? streq(hit->process, process) : !is_away);
        if (is_its && !hit->message)
            set_outcome(r, hit, is_away ? HIT_NO_TARGET : HIT_NOT_MADE, message);
    }
}

// A node may take a while to begin a fault, so its time counts from the answer.
void run_ended_for_pod(run_t *r, size_t index, hit_outcome_t outcome, const char *why,
                       int64_t now_ms) {
    hit_t *hit = &r->hits.at[index];
    if (hit_was_made(hit) || hit->message) return;
    set_outcome(r, hit, outcome, why);
    if (outcome != HIT_MADE || !hit->lasts) return;
    run_set(r, hit, now_ms);
    hit->recovered_ms = -1;
}

void run_pod_deleted(run_t *r, const char *key) {
    for (hit_t *hit = r->hits.at; hit < r->hits.at + r->given; hit++)
        if (!hit->lasts && has_prefix(hit->target, EXPERIMENT_PODS) &&
            streq(hit->target + strlen(EXPERIMENT_PODS), key))
            confirm(r, hit);
}

// ---- whether they were made, and for how long ---------------------------------------------------

static bool is_listed(const run_t *r, const hit_t *hit, const Actor__Faults *on) {
    CLEANUP(free_charp) char *id = str_printf("x-%s-%zu/", r->id, hit->number);
    for (size_t i = 0; i < on->n_rules; i++) {
        const Actor__FaultRule *rule = on->rules[i];
        if (!has_prefix(rule->name, id)) continue;
        if (hit->is_of_bus || streq(rule->target, hit->target)) return true;
        if (is_empty(rule->target) && has_prefix(hit->target, PROCESS) &&
            streq(rule->process, hit->target + strlen(PROCESS)))
            return true;
    }
    return false;
}

static const char *describe_end(arena_t *arena, const hit_t *hit, const char *why) {
    return arena_printf(arena, "ended after %.1f s of %g s: %s",
                        (double)(hit->end_ms - hit->set_ms) / 1000, (double)hit->for_ms / 1000, why);
}

void run_lost_holding(run_t *r, hit_t *hit, const holding_loss_t *loss, int64_t now_ms) {
    if (hit->outcome != HIT_MADE || now_ms >= hit->end_ms) return;
    set_outcome(r, hit, loss->is_by_probe ? HIT_RESTARTED : HIT_CUT_SHORT, NULL);
    hit->end_ms = hit->unlisted_ms ? hit->unlisted_ms : now_ms;
    hit->early_end = str_dup(describe_end(&r->arena, hit, loss->why));
}

// A list may lack a rule for a moment, as while its process restarts. So one list proves no end,
// and a later one can revoke it.
void run_faults_listed(run_t *r, const Actor__Faults *on, int64_t asked_ms, int64_t now_ms) {
    for (hit_t *hit = r->hits.at; hit < r->hits.at + r->given; hit++) {
        const int64_t due_ms = hit->set_ms + hit->for_ms;
        if (!hit->lasts || hit->early_end || asked_ms < hit->set_ms || now_ms >= due_ms) continue;
        if (is_listed(r, hit, on)) {
            confirm(r, hit);
            hit->unlisted_ms = 0;
            if (hit->outcome != HIT_CUT_SHORT) continue;
            set_outcome(r, hit, HIT_MADE, NULL);
            hit->end_ms = due_ms;
            hit->recovered_ms = -1;
        } else if (hit->outcome == HIT_MADE && !hit->unlisted_ms) {
            hit->unlisted_ms = now_ms;
        } else if (hit->outcome == HIT_MADE) {
            set_outcome(r, hit, HIT_CUT_SHORT, NULL);
            hit->end_ms = hit->unlisted_ms;
        }
    }
}

// A strike may take its answer with it, and this actor too. A new start of its target confirms it,
// unless a later strike explains that start.
static void confirm_by_start(run_t *r, hit_t *hit, const Actor__ActorInfo *a) {
    const int64_t start_ms = a->started_wall_ms - r->started_wall_ms;
    const bool is_target = hit->has_boot ? hit->node && streq(a->role, "kubelet") &&
                                               streq(strchr(a->address, '/') + 1, hit->node)
                                         : !hit->lasts && hit->watched && streq(a->address, hit->watched);
    if (!is_target || !a->started_wall_ms || start_ms < hit->at_ms) return;
    for (const hit_t *later = hit + 1; later < r->hits.at + r->given; later++)
        if (streq(later->target, hit->target) && later->at_ms <= start_ms) return;
    confirm(r, hit);
    if (!hit->lasts && hit->recovered_ms < 0) hit->recovered_ms = start_ms - hit->at_ms + 1;
}

bool run_is_striking(const run_t *r, int64_t now_ms) {
    for (const hit_t *hit = r->hits.at; hit < r->hits.at + r->given; hit++)
        if (hit->outcome == HIT_UNKNOWN ? now_ms < hit->confirm_ms
                                        : hit_was_made(hit) && hit->lasts && now_ms < hit->set_ms + hit->for_ms)
            return true;
    return false;
}

// ---- what is seen of them -----------------------------------------------------------------------

// Begun milliseconds: none is 0, which an optional field would not show.
static int64_t since_ms(int64_t when_ms, int64_t now_ms) {
    return now_ms > when_ms ? now_ms - when_ms : 1;
}

static void miss(hit_t *hit, int64_t now_ms) {
    if (hit->detected_ms < 0) hit->detected_ms = since_ms(hit->set_ms, now_ms);
}

// The next that was set and is not back; NULL: there is none.
static hit_t *next_out(run_t *r, hit_t *hit) {
    for (hit = hit ? hit + 1 : r->hits.at; hit < r->hits.at + r->given; hit++)
        if (hit->recovered_ms < 0) return hit;
    return NULL;
}

void run_heard(run_t *r, const char *address, bool is_there, int64_t now_ms) {
    for (hit_t *hit = NULL; (hit = next_out(r, hit));) {
        if (!hit->watched || !streq(hit->watched, address)) continue;
        if (hit->message) continue;                     // the death is another's
        if (is_there && now_ms < hit->end_ms) continue; // it is about to be paused
        if (!is_there) miss(hit, now_ms);
        if (!is_there) confirm(r, hit);
        if (is_there && hit->is_down && !hit->for_ms)
            hit->recovered_ms = since_ms(hit->set_ms, now_ms);
        hit->is_down = !is_there;
    }
}

// Does it lead the role that another led?
static bool is_after(const Actor__ActorInfo *a, const char *leader, uint64_t epoch) {
    size_t role_len = strcspn(leader, "/");
    return a->epoch > epoch && !streq(a->address, leader) && strlen(a->role) == role_len &&
           !strncmp(a->role, leader, role_len);
}

void run_listed(run_t *r, const Actor__ActorInfos *actors, int64_t asked_ms, int64_t now_ms) {
    for (hit_t *hit = r->hits.at; hit < r->hits.at + r->given; hit++)
        for (size_t i = 0; hit->outcome == HIT_UNKNOWN && i < actors->n_actors; i++)
            confirm_by_start(r, hit, actors->actors[i]);
    for (hit_t *hit = NULL; (hit = next_out(r, hit));)
        for (size_t i = 0; hit->for_ms && i < actors->n_actors; i++) {
            const Actor__ActorInfo *a = actors->actors[i];
            if (hit->leader && is_after(a, hit->leader, hit->epoch)) miss(hit, now_ms);
            if (hit->watched && asked_ms >= hit->end_ms && streq(a->address, hit->watched))
                hit->is_down = false;
            if (hit->is_of_machine && hit->node && asked_ms >= hit->end_ms &&
                streq(a->role, "kubelet") && streq(strchr(a->address, '/') + 1, hit->node) &&
                !actor_info_is_silent(a))
                hit->is_down = false;
        }
}

void run_node(run_t *r, const char *node, bool is_ready, int64_t now_ms) {
    for (hit_t *hit = NULL; (hit = next_out(r, hit));) {
        if (!hit->node || !streq(hit->node, node)) continue;
        if (!is_ready) miss(hit, now_ms);
        hit->is_unready = !is_ready;
    }
}

void run_cleared(run_t *r, int64_t now_ms) {
    for (hit_t *hit = NULL; (hit = next_out(r, hit));)
        if (hit->end_ms > now_ms && !hit->watched)
            hit->end_ms = now_ms; // who is paused hears nothing
}

void run_steady(run_t *r, int64_t as_of_ms, int64_t now_ms) {
    for (hit_t *hit = NULL; (hit = next_out(r, hit));)
        if (hit->for_ms && !hit->is_down && !hit->is_unready && !hit->has_old_status &&
            as_of_ms >= hit->end_ms)
            hit->recovered_ms = since_ms(hit->end_ms, now_ms);
}

// ---- a predecessor's books ----------------------------------------------------------------------

static void resume_finding(run_t *r, const Experiments__ExperimentInvariant *was) {
    finding_t *f = streq(or_empty(was->name), CROWD_INVARIANT) ? &r->crowded : NULL;
    for (invariant_t i = 0; i < INVARIANTS_LEN; i++)
        if (streq(or_empty(was->name), invariant_name(i))) f = &r->ledger.findings[i];
    if (!f) return;
    f->checked = was->checked;
    if (!was->holds) finding_break(f, "%s", or_empty(was->message));
}

// Earlier releases wrote no outcome, and a message for each strike that had a problem.
static hit_outcome_t read_outcome(const Experiments__ExperimentStrike *was) {
    for (hit_outcome_t i = 0; i < LENGTH_OF(outcome_names); i++)
        if (streq(or_empty(was->outcome), outcome_names[i])) return i;
    return is_empty(was->message) ? HIT_MADE : HIT_UNKNOWN;
}

static void resume_hit(run_t *r, const Experiments__ExperimentStrike *was, int64_t now_ms) {
    size_t number = (size_t)was->number;
    if (!number || number > r->schedule.len) return; // of a program that did not count them
    hit_t *hit = add_hit(r, number, or_empty(was->target), was->atmillis);
    hit->outcome = read_outcome(was);
    hit->is_resumed = true;
    const char *reason = or_empty(was->reason ? was->reason : previous_strike_reason(was->message));
    hit->is_open = streq(reason, EXPERIMENT_UNANSWERED);
    if (!hit->is_open && !hit_was_made(hit)) hit->message = str_dup(or_empty(was->message));
    if (hit_was_made(hit) && hit->outcome != HIT_MADE && !streq(reason, EXPERIMENT_CLEARED))
        hit->early_end = str_dup(or_empty(was->message));
    if (was->has_detectedmillis) hit->detected_ms = was->detectedmillis;
    if (was->has_recoveredmillis) hit->recovered_ms = was->recoveredmillis;
    Actor__FaultRule rule;
    if (run_rule(r, &r->arena, number - 1, &rule)) hit_rule(hit, &rule);
    if (has_prefix(hit->target, "node/") || has_prefix(hit->target, "kubelet/"))
        hit->node = str_dup(strchr(hit->target, '/') + 1);
    run_set(r, hit, r->began_ms + was->atmillis);
    if (was->has_endmillis) hit->end_ms = r->began_ms + was->endmillis;
    hit->confirm_ms = now_ms + CONFIRM_MS;
    hit->is_down = (hit->watched || hit->is_down) && hit->recovered_ms < 0; // until it is seen
    if (number > r->next) r->next = number;
}

void run_resume(run_t *r, const Experiments__ExperimentStatus *was, int64_t now_ms) {
    for (size_t i = 0; i < was->n_invariants; i++) resume_finding(r, was->invariants[i]);
    for (size_t i = 0; i < was->n_errors && i < RUN_ERRORS_MAX; i++) {
        const Experiments__ExperimentError *e = was->errors[i];
        run_error_t error = {str_dup(or_empty(e->source)), str_dup(or_empty(e->message)), e->count};
        vec_push(&r->errors, error);
        r->errors_total += e->count;
    }
    for (size_t i = 0, next = 0; i < r->spec->spec->n_steadystate && next < was->n_availability; i++) {
        if (!r->addresses[i].monitor.ip) continue;
        const Experiments__ExperimentAvailability *one = was->availability[next++];
        r->addresses[i].sum = (availability_t){.requests = one->requests,
                                               .failures = one->failures,
                                               .longest_gap_ms = one->longestgapmillis,
                                               .unmeasured_ms = one->unmeasuredmillis,
                                               .redirects = one->redirects,
                                               .client_errors = one->clienterrors,
                                               .is_resumed = true,
                                               .last_ms = one->lastrequestmillis,
                                               .gap_since_ms = one->lastrequestmillis - one->presentgapmillis,
                                               .is_in_gap = one->has_presentgapmillis};
    }
    if (!is_empty(was->message)) run_fail(r, was->message); // else it has none before it is over
    for (size_t i = 0; i < was->n_faults; i++) resume_hit(r, was->faults[i], now_ms);
    for (; r->next < r->schedule.len; r->next++) {
        const strike_t *strike = &r->schedule.at[r->next];
        if (strike->at_ms > now_ms - r->began_ms) break;
        const char *target = r->spec->spec->faults[strike->fault]->targets[0];
        set_outcome(r, add_hit(r, r->next + 1, target, strike->at_ms), HIT_NOT_MADE, UNMADE);
    }
    r->given = r->hits.len;
}

// ---- what is seen -------------------------------------------------------------------------------

void run_error(run_t *r, const char *source, const char *message) {
    r->errors_total++;
    for (size_t i = 0; i < r->errors.len; i++)
        if (streq(r->errors.at[i].source, source) && streq(r->errors.at[i].message, message)) {
            r->errors.at[i].count++;
            return;
        }
    if (r->errors.len == RUN_ERRORS_MAX) return; // still in the total
    vec_push(&r->errors, ((run_error_t){str_dup(source), str_dup(message), 1}));
}

void run_requested(run_t *r, size_t check, const url_result_t *result) {
    run_address_t *address = &r->addresses[check];
    address->sent_ms = result->began_ms;
    address->closed = result->closed;
    if (result->is_answered) address->answered_ms = result->began_ms;
    if (r->phase == RUN_PREPARE && address->monitor.needs_success && result->is_whole &&
        url_result_is_redirect(result))
        address->redirect = arena_printf(
            &r->arena, "%s redirects to \"%s\" (status %d), but only a status of 2xx meets a demand; "
            "use the address that serves the page", r->spec->spec->steadystate[check]->address,
            result->location, result->code);
    if (r->phase == RUN_PREPARE || result->began_ms < r->began_ms) return;
    address->sum.redirects += result->is_available && url_result_is_redirect(result);
    address->sum.client_errors += result->is_available && result->code / 100 == 4;
    availability_add(&address->sum, result->began_ms - r->began_ms, result->ended_ms - r->began_ms,
                     result->is_available);
    if (result->is_answered || result->began_ms - address->error_ms < ERROR_EVERY_MS) return;
    CLEANUP(arena_done) arena_t scratch = {0};
    address->error_ms = result->began_ms;
    run_error(r, r->spec->spec->steadystate[check]->address,
              result->closed     ? result->closed
              : result->is_whole ? arena_printf(&scratch, "status %d", result->code)
                                 : "no answer");
}

bool run_is_answering(const run_t *r, size_t check) {
    const run_address_t *address = &r->addresses[check];
    return address->answered_ms && address->sent_ms - address->answered_ms <= RUN_STEADY_WITHIN_MS;
}

void run_fail(run_t *r, const char *message) {
    if (!r->failed) r->failed = arena_strdup(&r->arena, message);
}

bool run_has_healed(const run_t *r, const char **ret_who) {
    for (const hit_t *hit = r->hits.at; hit < r->hits.at + r->hits.len; hit++)
        if ((hit->recovered_ms < 0 && !hit->message) || (hit->owner_uid && hit->is_unready)) {
            *ret_who = hit->target;
            return false;
        }
    return true;
}

const char *run_broken(const run_t *r, arena_t *arena) {
    const char *broken = ledger_broken(&r->ledger, arena);
    if (broken || !r->crowded.broken[0]) return broken;
    return arena_printf(arena, "%s: %s", CROWD_INVARIANT, r->crowded.broken);
}

size_t run_breaks(const run_t *r) {
    size_t breaks = (r->failed != NULL) + (r->crowded.broken[0] != '\0');
    for (size_t i = 0; i < INVARIANTS_LEN; i++) breaks += r->ledger.findings[i].broken[0] != '\0';
    return breaks;
}

// ---- status -------------------------------------------------------------------------------------

static void add_invariant(const char *name, const finding_t *f, arena_t *arena,
                          Experiments__ExperimentStatus *s) {
    Experiments__ExperimentInvariant *one = MSG_NEW(arena, Experiments__ExperimentInvariant,
                                                    experiments__experiment_invariant__descriptor);
    one->name = name;
    one->has_holds = one->has_checked = true;
    one->holds = !f->broken[0];
    one->checked = f->checked;
    if (f->broken[0]) one->message = arena_strdup(arena, f->broken);
    s->invariants[s->n_invariants++] = one;
}

static void add_invariants(const run_t *r, arena_t *arena, Experiments__ExperimentStatus *s) {
    s->invariants = ARENA_ARRAY(arena, Experiments__ExperimentInvariant *, INVARIANTS_LEN + 1);
    for (invariant_t i = 0; i < INVARIANTS_LEN; i++)
        add_invariant(invariant_name(i), &r->ledger.findings[i], arena, s);
    add_invariant(CROWD_INVARIANT, &r->crowded, arena, s);
}

static int64_t asked_ms_of(const run_t *r, const hit_t *hit) {
    const int64_t for_ms = duration_ms(fault_of(r, hit->number)->for_);
    return for_ms ? for_ms : EXPERIMENT_FOR_DEFAULT_MS;
}

static const char *reason_of(const run_t *r, const hit_t *hit) {
    if (!hit_was_made(hit)) return hit->message ? NULL : EXPERIMENT_UNANSWERED;
    if (hit->early_end) return NULL;
    if (hit->outcome == HIT_CUT_SHORT) return EXPERIMENT_CLEARED;
    return hit->lasts && hit->for_ms < asked_ms_of(r, hit) ? EXPERIMENT_SHORTENED : NULL;
}

const char *run_describe_hit(const run_t *r, const hit_t *hit, arena_t *arena) {
    const int64_t asked_ms = asked_ms_of(r, hit);
    if (!hit_was_made(hit)) return hit->message ? hit->message : HIT_OPEN;
    if (hit->early_end) return hit->early_end;
    if (hit->outcome == HIT_CUT_SHORT) return describe_end(arena, hit, CLEARED);
    if (hit->lasts && hit->for_ms < asked_ms)
        return arena_printf(arena, "shortened from %g s to %g s, %s", (double)asked_ms / 1000,
                            (double)hit->for_ms / 1000,
                            hit->for_ms == FAULT_FOR_MAX_MS ? "the limit for pods"
                                                            : "the rest of the duration");
    return hit->is_resumed && has_prefix(hit->target, EXPERIMENT_PODS)
               ? "the chaos actor has restarted, and no longer follows its owner"
               : NULL;
}

static void add_hits(const run_t *r, arena_t *arena, Experiments__ExperimentStatus *s) {
    s->faults = ARENA_ARRAY(arena, Experiments__ExperimentStrike *, r->hits.len + 1);
    for (size_t i = 0; i < r->hits.len; i++) {
        const hit_t *hit = &r->hits.at[i];
        Experiments__ExperimentStrike *one = MSG_NEW(arena, Experiments__ExperimentStrike,
                                                     experiments__experiment_strike__descriptor);
        one->name = hit->name;
        one->action = hit->action;
        one->target = hit->target;
        one->has_number = one->has_atmillis = true;
        one->number = (int32_t)hit->number;
        one->atmillis = hit->at_ms;
        one->has_detectedmillis = hit->detected_ms >= 0;
        one->detectedmillis = hit->detected_ms;
        one->has_recoveredmillis = hit_was_made(hit) && hit->recovered_ms >= 0;
        one->recoveredmillis = hit->recovered_ms;
        one->outcome = outcome_names[hit->outcome];
        one->has_endmillis = hit_was_made(hit);
        one->endmillis = hit->end_ms - r->began_ms;
        one->reason = reason_of(r, hit);
        one->message = run_describe_hit(r, hit, arena);
        s->faults[s->n_faults++] = one;
    }
}

typedef struct {
    int64_t *at; // the arena's
    size_t len;
} times_t;

static int by_value(const void *a, const void *b) {
    const int64_t *x = a, *y = b;
    return *x < *y ? -1 : *x > *y;
}

static void note_time(times_t *times, int64_t ms) {
    if (ms >= 0) times->at[times->len++] = ms;
}

// False: there are none.
static bool sum_up(times_t times, int64_t *ret_median, int64_t *ret_worst) {
    if (!times.len) return false;
    qsort(times.at, times.len, sizeof *times.at, by_value);
    *ret_median = times.at[(times.len - 1) / 2];
    *ret_worst = times.at[times.len - 1];
    return true;
}

// "scheduler" of scheduler/m1; a process, a node and a link are components themselves.
static const char *component_of(arena_t *arena, const hit_t *hit) {
    bool is_actor = !strchr(hit->target, ':') && !has_prefix(hit->target, PROCESS) &&
                    !has_prefix(hit->target, "node/");
    size_t len = is_actor ? strcspn(hit->target, "/") : strlen(hit->target);
    return arena_strndup(arena, hit->target, len);
}

// All hits of this component by this action, from the first of them, whose name it is; their names
// are taken away.
static Experiments__ExperimentComponent *sum_component(const run_t *r, size_t first,
                                                       const char **names, arena_t *arena) {
    Experiments__ExperimentComponent *c = MSG_NEW(arena, Experiments__ExperimentComponent,
                                                  experiments__experiment_component__descriptor);
    times_t detected = {ARENA_ARRAY(arena, int64_t, r->hits.len)};
    times_t recovered = {ARENA_ARRAY(arena, int64_t, r->hits.len)};
    c->name = names[first];
    c->action = r->hits.at[first].action;
    c->has_strikes = true;
    for (size_t i = first; i < r->hits.len; i++) {
        const hit_t *hit = &r->hits.at[i];
        if (!names[i] || !streq(names[i], c->name) || !streq(hit->action, c->action)) continue;
        c->strikes++;
        note_time(&detected, hit->detected_ms);
        note_time(&recovered, hit->recovered_ms);
        names[i] = NULL;
    }
    c->has_detectedmedianmillis = c->has_detectedworstmillis =
        sum_up(detected, &c->detectedmedianmillis, &c->detectedworstmillis);
    c->has_recoveredmedianmillis = c->has_recoveredworstmillis =
        sum_up(recovered, &c->recoveredmedianmillis, &c->recoveredworstmillis);
    return c;
}

static void add_components(const run_t *r, arena_t *arena, Experiments__ExperimentStatus *s) {
    s->components = ARENA_ARRAY(arena, Experiments__ExperimentComponent *, r->hits.len + 1);
    const char **names = ARENA_ARRAY(arena, const char *, r->hits.len + 1);
    for (size_t i = 0; i < r->hits.len; i++) // what went wrong was no strike
        if (!r->hits.at[i].message) names[i] = component_of(arena, &r->hits.at[i]);
    for (size_t i = 0; i < r->hits.len; i++)
        if (names[i]) s->components[s->n_components++] = sum_component(r, i, names, arena);
}

static void add_availability(const run_t *r, arena_t *arena, Experiments__ExperimentStatus *s) {
    const Experiments__ExperimentSpec *spec = r->spec->spec;
    s->availability = ARENA_ARRAY(arena, Experiments__ExperimentAvailability *, spec->n_steadystate + 1);
    for (size_t i = 0; i < spec->n_steadystate; i++) {
        const availability_t *sum = &r->addresses[i].sum;
        if (!r->addresses[i].monitor.ip) continue;
        Experiments__ExperimentAvailability *one = MSG_NEW(
            arena, Experiments__ExperimentAvailability, experiments__experiment_availability__descriptor);
        one->address = spec->steadystate[i]->address;
        one->has_requests = one->has_failures = one->has_longestgapmillis = true;
        one->requests = sum->requests;
        one->failures = sum->failures;
        one->longestgapmillis = sum->longest_gap_ms;
        one->has_unmeasuredmillis = sum->unmeasured_ms;
        one->unmeasuredmillis = sum->unmeasured_ms;
        one->has_redirects = sum->redirects;
        one->redirects = sum->redirects;
        one->has_clienterrors = sum->client_errors;
        one->clienterrors = sum->client_errors;
        one->has_lastrequestmillis = true;
        one->lastrequestmillis = sum->last_ms;
        one->has_presentgapmillis = sum->is_in_gap;
        one->presentgapmillis = sum->last_ms - sum->gap_since_ms;
        s->availability[s->n_availability++] = one;
    }
}

Experiments__ExperimentStatus *run_status(const run_t *r, arena_t *arena) {
    static const char *const phases[] = {"Preparing", "Running", "Recovering", "Completed"};
    Experiments__ExperimentStatus *s =
        MSG_NEW(arena, Experiments__ExperimentStatus, experiments__experiment_status__descriptor);
    s->phase = phases[r->phase];
    s->message = r->failed;
    if (r->started_wall_ms) s->starttime = time_new(arena, r->started_wall_ms);
    s->has_observedgeneration = true;
    s->observedgeneration = r->spec->metadata->generation;
    add_availability(r, arena, s);
    if (r->phase == RUN_OVER) {
        s->message = verdict_find_failure(r, arena);
        s->verdict = s->message ? "Failed" : "Passed";
        s->completiontime = time_new(arena, r->ended_wall_ms);
    }
    add_invariants(r, arena, s);
    add_hits(r, arena, s);
    add_components(r, arena, s);
    s->errors = ARENA_ARRAY(arena, Experiments__ExperimentError *, r->errors.len + 1);
    for (size_t i = 0; i < r->errors.len; i++) {
        Experiments__ExperimentError *one =
            MSG_NEW(arena, Experiments__ExperimentError, experiments__experiment_error__descriptor);
        one->source = r->errors.at[i].source;
        one->message = r->errors.at[i].message;
        one->has_count = true;
        one->count = r->errors.at[i].count;
        s->errors[s->n_errors++] = one;
    }
    return s;
}
