// kubelet_log_links - has host/NODE make a link to the log of each container (logs/log_links.h).
//
// The links follow from the runtime's list of containers: soon after a container is created, and
// at each later list. host/NODE removes a link when it removes the log.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/logs/log_links.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include <errno.h>
#include <unistd.h>

enum { SOON_MS = 500 };
enum { TAG_LIST, TAG_LINK };

typedef struct {
    int64_t delay_ms; // the last wait before listing containers; it doubles with each retry
    bool has_timer, has_warned;
    VEC(char *) watched; // owned paths: one for each running container, which leads to its log
} kubelet_log_links_t;

static void list_in(actor_t *me, int64_t delay_ms) {
    kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    if (delay_ms > KUBELET_RELIST_MS || (k->has_timer && k->delay_ms <= delay_ms)) return;
    k->has_timer = true;
    k->delay_ms = delay_ms;
    actor_timer(me, module_tag(MODULE_LINKS, TAG_LIST), delay_ms);
}

static void list_later(actor_t *me) {
    const kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    list_in(me, k->delay_ms ? 2 * k->delay_ms : SOON_MS);
}

void kubelet_link_logs_soon(actor_t *me) {
    if (!((const kubelet_t *)actor_state(me))->args.simulated) list_in(me, SOON_MS);
}

static Node__LogLink *link_of(actor_t *me, const Cri__Container *c) {
    const kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *ns = container_label(c, LABEL_POD_NAMESPACE),
               *pod = container_label(c, LABEL_POD_NAME);
    const char *dir = pod_log_dir(&self->args, ns, pod, container_label(c, LABEL_POD_UID), arena);
    Node__LogLink *link = MSG_NEW(arena, Node__LogLink, node__log_link__descriptor);
    link->name = log_links_name(arena, pod, ns, c->metadata->name, c->id);
    link->target =
        arena_printf(arena, "%s/%s/%u.log", dir, c->metadata->name, c->metadata->attempt);
    return link;
}

static void forget_watched(actor_t *me) {
    kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    for (size_t i = 0; i < k->watched.len; i++) free(k->watched.at[i]);
    vec_done(&k->watched);
}

// A link that cannot be made must not cause a list every ten seconds.
static void watch(actor_t *me, const Node__LogLink *link) {
    const kubelet_t *self = actor_state(me);
    kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    vec_push(&k->watched, k->has_warned ? str_dup(link->target)
                                        : str_printf("%s/%s", self->args.log_link_dir, link->name));
}

bool kubelet_has_lost_log(actor_t *me) {
    const kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    for (size_t i = 0; i < k->watched.len; i++)
        if (access(k->watched.at[i], F_OK) && errno == ENOENT) return true;
    return false;
}

// Where names are cut to the same text, the last link wins.
static int by_age(const void *a, const void *b) {
    int64_t x = (*(Cri__Container *const *)a)->created_at,
            y = (*(Cri__Container *const *)b)->created_at;
    return (x > y) - (x < y);
}

void kubelet_link_logs(actor_t *me, const Cri__ListContainersResponse *list) {
    const kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    if (self->args.simulated) return;
    size_t len = list->n_containers;
    const Cri__Container **sorted = ARENA_ARRAY(arena, const Cri__Container *, len + 1);
    for (size_t i = 0; i < len; i++) sorted[i] = list->containers[i];
    qsort(sorted, len, sizeof(Cri__Container *), by_age);
    Node__HostLinkLogs request = {.base.descriptor = &node__host_link_logs__descriptor,
                                  .links = ARENA_ARRAY(arena, Node__LogLink *, len + 1)};
    forget_watched(me);
    for (size_t i = 0; i < len; i++) {
        if (!sorted[i]->metadata || !*container_label(sorted[i], LABEL_POD_UID)) continue;
        if (sorted[i]->state == CRI__CONTAINER_STATE__CONTAINER_CREATED)
            list_later(me); // no log yet
        Node__LogLink *link = link_of(me, sorted[i]);
        request.links[request.n_links++] = link;
        if (sorted[i]->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING) watch(me, link);
    }
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS,
              module_tag(MODULE_LINKS, TAG_LINK));
}

static void on_list(actor_t *me, const message_t *msg, const void *body) {
    kubelet_link_logs(me, body);
}

static void on_linked(actor_t *me, const message_t *msg, const void *body) {
    ((kubelet_log_links_t *)module_state(me, MODULE_LINKS))->has_warned = false;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    kubelet_log_links_t *k = module_state(me, MODULE_LINKS);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    list_later(me);
    bool is_passing = failure->err == ERR_UNAVAILABLE || failure->err == ERR_TIMEOUT;
    if (tag_id(msg->tag) == TAG_LIST || is_passing || k->has_warned || !node) return;
    k->has_warned = true;
    recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_WARNING,
                   "FailedLogLink", "Log collectors miss containers: %s", failure->why);
}

static void on_timer(actor_t *me, uint64_t id) {
    ((kubelet_log_links_t *)module_state(me, MODULE_LINKS))->has_timer = false;
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
                        module_tag(MODULE_LINKS, TAG_LIST));
}

const module_t kubelet_log_links_module = {.state_size = sizeof(kubelet_log_links_t),
                                           .stop = forget_watched,
                                           .on_timer = on_timer,
                                           .replies = {{&cri__list_containers_response__descriptor,
                                                        on_list},
                                                       {&node__heard__descriptor, on_linked}},
                                           .on_failure = on_failure};
