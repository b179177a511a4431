// reset: a node without a trace of its cluster. It decides what goes, and asks.
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/check/k3s_storage.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/twin_mark.h"
#include "actors/machine/setup/data_remove.h"
#include "actors/machine/setup/machine_aside.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/setup/node_cleanup.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "store/lineage.h"
#include <unistd.h>

typedef struct {
    topology_vars_t vars;
    const char *cgroup_root, *bridge, *pod_logs, *log_links, *root_dir;
    bool keep_data, delete_data, set_aside, delete_volumes, yes, help;
} reset_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(reset_t, vars),
    {"cgroup-root", 0, OPTION_STRING, offsetof(reset_t, cgroup_root), "PATH",
     "the kubelet's cgroupRoot [as configured]"},
    {"bridge", 0, OPTION_STRING, offsetof(reset_t, bridge), "NAME", "the pods' bridge [cni0]"},
    {"keep-data", 0, OPTION_FLAG, offsetof(reset_t, keep_data), NULL,
     "the machine stays in its cluster: delete no data and no configuration"},
    {"delete-data", 0, OPTION_FLAG, offsetof(reset_t, delete_data), NULL,
     "also delete a cluster that `troupe up` has made"},
    {"set-aside", 0, OPTION_FLAG, offsetof(reset_t, set_aside), NULL,
     "empty the machine, but move its store, keys and configuration to DATA/" DATA_ASIDE},
    {"delete-volumes", 0, OPTION_FLAG, offsetof(reset_t, delete_volumes), NULL,
     "also delete the data of local-path volumes"},
    {"yes", 'y', OPTION_FLAG, offsetof(reset_t, yes), NULL, "do not ask"},
    {"help", 'h', OPTION_FLAG, offsetof(reset_t, help), NULL, "this text"},
    {NULL},
};

static bool has_grown_from_up(const reset_t *r) {
    CLEANUP(arena_done) arena_t arena = {0};
    return closed_master_opened_data(&arena, &r->vars);
}

static bool leaves_cluster(const reset_t *r) {
    return !r->keep_data && machine_setup_is_done(&r->vars) &&
           (r->delete_data || !has_grown_from_up(r));
}

static bool deletes_data(const reset_t *r) {
    return leaves_cluster(r) || (r->delete_data && !r->keep_data);
}

static bool is_confirmed(const reset_t *r) {
    if (r->yes) return true;
    printf("This ends every container of the node in %s and takes its mounts, rules, routes and "
           "cgroups away.\n%s",
           r->vars.data,
           r->set_aside
               ? "The machine leaves its cluster. Its store, keys and configuration move to "
                 "the folder " DATA_ASIDE " there.\n"
           : deletes_data(r)
               ? "It also deletes the machine's part of the cluster: its keys, its configuration "
                 "and ALL DATA of\nthe cluster that are stored here.\n"
               : "");
    size_t volumes = data_count_volumes(r->vars.data);
    if (volumes)
        printf("The data of local-path volumes %s: %zu in %s/" DATA_VOLUMES ".\n",
               r->delete_volumes ? "ARE DELETED" : "stay", volumes, r->vars.data);
    size_t in_trash = data_count_trash(r->vars.data);
    if (in_trash)
        printf("Deleted volumes in the trash %s: %zu.\n",
               r->delete_volumes ? "ARE DELETED" : "stay", in_trash);
    printf("Go on? [y/N] ");
    fflush(stdout);
    char answer[16];
    return fgets(answer, sizeof answer, stdin) && (answer[0] == 'y' || answer[0] == 'Y');
}

static err_t remove_data(const reset_t *r, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const err_t err =
        k3s_storage_give_back(r->vars.data, former_k3s_find_data(&arena, r->vars.data), why);
    if (err) return err;
    node_cleanup_logs(r->vars.data, r->pod_logs, r->log_links);
    return data_remove(r->vars.data, why);
}

