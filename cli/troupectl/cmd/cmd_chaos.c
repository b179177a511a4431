// Faults on purpose: set on actors, processes, nodes and links; listed; cleared. Each ends by
// itself.
#include "actors/shared/chaos/dev_switch.h"
#include "actors/shared/previous/sentences.h"
#include "cli/troupectl/cmd/chaos_pods.h"
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/view/timeline.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/base/rng.h"
#include "troupe/experiments.pb-c.h"

enum { FOR_DEFAULT_MS = 10 * 1000, DELAY_DEFAULT_MS = 100, OFFSET_DEFAULT_MS = 60 * 1000 };

static bool duration(const char *flag, const char *text, int64_t low_ms, int64_t high_ms,
                     int64_t *ret_ms) {
    if (!text) return true;
    bool minus = text[0] == '-';
    if (!parse_duration_ms(text + minus, ret_ms)) {
        refuse("invalid --%s \"%s\": want a duration such as 500ms, 5s or 1m", flag, text);
        return false;
    }
    if (minus) *ret_ms = -*ret_ms;
    if (*ret_ms >= low_ms && *ret_ms <= high_ms) return true;
    refuse("invalid --%s \"%s\": must be %lldms to %llds", flag, text, (long long)low_ms,
           (long long)high_ms / 1000);
    return false;
}

