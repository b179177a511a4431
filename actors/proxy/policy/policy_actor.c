#include "actors/proxy/policy/policy_actor.h"
#include "actors/proxy/ingress/haproxy_process.h"
#include "actors/proxy/policy/policy_kernel.h"
#include "actors/proxy/policy/policy_refused.h"
#include "actors/proxy/policy/policy_saved.h"
#include "actors/proxy/policy/policy_waiters.h"
#include "actors/proxy/share_events.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/shared/network/policy_namespaces.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/netlink_watch.h"
#include "runtime/linux/nftables.h"
#include <sys/epoll.h>

enum {
    TAG_NFT = 1,
    TAG_REFUSED,
    TAG_WAITERS,
    TAG_RETRY,
    TAG_PAUSE,
    TAG_CHECK,
    TAG_INHERITED,
    TAG_EVENTS,
    TAG_VIEW = TAG_EVENTS + SHARE_EVENTS_TAGS
};
enum {
    NFT_TIMEOUT_MS = 120 * 1000,
    RETRY_FIRST_MS = 100,
    REPAIR_PAUSE_MS = 200, // another program may remove the rules again and again
    PODS_PER_PAUSE_MS =
        400, // rendering takes longer with more pods, and must leave time for others
    STEPS_PER_PAUSE_MS = 20000, // and with larger policies
    PAUSE_MAX_MS = 1000,
    INHERITED_MS = 1000, // a start waits so long for a master, and then writes the saved table
    CLOSED_NAMED_MAX = 5,
    ERROR_MAX_BYTES = 200,
};
static const backoff_t retry_backoff = {.first_ms = RETRY_FIRST_MS, .max_ms = 10 * 1000};

typedef struct {
    const proxy_args_t *args;
    unsigned ingress_uid;
    policy_view_t view;
    policy_waiters_t waiters;
    policy_refused_t refused;
    share_events_t events;
    char *closed;     // names the closed namespaces of the last rendering; NULL: none
    char *set_aside;  // names a policy that the last rendering has left out; NULL: none
    char *namespaces; // as in the file of policy_namespaces.h; NULL: not written yet
    child_t nft;
    policy_table_t applied; // empty: the kernel's table is not known, or none is wanted
    policy_table_t next;    // while nft runs
    policy_table_t lost;    // the last one, while the kernel may lack it; the file may be lost, too
    bool has_saved_table;   // the kernel has the table of policy_saved.h, and `applied` is empty
    bool is_dirty;          // without a change of objects
    bool is_paused, is_backing_off;
    bool lacks_bridge_filter;
    int64_t retry_ms;
    int commits_fd; // notifications of nftables; -1: none
    policy_commits_t commits;
    char *problem; // the finding's text as the proxy has it; NULL: none
} policy_actor_t;

// ---- problems -----------------------------------------------------------------------------------
// `cause` NULL: the node enforces.
static void report(actor_t *me, policy_actor_t *self, const char *cause, const char *cure) {
    arena_t *arena = actor_arena(me);
    Node__HostFinding *finding = msg_new(arena, &node__host_finding__descriptor);
    if (cause) {
        const char *message =
            arena_printf(arena, "network policies are not enforced as they are written: %s", cause);
        finding = host_finding_pack(arena,
                                    &(host_finding_t){POLICY_FINDING, HOST_WARNING, message, cure});
    }
    if (cause && !streq(or_empty(self->problem), finding->text))
        log_warn(actor_address(me), "%s", finding->text);
    if (!self->problem || !streq(self->problem, finding->text))
        actor_tell(me, arena_printf(arena, "proxy/%s", actor_name(me)), &finding->base);
    free(self->problem);
    self->problem = str_dup(finding->text);
}

