// kubelet_pages - the kubelet's own HTTP pages: metrics, statistics, pods, configuration.
//
// A node opens no port. The API server's proxy (nodes/NAME/proxy) passes the bytes of an HTTP/1.1
// request and of its answer through a stream, as it does for programs in pods.
//
//     request ─► page that is known at once ──────────────────────────────────────────► answer
//            └─► ListPodSandbox ─► ListContainers ─► HostCount (cgroups) ─► node_pages.c ─┘
#include "actors/kubelet/agent/kubelet_stream.h"
#include "actors/kubelet/plan/pod_config.h"
#include "actors/kubelet/stats/node_pages.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/json_writer.h"
#include "troupe/netpol.pb-c.h"

enum { REQUEST_MAX_BYTES = 64 << 10, PIECE_BYTES = 32 << 10, INPUT_WINDOW = 16 };

#define TEXT       "text/plain; charset=utf-8"
#define JSON       "application/json"
#define PROMETHEUS "text/plain; version=0.0.4; charset=utf-8"

typedef struct {
    const char *path, *content_type;
    void (*write)(actor_t *me, text_t *out);                 // known at once; or
    void (*count)(const node_counts_t *counts, text_t *out); // after counting
} page_def_t;

struct node_page {
    arena_t arena; // of `parts` and of what they refer to
    const page_def_t *def;
    bool has_no_body; // HEAD
    const Cri__ListPodSandboxResponse *sandboxes;
    VEC(node_part_t) parts;
    text_t answer;
    size_t sent;
};

// ---- pages that are known at once -----------------------------------------------------------------
static void write_health(actor_t *me, text_t *out) { text_add(out, "ok"); }

static const record_t *record_of(const entry_t *e) {
    return e->record && !e->is_static ? e->record : e->own;
}

static void write_pods(actor_t *me, text_t *out) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0, written = 0;
    json_addf(out, "{'kind':'PodList','apiVersion':'v1','metadata':{},'items':[");
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const record_t *record = record_of(e);
        if (!record) continue;
        if (written++) text_addc(out, ',');
        json_write_msg(record->object, out);
    }
    text_add(out, "]}\n");
}

static void add_setting(text_t *out, const char *name, const char *value) {
    json_addf(out, ",'%s':'%s'", name, value);
}

// Under the names of Kubernetes' KubeletConfiguration.
static void write_config(actor_t *me, text_t *out) {
    const kubelet_args_t *a = &((kubelet_t *)actor_state(me))->args;
    json_addf(out, "{'kubeletconfig':{'kind':'KubeletConfiguration','apiVersion':"
                   "'kubelet.config.k8s.io/v1beta1'");
    add_setting(out, "clusterDomain", or_empty(a->cluster_domain));
    add_setting(out, "podLogsDir", or_empty(a->pod_log_dir));
    add_setting(out, "staticPodPath", or_empty(a->manifest_dir));
    json_addf(out, ",'maxPods':%lld,'containerLogMaxSize':'%lld','containerLogMaxFiles':%lld",
              (long long)a->pods_max, (long long)a->log_max_bytes, (long long)a->log_files_max);
    json_addf(out, ",'nodeStatusReportFrequency':'%llds','clusterDNS':[",
              (long long)a->status_interval_ms / 1000);
    for (size_t i = 0; i < a->cluster_dns.len; i++) json_addf(out, ",'%s'", a->cluster_dns.at[i]);
    text_add(out, "]}}\n");
}

static void write_metrics(actor_t *me, text_t *out) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0, pods = 0, containers = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const record_t *record = record_of(e);
        const Core__PodStatus *s = record ? RECORD_AS(Core__Pod, record)->status : NULL;
        size_t running = 0;
        for (size_t i = 0; s && i < s->n_containerstatuses; i++)
            running += s->containerstatuses[i]->state && s->containerstatuses[i]->state->running;
        containers += running;
        pods += running > 0;
    }
    text_addf(out,
              "# HELP kubelet_node_name The name of the node is in the label.\n"
              "# TYPE kubelet_node_name gauge\nkubelet_node_name{node=\"%s\"} 1\n"
              "# HELP kubelet_running_pods Pods with a running container\n"
              "# TYPE kubelet_running_pods gauge\nkubelet_running_pods %zu\n"
              "# HELP kubelet_running_containers Running containers\n"
              "# TYPE kubelet_running_containers gauge\n"
              "kubelet_running_containers{container_state=\"running\"} %zu\n",
              actor_name(me), pods, containers);
}

