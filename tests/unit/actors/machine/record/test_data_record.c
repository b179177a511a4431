// What a start does when a data folder or its store is missing, or is that of another cluster.
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/topology/role.h"
#include "actors/store/disk_actor.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include "store/lineage.h"
#include "store/log/journal.h"
#include "store/offline.h"
#include "store/rocks.h"
#include "support/leaks.h"
#include "tests/support/scratch.h"
#include <sched.h>
#include <sys/mount.h>
#include <time.h>
#include <unistd.h>

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena;
    topology_t topology;
    why_t why;
} record_bench_t;

static const char *at(record_bench_t *b, const char *name) {
    return arena_printf(&b->arena, "%s/%s", b->dir, name);
}

static void load(record_bench_t *b, const char *topology, const char *data) {
    const topology_vars_t vars = {.data = at(b, data),
                                  .run = at(b, "run"),
                                  .config = at(b, "config"),
                                  .node = "m1",
                                  .node_ip = "127.0.0.1"};
    cr_assert_eq(topology_load(&b->arena, topology, &vars, &b->topology, &b->why), ERR_OK, "%s",
                 b->why.text);
}

static void make_log(record_bench_t *b, uint64_t cluster) {
    const journal_options_t options = {.dir = at(b, "data/store/log"),
                                       .member_id = 1,
                                       .segment_bytes = 4096};
    journal_t *journal = NULL;
    cr_assert_eq(journal_open(files_real(), &options, cluster, &journal, NULL), ERR_OK);
    journal_close(&journal);
}

static void move(record_bench_t *b, const char *from, const char *to) {
    cr_assert_eq(rename(at(b, from), at(b, to)), 0);
}

static err_t start(record_bench_t *b) { return data_record_prepare(&b->topology, &b->why); }

// A master after its first start. `settings` are those of its store.
static void bench_open(record_bench_t *b, const char *settings) {
    *b = (record_bench_t){0};
    scratch_make(b->dir);
    const char *file = arena_printf(&b->arena, "{kind: Store%s}", settings);
    cr_assert_eq(fs_make_dirs(at(b, "config"), 0700, NULL), ERR_OK);
    cr_assert_eq(fs_write(at(b, "config/store.yaml"), file, strlen(file), NULL), ERR_OK);
    load(b, "@all-in-one", "data");
    cr_assert_eq(start(b), ERR_OK, "%s", b->why.text);
    make_log(b, 7);
    data_record_write(&b->topology);
}

static void bench_close(record_bench_t *b) {
    scratch_remove(b->dir);
    arena_done(&b->arena);
    ASSERT_NO_LEAKS();
}

Test(data_record, a_missing_log_store_or_data_folder_founds_nothing_until_a_reset)
{
    static const char *const lost[] = {"data/store/log", "data/store", "data"};
    record_bench_t b;
    bench_open(&b, "");
    for (size_t i = 0; i < LENGTH_OF(lost); i++) {
        move(&b, lost[i], "away");
        cr_expect_eq(start(&b), ERR_NOT_FOUND, "%s", lost[i]);
        cr_expect_eq(data_record_check(&b.topology, NULL), ERR_NOT_FOUND);
        cr_expect_eq(data_record_check_stopped(&b.topology.vars, NULL), ERR_NOT_FOUND);
        move(&b, "away", lost[i]);
        cr_expect_eq(start(&b), ERR_OK);
    }
    move(&b, "data", "away");
    load(&b, "@all-in-one", "./data//");
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    cr_expect_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_OK);
    bench_close(&b);
}

Test(data_record, the_first_start_on_the_data_of_an_earlier_release_records_them)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "config/" DATA_RECORD_FOLDER, "records");
    move(&b, "data/in-use", "copy");
    cr_expect_not(data_record_has(&b.topology.vars, "m1", 7));
    cr_expect_eq(start(&b), ERR_OK);
    cr_expect(data_record_has(&b.topology.vars, "m1", 7));
    cr_expect_not(data_record_has(&b.topology.vars, "m2", 7));
    bench_close(&b);
}

Test(data_record, a_store_that_outlasts_a_reset_stays_protected)
{
    record_bench_t b;
    bench_open(&b, "");
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, NULL), ERR_OK);
    move(&b, "data/store", "away");
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_OK);
    bench_close(&b);
}

Test(data_record, an_empty_copy_alone_still_protects_the_store)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "config/" DATA_RECORD_FOLDER, "records");
    cr_assert_eq(truncate(at(&b, "data/in-use"), 0), 0);
    move(&b, "data/store", "away");
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    bench_close(&b);
}

