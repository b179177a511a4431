#include "actors/apiserver/operator/lasting.h"
#include "actors/apiserver/server/server.h"
#include "actors/shared/chaos/pod_holdings.h"
#include "runtime/actor/faults.h"

#define SYSTEM "system/"

typedef struct {
    faults_t *faults;     // owned; its next life gets them again
    faults_t *unheard;    // owned; pauses that were cleared, which the paused process cannot hear
    faults_t *of_pods;    // owned; those of its last report. Its kubelet keeps them over a restart
    faults_t *cleared;    // owned; faults of pods that were cleared, until a report lacks them
    char *host;           // owned; "": not heard of yet
    uint64_t incarnation; // its life that knows of them all; 0: none yet
} told_t;

typedef struct {
    map_t told; // "system/PROCESS" -> told_t *
    bool is_cut_off; // a fault separates this process from all others
    char own_system[ADDRESS_MAX];
} lasting_t;

static void told_free(told_t *t) {
    faults_destroy(&t->faults);
    faults_destroy(&t->unheard);
    faults_destroy(&t->of_pods);
    faults_destroy(&t->cleared);
    free(t->host);
    free(t);
}

static bool outlasts(const Actor__FaultRule *r) {
    if (r->kind == ACTOR__FAULT_RULE__KIND__PAUSE) return has_prefix(r->target, "process/");
    return r->kind < ACTOR__FAULT_RULE__KIND__KILL;
}

static Actor__Faults left(actor_t *me, faults_t *faults) {
    Actor__Faults on = {PROTOBUF_C_MESSAGE_INIT(&actor__faults__descriptor)};
    faults_list(faults, actor_now_us(me), actor_arena(me), &on);
    return on;
}

static const Actor__FaultRule *find_rule(const Actor__Faults *on, const char *name) {
    for (size_t i = 0; i < on->n_rules; i++)
        if (streq(on->rules[i]->name, name)) return on->rules[i];
    return NULL;
}

static void forget_the_over(actor_t *me) {
    lasting_t *s = module_state(me, MODULE_LASTING);
    size_t at = 0;
    const char *system;
    void *value;
    while (map_next(&s->told, &at, &system, &value)) {
        told_t *told = value;
        if (left(me, told->faults).n_rules || left(me, told->unheard).n_rules ||
            left(me, told->of_pods).n_rules || left(me, told->cleared).n_rules)
            continue;
        actor_demonitor(me, system);
        map_remove(&s->told, system);
        told_free(told);
    }
}

static void note(actor_t *me, const char *system, Actor__FaultRule *const *rules, size_t len,
                 uint64_t incarnation) {
    lasting_t *s = module_state(me, MODULE_LASTING);
    for (size_t i = 0; i < len; i++) {
        const bool is_of_pod = rules[i]->kind == ACTOR__FAULT_RULE__KIND__POD;
        if (!is_of_pod && !outlasts(rules[i])) continue;
        told_t *told = map_get(&s->told, system);
        if (!told) {
            told = NEW(told_t);
            *told = (told_t){.faults = faults_new(),
                             .unheard = faults_new(),
                             .of_pods = faults_new(),
                             .cleared = faults_new(),
                             .host = str_dup(or_empty(rules[i]->host)),
                             .incarnation = incarnation};
            map_put(&s->told, system, told);
        }
        // One too many is refused by the process as well.
        if (faults_set(is_of_pod ? told->of_pods : told->faults, rules[i], actor_now_us(me)))
            actor_monitor(me, system);
    }
}

void lasting_note(actor_t *me, const Chaos__Order *order) {
    forget_the_over(me);
    note(me, arena_printf(actor_arena(me), SYSTEM "%s", order->process), order->rules,
         order->n_rules, 0);
}

// A new life is told first, and says soon what it has then. To be told twice changes nothing.
static void tell_life(actor_t *me, const char *system, told_t *told, uint64_t incarnation) {
    Actor__Faults on = left(me, told->faults);
    Actor__SetFaults set = {PROTOBUF_C_MESSAGE_INIT(&actor__set_faults__descriptor)};
    set.rules = on.rules;
    set.n_rules = on.n_rules;
    told->incarnation = incarnation;
    if (set.n_rules) actor_tell(me, system, &set.base);
}

static void on_up(actor_t *me, const Actor__Up *up) {
    const lasting_t *s = module_state(me, MODULE_LASTING);
    told_t *told = map_get(&s->told, up->address);
    if (told && told->incarnation != up->incarnation)
        tell_life(me, up->address, told, up->incarnation);
}

enum { CUT_OFF_MS = 500 }; // about as long as a link takes to time out

