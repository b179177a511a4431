// pages - has the table of the kubelet's pages, and passes replies on to the page that has asked.
#include "actors/kubelet/server/pages.h"
#include "runtime/api/helpers/network_policy.h"
#include "troupe/netpol.pb-c.h"

#define JSON       "application/json"
#define PROMETHEUS "text/plain; version=0.0.4; charset=utf-8"
enum { CHILDREN_MAX = 2, DISKS_WAIT_MS = 1000 };

typedef struct {
    imap_t open; // id of its tag -> kubelet_page_t; the transports own them
    uint64_t last_id;
    map_t rates;
    page_disks_t disks;
} kubelet_pages_t;

// ---- answers ------------------------------------------------------------------------------------
void page_answer(actor_t *me, kubelet_page_t *p, int code, const char *content_type,
                 const text_t *body) {
    const page_part_t part = {code, content_type, (int64_t)body->len,
                              .data = {(const uint8_t *)text_str(body), body->len},
                              .is_last = true};
    p->on_part(me, p->arg, &part);
}

void page_refuse(actor_t *me, kubelet_page_t *p, int code, const char *why) {
    text_t body = {.arena = actor_arena(me)};
    text_addf(&body, "%s\n", why);
    page_answer(me, p, code, PAGE_TEXT, &body);
}

static void write_now(actor_t *me, kubelet_page_t *p) {
    text_t body = TEXT_HEAP;
    p->def->write(me, &body);
    page_answer(me, p, 200, p->def->content_type, &body);
    text_done(&body);
}

static void write_health(actor_t *me, text_t *out) { text_add(out, "ok"); }

static void ask_refused_flows(actor_t *me, kubelet_page_t *p) {
    arena_t *arena = actor_arena(me);
    const char *policy = arena_printf(arena, "policy/%s", actor_name(me));
    if (!actor_is_known(me, policy)) return page_answer(me, p, 200, PAGE_TEXT, &TEXT_HEAP);
    actor_ask(me, policy, msg_new(arena, &netpol__list_refused__descriptor),
              KUBELET_LOOK_TIMEOUT_MS, p->tag);
}

static void begin_summary(actor_t *me, kubelet_page_t *p) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    p->awaits_disks = !p->awaits_disks && page_disks_renew(me, &k->disks);
    if (p->awaits_disks)
        actor_timer(me, p->tag, DISKS_WAIT_MS);
    else
        page_count_all(me, p);
}

static void on_disks(actor_t *me, const void *reply) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    if (page_disks_go_on(me, &k->disks, reply)) return;
    void *value;
    for (size_t at = 0; imap_next(&k->open, &at, NULL, &value);) {
        const kubelet_page_t *p = value;
        if (p->awaits_disks) actor_timer(me, p->tag, 0);
    }
}

// ---- the table ----------------------------------------------------------------------------------
// The subresources are those of Kubernetes' kubelet. A path that ends with a slash has pages below.
static const page_def_t pages[] = {
    {"/healthz", PAGE_TEXT, {"healthz", "proxy"}, write_now, write_health},
    {"/pods", JSON, {"pods", "proxy"}, write_now, page_write_pods},
    {"/runningpods", JSON, {"pods", "proxy"}, page_count_all, NULL, page_running_pods},
    {"/configz", JSON, {"configz", "proxy"}, write_now, page_write_config},
    {"/metrics", PROMETHEUS, {"metrics"}, page_count_claims, page_write_metrics, page_claims},
    {"/metrics/probes", PROMETHEUS, {"metrics"}, write_now, page_write_probes},
    {"/metrics/cadvisor", PROMETHEUS, {"metrics"}, page_count_all, NULL, page_cadvisor},
    {"/metrics/resource", PROMETHEUS, {"metrics"}, page_count_all, NULL, page_resource},
    {"/stats/summary", JSON, {"stats"}, begin_summary, NULL, page_summary},
    {"/logs/", PAGE_TEXT, {"log"}, page_read_log},
    {POLICY_REFUSED_PAGE, PAGE_TEXT, {"proxy"}, ask_refused_flows},
    {KUBELET_STATE_PAGE, PAGE_TEXT, {"proxy"}, page_read_state},
};

static const page_def_t *find_page(arena_t *arena, const char *path) {
    const char *with_slash = has_suffix(path, "/") ? path : arena_printf(arena, "%s/", path);
    for (size_t i = 0; i < LENGTH_OF(pages); i++) {
        const char *own = pages[i].path;
        if (has_prefix(with_slash, own) &&
            (has_suffix(own, "/") || streq(with_slash + strlen(own), "/")))
            return &pages[i];
    }
    return NULL;
}

const char *const *page_subresources(arena_t *arena, const char *path) {
    static const char *const others[] = {"proxy", NULL};
    const page_def_t *def = find_page(arena, path);
    return def ? def->subresources : others;
}

