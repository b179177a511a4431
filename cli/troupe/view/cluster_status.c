#include "cli/troupe/view/cluster_status.h"
#include "actors/store/repair_actor.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/print/table.h"
#include "runtime/linux/host_check.h"

enum { MEMBER_COLUMNS = 3, LABEL_WIDTH = 9 };

typedef struct {
    const cluster_status_t *status;
    arena_t *arena;
    text_t *out, next; // what is wrong, with the next step: a line each
} status_page_t;

static void add_line(status_page_t *page, const char *label, const char *text) {
    text_addf(page->out, "%-*s%s\n", LABEL_WIDTH, label, text);
}

// ---- members ------------------------------------------------------------------------------------
static bool votes(const Store__PeerStatus *p) { return !streq(p->role, "learner"); }
static bool leads(const Store__StatusReply *store, const Store__PeerStatus *p) {
    return streq(p->member, or_empty(store->leader));
}
static bool is_up(const Store__StatusReply *store, const Store__PeerStatus *p) {
    return leads(store, p) || (p->last_heard_ms >= 0 && p->last_heard_ms < STATUS_LOST_MS);
}

const Core__Node *status_ready_node(const ProtobufCMessage *const *nodes, size_t len,
                                    const char *name) {
    for (size_t i = 0; i < len; i++) {
        const Core__Node *node = (const Core__Node *)nodes[i];
        if (streq(node->metadata->name, name)) return node_is_ready(node->status) ? node : NULL;
    }
    return NULL;
}

bool status_misses_voter(const Store__StatusReply *store, const Store__PeerStatus *p) {
    return votes(p) && !is_up(store, p);
}

static size_t count_voters(const Store__StatusReply *store, bool only_up) {
    size_t count = 0;
    for (size_t i = 0; i < store->n_peers; i++)
        count += votes(store->peers[i]) && (!only_up || is_up(store, store->peers[i]));
    return count;
}

size_t status_may_fail(const Store__StatusReply *store) {
    size_t majority = count_voters(store, false) / 2 + 1, up = count_voters(store, true);
    for (size_t i = 0; i < store->n_peers; i++) // new objects need a majority that has room
        up -= store->peers[i]->is_full && votes(store->peers[i]) && is_up(store, store->peers[i]);
    return up > majority ? up - majority : 0;
}

static bool is_in_repair(const Store__StatusReply *reply) {
    return streq(or_empty(reply->role), REPAIR_ROLE);
}

// `member` NULL: any.
static bool is_damaged(const cluster_status_t *status, const char *member) {
    for (size_t i = 0; i < status->links.others_len; i++) {
        const Store__StatusReply *other = status->links.others[i];
        if (is_in_repair(other) && (!member || streq(other->member, member))) return true;
    }
    return false;
}

static const char *state_of(status_page_t *page, const Store__PeerStatus *p) {
    const Store__StatusReply *store = page->status->store;
    if (is_damaged(page->status, p->member)) return "damaged";
    if (leads(store, p)) return "leads";
    if (p->last_heard_ms < 0) return "missing";
    if (!is_up(store, p))
        return arena_printf(page->arena, "missing for %s",
                            human_duration(page->arena, p->last_heard_ms));
    if (p->lag < STATUS_BEHIND_ENTRIES) return "up to date";
    return arena_printf(page->arena, "%llu changes behind", (unsigned long long)p->lag);
}

// Where a Machine object stands for the member, deleting that removes the member, too.
static bool has_machine(const cluster_status_t *s, const char *name) {
    for (size_t i = 0; i < s->machines_len; i++)
        if (streq(((const Machines__Machine *)s->machines[i])->metadata->name, name)) return true;
    return false;
}

static void advise_member(status_page_t *page, const Store__PeerStatus *p) {
    if (is_damaged(page->status, p->member)) return; // its alarm has the next step
    if (streq(p->member, or_empty(page->status->lone_master)))
        return text_addf(&page->next,
                         "%s serves, but has no link to the leader. If `troupe status` there lists "
                         "other members, its disk was set back, and it is a second cluster that "
                         "workers may follow. Then type `sudo troupe down` there at once, copy the "
                         "files of /etc/troupe/machines from here to it, and type `sudo troupe "
                         "store rebuild` and `sudo troupe up -d` there.\n",
                         p->member);
    // A restored or recovered master adds the others as learners.
    const char *start = votes(p) || p->last_heard_ms >= 0
                            ? "Start"
                            : "After a restore or a recovery, type there: `sudo troupe down; sudo "
                              "troupe store rebuild; sudo troupe up -d`. Otherwise start";
    if (!is_up(page->status->store, p))
        text_addf(&page->next,
                  "%s does not answer. %s it there with `sudo troupe up -d`. If the machine is "
                  "lost for good: `%s %s`.\n",
                  p->member, start,
                  has_machine(page->status, p->member) ? "troupectl delete machine"
                                                       : "sudo troupe member remove",
                  p->member);
    else if (!votes(p))
        text_addf(&page->next, "%s gets its data and has no vote yet.\n", p->member);
}

