#include "actors/machine/setup/successor_start.h"
#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/replace_line.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/supervisor/former_master.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/successor_file.h"
#include "runtime/api/helpers/bootstrap_token.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"
#include "runtime/linux/neighbours.h"
#include "runtime/linux/own_address.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum {
    LOCK_MS = 10 * 1000,
    READY_MS = 30 * 1000,
    TOKEN_MS = 24 * 3600 * 1000,
    WORKER_LINES_MAX = 20
};

// ---- the file DATA/unfinished -------------------------------------------------------------------
static const char *kept_path(const successor_t *s, int64_t wall_ms) {
    return arena_printf(s->arena, "%s.before-%lld", s->anew.dir, (long long)wall_ms);
}

static err_t write_unfinished(const successor_t *s, why_t *why) {
    const successor_file_t file = {.cluster_id = s->anew.cluster_id,
                                   .kept_ms = strtoll(strrchr(s->anew.kept, '-') + 1, NULL, 10),
                                   .backup_ms = s->backup_ms,
                                   .is_new_machine = s->is_new_machine,
                                   .is_own_backup = s->is_own_backup,
                                   .keeps_settings = s->keeps_settings,
                                   .is_start_pending = !s->has_started,
                                   .has_served = s->has_started};
    return successor_file_write(&s->ops->vars, &file, why);
}

successor_t successor_load(arena_t *arena, const store_ops_t *ops, int64_t backup_ms) {
    const char *dir = folder_link_follow(arena, store_dir(arena, ops, NULL));
    successor_t s = {arena, ops, backup_ms, .anew = store_anew(ops, dir)};
    s.anew.cluster_id = s.anew.cluster_id >> 1 | 1; // the file has it as a signed number
    s.anew.kept = kept_path(&s, clock_wall_ms());
    s.anew.succeeds = true;
    successor_file_t file;
    if (!successor_file_read(&ops->vars, &file)) return s;
    const bool is_in_place =
        successor_file_is_in_place(&ops->vars, &file) && store_count_voters(ops, arena) <= 1;
    // The file may be old by now, and its former store must not come back.
    if (file.has_served && !is_in_place) return s;
    s.tried = s.anew;
    s.tried.cluster_id = file.cluster_id;
    s.tried.kept = kept_path(&s, file.kept_ms);
    if (file.backup_ms != backup_ms) {
        if (is_in_place && file.is_start_pending)
            s.given_up = successor_file_given_up(arena, &ops->vars, &file);
        return s;
    }
    s.is_in_place = is_in_place;
    if (s.is_in_place) s.anew = s.tried;
    s.has_started = s.is_in_place && !file.is_start_pending;
    s.is_new_machine = file.is_new_machine && (s.is_in_place || access(dir, F_OK));
    s.is_own_backup = s.is_new_machine && file.is_own_backup;
    s.keeps_settings = s.is_new_machine && file.keeps_settings;
    return s;
}

bool successor_has_store(const successor_t *s) {
    return !access(s->anew.dir, F_OK) || (s->tried.kept && !access(s->tried.kept, F_OK));
}

// ---- steps --------------------------------------------------------------------------------------
err_t successor_check_old_cluster(const successor_t *s, why_t *why) {
    const topology_vars_t *vars = &s->ops->vars;
    if (service_runs(vars) || !other_masters_one_serves(s->arena, vars)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "another master serves again, and may have newer data. To stay with it, type "
                   "`sudo troupe store rebuild` here. To finish the %s, stop the others first",
                   s->backup_ms ? "restore" : "recovery");
}

// A master that serves is not stopped for a new store that cannot even be begun.
static err_t check_room(const successor_t *s, why_t *why) {
    enum { ROOM_MIN_MIB = 16, MIB = 1 << 20 };
    const int64_t needed_mib =
        s->backup_bytes / MIB > ROOM_MIN_MIB ? s->backup_bytes / MIB : ROOM_MIN_MIB;
    struct statvfs disk;
    if (s->is_in_place || statvfs(s->anew.dir, &disk) || !disk.f_blocks ||
        (uint64_t)disk.f_bavail * disk.f_frsize >= (uint64_t)needed_mib * MIB)
        return ERR_OK;
    return why_set(why, ERR_DISK_FULL,
                   "the disk of %s has less than %lld MiB free, and needs room for a second store. "
                   "The store stays as it is",
                   s->anew.dir, (long long)needed_mib);
}

