#include "cli/troupe/move/volume_move.h"
#include "cli/troupe/move/move_relay.h"
#include "cli/troupe/move/move_state.h"
#include "cli/troupe/upgrade/upgrade_call.h"
#include "cli/troupe/volume/volume_action.h"
#include "cli/troupe/volume/volume_sync.h"
#include "runtime/api/helpers/volumes.h"
#include <signal.h>
#include <sys/random.h>

enum {
    CHECKS_MAX = 4,
    SILENCE_MS = 5 * 60 * 1000, // and the time to read the volume
    SLOW_DISK_BYTES_PER_MS = 10000,
    DECIMAL = 10,
};

#define EACH_VOLUME(m, v) \
    for (moved_volume_t *v = (m)->at; !err && v < (m)->at + (m)->len; v++) // NOLINT

static atomic_bool is_interrupted;

static err_t check_interrupt(why_t *why) {
    return is_interrupted ? why_set(why, ERR_CANCELLED, "interrupted") : ERR_OK;
}

static void say(const volume_mover_t *m, const moved_volume_t *v, const char *text) {
    printf("%s/%s: %s\n", m->ns, v->item.claim, text);
    fflush(stdout);
}

// ---- nodes --------------------------------------------------------------------------------------
// `more` has further fields, each after a comma.
static const char *request_of(const volume_mover_t *m, const moved_volume_t *v, const char *action,
                              const char *more) {
    const Core__PersistentVolume *volume = v->item.volume;
    const bool is_new_copy = streq(action, VOLUME_RECEIVE) || streq(action, VOLUME_PLACE);
    const bool is_sized = volume_is_sized(volume) || (m->replicates && is_new_copy);
    int64_t bytes = is_sized ? quantity_value(volume_size(volume)) : 0;
    const char *own =
        json_printf(m->arena, "'action':'%s','folder':'%s','run':'%s','bytes':'%s'", action,
                    volume_local_folder(volume), arena_printf(m->arena, "%lld", (long long)v->run),
                    arena_printf(m->arena, "%lld", (long long)bytes));
    const char *claim =
        json_printf(m->arena, "'namespace':'%s','claim':'%s'", m->ns, v->item.claim);
    return arena_printf(m->arena, "{%s,%s%s}", own, claim, more);
}

static err_t call(const volume_mover_t *m, const char *node, const char *request,
                  const char **ret_answer, why_t *why) {
    err_t err = upgrade_call_long(&m->ops->vars, m->arena, node, VOLUME_ACTION_STEP,
                                  bytes_of_str(request), true, ret_answer, why);
    return err ? why_wrap(why, err, "node %s", node) : ERR_OK;
}

static err_t copy(const volume_mover_t *m, const moved_volume_t *v, const char *pass,
                  const char **ret_answer, why_t *why) {
    unsigned long long random[2];
    if (getrandom(random, sizeof random, 0) != sizeof random)
        return why_set(why, ERR_IO, "the kernel gives no random numbers");
    const char *separator = arena_printf(m->arena, "%016llx%016llx", random[0], random[1]);
    const char *more =
        arena_printf(m->arena, ",\"pass\":\"%s\",\"separator\":\"%s\"", pass, separator);
    const move_pass_t order = {.vars = &m->ops->vars,
                               .nodes = {v->from, v->to},
                               .requests = {request_of(m, v, VOLUME_SEND, more),
                                            request_of(m, v, VOLUME_RECEIVE, more)},
                               .separator = separator,
                               .subject = v->item.claim,
                               .silence_ms = SILENCE_MS + v->bytes / SLOW_DISK_BYTES_PER_MS,
                               .is_interrupted = m->is_interrupted};
    return move_relay_run(m->arena, &order, ret_answer, why);
}