static void fail(actor_t *me, policy_actor_t *self, const char *cause, const char *cure) {
    report(me, self, cause, cure);
    policy_waiters_answer(&self->waiters, me, self->problem);
    actor_count(me, "policy_sync_failures_total", 1);
    self->is_dirty = self->is_backing_off = true;
    actor_timer(me, TAG_RETRY, self->retry_ms);
    self->retry_ms = backoff_next_ms(retry_backoff, self->retry_ms);
}

static void succeed(actor_t *me, policy_actor_t *self) {
    if (self->lacks_bridge_filter)
        return fail(me, self, "without br_netfilter, pods of this node can reach each other",
                    "`sudo modprobe br_netfilter`, and set net.bridge.bridge-nf-call-iptables and "
                    "net.bridge.bridge-nf-call-ip6tables to 1");
    self->retry_ms = RETRY_FIRST_MS;
    if (self->set_aside)
        report(me, self, self->set_aside, "change or delete that policy");
    else
        report(me, self, self->closed,
               "delete or shrink policies there; the event " SHARE_EVENT_REASON " names the limit");
    policy_waiters_answer(&self->waiters, me, NULL); // a closed pod may start
}

static void note_closed(actor_t *me, policy_actor_t *self, const policy_rendered_t *rendered) {
    const policy_closed_t *closed = rendered->closed;
    const size_t len = rendered->closed_len;
    share_loss_t *losses = ARENA_ARRAY(actor_arena(me), share_loss_t, len + 1);
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0; i < len; i++) {
        losses[i] = (share_loss_t){.object = &closed[i].policy->base, .limit = closed[i].limit};
        const char *name = or_empty(object_meta_read(losses[i].object)->namespace_);
        if (i <= CLOSED_NAMED_MAX)
            text_addf(&names, "%s%s", i ? ", " : "", i < CLOSED_NAMED_MAX ? name : "and more");
    }
    share_events_report(&self->events, me, losses, len);
    free(self->closed);
    self->closed =
        len ? str_printf("they allow nothing in these namespaces, which exceed their shares: %s",
                         text_str(&names))
            : NULL;
    free(self->set_aside);
    self->set_aside = rendered->set_aside
                          ? str_printf("%s is set aside, so they allow nothing in its namespace",
                                       rendered->set_aside)
                          : NULL;
}

// ---- other programs -----------------------------------------------------------------------------
static void watch_commits(actor_t *me, policy_actor_t *self, bool is_wanted) {
    if (is_wanted && self->commits_fd < 0) {
        self->commits_fd = netlink_watch_open(NETLINK_WATCH_NFTABLES);
        if (self->commits_fd >= 0) actor_watch_fd(me, self->commits_fd, EPOLLIN);
    } else if (!is_wanted && self->commits_fd >= 0) {
        actor_unwatch_fd(me, self->commits_fd);
        nftables_close_socket(&self->commits_fd);
    }
}

static void pause_for(actor_t *me, policy_actor_t *self, int64_t pause_ms) {
    self->is_paused = true;
    actor_timer(me, TAG_PAUSE, pause_ms);
}

static void forget_tables(policy_actor_t *self) {
    policy_table_t *newest = self->next.objects.len ? &self->next : &self->applied;
    if (newest->objects.len) {
        policy_table_done(&self->lost);
        self->lost = *newest;
        *newest = (policy_table_t){0};
    }
    policy_table_done(&self->applied);
    policy_table_done(&self->next);
    self->has_saved_table = false;
}

// Call it while nft does not run. `own` transactions were ours.
static void check_commits(actor_t *me, policy_actor_t *self, size_t own) {
    if (self->commits_fd >= 0) policy_kernel_read_commits(self->commits_fd, &self->commits);
    policy_commits_t seen = self->commits;
    self->commits = (policy_commits_t){.is_touched = seen.is_touched && !seen.has_gap};
    if (!self->applied.objects.len && !self->has_saved_table) return;
    if (seen.commits <= own && (!seen.has_gap || policy_kernel_has_rules())) return;
    log_warn(actor_address(me), "another program has changed the rules: writing them again");
    forget_tables(self);
    self->is_dirty = true;
    if (own) pause_for(me, self, REPAIR_PAUSE_MS);
}