// The rule that the flags describe.
static bool read_rule(const ctl_t *ctl, Actor__FaultRule__Kind kind, Actor__FaultRule *rule) {
    *rule = (Actor__FaultRule){PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    int64_t for_ms = FOR_DEFAULT_MS, delay_ms = DELAY_DEFAULT_MS, jitter_ms = 0,
            offset_ms = OFFSET_DEFAULT_MS, at_once = !fault_lasts(kind);
    if (at_once && ctl->o.for_) {
        refuse("%s is done at once: it takes no --for", fault_kind_name(kind));
        return false;
    }
    if (!duration("for", ctl->o.for_, 1, FAULT_FOR_MAX_MS, &for_ms) ||
        !duration("delay", ctl->o.delay, 1, 600 * 1000, &delay_ms) ||
        !duration("jitter", ctl->o.jitter, 0, 600 * 1000, &jitter_ms) ||
        !duration("offset", ctl->o.offset, -86400 * 1000ll * 365, 86400 * 1000ll * 365, &offset_ms))
        return false;
    if (ctl->o.probability) {
        char *end;
        rule->probability = strtod(ctl->o.probability, &end);
        if (*end || end == ctl->o.probability || !(rule->probability > 0) ||
            rule->probability > 1) {
            refuse("invalid --probability \"%s\": must be above 0 and at most 1",
                   ctl->o.probability);
            return false;
        }
    }
    if (ctl->o.object && (!at_once || kind == ACTOR__FAULT_RULE__KIND__KILL)) {
        refuse("--object is for the faults crash and hang");
        return false;
    }
    rule->kind = kind;
    rule->object = or_empty(ctl->o.object);
    rule->for_ms = at_once ? 0 : (uint32_t)for_ms;
    rule->delay_ms = (uint32_t)delay_ms;
    rule->jitter_ms = (uint32_t)jitter_ms;
    rule->skew_ms = offset_ms;
    rule->type = or_empty(ctl->o.message);
    rule->both_ways = !ctl->o.one_way;
    rule->forced = ctl->o.force;
    return true;
}

static void print_failed(const Chaos__Outcome *one) {
    bool is_silent = one->err == ERR_TIMEOUT;
    fprintf(stderr, "process %s: %s\n", one->process,
            is_silent ? "does not answer: it is paused, or hangs; then its parent kills it and "
                        "starts it again"
                      : one->why);
}

// Does it keep its own pause, as where nobody beside it is awake?
static bool is_out_of_reach(ctl_t *ctl, const Chaos__Order *order) {
    const char *itself = arena_printf(&ctl->arena, "process/%s", order->process);
    for (size_t i = 0; i < order->n_rules; i++)
        if (streq(or_empty(order->rules[i]->target), itself)) return true;
    return false;
}

static bool has_failed(const Chaos__Injected *done, const char *process) {
    for (size_t i = 0; i < done->n_failed; i++)
        if (streq(done->failed[i]->process, process)) return true;
    return false;
}

static const char *hit_names(ctl_t *ctl, const Chaos__Inject *order, const Chaos__Injected *done) {
    text_t names = {.arena = &ctl->arena};
    for (size_t i = 0; i < order->n_orders; i++) {
        const Chaos__Order *one = order->orders[i];
        if (has_failed(done, one->process)) continue;
        for (size_t j = 0; j < one->n_rules; j++) {
            const char *target = one->rules[j]->target;
            text_addf(&names, "%s%s", names.len ? ", " : "",
                      is_empty(target) ? arena_printf(&ctl->arena, "process/%s", one->process)
                                       : target);
        }
    }
    return text_str(&names);
}

// Faults of the bus are rules in every process: here are the actors whose messages they hit.
static void print_hit(ctl_t *ctl, const Actor__ActorInfos *actors, const fault_wish_t *wish) {
    enum { NAMES_MAX = 10 };
    text_t names = {.arena = &ctl->arena};
    size_t count = 0;
    for (size_t i = 0; i < actors->n_actors; i++) {
        bool is_hit = false;
        for (size_t k = 0; k < wish->targets_len; k++)
            is_hit |= target_means(wish->targets[k], actors->actors[i]);
        if (is_hit && ++count <= NAMES_MAX)
            text_addf(&names, "%s%s", count > 1 ? ", " : "", actors->actors[i]->address);
    }
    if (count > NAMES_MAX) text_addf(&names, " and %zu more", count - NAMES_MAX);
    printf("Hit: %s\n", text_str(&names));
}

static bool is_ordered(const Chaos__Inject *order, const char *process) {
    for (size_t i = 0; i < order->n_orders; i++)
        for (size_t k = 0; k < order->orders[i]->n_rules; k++) {
            const char *target = order->orders[i]->rules[k]->target;
            if (is_empty(target)
                    ? streq(order->orders[i]->process, process)
                    : has_prefix(target, "process/") && streq(target + strlen("process/"), process))
                return true;
        }
    return false;
}

// Such a process may die before the answer has left it.
static bool kills_api_server(const Actor__ActorInfos *actors, const Chaos__Inject *order) {
    for (size_t i = 0; i < actors->n_actors; i++)
        if (streq(actors->actors[i]->role, "apiserver") &&
            is_ordered(order, actors->actors[i]->process))
            return true;
    return false;
}

// Returns the machines of `troupe dev --containers`; none if the cluster is not named by its
// socket.
static dev_switch_t read_machines(ctl_t *ctl) {
    return ctl->o.server || ctl_config_file(ctl) ? (dev_switch_t){0}
                                                 : dev_switch_read(&ctl->arena, ctl_socket(ctl));
}

// Switches machines without the API. Returns false if no target names one.
static bool switch_machines(ctl_t *ctl, const char *fault, const char *const *targets, size_t len,
                            int64_t for_ms) {
    const dev_switch_t machines = read_machines(ctl);
    bool has_hit = false;
    for (size_t i = 0; i < len; i++) {
        const char *hit = dev_switch_order(&machines, &ctl->arena, fault, targets[i], for_ms);
        if (hit) printf("%s: %s\n", fault, hit);
        has_hit |= hit != NULL;
    }
    return has_hit;
}

static bool lacks_masters(ctl_t *ctl) {
    const dev_switch_t machines = read_machines(ctl);
    return dev_switch_lacks_masters(&machines);
}

static bool switch_directly(ctl_t *ctl, const Actor__FaultRule *rule) {
    return fault_is_of_a_machine(rule->kind) &&
           switch_machines(ctl, fault_kind_name(rule->kind), ctl->words.at + 1, ctl->words.len - 1,
                           rule->for_ms);
}

static int inject(ctl_t *ctl, Actor__FaultRule__Kind kind) {
    Actor__FaultRule rule;
    if (!read_rule(ctl, kind, &rule)) return EXIT_FAILED;
    rule.name = arena_printf(&ctl->arena, "f-%06x", (unsigned)(rng_seed_from_kernel() & 0xffffff));
    if (ctl->words.len > 1 && has_prefix(ctl->words.at[1], EXPERIMENT_PODS))
        return chaos_pods_inject(ctl, &rule, ctl->words.at + 1, ctl->words.len - 1);
    if (lacks_masters(ctl) && switch_directly(ctl, &rule)) return 0;
    why_t why;
    const err_t err = ctl_connect(ctl, &why); // A master may be on while its Troupe has died.
    if (err)
        return err == ERR_UNAVAILABLE && switch_directly(ctl, &rule) ? 0 : refuse("%s", why.text);
    Actor__ListActors list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    void *actors, *answer;
    failure_t failure;
    if (ctl_ask(ctl, &list.base, &actor__actor_infos__descriptor, &actors, &failure))
        return refuse_failure(&failure);
    fault_wish_t wish = {&rule, NULL, ctl->words.len - 1};
    Chaos__Inject order;
    if (targets_find_leaders(&ctl->arena, actors, ctl->words.at + 1, wish.targets_len,
                             &wish.targets, &why) ||
        targets_resolve(&ctl->arena, actors, &wish, &order, &why))
        return switch_directly(ctl, &rule) ? 0 : refuse("%s", why.text);
    if (ctl_ask(ctl, &order.base, &chaos__injected__descriptor, &answer, &failure)) {
        if (kind != ACTOR__FAULT_RULE__KIND__KILL || failure.err != ERR_UNAVAILABLE ||
            !kills_api_server(actors, &order))
            return refuse_failure(&failure);
        printf("Killed %s (fault %s). The API server ended before it confirmed that.\n",
               hit_names(ctl, &order, &(Chaos__Injected){0}), rule.name);
        return 0;
    }
    const Chaos__Injected *done = answer;
    for (size_t i = 0; i < done->n_failed; i++) print_failed(done->failed[i]);
    if (done->n_failed == order.n_orders) return refuse("no process did it");
    if (kind == ACTOR__FAULT_RULE__KIND__KILL) {
        printf("Killed %s (fault %s).\n", hit_names(ctl, &order, done), rule.name);
        return done->n_failed ? EXIT_FAILED : 0;
    }
    printf("%s %s: in %zu process%s", rule.name, fault_kind_name(kind), order.n_orders,
           order.n_orders == 1 ? "" : "es");
    if (rule.for_ms) printf(", for %g s", rule.for_ms / 1000.0);
    printf("\n");
    if (fault_is_of_the_bus(kind))
        print_hit(ctl, actors, &wish);
    else
        printf("Hit: %s\n", hit_names(ctl, &order, done));
    for (size_t i = 0; i < order.n_orders; i++)
        if (is_out_of_reach(ctl, order.orders[i]))
            printf("The pause of process %s cannot be ended earlier: everything on its host is "
                   "paused.\n",
                   order.orders[i]->process);
    return done->n_failed ? EXIT_FAILED : 0;
}

// ---- what is on --------------------------------------------------------------------------------
static const char *what(ctl_t *ctl, const Actor__FaultRule *r) {
    text_t out = {.arena = &ctl->arena};
    if (fault_is_of_the_bus(r->kind))
        text_addf(&out, "%s %s %s", is_empty(r->from) ? "*" : r->from, r->both_ways ? "↔" : "→",
                  is_empty(r->to) ? "*" : r->to);
    else
        text_add(&out, is_empty(r->target) ? "(the process)" : r->target);
    if (r->kind == ACTOR__FAULT_RULE__KIND__DELAY || r->kind == ACTOR__FAULT_RULE__KIND__DISK_SLOW)
        text_addf(&out, " by %ums", r->delay_ms);
    if (r->kind == ACTOR__FAULT_RULE__KIND__SKEW)
        text_addf(&out, " by %+lldms", (long long)r->skew_ms);
    if (!is_empty(r->type) && r->kind != ACTOR__FAULT_RULE__KIND__POD)
        text_addf(&out, " %s", r->type);
    if (r->probability > 0 && r->probability < 1) text_addf(&out, " p=%g", r->probability);
    if (r->silent) text_add(&out, " (its process does not answer)");
    return text_str(&out);
}

static err_t ask_faults(ctl_t *ctl, void **ret_faults, failure_t *failure) {
    Actor__ListFaults ask = {PROTOBUF_C_MESSAGE_INIT(&actor__list_faults__descriptor)};
    return ctl_ask(ctl, &ask.base, &actor__faults__descriptor, ret_faults, failure);
}

// Masters hear of the processes in different orders; their lists are the same.
static int by_name(const void *a, const void *b) {
    const Actor__FaultRule *x = *(Actor__FaultRule *const *)a, *y = *(Actor__FaultRule *const *)b;
    int order = strcmp(x->name, y->name);
    return order ? order : strcmp(x->process, y->process);
}

static int list(ctl_t *ctl) {
    void *answer;
    failure_t failure;
    if (ask_faults(ctl, &answer, &failure)) return refuse_failure(&failure);
    const Actor__Faults *faults = answer;
    if (!faults->n_rules) {
        fprintf(stderr, "No faults are on.\n");
        return 0;
    }
    qsort(faults->rules, faults->n_rules, sizeof *faults->rules, by_name);
    printf("%-12s %-10s %-16s %-8s %s\n", "ID", "FAULT", "PROCESS", "LEFT", "WHAT");
    for (size_t i = 0; i < faults->n_rules; i++) {
        const Actor__FaultRule *r = faults->rules[i];
        const char *left =
            r->for_ms ? arena_printf(&ctl->arena, "%.1fs", r->for_ms / 1000.0) : "no end";
        printf("%-12s %-10s %-16s %-8s %s\n", r->name, fault_rule_action(r), r->process, left,
               what(ctl, r));
    }
    return 0;
}

static bool is_named(const Actor__FaultRule *r, const char *const *names, size_t len) {
    for (size_t i = 0; i < len; i++) { // "ID" or "ID/PART"
        char next = has_prefix(r->name, names[i]) ? r->name[strlen(names[i])] : ' ';
        if (!next || next == '/') return true;
    }
    return !len;
}

// Of those that are on: who does not answer does not hear this either.
static int clear_names(ctl_t *ctl, const Actor__Faults *on, const char **names, size_t len) {
    Actor__ClearFaults ask = {PROTOBUF_C_MESSAGE_INIT(&actor__clear_faults__descriptor)};
    ask.names = names;
    ask.n_names = len;
    void *answer;
    failure_t failure;
    if (ctl_ask(ctl, &ask.base, &actor__done__descriptor, &answer, &failure))
        return refuse_failure(&failure);
    int code = 0;
    for (size_t i = 0; i < on->n_rules; i++) {
        const Actor__FaultRule *r = on->rules[i];
        if (!r->silent || !is_named(r, names, len)) continue;
        code = refuse("process %s does not answer: %s of %s may stay on there, for %.1f s at most",
                      r->process, fault_rule_action(r), r->name, r->for_ms / 1000.0);
    }
    if (!code) printf("cleared\n");
    return code;
}

static bool is_on(const Actor__Faults *on, const char *name) {
    for (size_t i = 0; i < on->n_rules; i++)
        if (is_named(on->rules[i], &name, 1)) return true;
    return false;
}

// The rule of a machine's fault is lost with the master that kept it. So machines are also started
// directly.
static int clear(ctl_t *ctl) {
    void *on;
    failure_t failure;
    const bool had_no_master = lacks_masters(ctl);
    if (ctl->words.len == 1 && switch_machines(ctl, "start", (const char *[]){"node/*"}, 1, 0) &&
        had_no_master)
        return 0;
    if (ask_faults(ctl, &on, &failure)) return refuse_failure(&failure);
    for (size_t i = 1; i < ctl->words.len; i++)
        if (!is_on(on, ctl->words.at[i]))
            return refuse("fault \"%s\" is not on: see chaos list", ctl->words.at[i]);
    return clear_names(ctl, on, ctl->words.at + 1, ctl->words.len - 1);
}

static bool is_meant(const words_t *targets, const Actor__FaultRule *pause) {
    const char *address = pause->target;
    for (size_t i = 1; i < targets->len; i++) {
        const char *target = targets->at[i];
        bool is_there = has_prefix(target, "node/") && has_prefix(address, "process/") &&
                        pattern_matches(target + strlen("node/"), pause->host);
        is_there |= has_prefix(target, "node/") && has_prefix(address, "kubelet/") &&
                    pattern_matches(target + strlen("node/"), address + strlen("kubelet/"));
        size_t role_len = strcspn(address, "/");
        bool is_role = strlen(target) == role_len && !strncmp(target, address, role_len);
        if (is_there || is_role || pattern_matches(target, address)) return true;
    }
    return false;
}

// A cut between pods has rules "ID/TARGET.POD" on both sides, and each side alone would uphold it.
static bool is_in_meant_cut(const words_t *targets, const Actor__Faults *on,
                            const Actor__FaultRule *r) {
    const char *dot = strrchr(r->name, '.');
    if (r->kind != ACTOR__FAULT_RULE__KIND__POD || !r->both_ways || !dot) return false;
    for (size_t i = 0; i < on->n_rules; i++)
        if (!strncmp(on->rules[i]->name, r->name, (size_t)(dot + 1 - r->name)) &&
            is_meant(targets, on->rules[i]))
            return true;
    return false;
}

static int resume(ctl_t *ctl) {
    void *answer;
    failure_t failure;
    const bool had_no_master = lacks_masters(ctl);
    const bool has_started =
        switch_machines(ctl, "start", ctl->words.at + 1, ctl->words.len - 1, 0);
    if (has_started && had_no_master) return 0;
    if (ask_faults(ctl, &answer, &failure)) return refuse_failure(&failure);
    chaos_pods_add_names(ctl);
    const Actor__Faults *faults = answer;
    const char **names = ARENA_ARRAY(&ctl->arena, const char *, faults->n_rules + 1);
    size_t len = 0;
    for (size_t i = 0; i < faults->n_rules; i++) {
        const Actor__FaultRule *r = faults->rules[i];
        if ((r->kind == ACTOR__FAULT_RULE__KIND__PAUSE || fault_is_of_a_machine(r->kind) ||
             r->kind == ACTOR__FAULT_RULE__KIND__POD) &&
            (is_meant(&ctl->words, r) || is_in_meant_cut(&ctl->words, faults, r)))
            names[len++] = r->name;
    }
    if (!len) return has_started ? 0 : refuse("nothing of that name is paused: see chaos list");
    return clear_names(ctl, faults, names, len);
}

// ---- an experiment's report ---------------------------------------------------------------------
static const char *millis(ctl_t *ctl, bool has, int64_t ms) {
    return has ? arena_printf(&ctl->arena, "%lld ms", (long long)ms) : "-";
}

// Medians and worst times over all strikes.
static void print_components(ctl_t *ctl, const Experiments__ExperimentStatus *s) {
    printf("\n%-26s %-10s %8s %10s %10s %10s %10s\n", "COMPONENT", "ACTION", "STRIKES", "DETECTED",
           "WORST", "RECOVERED", "WORST");
    for (size_t i = 0; i < s->n_components; i++) {
        const Experiments__ExperimentComponent *c = s->components[i];
        printf("%-26s %-10s %8d %10s %10s %10s %10s\n", c->name, c->action, c->strikes,
               millis(ctl, c->has_detectedmedianmillis, c->detectedmedianmillis),
               millis(ctl, c->has_detectedworstmillis, c->detectedworstmillis),
               millis(ctl, c->has_recoveredmedianmillis, c->recoveredmedianmillis),
               millis(ctl, c->has_recoveredworstmillis, c->recoveredworstmillis));
    }
}

static void print_report(ctl_t *ctl, const Experiments__Experiment *x) {
    const Experiments__ExperimentStatus *s = x->status;
    printf("Experiment %s: %s", x->metadata->name, s && s->phase ? s->phase : "Pending");
    if (s && !is_empty(s->verdict))
        printf(", %s (%s)", s->verdict, experiment_print_availability(&ctl->arena, s));
    printf("\n");
    if (!s) return;
    if (!is_empty(s->message)) printf("  %s\n", s->message);
    for (size_t i = 0; i < s->n_faults; i++) {
        const Experiments__ExperimentStrike *f = s->faults[i];
        const char *reason = f->reason ? f->reason : previous_strike_reason(f->message);
        if (streq(or_empty(reason), EXPERIMENT_SHORTENED) &&
            (!i || f->number != s->faults[i - 1]->number))
            printf("  warning: fault %s was %s\n", f->name, f->message);
        if (streq(or_empty(f->outcome), EXPERIMENT_RESTARTED))
            printf("  warning: fault %s: %s: %s\n", f->name, f->target, or_empty(f->message));
    }
    const char *unnoticed = is_empty(s->verdict) ? NULL : experiment_find_unnoticed_pod(s);
    if (unnoticed)
        printf(
            "  warning: no request has failed during the fault of %s. If other clients depend on "
            "that pod, they were not measured\n",
            unnoticed);
    printf("\n%-26s %-11s %8s  %s\n", "INVARIANT", "HOLDS", "CHECKED", "MESSAGE");
    for (size_t i = 0; i < s->n_invariants; i++) {
        const Experiments__ExperimentInvariant *one = s->invariants[i];
        printf("%-26s %-11s %8lld  %s\n", one->name,
               one->holds && !one->checked ? "not checked"
               : one->holds                ? "yes"
                                           : "NO",
               (long long)one->checked, or_empty(one->message));
    }
    text_t timeline = {.arena = &ctl->arena};
    timeline_print(x, &timeline);
    if (timeline.len) printf("\n%s", text_str(&timeline));
    printf("\n%-20s %-10s %-24s %10s %10s %10s  %s\n", "FAULT", "ACTION", "TARGET", "AT",
           "DETECTED", "RECOVERED", "MESSAGE");
    for (size_t i = 0; i < s->n_faults; i++) {
        const Experiments__ExperimentStrike *f = s->faults[i];
        printf("%-20s %-10s %-24s %10s %10s %10s  %s\n", f->name, f->action, f->target,
               millis(ctl, true, f->atmillis),
               millis(ctl, f->has_detectedmillis, f->detectedmillis),
               millis(ctl, f->has_recoveredmillis, f->recoveredmillis), or_empty(f->message));
    }
    print_components(ctl, s);
    if (!s->n_errors) {
        bool has_failures = false;
        for (size_t i = 0; i < s->n_availability; i++)
            has_failures |= s->availability[i]->failures > 0;
        if (s->starttime && !has_failures) printf("\nNo client saw an error.\n");
        return;
    }
    printf("\n%-26s %8s  %s\n", "ERRORS SEEN BY", "COUNT", "MESSAGE");
    for (size_t i = 0; i < s->n_errors; i++)
        printf("%-26s %8lld  %s\n", s->errors[i]->source, (long long)s->errors[i]->count,
               s->errors[i]->message);
}

// As text; with -o as any object. Fails when the verdict does.
static int report(ctl_t *ctl) {
    const kind_t *kind = kind_find("chaos.troupe.io", "v1", "Experiment");
    if (ctl->words.len != 2) return refuse("want the name of an experiment: chaos report NAME");
    ProtobufCMessage *obj;
    failure_t failure;
    if (ctl_get(ctl, kind, "", ctl->words.at[1], &obj, &failure)) return refuse_failure(&failure);
    const Experiments__Experiment *x = (const Experiments__Experiment *)obj;
    if (ctl->o.output) {
        int code = print_objects(ctl, kind, &obj, 1, false);
        if (code) return code;
    } else {
        print_report(ctl, x);
    }
    return x->status && streq(or_empty(x->status->verdict), "Failed") ? EXIT_FAILED : 0;
}

int cmd_chaos(ctl_t *ctl) {
    if (!ctl->words.len) return refuse("want a fault, list, clear or report; see chaos --help");
    const char *verb = ctl->words.at[0];
    Actor__FaultRule__Kind kind;
    if (streq(verb, "list")) return list(ctl);
    if (streq(verb, "report")) return report(ctl);
    if (streq(verb, "clear")) return clear(ctl);
    if (!streq(verb, "resume")) {
        if (fault_kind_parse(verb, &kind)) return inject(ctl, kind);
        return refuse("no fault is called \"%s\"; see chaos --help", verb);
    }
    return resume(ctl);
}