// ---- the life of a page -------------------------------------------------------------------------
kubelet_page_t *page_open(actor_t *me, const page_request_t *request, page_part_fn *on_part,
                          void *arg) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    kubelet_page_t *p = NEW(kubelet_page_t);
    imap_put(&k->open, ++k->last_id, p);
    p->tag = module_tag(MODULE_PAGES, k->last_id);
    p->request = (page_request_t){arena_strdup(&p->arena, request->method),
                                  arena_strdup(&p->arena, request->path), request->has_log_query};
    p->def = find_page(actor_arena(me), request->path);
    p->on_part = on_part;
    p->arg = arg;
    child_init(&p->child, p->tag);
    actor_timer(me, p->tag, 0);
    return p;
}

void page_ask_more(actor_t *me, kubelet_page_t *p) {
    if (!p->is_paused) return;
    p->is_paused = false;
    p->def->begin(me, p);
}

void page_close(actor_t *me, kubelet_page_t **page) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    kubelet_page_t *p = x_steal(page);
    if (!p) return;
    imap_remove(&k->open, tag_id(p->tag));
    actor_timer_cancel(me, p->tag);
    child_done(&p->child, me);
    vec_done(&p->parts);
    vec_done(&p->claims);
    arena_done(&p->arena);
    free(p);
}

static kubelet_page_t *page_of(actor_t *me, uint64_t id) {
    return imap_get(&((kubelet_pages_t *)module_state(me, MODULE_PAGES))->open, id);
}

static size_t count_children(const kubelet_pages_t *k) {
    size_t count = 0;
    void *p;
    for (size_t at = 0; imap_next(&k->open, &at, NULL, &p);)
        count += child_is_running(&((kubelet_page_t *)p)->child);
    return count;
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    void *value;
    for (size_t at = 0; imap_next(&k->open, &at, NULL, &value);) {
        kubelet_page_t *p = value;
        if (child_is_running(&p->child) && child_ready(&p->child, me, fd) == CHILD_DONE)
            return page_on_state(me, p);
    }
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_page_t *p = page_of(me, id);
    if (!p) return;
    if (child_is_running(&p->child)) { // its own children may keep its output open
        (void)child_timer(&p->child, me, p->tag);
        return page_on_state(me, p);
    }
    if (!p->def)
        page_refuse(me, p, 404, "404 page not found");
    else if (!streq(p->request.method, "GET") && !streq(p->request.method, "HEAD"))
        page_refuse(me, p, 405, "405 method not allowed; use GET");
    else if (p->def->begin == page_read_state &&
             count_children(module_state(me, MODULE_PAGES)) >= CHILDREN_MAX)
        page_refuse(me, p, 429, "other clients are reading the node's state; try again");
    else
        p->def->begin(me, p);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    kubelet_page_t *p = page_of(me, tag_id(msg->tag));
    if (msg->tag == PAGE_DISKS_TAG) on_disks(me, body);
    if (!p) return;
    if (type == &cri__list_pod_sandbox_response__descriptor) {
        page_on_sandboxes(me, p, body);
    } else if (type == &cri__list_containers_response__descriptor) {
        page_on_containers(me, p, body);
    } else if (type == &node__host_count_reply__descriptor) {
        page_on_counts(me, p, body, &k->rates, &k->disks.last.disks);
    } else if (type == &node__host_read_log_reply__descriptor) {
        page_on_log(me, p, body);
    } else if (type == &netpol__refused__descriptor) {
        text_t flows = {.arena = actor_arena(me)};
        text_add(&flows, ((const Netpol__Refused *)body)->page);
        page_answer(me, p, 200, PAGE_TEXT, &flows);
    }
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_page_t *p = page_of(me, tag_id(msg->tag));
    if (msg->tag == PAGE_DISKS_TAG) on_disks(me, NULL);
    if (!p) return;
    if (p->def->begin == page_read_log) return page_on_log_failure(me, p, failure);
    page_refuse(me, p, 503,
                arena_printf(actor_arena(me), "%s: %s",
                             p->def->count ? "the node's containers cannot be measured"
                                           : "refused flows cannot be listed",
                             failure->why));
}

// The transports come first in MODULES, and have closed their pages.
static void stop(actor_t *me) {
    kubelet_pages_t *k = module_state(me, MODULE_PAGES);
    imap_done(&k->open);
    page_rates_done(&k->rates);
    page_disks_done(&k->disks);
}

const module_t kubelet_pages_module = {.state_size = sizeof(kubelet_pages_t),
                                       .stop = stop,
                                       .on_timer = on_timer,
                                       .on_fd = on_fd,
                                       .on_other_reply = on_reply,
                                       .on_failure = on_failure};