// ---- writing ------------------------------------------------------------------------------------
// The first line, without the place in the input: each new text of a finding is an event.
static const char *nft_error(actor_t *me, const child_t *nft) {
    const char *text = nft->timed_out ? "it timed out" : text_str(&nft->errors);
    if (!*text) text = arena_printf(actor_arena(me), "exit code %d", nft->exit_code);
    const char *start = strstr(text, "Error: ");
    if (start) text = start + strlen("Error: ");
    size_t len = strcspn(text, "\n");
    return arena_printf(actor_arena(me), "nft has failed: %.*s",
                        (int)(len < ERROR_MAX_BYTES ? len : ERROR_MAX_BYTES), text);
}

static void nft_ended(actor_t *me, policy_actor_t *self) {
    bool was_change = self->applied.objects.len > 0;
    policy_table_done(&self->applied);
    if (self->nft.exit_code == 0 && !self->nft.timed_out) {
        self->applied = self->next;
        self->next = (policy_table_t){0};
        check_commits(me, self, 1);
        if (!self->is_dirty) succeed(me, self);
        return;
    }
    forget_tables(self);
    check_commits(me, self, 0);
    self->is_dirty = true;
    if (was_change) return; // the table may be gone; the next attempt writes all of it
    fail(me, self, nft_error(me, &self->nft),
         "use a kernel with nf_tables and nft_ct; if the kernel was upgraded, reboot so that it "
         "finds its modules");
}

static void run_nft(actor_t *me, policy_actor_t *self, const char *input) {
    why_t why;
    actor_count(me, "policy_syncs_total", 1);
    if (!child_start(&self->nft, me, (const char *const[]){"nft", "-f", "-", NULL},
                     bytes_of_str(input), NFT_TIMEOUT_MS, &why))
        return;
    forget_tables(self);
    fail(me, self, why.text, "`sudo apt install nftables`");
}

// The policies are sorted by their keys.
static void note_namespaces(actor_t *me, policy_actor_t *self, bool is_in_force) {
    const records_t all = is_in_force ? informer_all(self->view.policies) : (records_t){};
    text_t lines = {.arena = actor_arena(me)};
    for (size_t i = 0; i < all.len; i++)
        if (!i || !streq(all.at[i]->namespace_, all.at[i - 1]->namespace_))
            text_addf(&lines, "%s\n", all.at[i]->namespace_);
    if (self->namespaces && streq(self->namespaces, text_str(&lines))) return;
    why_t why;
    if (needed_disks_check_data(self->args->run_dir, self->args->data_dir, &why) ||
        policy_namespaces_write(self->args->data_dir, text_str(&lines), &why))
        return log_warn(actor_address(me), "cannot record the namespaces with policies: %s",
                        why.text);
    free(self->namespaces);
    self->namespaces = str_dup(text_str(&lines));
}

static void remove_table(actor_t *me, policy_actor_t *self) {
    bool has_table = self->applied.objects.len || policy_kernel_has_rules();
    policy_waiters_mark_rendered(&self->waiters, NULL);
    note_closed(me, self, &(policy_rendered_t){0});
    policy_table_done(&self->applied);
    policy_saved_remove(self->args->run_dir);
    watch_commits(me, self, false);
    actor_timer_cancel(me, TAG_CHECK);
    self->lacks_bridge_filter = false;
    if (has_table)
        run_nft(me, self, POLICY_TABLE_REMOVE);
    else
        succeed(me, self);
}