Test(data_record, another_cluster_starts_only_if_a_restore_has_made_it)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "data/store", "first");
    make_log(&b, 8);
    cr_expect_eq(start(&b), ERR_CONFLICT);
    const lineage_t restored = {.cluster = 8};
    cr_assert_eq(lineage_write(files_real(), at(&b, "data/store"), &restored, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_OK);
    move(&b, "data/store", "second");
    move(&b, "first", "data/store");
    cr_expect_eq(start(&b), ERR_OK, "the way back: %s", b.why.text);
    bench_close(&b);
}

// Gives the store a revision, as the restore of a release without lineages does.
static void raise_revision(record_bench_t *b, revision_t revision) {
    kv_t *kv = NULL;
    mvcc_t *mvcc = NULL;
    cr_assert_eq(rocks_open(at(b, "data/store/db"), &kv, NULL), ERR_OK);
    cr_assert_eq(mvcc_open(kv, &mvcc, NULL), ERR_OK);
    mvcc_begin_anew(mvcc, &(mvcc_anew_t){.revision = revision, .cluster_id = 8, .index = 1});
    cr_assert_eq(mvcc_commit(mvcc, NULL), ERR_OK);
    cr_assert_eq(kv_flush(kv, NULL), ERR_OK);
    mvcc_destroy(&mvcc);
    kv_destroy(&kv);
}

Test(data_record, a_store_that_an_earlier_release_has_restored_starts)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "data/store", "first");
    make_log(&b, 8);
    raise_revision(&b, OFFLINE_REVISION_GAP - 1);
    cr_expect_eq(start(&b), ERR_CONFLICT);
    raise_revision(&b, OFFLINE_REVISION_GAP + 5);
    cr_expect_eq(start(&b), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

Test(data_record, one_of_several_first_members_is_rebuilt_and_founds_nothing)
{
    record_bench_t b;
    bench_open(&b, ", members: [m1, m2, m3]");
    move(&b, "data", "away");
    cr_expect_eq(start(&b), ERR_NOT_FOUND, "its disk may not be mounted");
    move(&b, "away", "data");
    move(&b, "data/store", "away");
    cr_expect_eq(start(&b), ERR_OK);
    cr_expect_eq(access(at(&b, "data/store/" DISK_REJOIN_MARK), F_OK), 0);
    bench_close(&b);
}

Test(data_record, a_member_that_joins_may_start_empty_but_not_without_its_data_folder)
{
    record_bench_t b;
    bench_open(&b, ", join: true");
    move(&b, "data/store", "store");
    cr_expect_eq(start(&b), ERR_OK);
    move(&b, "data", "away");
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    bench_close(&b);
}

Test(data_record, a_folder_that_was_moved_is_not_missed)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "data", "larger-disk");
    load(&b, "@all-in-one", "larger-disk");
    cr_expect_eq(data_record_check_stopped(&b.topology.vars, &b.why), ERR_OK, "%s", b.why.text);
    cr_expect_eq(start(&b), ERR_OK);
    cr_expect_eq(data_record_check_stopped(&b.topology.vars, &b.why), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

Test(data_record, a_folder_is_outdated_once_another_one_has_started)
{
    record_bench_t b;
    bench_open(&b, "");
    const topology_vars_t old = b.topology.vars;
    cr_expect_eq(data_choice_check_outdated(&old, &b.why), ERR_OK);
    move(&b, "data", "larger-disk");
    load(&b, "@all-in-one", "larger-disk");
    cr_assert_eq(start(&b), ERR_OK);
    cr_expect_eq(data_choice_check_outdated(&old, &b.why), ERR_CONFLICT);
    cr_expect(strstr(b.why.text, "larger-disk`"), "%s", b.why.text);
    cr_expect_eq(data_choice_check_outdated(&b.topology.vars, &b.why), ERR_OK);
    cr_expect_eq(data_choice_check_copy(&old, &b.why), ERR_CONFLICT, "also if it is typed");
    cr_expect_eq(data_choice_check_copy(&b.topology.vars, &b.why), ERR_OK);
    topology_vars_t untyped = {.config = old.config};
    data_choice_follow(&b.arena, &untyped);
    cr_expect_str_eq(untyped.data, b.topology.vars.data);
    cr_expect_eq(data_choice_check_default(&old, &b.why), ERR_CONFLICT);
    topology_vars_t second_node = old;
    second_node.run = at(&b, "other-run");
    cr_expect_eq(data_choice_check_default(&second_node, &b.why), ERR_OK);

    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, &b.why), ERR_OK);
    cr_expect_eq(data_choice_check_outdated(&old, &b.why), ERR_CONFLICT, "also after a reset");
    cr_expect_eq(data_choice_check_outdated(&b.topology.vars, &b.why), ERR_OK);
    bench_close(&b);
}

