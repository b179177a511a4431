#include "store/aside.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include "store/offline.h"

void aside_op_move(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(free_charp) char *kept = NULL;
    err_t err =
        offline_rebuild(folder_link_follow(&arena, request->subject), arg, &kept, &reply->why);
    aside_keys_copy(request->subject, kept);
    reply->err = err ? err : why_set(&reply->why, ERR_OK, "%s", or_empty(kept));
}

err_t aside_move(const char *dir, const char *mark, why_t *why) {
    const keeper_reply_t reply = keeper_call(aside_op_move, (void *)mark, &(keeper_request_t){dir});
    return why_set(why, reply.err, "%s", reply.why.text);
}

void aside_op_find(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *kept = offline_damaged_since(&arena, folder_link_follow(&arena, request->subject),
                                             request->number);
    reply->err = why_set(&reply->why, kept ? ERR_OK : ERR_NOT_FOUND, "%s", or_empty(kept));
}

const char *aside_find(arena_t *arena, const char *dir, int64_t since_wall_ms) {
    const keeper_reply_t reply =
        keeper_call(aside_op_find, NULL, &(keeper_request_t){dir, .number = since_wall_ms});
    return reply.err ? NULL : arena_strdup(arena, reply.why.text);
}