static void write_table(actor_t *me, policy_actor_t *self) {
    policy_world_t world = policy_view_world(&self->view, actor_arena(me));
    const char *range = policy_view_own_range(&self->view);
    world.lacks_marks = dev_machine_is(); // Linux lets no user namespace change a packet
    world.ingress_uid = self->ingress_uid;
    world.bridge = policy_kernel_find_bridge(actor_arena(me), range);
    self->lacks_bridge_filter = range && !policy_kernel_filter_bridge(world.bridge);
    policy_rendered_t rendered;
    policy_render(&world, &self->applied, &rendered);
    policy_waiters_mark_rendered(&self->waiters, &rendered);
    watch_commits(me, self, true);
    actor_timer(me, TAG_CHECK, self->args->check_interval_ms);
    note_closed(me, self, &rendered);
    uint64_t pause_ms = rendered.steps / STEPS_PER_PAUSE_MS;
    if (pause_ms > PAUSE_MAX_MS) pause_ms = PAUSE_MAX_MS;
    if (pause_ms < world.pods_len / PODS_PER_PAUSE_MS)
        pause_ms = world.pods_len / PODS_PER_PAUSE_MS;
    if (pause_ms) pause_for(me, self, (int64_t)pause_ms);
    text_t input = TEXT_HEAP;
    policy_table_print_change(&self->applied, &rendered.table, &input);
    why_t why;
    if ((input.len || !policy_saved_exists(self->args->run_dir)) &&
        policy_saved_write(self->args->run_dir, &rendered.table, &why) && input.len)
        log_warn(actor_address(me), "after a restart only a master can restore the rules: %s",
                 why.text);
    if (input.len) {
        self->next = rendered.table;
        run_nft(me, self, input.at);
    } else {
        policy_table_done(&rendered.table);
        succeed(me, self);
    }
    text_done(&input);
}

// Without a master nothing can be rendered, so the last rules hold.
static void keep_saved_table(actor_t *me, policy_actor_t *self) {
    self->has_saved_table = self->is_dirty = true;
    watch_commits(me, self, true);
    actor_timer(me, TAG_CHECK, self->args->check_interval_ms);
}

static void write_saved_table(actor_t *me, policy_actor_t *self) {
    CLEANUP(text_done) text_t input = TEXT_HEAP;
    if (self->lost.objects.len)
        policy_table_print_change(&(policy_table_t){0}, &self->lost, &input);
    else if (!policy_saved_read(self->args->run_dir, &input))
        return;
    keep_saved_table(me, self);
    run_nft(me, self, input.at);
}

static void settle(actor_t *me) {
    policy_actor_t *self = actor_state(me);
    bool is_complete = policy_view_settle(&self->view, me);
    if (child_is_running(&self->nft) || self->is_paused) return;
    bool has_table = self->applied.objects.len || self->has_saved_table;
    if (!is_complete && !has_table && !self->is_backing_off) write_saved_table(me, self);
    if (!is_complete) return;
    // A new pod or policy may be the cure, so it does not wait for the back-off.
    bool has_due = policy_waiters_find_due(&self->waiters, me, &self->view);
    bool is_in_force = policy_view_is_in_force(&self->view);
    bool is_urgent = has_due || (self->view.has_changed && !is_in_force);
    if (!is_urgent && (self->is_backing_off || !(self->is_dirty || self->view.has_changed))) return;
    self->is_dirty = self->view.has_changed = self->is_backing_off = self->has_saved_table = false;
    policy_table_done(&self->lost);
    note_namespaces(me, self, is_in_force);
    if (is_in_force)
        write_table(me, self);
    else
        remove_table(me, self);
}

// ---- handlers -----------------------------------------------------------------------------------
static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    policy_actor_t *self = actor_state(me);
    if (!recorder_handle(&self->events.recorder, me, msg, body))
        policy_view_handle(&self->view, me, msg, body);
}

static void on_await(actor_t *me, const message_t *msg, const void *body) {
    policy_waiters_add(&((policy_actor_t *)actor_state(me))->waiters, me, msg, body);
}

