#include "actors/kubelet/cri/call_queue.h"
#include "runtime/base/text.h"

shares_rank_t call_queue_rank(const char *namespace_name) {
    if (!*namespace_name) return SHARES_ADMIN;
    return streq(namespace_name, "kube-system") ? SHARES_SYSTEM : SHARES_USER;
}

bool call_queue_add(call_queue_t *queue, void *call, const char *namespace_name) {
    if (shares_of(&queue->waiting_by_namespace, namespace_name) >= CALL_QUEUE_MAX) return false;
    shares_change(&queue->waiting_by_namespace, namespace_name, 0, 1);
    vec_push(&queue->waiting, ((waiting_call_t){.call = call, .namespace_name = namespace_name}));
    return true;
}

const waiting_call_t *call_queue_next(const call_queue_t *queue, const shares_t *all) {
    if (queue->used_places >= 2 * queue->places) return NULL;
    const waiting_call_t *next = NULL;
    size_t fewest = queue->used_places < queue->places ? SIZE_MAX : 1;
    for (size_t i = 0; i < queue->waiting.len && fewest; i++) {
        const char *name = queue->waiting.at[i].namespace_name;
        if (i && streq(name, queue->waiting.at[i - 1].namespace_name)) continue;
        size_t begun = shares_of(&queue->begun_by_namespace, name);
        if (begun >= fewest || !shares_has_room(all, name, call_queue_rank(name), 1)) continue;
        next = &queue->waiting.at[i];
        fewest = begun;
    }
    return next;
}

void call_queue_begin(call_queue_t *queue, const waiting_call_t *next, shares_t *all) {
    shares_change(&queue->waiting_by_namespace, next->namespace_name, 1, 0);
    shares_change(&queue->begun_by_namespace, next->namespace_name, 0, 1);
    shares_change(all, next->namespace_name, 0, 1);
    queue->used_places++;
    vec_remove(&queue->waiting, (size_t)(next - queue->waiting.at));
}

void call_queue_end(call_queue_t *queue, const char *namespace_name, shares_t *all) {
    shares_change(&queue->begun_by_namespace, namespace_name, 1, 0);
    shares_change(all, namespace_name, 1, 0);
}

void call_queue_done(call_queue_t *queue) {
    vec_done(&queue->waiting);
    shares_done(&queue->waiting_by_namespace);
    shares_done(&queue->begun_by_namespace);
}
