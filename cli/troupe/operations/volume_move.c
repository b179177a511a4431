#include "cli/troupe/operations/volume_move.h"
#include "actors/shared/operations/move_pods.h"
#include "actors/shared/operations/move_set.h"
#include "actors/shared/operations/move_survey.h"
#include "actors/steps/call/operation_follow.h"
#include "actors/steps/call/step_client.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/client/api_client.h"

enum { START_MS = 60 * 1000, PLACED_MS = 10 * 1000, POLL_MS = 500 };

typedef struct {
    arena_t *arena;
    const store_ops_t *ops;
    client_t *client;
    Operations__VolumeMoveSpec *spec;
    cluster_objects_t cluster;
    move_set_t set;
    why_t failure; // why the survey's last step has failed
} volume_mover_t;

// ---- the question -------------------------------------------------------------------------------
static err_t try_successor(const volume_mover_t *m, const Core__Pod *pod, why_t *why) {
    const bytes_t packed = msg_pack(m->arena, &move_pods_successor(m->arena, pod)->base);
    Api__Resource resource = api_resource(&pod_kind, m->spec->namespace_, "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    request.dry_run = true;
    const err_t err =
        admin_ask(m->client, m->arena, &request.base, &api__reply__descriptor, &reply, why);
    if (pod->metadata->deletiontimestamp || !move_pods_is_refusal(err, why->text)) return ERR_OK;
    return why_wrap(why, ERR_CONFLICT,
                    "pod %s could not be created again. Change that, or stop it first",
                    pod->metadata->name);
}

static const Operations__StepResult *ask_node(void *arg, step_key_t key, Steps__Step *step) {
    volume_mover_t *m = arg;
    const Steps__Report *report;
    const step_client_t client = {.arena = m->arena, .vars = &m->ops->vars};
    return step_client_call(client, step, &report, &m->failure) ? NULL : report->result;
}

static err_t describe_volume(volume_mover_t *m, move_survey_t *survey, const move_item_t *item,
                             why_t *why) {
    const char *ns = m->spec->namespace_, *to = m->spec->node;
    move_finding_t found;
    if (!move_survey_volume(survey, item->volume, item->node, &found))
        return why_set(why, ERR_IO, "claim %s: %s", item->claim, m->failure.text);
    if (found.refusal) return why_set(why, ERR_CONFLICT, "%s", found.refusal);
    m->spec->has_replacefolders = m->spec->replacefolders |= found.is_replacing;
    if (move_survey_needs_replica(m->arena, item->volume, to))
        printf("Claim %s has one copy only until that on %s is complete.\n", item->claim, to);
    else if (found.is_copied)
        printf("%s/%s: %s move from %s to %s%s\n", ns, item->claim,
               human_bytes(m->arena, (uint64_t)found.bytes), item->node, to,
               found.is_replacing ? ", whose own folder of this volume goes to its trash. After a "
                                    "restore, that one may be NEWER"
                                  : "");
    else if (!volume_is_replicated(item->volume) && !streq(item->node, to))
        printf("%s/%s: has no folder on %s, and takes the one that %s has\n", ns, item->claim,
               item->node, to);
    (void)fflush(stdout);
    return ERR_OK;
}

static void describe_pod(const volume_mover_t *m, const Core__Pod *pod, text_t *out) {
    text_addf(out, "Pod %s is deleted for the last differences, and starts again on %s.\n",
              pod->metadata->name, m->spec->node);
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *path = move_set_host_path(&m->cluster, pod, pod->spec->volumes[i]);
        if (path)
            text_addf(out, "Its hostPath %s does NOT move: it gets that path of %s.\n", path,
                      m->spec->node);
    }
}

static err_t confirm(volume_mover_t *m, why_t *why) {
    if (!m->set.moves)
        return m->ops->dry_run
                   ? store_confirm(m->ops,
                                   "The claim is on that node. An unfinished move would end.", why)
                   : ERR_OK;
    move_survey_t survey = {.arena = m->arena, .spec = m->spec, .ask = ask_node, .arg = m};
    text_t text = {.arena = m->arena};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < m->set.pods.len; i++)
        err = try_successor(m, m->set.pods.at[i], why);
    for (size_t i = 0; !err && i < m->set.items.len; i++)
        err = describe_volume(m, &survey, &m->set.items.at[i], why);
    for (size_t i = 0; i < m->set.pods.len; i++) describe_pod(m, m->set.pods.at[i], &text);
    if (m->spec->replicate)
        text_add(&text, "The claims get the class " REPLICATED_CLASS
                        ", and keep it if they move back. Its sectors have 4,096 bytes, so direct "
                        "I/O in smaller units fails.\n");
    text_add(&text, "A copy that is no longer needed goes to the trash of its node.");
    return err ? err : store_confirm(m->ops, text.at, why);
}

