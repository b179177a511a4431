// pages - the kubelet's HTTP pages: metrics, statistics, pods, configuration, the node's logs.
//
//     nodes/NAME/proxy ─┐                       ┌─► page_texts.c    known at once
//                       ├─► page_stream.c ─► pages.c ─► page_counts.c   cgroups and volumes
//     port/NODE ────────┘                       ├─► page_logs.c     files, in parts
//                                               └─► page_state.c    kernel, containerd and HAProxy
//
// All pages only read. Private to this folder.
#pragma once
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/stats/node_pages.h"
#include "runtime/actor/child.h"

#define PAGE_TEXT "text/plain; charset=utf-8"

// ---- for the stream -----------------------------------------------------------------------------
typedef struct {
    const char *method, *path; // the path is decoded
    bool has_log_query;        // it has the parameter "query"
} page_request_t;

// A part of an answer, *borrowed* for the call.
typedef struct {
    int code; // 0: not the first part
    const char *content_type;
    int64_t length; // of the whole body
    bytes_t data;
    bool is_last;
    bool is_broken; // the rest cannot be read; `is_last` is set, too
} page_part_t;
typedef void page_part_fn(actor_t *me, void *arg, const page_part_t *part);

typedef struct kubelet_page kubelet_page_t;
// Begins a page. `on_part` is called in a later round, and once more after each page_ask_more.
kubelet_page_t *page_open(actor_t *me, const page_request_t *request, page_part_fn *on_part,
                          void *arg);
void page_ask_more(actor_t *me, kubelet_page_t *page); // does nothing while a part is being read
void page_close(actor_t *me, kubelet_page_t **page);   // also from `on_part`
// Returns the subresources of nodes of which a client needs one. They end with NULL.
const char *const *page_subresources(arena_t *arena, const char *path);

// ---- for the files that make pages --------------------------------------------------------------
typedef struct {
    const char *path, *content_type;
    const char *subresources[3];
    void (*begin)(actor_t *me, kubelet_page_t *page);
    void (*write)(actor_t *me, text_t *out);                 // may be NULL, as may the next
    void (*count)(const node_counts_t *counts, text_t *out); // its text follows that of `write`
} page_def_t;

struct kubelet_page {
    uint64_t tag; // of its asks
    arena_t arena;
    page_request_t request;
    const page_def_t *def; // NULL: there is no such page
    page_part_fn *on_part;
    void *arg;
    // page_counts.c
    const Cri__ListPodSandboxResponse *sandboxes;
    VEC(node_part_t) parts;
    VEC(node_claim_t) claims;
    bool awaits_disks;
    // page_logs.c
    int64_t offset, size;
    uint64_t inode;
    bool is_paused; // until page_ask_more
    // page_state.c
    child_t child;
};

// Both may free the page.
void page_answer(actor_t *me, kubelet_page_t *page, int code, const char *content_type,
                 const text_t *body);
void page_refuse(actor_t *me, kubelet_page_t *page, int code, const char *why);
const record_t *page_record_of(const entry_t *e); // the pod as it runs; NULL: none

void page_write_pods(actor_t *me, text_t *out);
void page_write_config(actor_t *me, text_t *out);
void page_write_metrics(actor_t *me, text_t *out);
void page_write_probes(actor_t *me, text_t *out);

#define PAGE_DISKS_TAG module_tag(MODULE_PAGES, 0) // no page has this id
typedef struct {
    arena_t arena;
    node_disks_t disks;
    VEC(node_disk_item_t) items; // the layers come first
    size_t layers_len;
    const char *image_folder; // NULL: not known
} page_figures_t;
typedef struct {
    enum { DISKS_IDLE, DISKS_IMAGES, DISKS_LAYERS, DISKS_FILE_SYSTEMS, DISKS_FOLDERS } step;
    page_figures_t last, next;
    int64_t due_ms; // `last` is fresh until then
} page_disks_t;
// Both return true while a measurement runs. `reply` NULL: the step has failed.
bool page_disks_renew(actor_t *me, page_disks_t *disks);
bool page_disks_go_on(actor_t *me, page_disks_t *disks, const void *reply);
void page_disks_done(page_disks_t *disks);

void page_count_all(actor_t *me, kubelet_page_t *page);
void page_count_claims(actor_t *me, kubelet_page_t *page); // needs no container runtime
void page_on_sandboxes(actor_t *me, kubelet_page_t *page, const Cri__ListPodSandboxResponse *list);
void page_on_containers(actor_t *me, kubelet_page_t *page, const Cri__ListContainersResponse *list);
// `rates` keeps the last processor time of each cgroup; free it with page_rates_done.
void page_on_counts(actor_t *me, kubelet_page_t *page, const Node__HostCountReply *reply,
                    map_t *rates, const node_disks_t *disks);
void page_rates_done(map_t *rates);

void page_read_log(actor_t *me, kubelet_page_t *page);
void page_on_log(actor_t *me, kubelet_page_t *page, const Node__HostReadLogReply *reply);
void page_on_log_failure(actor_t *me, kubelet_page_t *page, const module_failure_t *failure);

void page_read_state(actor_t *me, kubelet_page_t *page);
void page_on_state(actor_t *me, kubelet_page_t *page); // its child has ended