Test(data_record, a_folder_stays_the_last_after_a_reset_only_with_volumes)
{
    record_bench_t b;
    bench_open(&b, "");
    const topology_vars_t other = {.data = at(&b, "other"), .config = at(&b, "config")};
    cr_assert_eq(fs_make_dirs(at(&b, "data/volumes/kept"), 0700, NULL), ERR_OK);
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, &b.why), ERR_OK);
    cr_expect_eq(data_choice_check_outdated(&other, &b.why), ERR_CONFLICT);
    cr_assert_eq(rmdir(at(&b, "data/volumes/kept")), 0);
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, &b.why), ERR_OK);
    cr_expect_eq(data_choice_check_outdated(&other, &b.why), ERR_OK);
    bench_close(&b);
}

Test(data_record, a_new_folder_beside_a_used_one_gets_a_warning)
{
    record_bench_t b;
    bench_open(&b, "");
    cr_expect_null(data_choice_notice(&b.arena, &b.topology.vars));
    load(&b, "@all-in-one", "dtaa");
    const char *notice = or_empty(data_choice_notice(&b.arena, &b.topology.vars));
    cr_expect(strstr(notice, "dtaa is new") && strstr(notice, "/data`"), "%s", notice);
    bench_close(&b);
}

static void put(record_bench_t *b, const char *name, const char *text) {
    cr_assert_eq(fs_write(at(b, name), text, strlen(text), NULL), ERR_OK);
}

Test(data_record, a_lost_configuration_file_turns_no_protection_off)
{
    static const struct {
        const char *name, *kind, *option, *value;
    } files[] = {{"config/gateway.yaml", "Gateway", "auditPolicy", "/f"},
                 {"config/gateway.yaml", "Gateway", "authenticationConfig", "/f"},
                 {"config/gateway.yaml", "Gateway", "address", "127.0.0.1"},
                 {"config/kubelet.yaml", "Kubelet", "address", "127.0.0.1"},
                 {"config/kubelet.yaml", "Kubelet", "containerdSocket", "/f"},
                 {"config/apiserver.yaml", "ApiServer", "enabledAdmissionPlugins",
                  "[OwnerReferencesPermissionEnforcement]"},
                 {"config/kubelet.yaml", "Kubelet", "nodeLogDir", "none"},
                 {"config/kubelet.yaml", "Kubelet", "staticPodPath", "/f"},
                 {"config/kubelet.yaml", "Kubelet", "volumeTrashPeriod", "25h"},
                 {"config/apiserver.yaml", "ApiServer", "encryptionKeys", "/f"}};
    record_bench_t b;
    bench_open(&b, "");
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const char *name = files[i].name;
        put(&b, name,
            arena_printf(&b.arena, "{kind: %s, %s: %s}", files[i].kind, files[i].option,
                         files[i].value));
        cr_assert_eq(start(&b), ERR_OK, "%s", b.why.text);
        put(&b, name, "");
        data_record_write(&b.topology);
        cr_expect_eq(data_record_prepare_restart(&b.topology, &b.why), ERR_NOT_FOUND);
        put(&b, name, "# comment\n---\n");
        cr_expect_eq(data_record_check_files(&b.topology, NULL), ERR_NOT_FOUND);
        cr_assert_eq(unlink(at(&b, name)), 0);
        cr_expect_eq(start(&b), ERR_NOT_FOUND);
        const char *plain = arena_printf(&b.arena, "kind: %s", files[i].kind);
        cr_expect(strstr(b.why.text, files[i].option) && strstr(b.why.text, plain), "%s",
                  b.why.text);
        put(&b, name, plain);
        cr_expect_eq(start(&b), ERR_OK);
        cr_assert_eq(unlink(at(&b, name)), 0);
        cr_expect_eq(start(&b), ERR_OK, "the option was removed on purpose");
    }
    cr_assert_not_null(role_first_args("kubelet", &b.topology, &b.arena));
    cr_assert_eq(symlink("/not/mounted", at(&b, "config/kubelet.yaml")), 0);
    cr_expect_null(role_first_args("kubelet", &b.topology, &b.arena),
                   "a dangling link is an error");
    bench_close(&b);
}