static const page_def_t pages[] = {
    {"/healthz", TEXT, write_health, NULL},
    {"/pods", JSON, write_pods, NULL},
    {"/configz", JSON, write_config, NULL},
    {"/metrics", PROMETHEUS, write_metrics, NULL},
    {"/metrics/cadvisor", PROMETHEUS, NULL, page_cadvisor},
    {"/metrics/resource", PROMETHEUS, NULL, page_resource},
    {"/runningpods", JSON, NULL, page_running_pods},
    {"/stats/summary", JSON, NULL, page_summary},
    {POLICY_REFUSED_PAGE, TEXT, NULL, NULL}, // from policy/NODE
};

// ---- the answer -----------------------------------------------------------------------------------
static void pump(actor_t *me, stream_t *s) {
    struct node_page *p = s->page;
    while (p->sent < p->answer.len && actor_stream_credit(me, s->handle) > 0) {
        size_t left = p->answer.len - p->sent, len = left < PIECE_BYTES ? left : PIECE_BYTES;
        stream_say(me, s, API__EXEC_OUTPUT__CHANNEL__STDOUT, p->answer.at + p->sent, len, 0, "");
        p->sent += len;
    }
    if (p->answer.len && p->sent == p->answer.len) stream_end(me, s, ERR_OK, NULL);
}

static void answer(actor_t *me, stream_t *s, const char *status, const char *type,
                   const text_t *body) {
    struct node_page *p = s->page;
    text_addf(&p->answer,
              "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\nConnection: "
              "close\r\n\r\n",
              status, type, body->len);
    if (!p->has_no_body) text_addn(&p->answer, text_str(body), body->len);
    pump(me, s);
}

static void answer_error(actor_t *me, stream_t *s, const char *status, const char *why) {
    text_t body = {.arena = actor_arena(me)};
    text_addf(&body, "%s\n", why);
    answer(me, s, status, TEXT, &body);
}

// ---- counting -------------------------------------------------------------------------------------
static const Core__Pod *pod_of(const kubelet_t *self, const char *uid) {
    const entry_t *e = map_get(&self->by_uid, uid);
    const record_t *record = e ? record_of(e) : NULL;
    return record ? RECORD_AS(Core__Pod, record) : NULL;
}

// The runtime names images by their digest.
static const char *image_of(const Core__PodSpec *spec, const char *container) {
    for (size_t i = 0; i < spec->n_containers; i++)
        if (streq(or_empty(spec->containers[i]->name), container))
            return or_empty(spec->containers[i]->image);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (streq(or_empty(spec->initcontainers[i]->name), container))
            return or_empty(spec->initcontainers[i]->image);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++) {
        const Core__Container *c = ephemeral_as_container(spec->ephemeralcontainers[i]);
        if (streq(or_empty(c->name), container)) return or_empty(c->image);
    }
    return "";
}

