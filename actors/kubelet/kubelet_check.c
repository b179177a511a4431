// Checks the machine at the start and every 10 s, and keeps the findings for the Node's conditions.
//
//     kubelet ── NetworkCheck ──► dns/NODE     its own findings
//     kubelet ── NetworkCheck ──► proxy/NODE   the same, and the cluster's ranges
//     kubelet ── HostCheck ─────► host/NODE    loads br_netfilter and other modules, sets switches,
//                                              checks the rest
//
// The runtime gets the node's pod range only after a check: the bridge must not take the address of
// the machine's router.
#include "actors/kubelet/kubelet_state.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/host/run_reports.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/actor/actor.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"
#include "runtime/crypto/pki.h"
#include <unistd.h>

enum {
    CHECK_PERIOD_MS = 10 * 1000, // or leaseInterval, if that is shorter
    CHECK_RETRY_MS = 100,        // host/NODE starts at the same time as the kubelet
    CHECK_TIMEOUT_MS = 60 * 1000,
    GATEWAY_START_MS = 3000,
};

enum { TAG_DNS, TAG_PROXY, TAG_HOST };

typedef struct {
    char *checked_range; // the node's pod range that the last check covers
    bool is_checking;
    bool is_fresh;          // the next check is not due yet
    bool is_check_paused;   // after a failure, until the timer
    bool has_new_findings;  // their events are due
    bool is_range_refused;  // checked_range overlaps a network of the machine
    int64_t gateway_due_ms; // when the gateway should have begun to listen; 0: it listens
    int64_t skew_until_ms;  // a master's clock counts as different until then
} kubelet_check_t;

const Node__HostCheckReply *kubelet_last_check(actor_t *me) {
    kubelet_t *self = actor_state(me);
    return self->check ? msg_unpack_own(actor_arena(me), &node__host_check_reply__descriptor,
                                        blob_bytes(self->check))
                       : NULL;
}

bool kubelet_may_use_range(actor_t *me, const char *range) {
    const kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    return self->args.simulated ||
           (streq(or_empty(k->checked_range), range) && !k->is_range_refused);
}

// The runtime may have a network configuration from an earlier start.
bool kubelet_is_network_ready(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    return self->runtime.network_ready && !kubelet_network_holds_pods(me) &&
           (self->args.simulated || (self->check && !k->is_range_refused));
}

void kubelet_check_again(actor_t *me) {
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    k->is_fresh = false;
}

static const char *address_beside(actor_t *me, const char *role) {
    return arena_printf(actor_arena(me), "%s/%s", role, actor_name(me));
}

void kubelet_on_network_changed(actor_t *me, const message_t *msg, const void *body) {
    if (streq(msg->from, address_beside(me, "proxy"))) kubelet_check_again(me);
}

#define ASK_MASTER ". `sudo troupe status` on that master says why"

static Node__HostFinding *new_finding(actor_t *me, problem_id_t id, const char *text) {
    const problem_row_t *row = &problem_rows[id];
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = row->id;
    finding->text =
        text ? text : arena_printf(actor_arena(me), "%s. %s", row->message, row->next_step);
    return finding;
}

// Returns NULL if the run folder lacks that report. `text` NULL: that of the table.
static Node__HostFinding *report_finding(actor_t *me, const char *file, problem_id_t id,
                                         const char *text) {
    const kubelet_t *self = actor_state(me);
    const char *path = arena_printf(actor_arena(me), "%s/%s", self->args.run_dir, file);
    return self->args.simulated || access(path, F_OK) ? NULL : new_finding(me, id, text);
}

// A gateway is ready once it listens.
static Node__HostFinding *gateway_finding(actor_t *me) {
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    place_t place;
    bool is_late = false;
    if (directory_find(actor_directory(me), address_beside(me, "gateway"), &place)) {
        is_late = !place.ready;
        place_done(&place);
    }
    if (!is_late || !k->gateway_due_ms)
        k->gateway_due_ms = is_late ? actor_now_ms(me) + GATEWAY_START_MS : 0;
    if (!is_late || actor_now_ms(me) < k->gateway_due_ms) return NULL;
    return new_finding(me, PROBLEM_API_NOT_SERVED, NULL);
}