Test(data_record, a_line_of_a_store_that_is_cut_short_names_no_store)
{
    record_bench_t b;
    bench_open(&b, "");
    text_t record = {.arena = &b.arena};
    cr_assert_eq(fs_read(at(&b, "data/in-use"), 1 << 16, &record, NULL), ERR_OK);
    text_addf(&record, "store %016x %s", 7, at(&b, "data")); // without "/store\n"
    cr_assert_eq(fs_write(at(&b, "data/in-use"), record.at, record.len, NULL), ERR_OK);
    cr_expect_eq(data_record_check_stopped(&b.topology.vars, &b.why), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

// ---- disks --------------------------------------------------------------------------------------
static void enter_own_mounts(void) {
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
}

static void run(const char *command) {
    const char *const argv[] = {"sh", "-c", command, NULL};
    pid_t pid;
    cr_assert_eq(spawn_start(&(spawn_t){.argv = argv}, &pid), 0);
    cr_assert_eq(spawn_wait(pid), 0, "%s", command);
}

// Copies the folder to the disk, mounts the disk over it, and starts once.
static void move_to_disk(record_bench_t *b, const char *folder) {
    run(arena_printf(&b->arena, "mkdir -p %s/old && cp -a %s %s", folder, folder, at(b, "disk")));
    cr_assert_eq(mount(at(b, "disk"), folder, NULL, MS_BIND, NULL), 0);
    cr_assert_eq(start(b), ERR_OK, "%s", b->why.text);
}

Test(data_record, an_old_copy_below_a_mount_point_is_used_only_on_request)
{
    static const char *const folders[] = {"data", "data/store", "data/volumes", "data/containerd"};
    enter_own_mounts();
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        record_bench_t b;
        bench_open(&b, "");
        const char *folder = at(&b, folders[i]);
        move_to_disk(&b, folder);
        cr_assert_eq(umount(folder), 0);
        data_record_write(&b.topology);
        cr_assert_eq(start(&b), ERR_NOT_FOUND, "%s", folders[i]);
        cr_expect(has_prefix(b.why.text, folder) && strstr(b.why.text, "is not mounted"));
        cr_expect(strstr(b.why.text, "troupe accept loss") && has_suffix(b.why.text, folder));
        cr_expect_eq(data_record_give_up_disk(&b.topology.vars, "/mnt", NULL), ERR_NOT_FOUND);
        cr_assert_eq(data_record_give_up_disk(&b.topology.vars, folder, NULL), ERR_OK);
        cr_expect_eq(start(&b), ERR_OK, "%s", b.why.text);
        bench_close(&b);
    }
}

Test(data_record, other_mounts_with_the_same_data_are_no_loss)
{
    enter_own_mounts();
    record_bench_t b;
    bench_open(&b, "");
    const char *data = at(&b, "data"), *volumes = at(&b, "data/volumes");
    cr_assert_eq(mount(data, data, NULL, MS_BIND, NULL), 0);
    cr_assert_eq(start(&b), ERR_OK);
    cr_assert_eq(umount(data), 0);
    cr_expect_eq(start(&b), ERR_OK, "a folder that was mounted on itself");
    move_to_disk(&b, volumes);
    cr_assert_eq(umount(volumes) | mount("other", volumes, "tmpfs", 0, NULL), 0);
    cr_expect_eq(start(&b), ERR_OK, "another device");
    cr_assert_eq(umount(volumes), 0);
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_OK, "after a reset: %s", b.why.text);
    bench_close(&b);
}

