#include "cli/troupe/location/location_turn.h"
#include "cli/troupe/admin/store_ops.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/base/clock.h"
#include "runtime/client/backup_lease.h"
#include "runtime/linux/spawn.h"
#include "runtime/retry/wait.h"
#include <errno.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { POLL_MS = 1000, RENEW_MS = 5 * 1000, EXPIRY_MS = 30 * 1000 };

typedef struct {
    const char *holder, *version;
} turn_lease_t;

static err_t read_lease(client_t *client, arena_t *arena, turn_lease_t *ret, why_t *why) {
    void *found;
    err_t err = admin_get(client, arena, &lease_kind, BACKUP_LEASE_NAMESPACE, BACKUP_LEASE_NAME,
                          &found, why);
    if (err) return err;
    const Coordination__Lease *lease = found;
    *ret = (turn_lease_t){.holder = or_empty(lease->spec ? lease->spec->holderidentity : NULL),
                          .version = lease->metadata->resourceversion};
    return ERR_OK;
}

// ERR_CONFLICT: it has changed since `seen`. The annotation makes each write a change.
static err_t write_lease(client_t *client, arena_t *arena, turn_lease_t seen, const char *holder,
                         why_t *why) {
    return admin_patch_in(
        client, arena, &lease_kind, BACKUP_LEASE_NAMESPACE, BACKUP_LEASE_NAME,
        json_printf(arena,
                    "{'metadata':{'resourceVersion':'%s','annotations':"
                    "{'troupe.io/previous':'%s'}},'spec':{'holderIdentity':'%s'}}",
                    seen.version, seen.version, holder),
        why);
}

// Does nothing if another master has the Lease by now.
static void replace_own(const topology_vars_t *vars, const char *holder) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(client_destroy) client_t *client = NULL;
    turn_lease_t now;
    why_t ignored;
    if (!admin_connect(vars, 0, &client, &ignored) && !read_lease(client, &arena, &now, &ignored) &&
        streq(now.holder, vars->node))
        (void)write_lease(client, &arena, now, holder, &ignored);
}

static err_t acquire(const location_t *l, client_t *client, why_t *why) {
    CLEANUP(free_charp) char *version = NULL;
    int64_t changed_ms = 0;
    for (;; wait_for(POLL_MS)) {
        CLEANUP(arena_done) arena_t arena = {0};
        turn_lease_t now;
        err_t err = read_lease(client, &arena, &now, why);
        if (err == ERR_NOT_FOUND) {
            why_t refusal; // another master may create it at the same time
            const err_t refused =
                admin_apply(client, &arena,
                            "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: "
                            "{namespace: " BACKUP_LEASE_NAMESPACE ", name: " BACKUP_LEASE_NAME "}}",
                            &refusal);
            err = read_lease(client, &arena, &now, why);
            if (err && refused) return why_set(why, refused, "%s", refusal.text);
        }
        if (err) return err;
        bool is_taken = *now.holder && !streq(now.holder, l->vars->node);
        if (is_taken && !version && l->shows_progress) {
            printf("Waiting for the backup of %s.\n", now.holder);
            fflush(stdout);
        }
        if (!streq(now.version, or_empty(version))) changed_ms = clock_monotonic_ms();
        free(version);
        version = str_dup(now.version);
        if (is_taken && clock_monotonic_ms() < changed_ms + EXPIRY_MS) continue;
        err = write_lease(client, &arena, now, l->vars->node, why);
        if (err != ERR_CONFLICT) return err;
    }
}

static _Noreturn void renew(const topology_vars_t *vars, pid_t parent) {
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    while (getppid() == parent) {
        wait_for(RENEW_MS);
        replace_own(vars, vars->node);
    }
    _exit(0);
}

// Returns false if the store does not answer. A learner may be a master already.
static bool ask_is_only_master(const location_t *l) {
    const store_ops_t ops = {.vars = *l->vars};
    Store__MemberList list = PROTOBUF_C_MESSAGE_INIT(&store__member_list__descriptor);
    CLEANUP(client_destroy) client_t *client = NULL;
    void *reply;
    why_t ignored;
    if (store_connect(&ops, &client, &ignored) ||
        store_ask(client, l->arena, "store", &list.base, &store__member_reply__descriptor, &reply,
                  &ignored))
        return false;
    const Store__MemberReply *all = reply;
    for (size_t i = 0; i < all->n_members; i++)
        if (!streq(or_empty(all->members[i]->member), l->vars->node) &&
            !streq(or_empty(all->members[i]->role), "witness"))
            return false;
    return all->n_members > 0;
}

err_t location_turn_init(location_turn_t *turn, const location_t *l, why_t *why) {
    client_t *client = NULL;
    *turn = (location_turn_t){.location = l};
    err_t err = admin_connect(l->vars, 0, &client, why);
    if (!err) err = acquire(l, client, why);
    client_destroy(&client);
    if (err && ask_is_only_master(l)) {
        printf("This is the only master, so the backup goes on without the Lease: %s\n", why->text);
        (void)fflush(stdout);
        return ERR_OK;
    }
    if (err)
        return why_wrap(why, err, "take the Lease " BACKUP_LEASE_NAMESPACE "/" BACKUP_LEASE_NAME);
    const pid_t parent = getpid(), renewer = fork();
    if (renewer < 0) return why_errno(why, errno, "start a process");
    if (!renewer) renew(l->vars, parent);
    turn->renewer = renewer;
    return ERR_OK;
}

void location_turn_done(location_turn_t *turn) {
    if (!turn->renewer) return;
    (void)kill(turn->renewer, SIGKILL);
    (void)spawn_wait(turn->renewer);
    turn->renewer = 0;
    replace_own(turn->location->vars, "");
}