// ---- afterwards ---------------------------------------------------------------------------------
// Returns a pod of the claims that has not started, or NULL. `ret_count` is the number of all their
// pods.
static const Core__Pod *find_unplaced(const volume_mover_t *m, size_t *ret_count) {
    admin_list_t all;
    const Core__Pod *unplaced = NULL;
    *ret_count = SIZE_MAX;
    if (admin_list(m->client, m->arena, &pod_kind, m->spec->namespace_, "", &all, &(why_t){0}))
        return NULL;
    *ret_count = 0;
    for (size_t i = 0; i < all.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)all.at[i];
        bool uses = false;
        for (size_t k = 0; k < m->set.items.len; k++)
            uses |= pod_uses_claim(m->arena, pod, m->set.items.at[k].claim);
        if (!uses || pod_has_ended(pod)) continue;
        ++*ret_count;
        if (!pod->status || !streq(or_empty(pod->status->phase), "Running")) unplaced = pod;
    }
    return unplaced;
}

static void report_unplaced(const volume_mover_t *m) {
    const int64_t end_ms = clock_monotonic_ms() + PLACED_MS;
    const size_t wanted = m->set.pods.len;
    const Core__Pod *pod;
    size_t count;
    while (((pod = find_unplaced(m, &count)) || count < wanted) && wait_until(end_ms, POLL_MS))
        continue;
    if (count < wanted)
        printf("%zu of %zu pods are NOT created again yet; `troupectl get events -n %s` may say "
               "why.\n",
               wanted - count, wanted, m->spec->namespace_);
    if (pod)
        printf("Pod %1$s %6$s on %2$s; `troupectl describe pod -n %3$s %1$s` says why. To go "
               "back%7$s: sudo troupe volume move %3$s/%4$s %5$s\n",
               pod->metadata->name, m->spec->node, m->spec->namespace_, m->spec->claim,
               m->set.items.at->node,
               is_empty(pod->spec->nodename) ? "CANNOT START" : "has NOT STARTED yet",
               m->spec->replicate ? " to that node, with the class " REPLICATED_CLASS : "");
}

// ---- the verb -----------------------------------------------------------------------------------
static err_t run(volume_mover_t *m, why_t *why) {
    err_t err = operation_follow_list(m->client, m->arena, &m->cluster, why);
    if (!err) err = move_set_init(&m->set, m->arena, &m->cluster, m->spec, why);
    if (!err) err = confirm(m, why);
    if (err) return err;
    operation_follower_t f = {.arena = m->arena,
                              .client = m->client,
                              .kind = &volumemove_kind,
                              .op = operation_follow_new(m->arena, &volumemove_kind, &m->spec->base,
                                                         "command"),
                              .start_within_ms = START_MS};
    (void)operation_follow_signals();
    err = operation_follow_create(&f, why);
    if (!err) err = operation_follow(&f, why);
    if (err == ERR_TIMEOUT) return why_wrap(why, err, "a move needs this release on all masters");
    if (!err && m->set.moves) report_unplaced(m);
    return err;
}

err_t volume_move(const store_ops_t *ops, const char *claim, const char *to, bool replicates,
                  why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    char *name = arena_strdup(&arena, claim);
    volume_mover_t m = {.arena = &arena,
                        .ops = ops,
                        .spec = msg_new(&arena, &operations__volume_move_spec__descriptor)};
    m.spec->namespace_ = strsep(&name, "/");
    m.spec->claim = name;
    m.spec->node = to;
    m.spec->has_replicate = m.spec->replicate = replicates;
    if (is_empty(m.spec->namespace_) || is_empty(name))
        return why_set(why, ERR_USAGE, "name the claim as NAMESPACE/CLAIM");
    err_t err = admin_connect(&ops->vars, 0, &m.client, why);
    if (!err) err = run(&m, why);
    move_set_done(&m.set);
    client_destroy(&m.client);
    return store_result(ops, err, why);
}