// Each master answers each renewal of the Lease, and only one of them may differ.
void kubelet_compare_clock(actor_t *me, int64_t master_wall_ms) {
    const kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    if (llabs(master_wall_ms - actor_wall_ms(me)) >= PKI_CLOCK_DIFFERENCE_MS)
        k->skew_until_ms = actor_now_ms(me) + 2 * self->args.lease_interval_ms;
}

static Node__HostFinding *clock_finding(actor_t *me) {
    const kubelet_check_t *k = module_state(me, MODULE_CHECK);
    return actor_now_ms(me) < k->skew_until_ms ? new_finding(me, PROBLEM_CLOCKS_DIFFER, NULL)
                                               : NULL;
}

static void ask_host(actor_t *me, const Node__NetworkCheckReply *network) {
    Node__HostFinding *own[] = {
        kubelet_port_finding(me),
        gateway_finding(me),
        clock_finding(me),
        kubelet_unclaimed_finding(me),
        kubelet_damage_finding(me),
        kubelet_sweep_finding(me),
        kubelet_sandbox_finding(me),
        kubelet_static_finding(me),
        kubelet_mirror_finding(me),
        kubelet_list_finding(me),
        kubelet_images_finding(me),
        kubelet_image_copy_finding(me),
        kubelet_lone_image_finding(me),
        report_finding(me, BACKUP_FAILURE_FILE, PROBLEM_BACKUP_FAILED,
                       "its last backup has failed" ASK_MASTER),
        report_finding(me, MANIFEST_PROBLEMS_FILE, PROBLEM_MANIFESTS_FAILED,
                       "its folder of manifests is not applied in full" ASK_MASTER),
        report_finding(me, NO_RESTART_FILE, PROBLEM_WOULD_NOT_START,
                       "it has lost a disk or a file, and would not start again. "
                       "`sudo grep 'would not start' troupe.log` in its data folder says which"),
        report_finding(me, SETTING_REFUSED_FILE, PROBLEM_SETTING_REFUSED, NULL),
        report_finding(me, CRASH_LOOP_FILE, PROBLEM_PROCESS_FAILING, NULL),
        report_finding(me, ADDRESS_AWAITED_FILE, PROBLEM_ADDRESS_AWAITED, NULL)};
    Node__NetworkCheckReply more = NODE__NETWORK_CHECK_REPLY__INIT;
    for (size_t i = 0; i < LENGTH_OF(own); i++) {
        if (!own[i]) continue;
        if (network) more = *network;
        REPEATED_ADD(actor_arena(me), &more, findings, own[i]);
        network = &more;
    }
    Node__HostCheck request = {.base.descriptor = &node__host_check__descriptor,
                               .node_range = kubelet_wanted_range(me),
                               .network = (Node__NetworkCheckReply *)network,
                               .has_plugin = kubelet_has_or_wants_plugin(me)};
    actor_ask(me, address_beside(me, "host"), &request.base, CHECK_TIMEOUT_MS,
              module_tag(MODULE_CHECK, TAG_HOST));
}

static void ask_proxy(actor_t *me, const Node__NetworkCheckReply *of_dns) {
    Node__NetworkCheck request = {.base.descriptor = &node__network_check__descriptor,
                                  .findings = of_dns ? of_dns->findings : NULL,
                                  .n_findings = of_dns ? of_dns->n_findings : 0};
    const char *proxy = address_beside(me, "proxy");
    if (actor_is_known(me, proxy))
        actor_ask(me, proxy, &request.base, KUBELET_HEARD_TIMEOUT_MS,
                  module_tag(MODULE_CHECK, TAG_PROXY));
    else
        ask_host(me, of_dns);
}

static void begin_check(actor_t *me) {
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    Node__NetworkCheck request = {.base.descriptor = &node__network_check__descriptor};
    const char *dns = address_beside(me, "dns");
    k->is_checking = k->is_fresh = true;
    kubelet_find_ipv6(me);
    if (actor_is_known(me, dns))
        actor_ask(me, dns, &request.base, KUBELET_HEARD_TIMEOUT_MS,
                  module_tag(MODULE_CHECK, TAG_DNS));
    else
        ask_proxy(me, NULL);
}

static void on_network_checked(actor_t *me, const message_t *msg, const void *body) {
    const Node__NetworkCheckReply *network = body;
    if (tag_id(msg->tag) == TAG_DNS) return ask_proxy(me, network);
    if (network->has_routes) kubelet_set_tunnel_offer(me, network->tunnel_offer);
    ask_host(me, network);
}