static void on_list_refused(actor_t *me, const message_t *msg, const void *body) {
    policy_refused_ask(&((policy_actor_t *)actor_state(me))->refused, me, msg);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    policy_actor_t *self = actor_state(me);
    if (fd == self->commits_fd && child_is_running(&self->nft))
        policy_kernel_read_commits(fd, &self->commits);
    else if (fd == self->commits_fd)
        check_commits(me, self, 0);
    else if (!policy_refused_on_fd(&self->refused, me, fd) &&
             child_ready(&self->nft, me, fd) == CHILD_DONE)
        nft_ended(me, self);
}

static void on_timer(actor_t *me, uint64_t tag) {
    policy_actor_t *self = actor_state(me);
    if (policy_view_timer(&self->view, me, tag)) return;
    if (share_events_on_timer(&self->events, me, tag)) self->is_dirty = true;
    if (tag == TAG_NFT) (void)child_timer(&self->nft, me, tag);
    if (tag == TAG_REFUSED) (void)child_timer(&self->refused.child, me, tag);
    if (tag == TAG_WAITERS) policy_waiters_expire(&self->waiters, me);
    if (tag == TAG_RETRY) self->is_backing_off = false;
    if (tag == TAG_PAUSE) self->is_paused = false;
    if (tag == TAG_INHERITED) self->has_saved_table = false; // it may have been changed meanwhile
    if (tag == TAG_CHECK) {
        self->is_dirty = true; // the bridge or its switches may have changed
        self->commits.has_gap = true;
        if (!child_is_running(&self->nft)) check_commits(me, self, 0);
    }
}

// ---- life ---------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    policy_actor_t *self = actor_state(me);
    self->args = args;
    self->ingress_uid = haproxy_process_find_uid();
    self->commits_fd = -1;
    self->retry_ms = RETRY_FIRST_MS;
    self->waiters.timer_tag = TAG_WAITERS;
    child_init(&self->nft, TAG_NFT);
    self->nft.needs_whole_input = true;
    policy_refused_init(&self->refused, TAG_REFUSED);
    const char *node = is_empty(self->args->node) ? actor_name(me) : self->args->node;
    share_events_init(&self->events, node, &networkpolicy_kind,
                      "closes the pods that policies of this namespace select", TAG_EVENTS);
    policy_view_start(&self->view, me, node, TAG_VIEW);
    if (policy_kernel_has_rules()) {
        keep_saved_table(me, self);
        actor_timer(me, TAG_INHERITED, INHERITED_MS);
    }
    return ERR_OK;
}

static void stop(actor_t *me) {
    policy_actor_t *self = actor_state(me);
    child_done(&self->nft, me);
    watch_commits(me, self, false);
    policy_refused_done(&self->refused, me);
    policy_waiters_done(&self->waiters);
    policy_view_stop(&self->view);
    forget_tables(self);
    policy_table_done(&self->lost);
    share_events_done(&self->events);
    free(self->set_aside);
    free(self->namespaces);
    free(self->closed);
    free(self->problem);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_reply},
    {&actor__stream_end__descriptor, on_reply},
    {&actor__failure__descriptor, on_reply},
    {&api__reply__descriptor, on_reply},
    {&api__recorded__descriptor, on_reply},
    {&netpol__await_rules__descriptor, on_await, "kubelet test"},
    {&netpol__list_refused__descriptor, on_list_refused, "kubelet test"},
    {NULL},
};

static const actor_def_t policy_actor = {.role = "policy",
                                         .state_size = sizeof(policy_actor_t),
                                         .start = start,
                                         .handlers = handlers,
                                         .settle = settle,
                                         .on_timer = on_timer,
                                         .on_fd = on_fd,
                                         .stop = stop};

static bool is_on(const network_settings_t *settings) { return settings->has_policies; }
static bool has_leftovers(const proxy_args_t *args) {
    return policy_kernel_has_rules() || policy_saved_exists(args->run_dir) ||
           policy_namespaces_exist(args->data_dir);
}

const proxy_part_t policy_part = {&policy_actor, is_on, &networkpolicy_kind, has_leftovers};
