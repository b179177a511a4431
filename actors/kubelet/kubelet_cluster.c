// kubelet_cluster - records which cluster a worker belongs to, and keeps it out of all others.
//
// A master that was founded anew can have the keys of the former one. Its empty lists would end all
// pods, services and policies of the node. So the file DATA/cluster-uid has the UID of the
// namespace kube-system, which a restore keeps. The API server refuses watches that name another
// UID.
#include "actors/kubelet/kubelet_state.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <unistd.h>

enum { UNREADY_MS = 100 }; // no message is sent while no API server is ready

typedef struct {
    link_cluster_uid_t uid; // as recorded; "": not yet
    bool is_asking, is_confirmed, is_reported;
    bool holds_node; // the registration waits for the answer
} kubelet_cluster_t;

static const char *record_path(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/" KUBELET_CLUSTER_FILE, self->args.data_dir);
}

static const char *other_cluster_path(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/" KUBELET_OTHER_CLUSTER_FILE, self->args.data_dir);
}

// On a master the store decides: `troupe up` has checked that it is the machine's own.
static bool is_worker(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return !self->args.simulated && !link_cluster_claim(actor_cluster(me)).firm;
}

static void ask(actor_t *me) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    if (k->is_asking || !is_worker(me)) return;
    k->is_asking = true;
    api_get(me, &namespace_kind, NULL, "kube-system", module_tag(MODULE_CLUSTER, 0));
}

bool kubelet_allow_registration(actor_t *me) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    k->holds_node = *k->uid.text && !k->is_confirmed && is_worker(me);
    return !k->holds_node;
}

static void confirm(actor_t *me) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    if (!k->is_confirmed) (void)unlink(other_cluster_path(me));
    k->is_confirmed = true;
    k->is_reported = false;
    if (k->holds_node) kubelet_register_now(me);
}

static void record(actor_t *me, const char *uid) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    why_t why;
    snprintf(k->uid.text, sizeof k->uid.text, "%s", uid);
    link_cluster_set_uid(actor_cluster(me), uid);
    const kubelet_t *self = actor_state(me);
    if (needed_disks_check_data(self->args.run_dir, self->args.data_dir, &why) ||
        fs_replace(record_path(me), uid, strlen(uid), 0644, &why))
        log_warn(actor_address(me), "cannot record the node's cluster: %s", why.text);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    void *system = NULL;
    k->is_asking = false;
    if (api_reply_object(actor_arena(me), body, &namespace_kind, &system)) return;
    const char *uid = or_empty(object_meta_read(system)->uid);
    if (!*k->uid.text) record(me, uid);
    if (streq(uid, k->uid.text)) {
        confirm(me);
        return;
    }
    why_t why;
    // `troupe accept cluster` needs this file. It is empty, so that a full disk has room for it.
    if (!k->is_reported && fs_replace(other_cluster_path(me), "", 0, 0644, &why))
        log_warn(actor_address(me), "%s", why.text);
    if (!k->is_reported)
        log_error(actor_address(me),
                  "the masters run another cluster than this node's, so its pods and rules stay as "
                  "they are. Restore a backup on the masters. Or, to end the pods and serve the "
                  "new cluster: sudo troupe down; sudo troupe accept cluster; sudo troupe up -d");
    k->is_confirmed = false;
    k->is_reported = true;
}

// An API server is announced before it is ready, so only a timer can bring the next question.
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    k->is_asking = false;
    actor_timer(me, msg->tag, actor_is_known(me, API_SERVER) ? KUBELET_RETRY_MS : UNREADY_MS);
}

static void on_timer(actor_t *me, uint64_t id) { ask(me); }

static void on_up(actor_t *me, const Actor__Up *up) {
    if (has_prefix(up->address, API_SERVER "/")) ask(me);
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_cluster_t *k = module_state(me, MODULE_CLUSTER);
    if (self->args.simulated) return;
    (void)fs_read_start(record_path(me), k->uid.text, sizeof k->uid.text);
    k->uid.text[strcspn(k->uid.text, "\n")] = 0;
    link_cluster_set_uid(actor_cluster(me), k->uid.text);
}

const module_t kubelet_cluster_module = {.state_size = sizeof(kubelet_cluster_t),
                                         .start = start,
                                         .on_timer = on_timer,
                                         .on_up = on_up,
                                         .replies = {{&api__reply__descriptor, on_reply}},
                                         .on_failure = on_failure};