// A member outside the cluster has neither a leader nor a list of members that are missing.
static void add_outsider(status_page_t *page) {
    const char *role = or_empty(page->status->store->role);
    if (streq(role, "removed")) {
        add_line(page, "store:", "this master was removed from the cluster");
        text_add(&page->next, "To use it again: `troupe down`, `troupe reset`, and join again.\n");
        return;
    }
    add_line(page, "store:",
             streq(role, "joining") ? "this master has no data, and waits for the leader to add it"
                                    : "starting");
    text_add(&page->next, "If that lasts, see `troupe status` on another master. If `troupectl get "
                          "machines` there lacks this one, it was removed: type `troupe down` and "
                          "`troupe reset`, and join again. If all masters were rebuilt: `troupe "
                          "down` on all, put the newest store.before-TIME of each data folder in "
                          "the place of its store, and start them. If no master has the data: "
                          "`sudo troupe restore FILE`.\n");
}

// A member that has lost its data is linked, but does not vote before a leader has added it.
static bool add_empty_member(status_page_t *page) {
    const member_links_t *links = &page->status->links;
    for (size_t i = 0; i < links->others_len; i++) {
        const char *name = links->others[i]->member;
        if (!streq(or_empty(links->others[i]->role), "joining")) continue;
        add_line(page, "store:", arena_printf(page->arena, "no leader: %s has no data", name));
        text_addf(&page->next,
                  "%s gets its data only from a majority without it. Start all other masters. If "
                  "too few have their data, as with two masters: `sudo troupe down` on %s, then "
                  "`sudo troupe recover` %s.\n",
                  name, name,
                  streq(or_empty(page->status->store->role), "witness") ? "on a master with data"
                                                                        : "here");
        return true;
    }
    return false;
}

static void add_members(status_page_t *page) {
    const Store__StatusReply *store = page->status->store;
    if (is_in_repair(store)) return add_line(page, "store:", "damaged");
    if (is_empty(store->leader) && is_empty(store->no_leader)) return add_outsider(page);
    if (!is_empty(store->no_leader)) {
        if (!page->status->serving_master && add_empty_member(page)) return;
        add_line(page, "store:", store->no_leader);
        if (is_damaged(page->status, NULL)) return;
        if (page->status->lost_members)
            return text_addf(&page->next, "Do not recover here: %s.\n", page->status->lost_members);
        if (page->status->serving_master) {
            text_addf(&page->next,
                      "The cluster serves at %s, without this master. Do not recover here. If "
                      "`troupectl get machines` there lacks this one, it was removed: type `troupe "
                      "down` and `troupe reset`, and join again. Otherwise check the ports 6440 "
                      "and 6441.\n",
                      page->status->serving_master);
            return;
        }
        text_add(&page->next, store->lacks_majority
                                  ? "Nothing can be changed until a majority of the members runs. "
                                    "Start the missing ones with `sudo troupe up -d`. If they are "
                                    "lost for good: `troupe recover --help`. If they have new "
                                    "addresses: `troupe address --help`.\n"
                                  : "The members elect a leader. Try again in some seconds.\n");
        return;
    }
    size_t may_fail = status_may_fail(store), voters = count_voters(store, false);
    const member_links_t *links = &page->status->links;
    if (!is_empty(links->missing) && links->may_fail < may_fail) may_fail = links->may_fail;
    text_add(&page->next, or_empty(links->missing));
    add_line(page, "store:",
             arena_printf(page->arena, "%s leads. %zu of %zu members may %sfail.", store->leader,
                          may_fail, voters, count_voters(store, true) < voters ? "still " : ""));
    const char **cells =
        ARENA_ARRAY(page->arena, const char *, (store->n_peers + 1) * MEMBER_COLUMNS);
    static const char *const heads[MEMBER_COLUMNS] = {"MEMBER", "ROLE", "STATE"};
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < store->n_peers; i++) {
        const Store__PeerStatus *p = store->peers[i];
        const char *row[MEMBER_COLUMNS] = {p->member, p->role, state_of(page, p)};
        memcpy(&cells[(i + 1) * MEMBER_COLUMNS], row, sizeof row);
        advise_member(page, p);
    }
    text_add(page->out, "\n");
    table_print_cells(cells, store->n_peers + 1, MEMBER_COLUMNS, NULL, page->out);
    text_add(page->out, "\n");
}