// What `troupe init` or `troupe join` has made. The configuration goes last: an interrupted reset
// can be repeated.
static err_t leave_cluster(const reset_t *r, why_t *why) {
    CLEANUP(free_charp) char *store = str_printf("%s/store", r->vars.data);
    bool has_lost_name =
        lineage_has_lost_name(files_real(), store) || twin_mark_check(r->vars.data, NULL);
    err_t err = service_remove(&r->vars, why);
    if (!err) err = remove_data(r, why);
    if (!err) err = machine_setup_remove(&r->vars, why);
    if (!err && has_lost_name)
        printf("This machine belongs to no cluster now. Another one has the name %s.\n",
               r->vars.node);
    else if (!err)
        printf("%s belongs to no cluster now. If it is still listed, and no other machine has "
               "replaced it: troupectl delete machine %s\n",
               r->vars.node, r->vars.node);
    CLEANUP(free_charp) char *backups = str_printf("%s/" BACKUP_FOLDER, r->vars.data);
    if (!err && access(backups, F_OK) == 0)
        printf("Backups stay in %s. They hold the cluster's keys.\n", backups);
    return err;
}

// All clusters of a machine share its configuration, cgroups and rules.
static err_t check_other_cluster(arena_t *arena, const reset_t *r, why_t *why) {
    const char *record;
    const topology_vars_t other = {.data = data_record_find_later(arena, &r->vars, &record)};
    pid_t pid;
    if (lock_check_run_folder(&r->vars, why)) return ERR_CONFLICT;
    if (!other.data || lock_holder(vars_lock_file(arena, &other), &pid, NULL)) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "Troupe runs on %s (process %d), and a reset would end its containers, too. Stop "
        "it first, or only delete the folder %s",
        other.data, (int)pid, r->vars.data);
}

// After --set-aside, the data behind a link or on a mounted disk may be the only copy.
static void print_remains(arena_t *arena, const reset_t *r, const char *outside) {
    const char *aside = arena_printf(arena, "%s/" DATA_ASIDE, r->vars.data);
    fputs(outside, stdout);
    if (r->set_aside) return;
    const bool has_aside = fs_has_content(aside);
    if (has_aside) printf("The data that an earlier reset has set aside stay in %s.\n", aside);
    if (*outside || has_aside)
        puts("They may hold the cluster's Secrets and keys, so delete them yourself.");
}

static err_t reset(arena_t *arena, const reset_t *r, why_t *why) {
    pid_t pid;
    if (lock_holder(vars_pid_file(arena, &r->vars), &pid, NULL) == ERR_OK)
        return why_set(why, ERR_CONFLICT,
                       "the cluster still runs (process %d): stop it first with `troupe down`",
                       (int)pid);
    const char *running = detached_describe(arena, r->vars.run);
    if (running) return why_set(why, ERR_CONFLICT, "%s", running);
    if (check_other_cluster(arena, r, why)) return ERR_CONFLICT;
    const char *record, *other = data_record_find_other(arena, &r->vars, &record);
    if (other && leaves_cluster(r))
        return why_set(why, ERR_CONFLICT,
                       "this machine has its data in %s, not in %s. Add `--data %s`", other,
                       r->vars.data, other);
    if (leaves_cluster(r) && data_choice_check_outdated(&r->vars, why)) return ERR_CONFLICT;
    if (data_choice_check_deletion(&r->vars, deletes_data(r), r->delete_volumes, why))
        return ERR_CONFLICT;
    // Without the record, pods would later start on other data below the mount point.
    if (!r->keep_data && !r->delete_volumes && data_record_check_volume_disk(&r->vars, why))
        return ERR_CONFLICT;
    if (!is_confirmed(r)) return why_set(why, ERR_CANCELLED, "nothing was changed");
    text_t outside = {.arena = arena};
    data_list_outside(r->vars.data, &outside);
    const node_cleanup_t cleanup = {
        .vars = &r->vars, .cgroup_root = r->cgroup_root, .bridge = r->bridge,
        .root_dir = r->root_dir, .leaves_cluster = leaves_cluster(r),
        .scope = {.keeps_data = !deletes_data(r), .deletes_volumes = r->delete_volumes}};
    text_t done = {.arena = arena};
    err_t err = node_cleanup(arena, &cleanup, &done, why);
    fputs(text_str(&done), stdout);
    if (!err && r->delete_volumes) err = data_remove_volumes(r->vars.data, why);
    size_t volumes = err ? 0 : data_count_volumes(r->vars.data);
    const char *advice = r->keep_data ? "" : "; --delete-volumes deletes them";
    if (volumes)
        printf("local-path volumes stay: %zu in %s/" DATA_VOLUMES "%s\n", volumes, r->vars.data,
               advice);
    size_t in_trash = err ? 0 : data_count_trash(r->vars.data);
    if (in_trash) printf("deleted volumes stay in the trash: %zu%s\n", in_trash, advice);
    if (!err && r->set_aside && leaves_cluster(r)) err = service_remove(&r->vars, why);
    if (!err && r->set_aside) err = machine_aside_move(arena, &r->vars, why);
    const data_kept_t kept = {.volumes = volumes || in_trash, .store = !deletes_data(r)};
    if (!err && !r->keep_data) err = data_record_remove(&r->vars, kept, why);
    if (!err && !r->keep_data && !r->delete_data && has_grown_from_up(r))
        puts("The cluster's data and keys stay; --delete-data deletes them.");
    if (err || !deletes_data(r)) return err;
    err = leaves_cluster(r) ? leave_cluster(r, why) : remove_data(r, why);
    text_t others = {.arena = arena};
    if (!err) data_list_others(r->vars.data, &others);
    if (others.len) printf("Files of other programs stay in %s: %s.\n", r->vars.data, others.at);
    if (!err) print_remains(arena, r, text_str(&outside));
    return err;
}

