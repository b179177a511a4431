#include "actors/kubelet/cri/shim_groups.h"

enum { START_MAX_MS = 5000 };

typedef struct {
    size_t pods, starts;
    bool has_replica, may_hang;
} shim_load_t;

static shim_load_t load_of(const shim_groups_t *groups, const char *group,
                           const shim_request_t *request) {
    shim_load_t load = {0};
    for (const shim_member_t *m = groups->at; m && m < groups->at + groups->len; m++) {
        if (!streq(m->group, group)) continue;
        load.pods++;
        load.starts += !m->id;
        load.has_replica |= streq(m->workload, request->workload);
        load.may_hang |= !m->id && request->now_ms - m->began_ms > START_MAX_MS;
    }
    return load;
}

// A shim creates one container at a time. Otherwise the fullest wins, so that others can end.
static bool is_better(shim_load_t a, shim_load_t b) {
    return a.starts != b.starts ? a.starts < b.starts : a.pods > b.pods;
}

const char *shim_groups_choose(const shim_groups_t *groups, const shim_request_t *request) {
    const char *best = NULL;
    shim_load_t best_load = {0};
    for (size_t i = 0; i < groups->len; i++) {
        const shim_member_t *m = &groups->at[i];
        if (!m->id || !streq(m->namespace_name, request->namespace_name) ||
            !has_prefix(m->group, request->prefix))
            continue;
        const shim_load_t load = load_of(groups, m->group, request);
        if (load.may_hang || load.has_replica || load.pods >= request->pods_max) continue;
        if (best && !is_better(load, best_load)) continue;
        best = m->group;
        best_load = load;
    }
    return best;
}

void shim_groups_add(shim_groups_t *groups, const char *group, const shim_request_t *request,
                     const char *id, uint64_t call) {
    if (id && shim_groups_find(groups, id)) return;
    const shim_member_t member = {.group = str_dup(group),
                                  .namespace_name = str_dup(request->namespace_name),
                                  .workload = str_dup(request->workload),
                                  .id = id ? str_dup(id) : NULL,
                                  .call = call,
                                  .began_ms = request->now_ms};
    vec_push(groups, member);
}

static void remove_at(shim_groups_t *groups, size_t at) {
    free(groups->at[at].group);
    free(groups->at[at].namespace_name);
    free(groups->at[at].workload);
    free(groups->at[at].id);
    vec_swap_remove(groups, at);
}

void shim_groups_end_start(shim_groups_t *groups, uint64_t call, const char *id) {
    for (size_t i = 0; i < groups->len; i++) {
        if (groups->at[i].id || groups->at[i].call != call) continue;
        if (!id || shim_groups_find(groups, id)) return remove_at(groups, i);
        groups->at[i].id = str_dup(id);
        return;
    }
}

void shim_groups_remove(shim_groups_t *groups, const char *id) {
    for (size_t i = groups->len; i-- > 0;)
        if (groups->at[i].id && (!id || streq(groups->at[i].id, id))) remove_at(groups, i);
}

const char *shim_groups_find(const shim_groups_t *groups, const char *id) {
    for (size_t i = 0; i < groups->len; i++)
        if (groups->at[i].id && streq(groups->at[i].id, id)) return groups->at[i].group;
    return NULL;
}

bool shim_groups_has_start(const shim_groups_t *groups) {
    for (size_t i = 0; i < groups->len; i++)
        if (!groups->at[i].id) return true;
    return false;
}

void shim_groups_done(shim_groups_t *groups) {
    while (groups->len) remove_at(groups, groups->len - 1);
    vec_done(groups);
}