// Names the changes of members that the store has refused. The controller repeats them.
static void add_waiting_machines(status_page_t *page) {
    const cluster_status_t *s = page->status;
    for (size_t i = 0; i < s->machines_len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)s->machines[i];
        const Meta__Condition *member = CONDITION_OF(m->status, MACHINE_CONDITION_MEMBER);
        const char *name = m->metadata->name;
        if (!member || is_empty(member->message)) continue;
        bool is_outside = streq(or_empty(member->reason), "NotMember");
        if (m->metadata->deletiontimestamp)
            text_addf(
                &page->next,
                "Machine %s is deleted, and will leave the cluster. %s. To use it again after "
                "that: `troupe down`, `troupe reset`, and join again.\n",
                name, member->message);
        else if (is_outside && streq(machine_role(m), MACHINE_ROLE_WITNESS) &&
                 count_voters(s->store, false) < 2)
            text_addf(&page->next, "The witness %s is added to the store when two masters vote.\n",
                      name);
        else if (is_outside)
            text_addf(&page->next, "Machine %s is no member of the store. %s.\n", name,
                      member->message);
    }
}

// ---- nodes and faults ---------------------------------------------------------------------------
// A node that reports this by itself runs, so starting it would not help.
static void advise_not_ready(status_page_t *page, const char *name, const char *message) {
    const char *advice = "If this lasts, read the node's log.";
    if (has_prefix(message, "container runtime not ready"))
        advice = "Troupe restarts its own containerd if that exits or hangs. If this lasts, read "
                 "containerd.log in the node's data folder.";
    if (has_prefix(message, "node is shutting down"))
        advice = "After `troupe node stop`, type there: `sudo troupe down; sudo troupe up -d`.";
    text_addf(&page->next, "Node %s is not Ready: %s. %s\n", name, message, advice);
}

// Returns true if the node's own report explains why it is not Ready. Findings of a node that does
// not report are out of date.
static bool advise_node(status_page_t *page, const Core__Node *node) {
    const Core__NodeCondition *ready = node_condition(node->status, "Ready");
    bool has_error = false;
    if (!ready || streq(or_empty(ready->status), "Unknown")) return false;
    for (size_t i = 0; i < node->status->n_conditions; i++) {
        const Core__NodeCondition *c = node->status->conditions[i];
        bool is_error = streq(or_empty(c->reason), HOST_REASON_ERROR);
        if (is_error || streq(or_empty(c->reason), HOST_REASON_WARNING))
            text_addf(&page->next, "%s on node %s: %s\n", is_error ? "Error" : "Warning",
                      node->metadata->name, or_empty(c->message));
        else if (has_suffix(or_empty(c->type), "Pressure") && streq(or_empty(c->status), "True"))
            text_addf(&page->next,
                      "Warning on node %1$s: it has %2$s, so it refuses pods and may evict some. "
                      "`troupectl describe node %1$s` has the events.\n",
                      node->metadata->name, c->type);
        has_error |= is_error;
    }
    if (has_error || node_is_ready(node->status) || is_empty(ready->message)) return has_error;
    advise_not_ready(page, node->metadata->name, ready->message);
    return true;
}

static bool is_of_former_cluster(const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    return !info || is_empty(info->kubeletversion); // the import has removed it
}

static void add_nodes(status_page_t *page) {
    const cluster_status_t *s = page->status;
    text_t missing = {.arena = page->arena};
    size_t ready = 0, unexplained = 0;
    for (size_t i = 0; i < s->nodes_len; i++) {
        const Core__Node *node = (const Core__Node *)s->nodes[i];
        bool is_ready = node_is_ready(node->status);
        ready += is_ready;
        if (s->is_importing && is_of_former_cluster(node))
            text_addf(&page->next,
                      "Node %s has not joined since the import. `sudo troupe token create` prints "
                      "the line to type there.\n",
                      node->metadata->name);
        else
            unexplained += !advise_node(page, node) && !is_ready;
        if (!is_ready) text_addf(&missing, "%s%s", missing.len ? ", " : "", node->metadata->name);
    }
    add_line(page, "nodes:",
             arena_printf(page->arena, "%zu of %zu are Ready%s%s", ready, s->nodes_len,
                          missing.len ? "; not Ready: " : "", text_str(&missing)));
    if (unexplained)
        text_addf(&page->next,
                  "Nodes are not Ready: `troupectl describe node NAME` says why. Start a stopped "
                  "one there with `sudo troupe up -d`. If Troupe runs there, check the node's "
                  "network, and whether its data disk hangs.\n");
}