static bool is_cut_off(const Actor__Faults *on, const char *process) {
    for (size_t i = 0; i < on->n_rules; i++) {
        const Actor__FaultRule *r = on->rules[i];
        if (r->kind == ACTOR__FAULT_RULE__KIND__PARTITION && is_empty(r->to) && is_empty(r->type) &&
            has_prefix(r->from, "process/") && pattern_matches(r->from + strlen("process/"), process))
            return true;
    }
    return false;
}

typedef struct {
    const Actor__Faults *on;
    bool is_found;
} connected_server_t;

static void find_connected(void *arg, const char *address, const char *process) {
    connected_server_t *other = arg;
    other->is_found |= *process && !is_cut_off(other->on, process);
}

// A real partition ends the links, and clients then use another master. A fault only drops
// messages. So this server and its gateway restart; both stay unready until the store answers.
// If all masters are cut off, this one stays: `chaos clear` needs an API server.
static void note_own_faults(actor_t *me, const char *system, const Actor__Faults *on) {
    lasting_t *s = module_state(me, MODULE_LASTING);
    connected_server_t other = {on};
    bool was_cut_off = s->is_cut_off;
    actor_each_known(me, "apiserver", find_connected, &other);
    s->is_cut_off = other.is_found && is_cut_off(on, system + strlen(SYSTEM));
    snprintf(s->own_system, sizeof s->own_system, "%s", system);
    if (s->is_cut_off && !was_cut_off) actor_timer(me, module_tag(MODULE_LASTING, 0), CUT_OFF_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    const lasting_t *s = module_state(me, MODULE_LASTING);
    if (!s->is_cut_off || !((const server_t *)actor_state(me))->first_objects_done) return;
    Actor__KillActor kill = ACTOR__KILL_ACTOR__INIT;
    kill.reason = "its master is cut off";
    static const char *const roles[] = {"apiserver", "gateway"};
    for (size_t i = 0; i < LENGTH_OF(roles); i++) {
        kill.address = arena_printf(actor_arena(me), "%s/%s", roles[i], actor_name(me));
        actor_tell(me, s->own_system, &kill.base);
    }
}

static const Core__Pod *find_pod(void *arg, const char *key) {
    const cached_t *pod = cache_get(&((const server_t *)actor_state(arg))->cache, &pod_kind, key);
    return pod ? cached_object(actor_arena(arg), pod) : NULL;
}

// A node cannot read the pods of other nodes, so it does not see when a peer has ended.
static void clear_outdated(actor_t *me, const char *system, const Actor__Faults *on) {
    const server_t *server = actor_state(me);
    const holding_pods_t pods = {.find = find_pod, .arg = me, .revision = server->cache.revision};
    Actor__ClearFaults clear = ACTOR__CLEAR_FAULTS__INIT;
    holding_loss_t loss;
    clear.names = ARENA_ARRAY(actor_arena(me), const char *, on->n_rules + 1);
    for (size_t i = 0; i < on->n_rules; i++)
        if (on->rules[i]->kind == ACTOR__FAULT_RULE__KIND__POD &&
            pod_holdings_find_loss(actor_arena(me), on->rules[i]->holdings, &pods, &loss))
            clear.names[clear.n_names++] = on->rules[i]->name;
    if (clear.n_names) actor_tell(me, system, &clear.base);
}

// A node that was out of reach has missed the order. An Experiment that is made anew repeats the
// names of its faults, but their holdings have the revisions of the pods.
static void clear_again(actor_t *me, const char *system, told_t *told, const Actor__Faults *on) {
    const Actor__Faults cleared = left(me, told->cleared);
    Actor__ClearFaults clear = ACTOR__CLEAR_FAULTS__INIT;
    clear.names = ARENA_ARRAY(actor_arena(me), const char *, cleared.n_rules + 1);
    for (size_t i = 0; i < cleared.n_rules; i++) {
        const Actor__FaultRule *was = cleared.rules[i], *is = find_rule(on, was->name);
        if (is && streq(or_empty(is->holdings), or_empty(was->holdings)))
            clear.names[clear.n_names++] = was->name;
        else
            faults_clear(told->cleared, was->name, NULL, NULL);
    }
    if (clear.n_names) actor_tell(me, system, &clear.base);
}

void lasting_on_report(actor_t *me, const message_t *msg, const Actor__Faults *on) {
    if (((const server_t *)actor_state(me))->first_objects_done) clear_outdated(me, msg->from, on);
    if (!msg->principal && ((const server_t *)actor_state(me))->args.restarts_when_cut_off)
        note_own_faults(me, msg->from, on);
    const lasting_t *s = module_state(me, MODULE_LASTING);
    told_t *told = map_get(&s->told, msg->from);
    if (told && told->incarnation != msg->from_incarnation) {
        tell_life(me, msg->from, told, msg->from_incarnation);
        return;
    }
    if (told) {
        faults_clear(told->faults, NULL, NULL, NULL);
        faults_clear(told->unheard, NULL, NULL, NULL);
        faults_clear(told->of_pods, NULL, NULL, NULL);
        clear_again(me, msg->from, told, on);
    }
    note(me, msg->from, on->rules, on->n_rules, msg->from_incarnation);
    forget_the_over(me);
}

typedef VEC(char *) names_t;
static void collect(void *arg, const char *address, const char *process) {
    vec_push((names_t *)arg, str_dup(address));
}

// Returns the rules that it has taken out, with the time that they had left.
static Actor__Faults take_cleared(actor_t *me, faults_t *faults, const Actor__ClearFaults *clear) {
    const Actor__Faults before = left(me, faults);
    for (size_t i = 0; i < clear->n_names; i++) faults_clear(faults, clear->names[i], NULL, NULL);
    if (!clear->n_names) faults_clear(faults, NULL, NULL, NULL);
    const Actor__Faults after = left(me, faults);
    Actor__Faults taken = before;
    taken.n_rules = 0;
    for (size_t i = 0; i < before.n_rules; i++)
        if (!find_rule(&after, before.rules[i]->name)) taken.rules[taken.n_rules++] = before.rules[i];
    return taken;
}

// A paused process receives no messages: its pause stays listed until it ends.
static void clear_told(actor_t *me, const char *system, told_t *told,
                       const Actor__ClearFaults *clear) {
    const Actor__Faults taken = take_cleared(me, told->faults, clear),
                        of_pods = take_cleared(me, told->of_pods, clear);
    const char *itself = arena_printf(actor_arena(me), "process/%s", system + strlen(SYSTEM));
    for (size_t i = 0; i < taken.n_rules; i++) {
        const Actor__FaultRule *rule = taken.rules[i];
        if (rule->kind == ACTOR__FAULT_RULE__KIND__PAUSE && streq(rule->target, itself))
            faults_set(told->unheard, rule, actor_now_us(me));
    }
    for (size_t i = 0; i < of_pods.n_rules; i++)
        faults_set(told->cleared, of_pods.rules[i], actor_now_us(me));
}

void lasting_on_clear(actor_t *me, const message_t *msg, const Actor__ClearFaults *clear) {
    lasting_t *s = module_state(me, MODULE_LASTING);
    size_t at = 0;
    const char *system;
    void *told;
    while (map_next(&s->told, &at, &system, &told)) clear_told(me, system, told, clear);
    if (has_prefix(msg->from, "apiserver/")) return;
    names_t others = {0};
    actor_each_known(me, "apiserver", collect, &others);
    for (size_t i = 0; i < others.len; i++) {
        if (!streq(others.at[i], actor_address(me))) actor_tell(me, others.at[i], &clear->base);
        free(others.at[i]);
    }
    vec_done(&others);
}

Actor__Faults lasting_of(actor_t *me, const char *system) {
    const lasting_t *s = module_state(me, MODULE_LASTING);
    VEC(Actor__FaultRule *) all = {0};
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&s->told, &at, &key, &value)) {
        const told_t *told = value;
        if (system ? !streq(key, system) : actor_is_known(me, key)) continue;
        const Actor__Faults on[] = {left(me, told->faults), left(me, told->unheard)};
        for (size_t i = 0; i < on[0].n_rules + on[1].n_rules; i++) {
            Actor__FaultRule *rule =
                i < on[0].n_rules ? on[0].rules[i] : on[1].rules[i - on[0].n_rules];
            rule->process = key + strlen(SYSTEM);
            rule->host = told->host;
            rule->silent = true;
            vec_push(&all, rule);
        }
    }
    Actor__Faults faults = {PROTOBUF_C_MESSAGE_INIT(&actor__faults__descriptor)};
    faults.n_rules = all.len;
    faults.rules =
        arena_dup(actor_arena(me), all.at ? (void *)all.at : "", all.len * sizeof *faults.rules);
    vec_done(&all);
    return faults;
}

static void stop(actor_t *me) {
    lasting_t *s = module_state(me, MODULE_LASTING);
    size_t at = 0;
    void *told;
    while (map_next(&s->told, &at, NULL, &told)) told_free(told);
    map_done(&s->told);
}

const module_t lasting_module = {.state_size = sizeof(lasting_t), .stop = stop, .on_up = on_up, .on_timer = on_timer};