// The pod's own cgroup, that of its sandbox, and those of its containers.
static void add_pod_parts(const kubelet_t *self, struct node_page *p,
                          const Cri__PodSandbox *sandbox,
                          const Cri__ListContainersResponse *containers) {
    const Cri__PodSandboxMetadata *of = sandbox->metadata;
    const Core__Pod *pod = of ? pod_of(self, of->uid) : NULL;
    if (!pod || !pod->spec || sandbox->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY) return;
    const pod_scene_t scene = {.args = &self->args, .pod = pod};
    enum { NS_PER_MS = 1000 * 1000 };
    node_part_t part = {.kind = PART_POD,
                        .cgroup = pod_cgroup(&scene, &p->arena),
                        .id = "",
                        .image = "",
                        .container = "",
                        .ns = arena_strdup(&p->arena, of->namespace_),
                        .pod = arena_strdup(&p->arena, of->name),
                        .uid = arena_strdup(&p->arena, of->uid),
                        .started_ms = sandbox->created_at / NS_PER_MS};
    const char *parent = part.cgroup;
    vec_push(&p->parts, part);
    part.kind = PART_SANDBOX;
    part.id = arena_strdup(&p->arena, sandbox->id);
    part.image = or_empty(self->args.sandbox_image);
    part.cgroup = arena_printf(&p->arena, "%s/%s", parent, part.id);
    vec_push(&p->parts, part);
    for (size_t i = 0; i < containers->n_containers; i++) {
        const Cri__Container *c = containers->containers[i];
        if (!streq(c->pod_sandbox_id, sandbox->id) || !c->metadata ||
            c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING)
            continue;
        part.kind = PART_CONTAINER;
        part.id = arena_strdup(&p->arena, c->id);
        part.image = arena_strdup(&p->arena, image_of(pod->spec, c->metadata->name));
        part.container = arena_strdup(&p->arena, c->metadata->name);
        part.cgroup = arena_printf(&p->arena, "%s/%s", parent, part.id);
        part.started_ms = c->created_at / NS_PER_MS;
        vec_push(&p->parts, part);
    }
}

static void count(actor_t *me, stream_t *s, const Cri__ListContainersResponse *containers) {
    const kubelet_t *self = actor_state(me);
    struct node_page *p = s->page;
    arena_t *arena = actor_arena(me);
    vec_push(&p->parts, ((node_part_t){.kind = PART_MACHINE,
                                       .cgroup = "/",
                                       .id = "",
                                       .image = "",
                                       .container = "",
                                       .ns = "",
                                       .pod = "",
                                       .uid = ""}));
    for (size_t i = 0; i < p->sandboxes->n_items; i++)
        add_pod_parts(self, p, p->sandboxes->items[i], containers);
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                               .n_cgroups = p->parts.len,
                               .cgroups = ARENA_ARRAY(arena, Node__CgroupRef *, p->parts.len)};
    for (size_t i = 0; i < p->parts.len; i++) {
        node_part_kind_t kind = p->parts.at[i].kind;
        request.cgroups[i] = MSG_NEW(arena, Node__CgroupRef, node__cgroup_ref__descriptor);
        request.cgroups[i]->path = p->parts.at[i].cgroup;
        request.cgroups[i]->has_network = kind == PART_MACHINE || kind == PART_SANDBOX;
    }
    const char *host = self->args.simulated ? "runtime" : "host";
    actor_ask(me, arena_printf(arena, "%s/%s", host, actor_name(me)), &request.base,
              KUBELET_LOOK_TIMEOUT_MS, stream_tag(s, STEP_COUNT));
}

static void counted(actor_t *me, stream_t *s, const Node__HostCountReply *reply) {
    const kubelet_t *self = actor_state(me);
    struct node_page *p = s->page;
    for (size_t i = 0; i < p->parts.len && i < reply->n_cgroups; i++)
        if (reply->cgroups[i]->is_found) p->parts.at[i].use = reply->cgroups[i];
    const node_counts_t counts = {.node = actor_name(me),
                                  .facts = &self->facts,
                                  .now_ms = actor_wall_ms(me),
                                  .disk_used = reply->disk_used,
                                  .disk_bytes = reply->disk_bytes,
                                  .inodes_free = reply->inodes_free,
                                  .inodes = reply->inodes,
                                  .parts = p->parts.at,
                                  .parts_len = p->parts.len};
    text_t body = TEXT_HEAP;
    p->def->count(&counts, &body);
    answer(me, s, "200 OK", p->def->content_type, &body);
    text_done(&body);
}

// ---- the request ----------------------------------------------------------------------------------
static void ask_sandboxes(actor_t *me, stream_t *s) {
    Cri__ListPodSandboxRequest request = {.base.descriptor =
                                              &cri__list_pod_sandbox_request__descriptor};
    stream_ask(me, s, STEP_SANDBOXES, &request.base, KUBELET_LOOK_TIMEOUT_MS);
}