static void add_set_aside(status_page_t *page) {
    const Actor__Faults *faults = page->status->faults;
    for (size_t i = 0; i < faults->n_set_aside; i++)
        text_addf(&page->next,
                  "%s is set aside: %s in process %s has crashed or hung twice on it.\n",
                  faults->set_aside[i]->object, faults->set_aside[i]->by,
                  faults->set_aside[i]->process);
    if (faults->n_set_aside)
        text_add(&page->next,
                 "Change such an object, for example by an annotation. A restart of Troupe on that "
                 "machine also tries it again.\n");
}

static void add_faults(status_page_t *page) {
    const Actor__Faults *faults = page->status->faults;
    if (!faults->n_rules) return;
    add_line(page, "faults:", arena_printf(page->arena, "%zu are active", faults->n_rules));
    text_add(&page->next, "Faults were injected: `troupectl chaos list` shows them, `troupectl "
                          "chaos clear` ends them.\n");
}

// Returns the name of a master whose API server runs but serves nothing, or NULL. So does one that
// lacks a key of Secrets.
static const char *idle_api_server(const cluster_status_t *status) {
    for (size_t i = 0; status->actors && i < status->actors->n_actors; i++) {
        const Actor__ActorInfo *a = status->actors->actors[i];
        if (has_prefix(a->address, "apiserver/") && streq(a->state, "running"))
            return strchr(a->address, '/') + 1;
    }
    return NULL;
}

// A gateway is ready as soon as it listens.
static void add_idle_gateways(status_page_t *page) {
    const Actor__ActorInfos *all = page->status->actors;
    for (size_t i = 0; all && i < all->n_actors; i++) {
        const Actor__ActorInfo *a = all->actors[i];
        if (has_prefix(a->address, "gateway/") && streq(a->state, "running") &&
            page->status->now_wall_ms - a->started_wall_ms > STATUS_LOST_MS)
            text_addf(&page->next,
                      "%s does not serve HTTPS, so kubectl and pods cannot reach the API there. "
                      "`sudo troupe check` there finds a wrong apiBindAddress; other causes are in "
                      "its log.\n",
                      strchr(a->address, '/') + 1);
    }
}

static void add_warnings(status_page_t *page) {
    const Actor__ActorInfos *all = page->status->actors;
    for (size_t i = 0; all && i < all->n_actors; i++)
        if (!is_empty(all->actors[i]->warning))
            text_addf(&page->next, "Warning of %s: %s\n", all->actors[i]->address,
                      all->actors[i]->warning);
}

static void add_api_ports(status_page_t *page) {
    const cluster_status_t *s = page->status;
    text_t all = {.arena = page->arena};
    const char *first = NULL;
    bool differ = false;
    for (size_t i = 0; s->api_ports && i < s->store->n_peers; i++) {
        if (!s->api_ports[i]) continue;
        text_addf(&all, "%s%s %s", first ? ", " : "", s->store->peers[i]->member, s->api_ports[i]);
        if (!first) first = s->api_ports[i];
        differ |= !streq(first, s->api_ports[i]);
    }
    if (differ)
        text_addf(&page->next,
                  "The masters serve the API at different ports: %s. Pods and apiAddress need one "
                  "port. Set the same apiPort in config.yaml on each master, and restart it.\n",
                  text_str(&all));
}

// ---- upgrades -----------------------------------------------------------------------------------
const char *status_why_not_stop(arena_t *arena, const cluster_status_t *status) {
    const Store__StatusReply *store = status->store;
    if (is_empty(store->leader)) return "the store has no leader";
    for (size_t i = 0; i < store->n_peers; i++) {
        const Store__PeerStatus *p = store->peers[i];
        if (!is_up(store, p)) return arena_printf(arena, "%s does not answer", p->member);
        if (!votes(p) || p->lag >= STATUS_BEHIND_ENTRIES)
            return arena_printf(arena, "%s is still catching up", p->member);
    }
    for (size_t i = 0; i <= status->links.others_len; i++) {
        const Store__StatusReply *of = i ? status->links.others[i - 1] : store;
        if (repair_reports_damage(of))
            return arena_printf(arena, "the store of %s is damaged; see `troupe status`",
                                of->member);
    }
    const char *idle = idle_api_server(status);
    if (idle) return arena_printf(arena, "the API server of %s does not serve", idle);
    return is_empty(status->links.missing) ? NULL : "links between the masters are missing";
}