Test(data_record, a_disk_behind_a_link_is_needed_until_the_link_leads_elsewhere)
{
    enter_own_mounts();
    record_bench_t b;
    bench_open(&b, "");
    const char *link = at(&b, "data/volumes");
    cr_assert_eq(symlink(at(&b, "mnt/old"), link), 0);
    move_to_disk(&b, at(&b, "mnt"));
    cr_assert_eq(umount(at(&b, "mnt")), 0);
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    cr_assert_eq(unlink(link) | symlink(at(&b, "disk"), link), 0);
    cr_expect_eq(start(&b), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

Test(data_record, the_place_of_the_data_counts_only_until_the_next_boot)
{
    enter_own_mounts();
    record_bench_t b;
    bench_open(&b, "");
    const topology_vars_t *vars = &b.topology.vars;
    cr_assert_eq(fs_make_dirs(vars->run, 0700, NULL), ERR_OK);
    data_place_write(vars);
    move(&b, "data", "other-device");
    cr_assert_eq(fs_make_dirs(at(&b, "data/pods/uid"), 0700, NULL), ERR_OK);
    cr_expect_eq(data_place_check(vars, NULL), ERR_CONFLICT);
    cr_expect_eq(data_place_check_restart(vars, NULL), ERR_CONFLICT);
    put(&b, "boot", "next\n");
    cr_assert_eq(mount(at(&b, "boot"), "/proc/sys/kernel/random/boot_id", NULL, MS_BIND, NULL), 0);
    cr_expect_eq(data_place_check(vars, &b.why), ERR_OK, "%s", b.why.text);
    cr_expect_eq(data_place_check_restart(vars, &b.why), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

Test(data_record, a_cluster_beside_the_usual_one_does_not_replace_it)
{
    record_bench_t b;
    bench_open(&b, "");
    b.topology.vars.run = NULL;
    data_record_write(&b.topology);
    const topology_vars_t usual = b.topology.vars;
    load(&b, "@all-in-one", "trial");
    data_record_write(&b.topology);
    cr_expect_eq(data_choice_check_outdated(&usual, &b.why), ERR_OK);
    cr_expect_eq(data_choice_check_copy(&b.topology.vars, &b.why), ERR_OK);
    topology_vars_t untyped = {.config = usual.config};
    data_choice_follow(&b.arena, &untyped);
    cr_expect_str_eq(untyped.data, usual.data);
    bench_close(&b);
}

Test(data_record, a_topology_with_other_stores_founds_nothing_until_a_reset)
{
    record_bench_t b;
    bench_open(&b, "");
    load(&b, SOURCE_DIR "/configs/three-masters-ipc.yaml", "data");
    cr_expect_eq(start(&b), ERR_CONFLICT);
    cr_assert_eq(data_record_remove(&b.topology.vars, (data_kept_t){0}, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

Test(data_record, files_of_other_programs_are_noticed)
{
    record_bench_t b;
    bench_open(&b, "");
    const topology_vars_t disk = {.data = at(&b, "disk"), .config = at(&b, "new-config")};
    cr_assert_eq(fs_make_dirs(at(&b, "disk/volumes/pvc-1"), 0700, NULL), ERR_OK);
    cr_expect_eq(data_choice_check(&disk, false, NULL), ERR_OK);
    cr_expect_null(data_choice_notice(&b.arena, &disk));
    cr_assert_eq(fs_make_dirs(at(&b, "disk/www"), 0700, NULL), ERR_OK);
    cr_expect(strstr(or_empty(data_choice_notice(&b.arena, &disk)), "gets the mode 0700"));
    move(&b, "disk/www", "disk/volumes/photos");
    cr_expect_eq(data_choice_check(&disk, false, NULL), ERR_EXISTS);
    bench_close(&b);
}

Test(data_record, a_moved_folder_keeps_its_record_and_an_incomplete_one_does_not_start)
{
    record_bench_t b;
    bench_open(&b, "");
    move(&b, "data", "larger-disk");
    load(&b, "@all-in-one", "larger-disk");
    cr_expect(data_record_has(&b.topology.vars, "m1", 7));
    cr_expect_eq(data_choice_check_copy(&b.topology.vars, &b.why), ERR_OK);
    move(&b, "larger-disk", "data");
    cr_assert_eq(fs_make_dirs(at(&b, "larger-disk"), 0700, NULL), ERR_OK);
    cr_assert_eq(fs_write(at(&b, "larger-disk/last-start.yaml"), "", 0, NULL), ERR_OK);
    cr_expect_eq(data_choice_check_copy(&b.topology.vars, &b.why), ERR_CONFLICT);
    bench_close(&b);
}

Test(data_record, a_disk_of_volumes_does_not_hide_those_of_the_first_run)
{
    record_bench_t b;
    bench_open(&b, "");
    cr_assert_eq(fs_make_dirs(at(&b, "data/volumes/.claims"), 0700, NULL), ERR_OK);
    cr_assert_eq(fs_write(at(&b, "data/volumes/.claims/.last-run"), "7", 1, NULL), ERR_OK);
    cr_expect_eq(start(&b), ERR_NOT_FOUND);
    cr_expect(strstr(b.why.text, "volumes is an outdated copy"), "%s", b.why.text);
    bench_close(&b);
}