err_t successor_prepare(const successor_t *s, int *ret_lock, why_t *why) {
    const topology_vars_t *vars = &s->ops->vars;
    err_t err = offline_check_replaceable(s->anew.dir, why);
    if (!err && service_runs(vars)) err = check_room(s, why);
    if (!err) err = detached_phase("stopping Troupe", why);
    if (!err && service_runs(vars)) err = service_stop(vars, why);
    if (!err) err = detached_phase("writing the store", why);
    if (!err) err = fs_make_dirs(vars->data, 0700, why);
    if (!err) err = lock_take(vars_lock_file(s->arena, vars), LOCK_MS, ret_lock, why);
    if (!err && s->given_up) err = files_rename(files_real(), s->anew.dir, s->given_up, why);
    if (!err) err = offline_undo(s->tried.kept ? &s->tried : &s->anew, why);
    return err ? err : write_unfinished(s, why);
}

void successor_keep_keys(const successor_t *s) {
    const char *dir = store_dir(s->arena, s->ops, NULL);
    if (s->has_started) return;
    aside_keys_copy(dir, s->given_up);
    aside_keys_copy(dir, s->anew.kept);
}

// admin.conf may name an address that the API had after the backup, or one that a machine in
// another subnet cannot hold. A name or an address outside of the subnet is the user's choice,
// and stays.
static err_t follow_api_address(client_t *client, const successor_t *s, why_t *why) {
    topology_vars_t vars = s->ops->vars;
    api_address_t address;
    err_t err = api_address_get(client, s->arena, &address, why);
    if (err || (*address.host && !address.is_virtual)) return err;
    if (*address.host && neighbours_device_for(s->arena, vars.node_ip, address.host))
        vars.node_ip = address.host;
    else if (*address.host)
        printf("The API's address %s is not in this machine's subnet. Give it another one with "
               "`troupe config set apiAddress=ADDRESS`, or type `troupe config set "
               "apiAddress=none`.\n",
               address.host);
    const char *named = own_kubeconfig_host(s->arena, &vars);
    bool is_lost = streq(named, address.host) ||
                   (neighbours_device_for(s->arena, s->ops->vars.node_ip, named) &&
                    !own_address_is_local(named));
    return is_lost ? own_kubeconfig_follow(s->arena, &vars, named, why) : ERR_OK;
}

typedef struct {
    known_machine_t self, *all; // the folder of machines before the start
    size_t len;
    const char *names; // of all files, also the older ones: ",NAME," for each
    text_t unlisted;   // the names of workers without a Machine
    text_t returned;   // the names of Machines without a file
    text_t tokens;     // the IDs of the store's valid join tokens
    text_t lines;      // for the machines that must, or may have to, be replaced
} successor_machines_t;

// A master that was switched off may have older files than the backup. Its own file always counts.
static void drop_older_files(const successor_t *s, const char *folder,
                             successor_machines_t *known) {
    size_t len = 0;
    text_t names = {.arena = s->arena};
    for (const known_machine_t *m = known->all; m < known->all + known->len; m++) {
        struct stat st;
        text_addf(&names, ",%s,", m->name);
        if (streq(m->name, known->self.name) ||
            (!stat(arena_printf(s->arena, "%s/%s.cert", folder, m->name), &st) &&
             st.st_mtim.tv_sec * 1000LL + st.st_mtim.tv_nsec / 1000000 > s->backup_ms))
            known->all[len++] = *m;
    }
    known->len = len;
    known->names = text_str(&names);
}

static bool has_object(admin_list_t objects, const char *name) {
    for (size_t i = 0; i < objects.len; i++)
        if (streq(name, object_meta_read(objects.at[i])->name)) return true;
    return false;
}

static void find_unlisted(successor_machines_t *known, admin_list_t objects) {
    for (const known_machine_t *f = known->all; f < known->all + known->len; f++)
        if (streq(f->role, MACHINE_ROLE_WORKER) && !has_object(objects, f->name))
            text_addf(&known->unlisted, "%s%s", known->unlisted.len ? ", " : "", f->name);
}

