#include "actors/machine/admin/rebuild_wait.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "troupe/store.pb-c.h"

enum {
    POLL_MS = 250,
    RUNS_MS = 10 * 1000, // a member that exits at every start is tried again within this
    CATCH_UP_MS = 30 * 60 * 1000,
};

// Shows the progress. Returns true if the member has all data, and votes.
static bool is_back(client_t *client, const char *member) {
    Store__StatusRequest request = {.base.descriptor = &store__status_request__descriptor};
    arena_t arena = {0};
    Store__StatusReply *s = NULL;
    err_t err = store_ask(client, &arena, arena_printf(&arena, "store/%s", member), &request.base,
                          &store__status_reply__descriptor, (void **)&s, NULL);
    bool back = err == ERR_OK && (streq(s->role, "voter") || streq(s->role, "witness"));
    if (err == ERR_OK && s->applied_index)
        store_progress.tell(NULL, "catching up, entry", s->applied_index, s->commit_index);
    else
        store_progress.tell(NULL, "waiting to be taken in, and for a snapshot", 0, 0);
    arena_done(&arena);
    return back;
}

err_t rebuild_wait(const store_ops_t *o, why_t *why) {
    const char *member = o->vars.node;
    CLEANUP(free_charp) char *address = str_printf("store/%s", member);
    client_t *client = NULL;
    int64_t start_ms = clock_monotonic_ms();
    err_t err = store_connect_to(o, address, &client, why);
    while (err && wait_until(start_ms + RUNS_MS, POLL_MS)) // it may be in back-off
        err = store_connect_to(o, address, &client, why);
    if (err != ERR_OK) {
        printf("%s does not run here. Start it: it gets everything by itself.\n", member);
        return ERR_OK;
    }
    bool back = is_back(client, member);
    while (!back && wait_until(start_ms + CATCH_UP_MS, POLL_MS)) back = is_back(client, member);
    store_progress_end();
    client_destroy(&client);
    if (!back)
        return why_set(why, ERR_TIMEOUT,
                       "%s is not back yet; it goes on by itself. Have the others a leader?",
                       member);
    printf("%s has everything and votes\n", member);
    return ERR_OK;
}