// ---- the end of a move --------------------------------------------------------------------------
static err_t get_node(const volume_mover_t *m, const char *name, const Core__Node **ret,
                      why_t *why) {
    void *node = NULL;
    err_t err = admin_get(m->client, m->arena, &node_kind, "", name, &node, why);
    *ret = err ? NULL : node;
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

// A complete copy would grow old, and a later restore would offer it. It stays if it is the only
// one.
static err_t drop_copy(const volume_mover_t *m, const moved_volume_t *v, why_t *why) {
    const char *answer = "";
    const bool is_left = !streq(v->from, v->to) &&
                         !call(m, v->from, request_of(m, v, VOLUME_ADMIT, ""), &answer, why) &&
                         streq(answer, VOLUME_PRESENT);
    return call(m, v->to, request_of(m, v, VOLUME_DROP, is_left ? ",\"isLeft\":\"1\"" : ""),
                &answer, why);
}

// The first write keeps a switch that is still on its way from succeeding later.
static err_t end_move(const volume_mover_t *m, moved_volume_t *v, bool keeps_partial, why_t *why) {
    const Core__Node *from = NULL, *to = NULL;
    const char *answer = "";
    why_t cause;
    err_t err = move_mark_take(m, v, move_mark_of(m, v), why);
    if (!err) err = get_node(m, v->from, &from, why);
    if (!err) err = get_node(m, v->to, &to, why);
    if (err) return err;
    const Core__NodeSelector *place = volume_nodes(v->item.volume);
    bool has_moved = to && node_is_selected(place, to) && !(from && node_is_selected(place, from));
    if (has_moved)
        err = admin_patch_in(m->client, m->arena, &persistentvolumeclaim_kind, m->ns, v->item.claim,
                             json_printf(m->arena,
                                         "{'metadata':{'annotations':{'" ANNOTATION_SELECTED_NODE
                                         "':'%s'}}}",
                                         v->to),
                             why);
    if (!err && from)
        err = call(m, v->from,
                   request_of(m, v, VOLUME_RELEASE, has_moved ? ",\"hasMoved\":\"1\"" : ""),
                   &answer, why);
    if (err) return err;
    if (*answer) say(m, v, answer);
    if (!has_moved && !keeps_partial && drop_copy(m, v, &cause))
        say(m, v, arena_printf(m->arena, "the unfinished copy stays: %s", cause.text));
    return move_mark_remove(m, v, why);
}

// Without a mark, a fence may be left from before a restore of the cluster.
static err_t end_earlier_move(const volume_mover_t *m, moved_volume_t *v, why_t *why) {
    char *mark = arena_strdup(m->arena, move_mark_in(v->item.volume));
    v->from = strsep(&mark, " ");
    v->to = strsep(&mark, " ");
    if (!v->to) v->from = v->to = v->item.node;
    err_t err = move_mark_take(m, v, move_mark_in(v->item.volume), why);
    return err ? err : end_move(m, v, streq(v->to, m->to), why);
}

// ---- a move -------------------------------------------------------------------------------------
// A restore may bring back a claim that was moved and then deleted. Its data are then in the trash
// of the new node. That node restores them when it gets the volume.
static err_t find_in_trash(const volume_mover_t *m, const moved_volume_t *v,
                           const char **ret_answer, why_t *why) {
    const Core__ObjectReference *claim = v->item.volume->spec->claimref;
    if (!claim || is_empty(claim->uid)) return ERR_OK;
    return call(m, m->to,
                json_printf(m->arena,
                            "{'action':'" VOLUME_FIND
                            "','namespace':'%s','claim':'%s','claimUid':'%s'}",
                            m->ns, v->item.claim, claim->uid),
                ret_answer, why);
}

static err_t examine(const volume_mover_t *m, moved_volume_t *v, int64_t *needed_bytes,
                     why_t *why) {
    const char *size = "", *answer = "";
    err_t err = call(m, v->item.node, request_of(m, v, VOLUME_MEASURE, ""), &size, why);
    v->is_copied = *size;
    v->bytes = strtoll(size, NULL, DECIMAL);
    const int64_t capacity = quantity_value(volume_size(v->item.volume));
    if (!err && m->replicates && !volume_is_sized(v->item.volume) &&
        (!v->is_copied || v->bytes > capacity))
        return why_set(why, ERR_CONFLICT,
                       v->is_copied ? "claim %s has more data than its size. Enlarge it first"
                                    : "claim %s has no folder. Move it without --replicate first",
                       v->item.claim);
    *needed_bytes += m->replicates ? capacity : v->bytes;
    const char *needed = arena_printf(m->arena, ",\"needed\":\"%lld\"", (long long)*needed_bytes);
    if (!err) err = call(m, m->to, request_of(m, v, VOLUME_ADMIT, needed), &answer, why);
    if (!err && !v->is_copied && !*answer) err = find_in_trash(m, v, &answer, why);
    if (err) return why_wrap(why, err, "claim %s", v->item.claim);
    if (!v->is_copied && !*answer)
        return why_set(why, ERR_NOT_FOUND, "node %s has no folder for claim %s", v->item.node,
                       v->item.claim);
    say(m, v,
        !v->is_copied
            ? arena_printf(m->arena, "has no folder on %s, and takes the one that %s has",
                           v->item.node, m->to)
            : arena_printf(
                  m->arena, "%s move from %s to %s%s", human_bytes(m->arena, (uint64_t)v->bytes),
                  v->item.node, m->to,
                  *answer ? ", whose own folder of this volume goes to its trash. After a restore, "
                            "that one may be NEWER"
                          : ""));
    return ERR_OK;
}

// The present second copy is given up before the new one is made.
static err_t admit_copy(const volume_mover_t *m, const moved_volume_t *v, int64_t *needed_bytes,
                        text_t *question, why_t *why) {
    const char *answer;
    verdict_t verdict;
    if (!verdict_of(m->arena, v->item.volume, &verdict) || verdict_copy_on(&verdict, m->to))
        return ERR_OK;
    text_addf(question, "Claim %s has one copy only until that on %s is complete.\n", v->item.claim,
              m->to);
    *needed_bytes += quantity_value(volume_size(v->item.volume));
    const char *more = arena_printf(m->arena, ",\"needed\":\"%lld\",\"isReplica\":\"1\"",
                                    (long long)*needed_bytes);
    err_t err = call(m, m->to, request_of(m, v, VOLUME_ADMIT, more), &answer, why);
    return err ? why_wrap(why, err, "claim %s", v->item.claim) : ERR_OK;
}

static void describe_pod(const volume_mover_t *m, const Core__Pod *pod, text_t *out) {
    text_addf(out, "Pod %s is deleted for the last differences, and starts again on %s.\n",
              pod->metadata->name, m->to);
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *path = move_plan_host_path(&m->view, pod->spec->volumes[i]);
        if (path)
            text_addf(out, "Its hostPath %s does NOT move: it gets that path of %s.\n", path,
                      m->to);
    }
}