static void find_returned(arena_t *arena, successor_machines_t *known, admin_list_t objects) {
    for (size_t i = 0; i < objects.len; i++) {
        const char *name = object_meta_read(objects.at[i])->name;
        if (!strstr(known->names, arena_printf(arena, ",%s,", name)))
            text_addf(&known->returned, "%s%s", known->returned.len ? ", " : "", name);
    }
}

static err_t find_tokens(client_t *client, arena_t *arena, successor_machines_t *known,
                         why_t *why) {
    admin_list_t found = {0};
    err_t err = admin_list(client, arena, &secret_kind, "kube-system", "type=" BOOTSTRAP_TOKEN_TYPE,
                           &found, why);
    for (size_t i = 0; !err && i < found.len; i++) {
        const Core__Secret *secret = (const Core__Secret *)found.at[i];
        if (bootstrap_token_ends_ms(secret) > clock_wall_ms())
            text_addf(&known->tokens, "%s%s", known->tokens.len ? ", " : "",
                      bootstrap_token_value(arena, secret, "token-id"));
    }
    return err;
}

// A machine keeps a key that it got after the backup.
static err_t keep_newer_keys(client_t *client, arena_t *arena, const successor_machines_t *known,
                             admin_list_t objects, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < objects.len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)objects.at[i];
        for (const known_machine_t *f = known->all; !err && f < known->all + known->len; f++)
            if (streq(f->name, m->metadata->name) && streq(f->role, machine_role(m)) &&
                !streq(f->public_key, m->spec->publickey))
                err = token_set_machine_key(client, arena, f->name, f->public_key, why);
    }
    return err;
}

// Other machines keep a Machine that is newer than the restored one until it is written again.
static err_t mark_machines(client_t *client, arena_t *arena, admin_list_t objects, why_t *why) {
    char now[TIME_TEXT_MAX];
    const char *json =
        json_printf(arena, "{'metadata':{'annotations':{'troupe.io/restored':'%s'}}}",
                    rfc3339_of_ms(clock_wall_ms(), now));
    err_t err = ERR_OK;
    for (size_t i = 0; i < objects.len && (!err || err == ERR_NOT_FOUND); i++)
        err = admin_patch(client, arena, &machine_kind, object_meta_read(objects.at[i])->name, json,
                          why);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

static err_t add_line(client_t *client, const successor_t *s, successor_machines_t *known,
                      const char *name, const char *role, why_t *why) {
    const replace_line_t machine = {.name = name,
                                    .role = role,
                                    .address = known->self.address,
                                    .ends_wall_ms = clock_wall_ms() + TOKEN_MS};
    const char *line;
    if (streq(name, known->self.name)) return ERR_OK;
    const err_t err = replace_line_create(client, s->arena, &s->ops->vars, machine, &line, why);
    if (!err) text_addf(&known->lines, "    sudo %s%s\n", line, or_empty(s->choice));
    return err;
}

// Workers get a line only if this machine was empty, since they may be lost, too.
static err_t add_lines(client_t *client, const successor_t *s, successor_machines_t *known,
                       admin_list_t objects, why_t *why) {
    const bool has_workers = s->is_new_machine && objects.len <= WORKER_LINES_MAX;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < objects.len; i++) {
        const Machines__Machine *m = (const Machines__Machine *)objects.at[i];
        const char *role = machine_role(m);
        if (!m->metadata->deletiontimestamp &&
            (machine_role_stores(role) || (has_workers && machine_role_is_node(role))))
            err = add_line(client, s, known, m->metadata->name, role, why);
    }
    for (const known_machine_t *f = known->all; !err && f < known->all + known->len; f++)
        if (machine_role_stores(f->role) && !has_object(objects, f->name))
            err = add_line(client, s, known, f->name, f->role, why);
    return err;
}

