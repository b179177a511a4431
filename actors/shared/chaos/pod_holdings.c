#include "actors/shared/chaos/pod_holdings.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"
#include "runtime/format/number.h"

enum { ADDRESSES_PER_POD = 2 };

static const char *hash_uid(arena_t *arena, const Core__Pod *pod) {
    const char *uid = or_empty(pod->metadata->uid);
    return arena_printf(arena, "%08x", (uint32_t)hash_fnv64a(uid, strlen(uid)));
}

static void add_line(text_t *lines, const Core__Pod *pod, const char *what) {
    text_addf(lines, "%s/%s %s %s %s\n", pod->metadata->namespace_, pod->metadata->name,
              hash_uid(lines->arena, pod), or_empty(pod->metadata->resourceversion), what);
}

static size_t count_addresses(const Core__Pod *pod) {
    return pod->status->n_podips < ADDRESSES_PER_POD ? pod->status->n_podips : ADDRESSES_PER_POD;
}

static bool is_running(const Core__ContainerStatus *c) {
    return c->state && c->state->running && !is_empty(c->containerid);
}

void pod_holdings_add(arena_t *arena, const Core__Pod *pod, const Core__Pod *const *peers,
                      size_t peers_len, Api__PodFault *fault) {
    const Core__PodStatus *status = pod->status;
    text_t lines = {.arena = arena};
    fault->peers = ARENA_ARRAY(arena, const char *, peers_len *ADDRESSES_PER_POD + 1);
    for (size_t i = 0; i < peers_len; i++)
        for (size_t k = 0; k < count_addresses(peers[i]); k++)
            fault->peers[fault->n_peers++] = or_empty(peers[i]->status->podips[k]->ip);
    for (size_t i = 0; i <= peers_len; i++) {
        const Core__Pod *holder = i ? peers[i - 1] : pod;
        for (size_t k = 0; k < count_addresses(holder); k++)
            add_line(&lines, holder, or_empty(holder->status->podips[k]->ip));
    }
    for (size_t i = 0; streq(fault->action, "pause") && i < status->n_containerstatuses; i++)
        if (is_running(status->containerstatuses[i]))
            add_line(&lines, pod, status->containerstatuses[i]->containerid);
    fault->holdings = text_str(&lines);
}

// ---- losses -------------------------------------------------------------------------------------

// A pod that has ended keeps its address in its status, but not on its node.
static bool has_ended(const Core__Pod *pod) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "Failed";
    return streq(phase, "Succeeded") || streq(phase, "Failed");
}

static bool has_address(const Core__Pod *pod, const char *address) {
    for (size_t i = 0; i < pod->status->n_podips; i++)
        if (streq(or_empty(pod->status->podips[i]->ip), address)) return true;
    return false;
}

// The container may have a successor already.
static const Core__ContainerStatus *find_container(const Core__Pod *pod, const char *id) {
    for (size_t i = 0; i < pod->status->n_containerstatuses; i++) {
        const Core__ContainerStatus *c = pod->status->containerstatuses[i];
        const Core__ContainerStateTerminated *last = c->laststate ? c->laststate->terminated : NULL;
        if (streq(or_empty(c->containerid), id) || (last && streq(or_empty(last->containerid), id)))
            return c;
    }
    return NULL;
}

static bool has_probe(const Core__Pod *pod, const char *container) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_containers; i++) {
        const Core__Container *c = pod->spec->containers[i];
        if (streq(or_empty(c->name), container)) return c->livenessprobe || c->startupprobe;
    }
    return false;
}

static holding_loss_t check_container(arena_t *arena, const Core__Pod *pod, const char *id) {
    const Core__ContainerStatus *c = find_container(pod, id);
    if (c && is_running(c) && streq(c->containerid, id)) return (holding_loss_t){0};
    const char *name = c ? or_empty(c->name) : id;
    if (!pod->metadata->deletiontimestamp && has_probe(pod, name))
        return (holding_loss_t){
            .why =
                arena_printf(arena,
                             "container %s was restarted, as its liveness or startup probe demands",
                             name),
            .is_by_probe = true};
    return (holding_loss_t){.why = arena_printf(arena, "container %s has ended", name)};
}

static holding_loss_t check_line(arena_t *arena, char *line, const holding_pods_t *pods) {
    const char *key = strsep(&line, " "), *uid = strsep(&line, " "), *number = strsep(&line, " ");
    int64_t revision;
    if (!line || !number_parse(number, 0, INT64_MAX, &revision) || revision > pods->revision)
        return (holding_loss_t){0};
    const Core__Pod *pod = pods->find(pods->arg, key);
    if (!pod || !streq(hash_uid(arena, pod), uid) || has_ended(pod))
        return (holding_loss_t){.why = arena_printf(arena, "the pod %s has ended", key)};
    if (strstr(line, "://")) return check_container(arena, pod, line);
    if (has_address(pod, line)) return (holding_loss_t){0};
    return (holding_loss_t){
        .why = arena_printf(arena, "the pod %s has lost its address %s", key, line)};
}

bool pod_holdings_find_loss(arena_t *arena, const char *holdings, const holding_pods_t *pods,
                            holding_loss_t *ret_loss) {
    *ret_loss = (holding_loss_t){0};
    for (char *rest = arena_strdup(arena, holdings);
         rest && (!ret_loss->why || ret_loss->is_by_probe);) {
        const holding_loss_t loss = check_line(arena, strsep(&rest, "\n"), pods);
        if (loss.why) *ret_loss = loss;
    }
    return ret_loss->why;
}