static err_t confirm(const volume_mover_t *m, why_t *why) {
    text_t text = {.arena = m->arena};
    int64_t needed_bytes = 0;
    err_t err = move_pods_check_admission(m, why);
    EACH_VOLUME(m, v) if (v->moves) err = examine(m, v, &needed_bytes, why);
    for (size_t i = 0; i < m->plan.pods.len; i++) describe_pod(m, m->plan.pods.at[i], &text);
    EACH_VOLUME(m, v) err = admit_copy(m, v, &needed_bytes, &text, why);
    if (m->replicates) text_add(&text, "The claims get the class " REPLICATED_CLASS ".\n");
    text_add(&text, "A copy that is no longer needed goes to the trash of its node.");
    return err ? err : store_confirm(m->ops, text.at, why);
}

static err_t complete_copy(const volume_mover_t *m, const moved_volume_t *v, why_t *why) {
    const char *answer = "";
    err_t err = copy(m, v, VOLUME_PASS_LAST, &answer, why);
    for (int i = 0; !err && i < CHECKS_MAX; i++) {
        // rsync never separates two names that were one file in an earlier pass.
        if (i == CHECKS_MAX / 2) err = copy(m, v, VOLUME_PASS_LINKS, &answer, why);
        if (!err) err = copy(m, v, VOLUME_PASS_CHECK, &answer, why);
        if (!err && streq(answer, VOLUME_IS_EQUAL)) return ERR_OK;
    }
    return err ? err
               : why_set(why, ERR_CORRUPT,
                         "the copy of claim %s keeps differing. A program may write to it, or a "
                         "disk may be faulty",
                         v->item.claim);
}

static err_t move_all(const volume_mover_t *m, why_t *why) {
    const char *answer;
    err_t err = ERR_OK;
    EACH_VOLUME(m, v) {
        v->from = v->item.node;
        v->to = m->to;
        if (v->moves) err = move_mark_take(m, v, "", why);
    }
    EACH_VOLUME(m, v) if (v->is_copied) err = copy(m, v, VOLUME_PASS_LIVE, &answer, why);
    EACH_VOLUME(m, v)
    if (v->moves) err = call(m, v->from, request_of(m, v, VOLUME_CLOSE, ""), &answer, why);
    if (!err) err = check_interrupt(why);
    if (!err) say(m, m->at, "copied; stopping its pods");
    if (!err) err = move_pods_stop(m, why);
    EACH_VOLUME(m, v) if (v->is_copied) err = complete_copy(m, v, why);
    if (!err) err = check_interrupt(why);
    EACH_VOLUME(m, v)
    if (v->is_copied) err = call(m, v->to, request_of(m, v, VOLUME_PLACE, ""), &answer, why);
    EACH_VOLUME(m, v) if (v->moves) err = move_mark_switch(m, v, why);
    return err ? err : move_pods_delete_strays(m, why);
}