// The Machine is missing if this master joined after the backup, and its address may be outdated.
static err_t make_join_line(const successor_t *s, successor_machines_t *known,
                            const char **ret_line, why_t *why) {
    const known_machine_t *self = &known->self;
    const topology_vars_t *vars = &s->ops->vars;
    client_t *client = NULL;
    join_token_t token;
    err_t err = join_token_new(&token, why);
    token.ends_wall_ms = clock_wall_ms() + TOKEN_MS;
    if (!err) err = admin_connect(vars, READY_MS, &client, why);
    admin_list_t objects = {0};
    if (!err) err = admin_list(client, s->arena, &machine_kind, NULL, "", &objects, why);
    if (!err) find_unlisted(known, objects);
    if (!err) find_returned(s->arena, known, objects);
    if (!err) err = find_tokens(client, s->arena, known, why);
    if (!err) err = keep_newer_keys(client, s->arena, known, objects, why);
    if (!err)
        err = token_add_master(client, s->arena, self->name, self->address, self->public_key, why);
    if (!err) err = mark_machines(client, s->arena, objects, why);
    if (!err) err = token_create(client, s->arena, vars, self->address, &token, ret_line, why);
    if (!err) err = add_lines(client, s, known, objects, why);
    if (!err) err = follow_api_address(client, s, why);
    client_destroy(&client);
    return err;
}

// The Machine of a backup may have an earlier key.
static err_t register_closed_master(const successor_t *s, why_t *why) {
    client_t *client = NULL;
    err_t err = admin_connect(&s->ops->vars, READY_MS, &client, why);
    if (!err) err = closed_master_register(client, s->arena, &s->ops->vars, why);
    client_destroy(&client);
    return err;
}

static void print_next_steps(const successor_t *s, const char *lines, const char *join_line) {
    const char *node = s->ops->vars.node;
    if (!access(s->anew.kept, F_OK)) printf("the old data are in %s\n", s->anew.kept);
    printf("\nThe cluster serves again, with %s as its only master.\n", node);
    if (!join_line) return;
    printf("\nOn each worker that runs and stays NotReady, and on further workers:\n\n"
           "    sudo %s\n",
           join_line);
    if (*lines)
        printf("\nType its own line on each other master and witness. For a machine that is lost, "
               "type it on an empty one:\n\n%s\nFor each one that you give up: troupectl delete "
               "machine NAME\n",
               lines);
    if (s->is_new_machine && !s->is_own_backup)
        printf("On the former %s, if that is another machine than this one: sudo troupe down; sudo "
               "troupe reset. It can then join with another --node.\n",
               node);
}

static err_t start_service(const successor_t *s, const char *topology, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    err_t err = successor_file_lock(&s->ops->vars, &lock, why);
    return err ? err : service_start_topology(&s->ops->vars, topology, s->is_new_machine, why);
}

err_t successor_start(const successor_t *s, const char *topology, why_t *why) {
    const topology_vars_t *vars = &s->ops->vars;
    const char *folder = arena_printf(s->arena, "%s/machines", vars->config), *line = NULL;
    successor_machines_t known = {.unlisted = {.arena = s->arena},
                                  .returned = {.arena = s->arena},
                                  .tokens = {.arena = s->arena},
                                  .lines = {.arena = s->arena}};
    bool is_closed = closed_master_is_last(vars);
    bool has_machines = !is_closed &&
                        !machine_files_read_one(s->arena, folder, vars->node, &known.self, NULL) &&
                        !machine_files_read(s->arena, folder, &known.all, &known.len, NULL);
    err_t err = has_machines ? former_masters_record(vars, known.all, known.len, why) : ERR_OK;
    if (has_machines) drop_older_files(s, folder, &known);
    fflush(stdout);
    if (!err) err = detached_phase("starting Troupe", why);
    if (!err) err = start_service(s, topology, why);
    if (!err && is_closed) err = register_closed_master(s, why);
    if (!err && has_machines) err = make_join_line(s, &known, &line, why);
    if (err)
        return why_wrap(why, err,
                        "the data are in place, but the start did not finish; remove the cause and "
                        "type the command again");
    print_next_steps(s, text_str(&known.lines), line);
    if (s->backup_ms && known.unlisted.len)
        printf("\nThese workers joined after the backup, and are not listed until you type that "
               "line there: %s.\n",
               text_str(&known.unlisted));
    if (s->backup_ms && known.returned.len)
        printf("\nThese machines and users are in the backup, and have access again: %s.\n"
               "For each one that you had deleted: troupectl delete machine NAME\n",
               text_str(&known.returned));
    if (s->backup_ms && known.tokens.len)
        printf("\nThese join tokens are in the backup, and are valid: %s.\n"
               "For each one that you had deleted: sudo troupe token delete ID\n",
               text_str(&known.tokens));
    fflush(stdout);
    return ERR_OK;
}
