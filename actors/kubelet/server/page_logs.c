// page_logs - serves /logs/, the files in the node's log folder. host/NODE reads them, one part at
// a time as the client takes them. A file is sent as long as it was at the first part.
#include "actors/kubelet/server/pages.h"
#include "actors/shared/network/network_follow.h"
#include "runtime/format/percent.h"

static const char *path_of(const kubelet_page_t *p) { return p->request.path + strlen("/logs"); }

// In an upgraded cluster the right nodes/proxy opens no files until the administrator says so.
static bool serves_logs(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const informer_t *settings = kubelet_network_settings(me);
    return settings && network_follow_settings(settings).has_kubelet_port &&
           !streq(self->args.node_log_dir, "none");
}

void page_read_log(actor_t *me, kubelet_page_t *p) {
    const kubelet_t *self = actor_state(me);
    if (!serves_logs(me))
        return page_on_log_failure(
            me, p,
            &(module_failure_t){ERR_NOT_FOUND,
                                "404 page not found: kubeletPort is off, or nodeLogDir is none"});
    if (p->request.has_log_query)
        return page_refuse(me, p, 400, "the parameter query is not supported; name a file instead");
    Node__HostReadLog request = {.base.descriptor = &node__host_read_log__descriptor,
                                 .path = path_of(p),
                                 .offset = p->offset};
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, p->tag);
}

// Any program may have chosen the names, so they are percent-coded also where they are shown.
static void answer_folder(actor_t *me, kubelet_page_t *p, const Node__HostReadLogReply *reply) {
    const char *last = strrchr(p->request.path, '/') + 1; // "" behind a slash
    text_t body = {.arena = actor_arena(me)};
    text_add(&body, "<!doctype html>\n<pre>\n");
    for (size_t i = 0; i < reply->n_names; i++) {
        text_t name = {.arena = actor_arena(me)};
        percent_encode(&name, reply->names[i], strlen(reply->names[i]), "-._/");
        text_add(&body, "<a href=\"");
        percent_encode(&body, last, strlen(last), "-._");
        text_addf(&body, "%s%s\">%s</a>\n", *last ? "/" : "", text_str(&name), text_str(&name));
    }
    text_add(&body, "</pre>\n");
    page_answer(me, p, 200, "text/html; charset=utf-8", &body);
}

static void break_off(actor_t *me, kubelet_page_t *p) {
    p->on_part(me, p->arg, &(page_part_t){.is_last = true, .is_broken = true});
}

void page_on_log(actor_t *me, kubelet_page_t *p, const Node__HostReadLogReply *reply) {
    page_part_t part = {.data = {reply->data.data, reply->data.len}};
    if (!p->offset && reply->is_folder) return answer_folder(me, p, reply);
    if (!p->offset) {
        p->inode = reply->inode;
        p->size = part.data.len ? reply->size : 0;
        part = (page_part_t){200, PAGE_TEXT, p->size, part.data};
    } else if (reply->inode != p->inode || !part.data.len) {
        return break_off(me, p); // it was rotated
    }
    if ((int64_t)part.data.len > p->size - p->offset) part.data.len = (size_t)(p->size - p->offset);
    p->offset += (int64_t)part.data.len;
    part.is_last = p->offset == p->size || streq(p->request.method, "HEAD");
    p->is_paused = !part.is_last;
    p->on_part(me, p->arg, &part);
}

void page_on_log_failure(actor_t *me, kubelet_page_t *p, const module_failure_t *failure) {
    if (p->offset) return break_off(me, p);
    int code = failure->err == ERR_NOT_FOUND ? 404 : failure->err == ERR_FORBIDDEN ? 403 : 503;
    page_refuse(me, p, code, failure->why);
}