static err_t move_and_end(const volume_mover_t *m, why_t *why) {
    err_t failure = move_all(m, why), err = ERR_OK;
    for (moved_volume_t *v = m->at; v < m->at + m->len; v++) {
        why_t cause;
        if (!v->run) continue;
        if (end_move(m, v, false, &cause)) {
            say(m, v, arena_printf(m->arena, "the move is unfinished: %s", cause.text));
            err = ERR_UNAVAILABLE;
        } else {
            say(m, v,
                node_is_selected(volume_nodes(v->item.volume), m->plan.to)
                    ? arena_printf(m->arena, "is on %s%s", m->to, v->is_copied ? ", verified" : "")
                    : arena_printf(m->arena, "stays on %s", v->from));
        }
    }
    return failure || !err ? failure
                           : why_set(why, err, "remove the cause, and type the command again");
}

// ---- the command --------------------------------------------------------------------------------
static void on_signal(int number) { is_interrupted = true; }

// A second signal ends the command at once.
static void catch_signals(void) {
    static const int numbers[] = {SIGINT, SIGTERM, SIGHUP};
    const struct sigaction action = {.sa_handler = on_signal,
                                     .sa_flags = SA_RESETHAND | SA_RESTART};
    for (size_t i = 0; i < LENGTH_OF(numbers); i++) {
        struct sigaction before;
        if (!sigaction(numbers[i], NULL, &before) && before.sa_handler != SIG_IGN)
            (void)sigaction(numbers[i], &action, NULL);
    }
    (void)signal(SIGPIPE, SIG_IGN);
}

static err_t make_plan(volume_mover_t *m, const char *claim, why_t *why) {
    move_view_t *view = &m->view;
    const struct {
        const kind_t *kind;
        admin_list_t *list;
    } lists[] = {{&pod_kind, &view->pods},
                 {&persistentvolumeclaim_kind, &view->claims},
                 {&persistentvolume_kind, &view->volumes},
                 {&node_kind, &view->nodes},
                 {&deployment_kind, &view->deployments},
                 {&statefulset_kind, &view->sets},
                 {&cronjob_kind, &view->cronjobs},
                 {&job_kind, &view->jobs}};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(lists); i++)
        err = admin_list(m->client, m->arena, lists[i].kind,
                         lists[i].kind->namespaced ? m->ns : NULL, "", lists[i].list, why);
    if (!err) err = move_plan_init(&m->plan, m->arena, view, claim, m->to, why);
    m->at = ARENA_ARRAY(m->arena, moved_volume_t, m->plan.items.len + 1);
    for (; !err && m->len < m->plan.items.len; m->len++) {
        const move_item_t item = m->plan.items.at[m->len];
        m->at[m->len] = (moved_volume_t){
            .item = item, .moves = !streq(item.node, m->to) && !volume_is_replicated(item.volume)};
    }
    return err ? err : move_copies_check(m, why);
}

static err_t run(volume_mover_t *m, why_t *why) {
    bool copies = false, moves = false;
    for (size_t i = 0; i < m->len; i++) {
        copies |= m->at[i].moves;
        moves |= !streq(m->at[i].item.node, m->to);
    }
    err_t err = moves ? confirm(m, why) : ERR_OK;
    if (!moves && m->ops->dry_run)
        err =
            store_confirm(m->ops, "The claim is on that node. An unfinished move would end.", why);
    if (err) return err;
    catch_signals();
    EACH_VOLUME(m, v) {
        const bool is_there = !v->moves && !volume_is_replicated(v->item.volume);
        if (is_there || *move_mark_in(v->item.volume)) err = end_earlier_move(m, v, why);
        if (!err && is_there) say(m, v, arena_printf(m->arena, "is on %s", m->to));
    }
    if (!err) err = move_copies_place(m, why);
    if (!err && copies) err = move_and_end(m, why);
    if (!err) err = move_copies_switch(m, why);
    if (!err && moves) move_pods_report_unplaced(m);
    return err || moves ? err : move_pods_delete_strays(m, why);
}

err_t volume_move(const store_ops_t *ops, const char *claim, const char *to, bool replicates,
                  why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    char *name = arena_strdup(&arena, claim);
    volume_mover_t m = {.arena = &arena,
                        .ops = ops,
                        .ns = strsep(&name, "/"),
                        .to = to,
                        .replicates = replicates,
                        .is_interrupted = &is_interrupted};
    if (is_empty(m.ns) || is_empty(name))
        return why_set(why, ERR_USAGE, "name the claim as NAMESPACE/CLAIM");
    err_t err = admin_connect(&ops->vars, 0, &m.client, why);
    if (!err) err = make_plan(&m, name, why);
    if (!err) err = run(&m, why);
    move_plan_done(&m.plan);
    client_destroy(&m.client);
    return store_result(ops, err, why);
}