static void ask_refused(actor_t *me, stream_t *s) {
    arena_t *arena = actor_arena(me);
    const char *policy = arena_printf(arena, "policy/%s", actor_name(me));
    if (!actor_is_known(me, policy)) return answer(me, s, "200 OK", TEXT, &TEXT_HEAP);
    actor_ask(me, policy, msg_new(arena, &netpol__list_refused__descriptor),
              KUBELET_LOOK_TIMEOUT_MS, stream_tag(s, STEP_POLL));
}

static void begin(actor_t *me, stream_t *s, const char *method, char *path) {
    struct node_page *p = s->page;
    path[strcspn(path, "?")] = 0;
    size_t len = strlen(path);
    if (len > 1 && path[len - 1] == '/') path[len - 1] = 0;
    p->has_no_body = streq(method, "HEAD");
    for (size_t i = 0; i < LENGTH_OF(pages); i++)
        if (streq(pages[i].path, path)) p->def = &pages[i];
    if (!p->def) {
        answer_error(me, s, "404 Not Found", "404 page not found");
    } else if (!p->has_no_body && !streq(method, "GET")) {
        answer_error(me, s, "405 Method Not Allowed", "405 method not allowed; use GET");
    } else if (p->def->write) {
        text_t body = TEXT_HEAP;
        p->def->write(me, &body);
        answer(me, s, "200 OK", p->def->content_type, &body);
        text_done(&body);
    } else if (!p->def->count) {
        ask_refused(me, s);
    } else {
        ask_sandboxes(me, s);
    }
}

// Only the first line matters; a body is passed over.
static void page_input(actor_t *me, stream_t *s) {
    char method[16], path[1024];
    struct node_page *p = s->page;
    bool is_begun = p->def || p->answer.len;
    if (is_begun || !strstr(text_str(&s->rest), "\r\n\r\n")) {
        if (is_begun) text_reset(&s->rest);
        if (!is_begun && (s->in_ended || s->rest.len > REQUEST_MAX_BYTES))
            stream_end(me, s, ERR_BAD_REQUEST, "the request is not complete");
        return;
    }
    if (sscanf(text_str(&s->rest), "%15s %1023s", method, path) == 2)
        begin(me, s, method, path);
    else
        answer_error(me, s, "400 Bad Request", "400 bad request");
}

static void page_heard(actor_t *me, stream_t *s, stream_step_t step, const void *body) {
    struct node_page *p = s->page;
    if (step == STEP_SANDBOXES) {
        p->sandboxes = msg_dup(&p->arena, body);
        Cri__ListContainersRequest request = {.base.descriptor =
                                                  &cri__list_containers_request__descriptor};
        stream_ask(me, s, STEP_CONTAINERS, &request.base, KUBELET_LOOK_TIMEOUT_MS);
    } else if (step == STEP_CONTAINERS) {
        count(me, s, body);
    } else if (step == STEP_COUNT) {
        counted(me, s, body);
    } else if (step == STEP_POLL) {
        text_t page = {.arena = actor_arena(me)};
        text_add(&page, ((const Netpol__Refused *)body)->page);
        answer(me, s, "200 OK", TEXT, &page);
    }
}

static void page_failed(actor_t *me, stream_t *s, stream_step_t step, err_t err, const char *why) {
    answer_error(me, s, "503 Service Unavailable",
                 arena_printf(actor_arena(me), "%s: %s",
                              step == STEP_POLL ? "refused flows cannot be listed"
                                                : "the node's containers cannot be measured",
                              why));
}

static void page_done(actor_t *me, stream_t *s) {
    struct node_page *p = x_steal(&s->page);
    vec_done(&p->parts);
    text_done(&p->answer);
    arena_done(&p->arena);
    free(p);
}

static const stream_kind_t stream_page = {
    .name = "page",
    .heard = page_heard,
    .failed = page_failed,
    .input = page_input,
    .credit = pump,
    .done = page_done,
};

void kubelet_open_page(actor_t *me, const message_t *msg) {
    stream_t *s = stream_add(me, msg, INPUT_WINDOW);
    if (!s) return;
    s->kind = &stream_page;
    s->page = NEW(struct node_page);
    s->page->answer = TEXT_HEAP;
}