// Where the kubelet was configured to have the pods' cgroups and logs.
static err_t find_pods(arena_t *arena, reset_t *r, why_t *why) {
    kubelet_args_t kubelet = {0};
    r->pod_logs = "/var/log/pods";
    r->root_dir = KUBELET_ROOT_DIR;
    err_t err = role_read(role_find("kubelet"), &r->vars, arena, &kubelet, NULL, why);
    if (!r->cgroup_root) r->cgroup_root = kubelet.cgroup_root;
    if (kubelet.pod_log_dir) r->pod_logs = kubelet.pod_log_dir;
    r->log_links = kubelet.log_link_dir;
    if (!is_empty(kubelet.root_dir)) r->root_dir = kubelet.root_dir;
    return err;
}

err_t cmd_reset(int argc, char **argv, why_t *why) {
    reset_t r = {0};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &r, NULL, 0, &positional_len, why);
    if (e) return e;
    if (r.help)
        return cmd_help("troupe reset [OPTIONS]",
                        "Ends the containers of this node and removes runtime processes, mounts, "
                        "cgroups, iptables\n"
                        "rules, routes and the pods' bridge. Stop the cluster first.\n"
                        "On a machine that `troupe init` or `troupe join` has set up, it also "
                        "deletes what these have\n"
                        "written and the cluster's data. Elsewhere the data stay, except with "
                        "--delete-data.\n"
                        "Only after a reset does a machine that has lost its data found a new "
                        "cluster.\n"
                        "The data of local-path volumes stay, except with --delete-volumes.",
                        options);
    if (r.keep_data && r.delete_volumes)
        return why_set(why, ERR_INVALID, "--keep-data and --delete-volumes exclude each other");
    if (r.set_aside && (r.keep_data || r.delete_data))
        return why_set(why, ERR_INVALID, "--set-aside excludes --keep-data and --delete-data");
    r.delete_data |= r.set_aside; // of what is left after the move
    arena_t arena = {0};
    if (is_empty(r.vars.node_ip)) r.vars.node_ip = "127.0.0.1"; // not asked here
    bool may_be_mistaken = r.delete_volumes && !r.vars.data;
    e = vars_complete(&arena, &r.vars, why);
    if (!e && may_be_mistaken) e = data_choice_check_default(&r.vars, why);
    if (!e) e = find_pods(&arena, &r, why);
    if (!e) e = reset(&arena, &r, why);
    arena_done(&arena);
    return e;
}