bool status_versions(arena_t *arena, const cluster_status_t *status, text_t *out) {
    const char **cells = ARENA_ARRAY(arena, const char *, 2 * (status->nodes_len + 1));
    bool differ = false;
    cells[0] = "NODE", cells[1] = "VERSION";
    for (size_t i = 0; i < status->nodes_len; i++) {
        const Core__Node *node = (const Core__Node *)status->nodes[i];
        const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
        const char *version = strstr(or_empty(info ? info->kubeletversion : NULL), "troupe-");
        cells[2 * i + 2] = node->metadata->name;
        cells[2 * i + 3] = version ? version + strlen("troupe-") : "unknown";
        differ |= !streq(cells[2 * i + 3], cells[3]);
    }
    table_print_cells(cells, status->nodes_len + 1, 2, NULL, out);
    return differ;
}

static void add_versions(status_page_t *page) {
    text_t table = {.arena = page->arena};
    for (size_t i = 0; page->status->is_importing && i < page->status->nodes_len; i++)
        if (is_of_former_cluster((const Core__Node *)page->status->nodes[i])) return;
    if (!status_versions(page->arena, page->status, &table)) return;
    const char *why_not = status_why_not_stop(page->arena, page->status);
    text_addf(&page->next, "%sThe versions differ. %s%s.\n", text_str(&table),
              why_not ? "Upgrade no master now: " : "The next master may be upgraded",
              or_empty(why_not));
}

void cluster_status(const cluster_status_t *status, text_t *out) {
    arena_t arena = {0};
    status_page_t page = {status, &arena, out, {.arena = &arena}};
    add_members(&page);
    for (size_t i = 0; i < status->store->n_alarms; i++) {
        const char *alarm = status->store->alarms[i];
        if (has_prefix(alarm, "disk full:"))
            text_addf(&page.next, "On %s: %s. Make room there.\n", status->store->member, alarm);
        else
            text_addf(&page.next, "%s\n", alarm);
    }
    for (size_t m = 0; m < status->links.others_len; m++) {
        const Store__StatusReply *other = status->links.others[m];
        for (size_t i = 0; i < other->n_alarms; i++)
            if (is_in_repair(other))
                text_addf(&page.next, "%s\n", other->alarms[i]);
            else
                text_addf(&page.next, "On %s: %s\n", other->member, other->alarms[i]);
    }
    if (status->api_problem) {
        add_line(&page, "nodes:", arena_printf(&arena, "not known: %s", status->api_problem));
    } else {
        add_waiting_machines(&page);
        add_nodes(&page);
        add_faults(&page);
        add_set_aside(&page);
        add_versions(&page);
        add_idle_gateways(&page);
        add_warnings(&page);
        add_api_ports(&page);
        if (idle_api_server(status))
            text_addf(&page.next,
                      "The API server of %s does not serve. If that lasts, its log says why.\n",
                      idle_api_server(status));
    }
    if (status->timeouts) add_line(&page, "timing:", status->timeouts);
    if (status->backup) add_line(&page, "backup:", status->backup);
    if (status->volumes) add_line(&page, "volumes:", status->volumes);
    if (status->copies.summary) add_line(&page, "copies:", status->copies.summary);
    text_add(&page.next, or_empty(status->copies.problems));
    text_add(&page.next, or_empty(status->volume_failures));
    if (status->backup_failure)
        text_addf(&page.next, "The last backup failed: %s\n", status->backup_failure);
    if (status->manifest_problems)
        text_addf(&page.next, "The folder of manifests is not applied in full:\n%s",
                  status->manifest_problems);
    if (status->is_importing)
        text_add(&page.next,
                 "The import is not finished: uninstalling k3s would delete the volumes. "
                 "When all works: sudo troupe import --finish\n");
    if (status->file_problem) text_addf(&page.next, "%s\n", status->file_problem);
    if (status->key_problem) text_addf(&page.next, "%s\n", status->key_problem);
    if (status->confinement) text_add(&page.next, status->confinement);
    if (status->ending_ca) text_addf(&page.next, "%s\n", status->ending_ca);
    if (status->open_rotations) text_add(&page.next, status->open_rotations);
    if (page.next.len) text_addf(out, "\n%s", text_str(&page.next));
    arena_done(&arena);
}