// The findings stay, with one more. The next check that ends replaces them.
static void report_stuck_host(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    Node__HostCheckReply check = NODE__HOST_CHECK_REPLY__INIT;
    if (self->check) check = *kubelet_last_check(me);
    Node__HostFinding *stuck = new_finding(me, PROBLEM_DISK_STUCK, NULL);
    stuck->is_error = true;
    if (REPEATED_NAMED(&check, findings, stuck->name)) return;
    log_warn(actor_address(me), "%s", stuck->text);
    REPEATED_ADD(actor_arena(me), &check, findings, stuck);
    blob_t *blob = msg_blob(&check.base);
    blob_unref(&self->check);
    self->check = blob;
    self->node_dirty = k->has_new_findings = true;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    if (tag_id(msg->tag) == TAG_DNS) {
        ask_proxy(me, NULL);
    } else if (tag_id(msg->tag) == TAG_PROXY) {
        ask_host(me, NULL);
    } else {
        if (failure->err == ERR_TIMEOUT) report_stuck_host(me);
        k->is_checking = false;
        k->is_check_paused = true;
        actor_timer(me, module_tag(MODULE_CHECK, 0), CHECK_RETRY_MS);
    }
}

// Logs the findings of `check` that `other` lacks, and returns whether there are any.
static bool log_missing(actor_t *me, const Node__HostCheckReply *check,
                        const Node__HostCheckReply *other, bool are_solved) {
    bool any = false;
    for (size_t i = 0; check && i < check->n_findings; i++) {
        const Node__HostFinding *finding = check->findings[i];
        bool is_in_both = false;
        for (size_t k = 0; other && k < other->n_findings; k++)
            is_in_both |= streq(other->findings[k]->text, finding->text) &&
                          other->findings[k]->is_error == finding->is_error;
        if (is_in_both) continue;
        any = true;
        if (are_solved)
            log_info(actor_address(me), "%s is solved", finding->name);
        else
            log_warn(actor_address(me), "%s", finding->text);
    }
    return any;
}

static void on_host_checked(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    const Node__HostCheckReply *check = body, *last = kubelet_last_check(me);
    bool has_solved = log_missing(me, last, check, true);
    bool has_new = log_missing(me, check, last, false);
    // Until the runtime is ready, the first result changes nothing that must be written.
    self->node_dirty |= has_solved || has_new || (!last && self->runtime.ready);
    k->has_new_findings |= has_new;
    k->is_checking = k->is_range_refused = false;
    for (size_t i = 0; i < check->n_findings; i++)
        k->is_range_refused |=
            check->findings[i]->is_error && streq(check->findings[i]->name, HOST_RANGE_FINDING);
    kubelet_offer_replicas(me, check->drbd);
    free(k->checked_range);
    k->checked_range = str_dup(check->node_range);
    blob_unref(&self->check);
    self->check = blob_ref(msg->body);
    int64_t lease_ms = self->args.lease_interval_ms;
    actor_beat(me, module_tag(MODULE_CHECK, 0),
               lease_ms < CHECK_PERIOD_MS ? lease_ms : CHECK_PERIOD_MS);
}

static void write_events(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!node) return;
    const Node__HostCheckReply *check = kubelet_last_check(me);
    k->has_new_findings = false;
    for (size_t i = 0; i < check->n_findings; i++)
        recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_WARNING,
                       check->findings[i]->name, "%s", check->findings[i]->text);
}

static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    if (self->args.simulated) return;
    if (k->has_new_findings && self->registered) write_events(me);
    if (k->is_checking || k->is_check_paused) return;
    if (!k->is_fresh || !streq(or_empty(k->checked_range), kubelet_wanted_range(me)))
        begin_check(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    k->is_fresh = k->is_check_paused = false;
}

static void stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_check_t *k = module_state(me, MODULE_CHECK);
    free(k->checked_range);
    blob_unref(&self->check);
}

const module_t kubelet_check_module = {
    .state_size = sizeof(kubelet_check_t),
    .stop = stop,
    .settle = settle,
    .on_timer = on_timer,
    .replies = {{&node__network_check_reply__descriptor, on_network_checked},
                {&node__host_check_reply__descriptor, on_host_checked}},
    .on_failure = on_failure};
