// The folders of volumes follow the API. No kill, clock or damaged record makes data go early, or
// go to the wrong claim.
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/volumes/sized_volume.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/steps/volume/volume_history.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "store/offline.h"
#include "support/leaks.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define BOUND     NODE__LOCAL_VOLUME__STATE__BOUND
#define RELEASED  NODE__LOCAL_VOLUME__STATE__RELEASED
#define DELETED   NODE__LOCAL_VOLUME__STATE__DELETED

enum { DAY_MS = 24 * 3600 * 1000, FIRST_REVISION = 100 };

static char data[] = "/tmp/volume-sweep-XXXXXX";
static arena_t arena;
static Node__HostSweep request;

static void set_up(void) {
    cr_assert_not_null(mkdtemp(data));
    request = (Node__HostSweep){.base.descriptor = &node__host_sweep__descriptor,
                                .keep_ms = DAY_MS,
                                .is_complete = true,
                                .revision = FIRST_REVISION};
}
static void tear_down(void) {
    cr_expect_eq(tree_remove(data, TREE_MOUNTS_STAY, NULL), ERR_OK);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(volume_sweep, .init = set_up, .fini = tear_down);

static const char *path_of(const char *name) { return TEXT("%s/volumes/%s", data, name); }
static bool exists(const char *name) { return access(path_of(name), F_OK) == 0; }
static void put(const char *name, const char *text) {
    cr_assert_eq(fs_write(path_of(name), text, strlen(text), NULL), ERR_OK);
}

// A volume of the claim shop/db.
static Node__LocalVolume *volume(const char *folder, Node__LocalVolume__State state) {
    Node__LocalVolume *v = msg_new(&arena, &node__local_volume__descriptor);
    v->folder = v->claim_uid = v->uid = folder;
    v->state = state;
    v->namespace_ = "shop";
    v->namespace_uid = "shop-1";
    v->claim = "db";
    v->revision = request.revision;
    return v;
}

// `only` NULL: the API has no volume.
static const Node__HostSweepReply *sweep(Node__LocalVolume *only) {
    Node__HostSweep now = request;
    now.volumes = &only;
    now.n_volumes = only != NULL;
    Node__HostSweepReply *reply;
    why_t why;
    cr_assert_eq(volume_sweep_run(&arena, &now, data, 0, &reply, &why), ERR_OK, "%s", why.text);
    cr_assert_str_empty(reply->error);
    return reply;
}

static err_t prepare(const Node__LocalVolume *v) {
    return volume_sweep_prepare(path_of(v->folder), v, NULL);
}

// The folder gets a file with the volume's name.
static void use(const char *name) {
    cr_assert_eq(prepare(volume(name, BOUND)), ERR_OK);
    cr_assert_eq(fs_make_dirs(path_of(name), 0700, NULL), ERR_OK);
    put(TEXT("%s/%s", name, name), "");
}

static void use_and_delete(const char *name) {
    use(name);
    cr_assert_eq(sweep(volume(name, DELETED))->n_finished, 1);
    cr_assert(exists(TEXT(".trash/%s/%s", name, name)));
}

static void enlarge(const char *name) {
    enum { BYTES = 2 << 20 };
    int fd CLEANUP(close_fdp) = open(path_of(name), O_WRONLY | O_CLOEXEC);
    cr_assert_eq(posix_fallocate(fd, 0, BYTES), 0);
}

static void set_age(const char *name, int age_ms) {
    put(TEXT(".trash/.claims/%s", name),
        TEXT("{\"state\":\"deleted\",\"ageMs\":%d,\"bootID\":\"earlier\"}", age_ms));
}

// ---- the trash ----------------------------------------------------------------------------------
Test(volume_sweep, a_new_volume_gets_only_the_room_of_its_own_namespace)
{
    static const char *const rows[][2] = {{"quiet", "oldest"}, {"loud", "older"}, {"loud", "new"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) use_and_delete(rows[i][1]);
    volume_folders_t all;
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        enlarge(TEXT(".trash/%s/%s", rows[i][1], rows[i][1]));
        put(TEXT(".trash/.claims/%s", rows[i][1]),
            TEXT(
                "{\"state\":\"deleted\",\"ageMs\":%zu,\"bootID\":\"earlier\",\"namespace\":\"%s\"}",
                9000 - i * 1000, rows[i][0]));
    }
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    volume_trash_make_room(&all, "third", 1 << 20, 0);
    cr_expect(exists(".trash/oldest") && exists(".trash/older") && exists(".trash/new"));
    volume_trash_make_room(&all, "loud", 1 << 20, 0);
    volume_folders_done(&all);
    cr_expect(exists(".trash/oldest") && !exists(".trash/older") && exists(".trash/new"));
}

Test(volume_sweep, a_copy_of_a_volume_deletes_data_only_after_it_was_bound)
{
    use("a");
    Node__LocalVolume *copy = volume("a", BOUND);
    copy->uid = "from an export";
    sweep(copy);
    copy->state = DELETED;
    cr_expect_eq(sweep(copy)->n_finished, 1);
    cr_expect(exists("a/a"));
    cr_expect_eq(sweep(NULL)->n_unclaimed, 1);
    copy->state = BOUND, copy->has_claim = true;
    sweep(copy);
    copy->state = DELETED, copy->has_claim = false;
    sweep(copy);
    cr_expect(exists(".trash/a/a"));
}

Test(volume_sweep, only_time_in_which_the_machine_runs_counts)
{
    const volume_record_t record = {
        .state = VOLUME_STATE_DELETED, .age_ms = 7, .uptime_ms = 100, .boot_id = "a"};
    cr_expect_eq(volume_record_age_ms(&record, (volume_clock_t){"a", 150}), 57);
    cr_expect_eq(volume_record_age_ms(&record, (volume_clock_t){"b", DAY_MS}), 7);
    use_and_delete("a");
    use_and_delete("b");
    set_age("a", DAY_MS / 2);
    set_age("b", DAY_MS);
    cr_expect_gt(sweep(NULL)->next_ms, 0);
    cr_expect(exists(".trash/a/a"));
    cr_expect_not(exists(".trash/b"));
}

Test(volume_sweep, a_damaged_record_deletes_nothing)
{
    use_and_delete("a");
    use("b");
    put(".trash/.claims/a", "{\"sta");
    put(".claims/b", "");
    request.keep_ms = 1;
    const Node__HostSweepReply *reply = sweep(NULL);
    cr_expect(exists(".trash/a/a") && exists("b/b"));
    cr_assert_eq(reply->n_unclaimed, 1);
    cr_expect_str_eq(reply->unclaimed[0], "b (claim unknown)");
}

Test(volume_sweep, a_full_disk_takes_the_oldest_data_first)
{
    use_and_delete("a");
    use_and_delete("b");
    enlarge(".trash/a/a");
    enlarge(".trash/b/b");
    set_age("b", DAY_MS / 2);
    request.free_bytes = 1;
    cr_expect(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/b/b"));
    request.free_bytes = INT64_MAX;
    request.is_complete = false;
    cr_expect(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/a/a") && !exists(".trash/b"));
    cr_expect_not(sweep(NULL)->can_give_room);
    cr_expect_not(exists(".trash/a"));
}

Test(volume_sweep, a_full_disk_leaves_a_small_trash_but_not_what_was_deleted_to_make_room)
{
    use_and_delete("earlier");
    use_and_delete("just");
    enlarge(".trash/earlier/earlier");
    enlarge(".trash/just/just");
    set_age("earlier", DAY_MS / 2);
    request.free_bytes = INT64_MAX;
    request.kept_percent = 5;
    cr_expect_not(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/just/just"));
    request.short_ms = DAY_MS / 4;
    sweep(NULL);
    cr_expect_not(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/earlier/earlier") && !exists(".trash/just"));
}

Test(volume_sweep, pressure_takes_only_data_that_have_what_is_short)
{
    enum { FILES = 200 };
    use_and_delete("large");
    use_and_delete("many");
    use_and_delete("small");
    enlarge(".trash/large/large");
    for (int i = 0; i < FILES; i++) put(TEXT(".trash/many/%d", i), "");
    set_age("small", DAY_MS / 2);
    set_age("large", DAY_MS / 4);
    request.free_inodes = INT64_MAX;
    sweep(NULL);
    cr_expect_not(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/small") && exists(".trash/large") && !exists(".trash/many"));
    request.free_bytes = INT64_MAX;
    sweep(NULL);
    cr_expect_not(sweep(NULL)->can_give_room);
    cr_expect(exists(".trash/small") && !exists(".trash/large"));
}

Test(volume_sweep, a_deletion_goes_on_after_a_kill)
{
    use_and_delete("a");
    cr_expect_eq(sweep(volume("a", DELETED))->n_finished, 1);
    cr_expect(exists(".trash/a/a"));
    // The new record was written, with an age that must not count.
    use("b");
    set_age("b", DAY_MS);
    cr_assert_eq(fs_make_dirs(path_of(".trash/.removed-1/half"), 0700, NULL), ERR_OK);
    cr_expect_eq(sweep(volume("b", DELETED))->n_finished, 1);
    cr_expect(exists(".trash/b/b"));
    cr_expect_not(exists(".trash/.removed-1"));
}

// ---- data and claims ----------------------------------------------------------------------------
Test(volume_sweep, a_claim_that_was_deleted_on_purpose_starts_empty)
{
    use_and_delete("trashed");
    use("retained");
    sweep(volume("retained", RELEASED));
    use("forced"); // its finalizer is removed while the node is off
    sweep(NULL);
    request.revision += OFFLINE_REVISION_GAP;
    cr_expect_eq(sweep(NULL)->n_awaited, 0);
    cr_expect_eq(prepare(volume("new", BOUND)), ERR_OK);
    cr_expect_not(exists("new"));
}

Test(volume_sweep, after_a_restore_only_the_same_namespace_gets_the_data)
{
    use("a");
    request.revision += OFFLINE_REVISION_GAP;
    cr_expect_eq(prepare(volume("b", BOUND)), ERR_UNAVAILABLE);
    cr_expect_eq(sweep(NULL)->n_awaited, 1);
    Node__LocalVolume *others[] = {volume("b", BOUND), volume("b", BOUND), volume("b", BOUND),
                                   volume("b", BOUND), volume("b", BOUND), volume("b", BOUND)};
    others[0]->namespace_ = "other";
    others[1]->namespace_uid = "shop-2";
    others[2]->namespace_uid = "";
    others[3]->claim = "other";
    others[4]->is_sized = true;
    others[5]->is_used = true; // an earlier claim of that name
    for (size_t i = 0; i < LENGTH_OF(others); i++) {
        cr_expect_eq(prepare(others[i]), ERR_OK);
        cr_assert_not(exists("b"), "row %zu", i);
    }
    cr_expect_eq(prepare(volume("b", BOUND)), ERR_OK);
    cr_expect(exists("b/a"));
}

Test(volume_sweep, without_a_list_no_folder_loses_its_claim)
{
    use("a");
    request.is_complete = false;
    request.revision = 0;
    cr_expect_eq(sweep(NULL)->n_unclaimed, 0);
    cr_expect_eq(prepare(volume("b", BOUND)), ERR_UNAVAILABLE);
}

Test(volume_sweep, the_kubelet_ends_a_restore_that_was_killed)
{
    use_and_delete("a");
    use("b");
    volume_folders_t all;
    volume_restored_t done;
    cr_assert_eq(volume_folders_init(&all, path_of(""), NULL), ERR_OK);
    volume_folders_find(&all, "b", false)->record.state =
        VOLUME_STATE_UNKNOWN; // only the first step
    cr_assert_eq(volume_restore(&all, volume_folders_find(&all, "a", true),
                                (volume_target_t){
                                    .namespace_ = "shop", .claim = "db", .namespace_uid = "shop-1"},
                                &done, NULL),
                 ERR_OK);
    volume_folders_done(&all);
    sweep(volume("b", BOUND));
    cr_expect(exists("b/b"));
    cr_assert_eq(rename(path_of("b"), path_of(".trash/b")), 0);
    sweep(volume("b", BOUND));
    cr_expect(exists("b/a") && exists(".trash/b/b"));
}

Test(volume_sweep, a_step_replaces_only_the_data_of_its_claim_and_can_be_repeated)
{
    use_and_delete("a");
    use("b");
    volume_folders_t all;
    volume_restored_t done;
    volume_target_t target = {.namespace_ = "shop", .claim = "db", .namespace_uid = "shop-1"};
    cr_assert_eq(volume_folders_init(&all, path_of(""), NULL), ERR_OK);
    volume_folder_t *deleted = volume_folders_find(&all, "a", true);
    static const char *const others[] = {"", "c"};
    for (size_t i = 0; i < LENGTH_OF(others); i++) {
        target.present_uid = others[i];
        cr_expect_eq(volume_restore(&all, deleted, target, &done, NULL), ERR_CONFLICT);
    }
    cr_expect(exists("b/b") && !volume_restore_find(&all, target, "a"));
    target.present_uid = "b";
    cr_expect_eq(volume_restore(&all, deleted, target, &done, NULL), ERR_OK);
    volume_folders_done(&all);
    sweep(volume("b", BOUND));
    cr_assert_eq(volume_folders_init(&all, path_of(""), NULL), ERR_OK);
    cr_expect_eq(volume_restore_find(&all, target, "a"), volume_folders_find(&all, "b", false));
    cr_expect_null(volume_restore_find(&all, target, "another claim of that name"));
    volume_folders_done(&all);
}

Test(volume_sweep, no_volume_is_made_while_the_disk_for_volumes_is_not_mounted)
{
    use("before");
    const char *record = TEXT("\ndisk 1-1.1\t%s/volumes\t%s/volumes\n", data, data);
    cr_assert_eq(fs_write(TEXT("%s/in-use", data), record, strlen(record), NULL), ERR_OK);
    cr_expect_eq(prepare(volume("new", BOUND)), ERR_IO);
    cr_expect_eq(prepare(volume("before", BOUND)), ERR_IO);
    Node__HostSweepReply *reply;
    why_t why;
    cr_expect_eq(volume_sweep_run(&arena, &request, data, 0, &reply, &why), ERR_IO);
    cr_expect(strstr(why.text, "is not mounted. Mount it"), "%s", why.text);
}

Test(volume_sweep, a_volume_on_a_disk_of_its_own_is_not_used_without_it)
{
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    use("own");
    cr_assert_eq(mount("disk", path_of("own"), "tmpfs", 0, NULL), 0);
    cr_expect_eq(prepare(volume("own", BOUND)), ERR_OK);
    cr_expect_eq(prepare(volume("own", BOUND)), ERR_OK);
    cr_assert_eq(umount(path_of("own")), 0);
    cr_expect_eq(prepare(volume("own", BOUND)), ERR_NOT_FOUND);
}

Test(volume_sweep, pressure_does_not_take_the_data_that_a_restore_has_replaced)
{
    use_and_delete("a");
    use("b");
    enlarge("b/b");
    volume_folders_t all;
    volume_restored_t done;
    const volume_target_t target = {.namespace_ = "shop", .claim = "db", .namespace_uid = "shop-1"};
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    cr_assert_eq(volume_restore(&all, volume_folders_find(&all, "a", true), target, &done, NULL),
                 ERR_OK);
    volume_folders_done(&all);
    request.free_bytes = INT64_MAX;
    cr_expect_not(sweep(volume("b", BOUND))->can_give_room);
    cr_expect(exists("b/a") && exists(".trash/b/b"));
}

Test(volume_sweep, pressure_takes_the_old_copy_of_a_moved_volume)
{
    use("b");
    enlarge("b/b");
    volume_folders_t all;
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    volume_folder_t *folder = volume_folders_find(&all, "b", false);
    folder->record.claim_uid = NULL;
    folder->record.is_spare = true;
    cr_assert_eq(volume_trash_put(&all, folder, 0, NULL), ERR_OK);
    volume_folders_done(&all);
    cr_expect(exists(".trash/b/b"));
    request.free_bytes = INT64_MAX;
    sweep(NULL);
    cr_expect_not(exists(".trash/b/b"));
}

static const char *error_of_sweep(Node__LocalVolume *only) {
    request.volumes = &only;
    request.n_volumes = 1;
    Node__HostSweepReply *reply;
    cr_assert_eq(volume_sweep_run(&arena, &request, data, 0, &reply, NULL), ERR_OK);
    request.volumes = NULL;
    return reply->error;
}

Test(volume_sweep, a_missing_folder_of_all_volumes_is_reported)
{
    Node__LocalVolume *v = volume("a", BOUND);
    cr_expect_str_empty(error_of_sweep(v));
    v->is_used = true;
    cr_expect(strstr(error_of_sweep(v), "of claim shop/db is missing"));
    cr_assert_eq(symlink("away", TEXT("%s/volumes", data)), 0);
    cr_expect(strstr(error_of_sweep(v), "is a link to a missing folder"));
}

Test(volume_sweep, a_claim_without_its_folder_is_advised_to_take_that_of_a_later_claim)
{
    use("later");
    request.revision += OFFLINE_REVISION_GAP;
    Node__LocalVolume *restored = volume("a", BOUND);
    restored->is_used = true;
    restored->namespace_uid = "shop-2";
    cr_expect_null(strstr(error_of_sweep(restored), "later"), "it is of another namespace");
    restored->namespace_uid = "shop-1";
    cr_expect(has_suffix(error_of_sweep(restored), "sudo troupe volume restore later"));
    cr_expect_not(exists("a"), "a person decides");
}

Test(volume_sweep, a_copy_of_a_replicated_volume_stays_one_when_the_former_class_returns)
{
    Node__LocalVolume *second = volume("a", NODE__LOCAL_VOLUME__STATE__SECOND);
    second->is_replicated = second->is_sized = true;
    cr_assert_eq(prepare(second), ERR_OK);
    cr_assert_eq(fs_make_dirs(path_of("a"), 0700, NULL), ERR_OK);
    put("a/replica", "");
    sweep(volume("a", BOUND));
    cr_expect_eq(prepare(volume("a", BOUND)), ERR_UNAVAILABLE);
    cr_expect_eq(sweep(volume("a", DELETED))->n_finished, 1);
    cr_expect(exists("a/replica"));
}

Test(volume_sweep, of_two_deletions_of_one_claim_the_later_one_comes_back)
{
    static const char *const names[] = {"a", "b", "c"};
    static const int ages_ms[] = {9000, 1000, 5000};
    for (size_t i = 0; i < LENGTH_OF(names); i++) use_and_delete(names[i]);
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        put(TEXT(".trash/.claims/%s", names[i]),
            TEXT("{\"state\":\"deleted\",\"ageMs\":%d,\"namespace\":\"shop\",\"claim\":\"db\","
                 "\"claimUID\":\"x\"}",
                 ages_ms[i]));
    sweep(volume("x", BOUND));
    cr_expect(exists("x/b"));
}

Test(volume_sweep, a_second_copy_leaves_the_trash_only_for_its_own_volume_after_a_restore)
{
    use_and_delete("a");
    Node__LocalVolume *second = volume("a", NODE__LOCAL_VOLUME__STATE__SECOND);
    sweep(second);
    cr_expect_not(exists("a"), "the volume is still being deleted");
    second->is_doubted = true;
    second->uid = "another";
    sweep(second);
    second->uid = "a";
    second->claim_uid = "another";
    cr_expect_not(sweep(second)->has_returned_data);
    cr_expect_not(exists("a"));
    second->claim_uid = "a";
    cr_expect(sweep(second)->has_returned_data);
    cr_expect(exists("a/a"));
    cr_expect_not(sweep(second)->has_returned_data);
}

Test(volume_sweep, after_a_restore_only_a_person_gives_a_replicated_copy_to_a_new_claim)
{
    Node__LocalVolume *old = volume("a", BOUND), *new = volume("b", BOUND);
    old->is_replicated = new->is_replicated = old->is_sized = new->is_sized = true;
    cr_assert_eq(prepare(old), ERR_OK);
    cr_assert_eq(fs_make_dirs(path_of("a"), 0700, NULL), ERR_OK);
    put("a/a", "");
    request.revision = 1;
    cr_assert_eq(sweep(NULL)->n_awaited, 1);
    cr_expect_eq(prepare(new), ERR_UNAVAILABLE);
    cr_expect(has_suffix(error_of_sweep(new), "sudo troupe volume restore a"));
    cr_expect_not(exists("b"));

    volume_folders_t all;
    volume_restored_t done;
    const volume_target_t target = {.namespace_ = "shop", .claim = "db", .namespace_uid = "shop-1"};
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    cr_assert_eq(volume_restore(&all, volume_folders_find(&all, "a", false), target, &done, NULL),
                 ERR_OK);
    volume_folders_done(&all);
    cr_expect_eq(prepare(new), ERR_OK);
    cr_expect(exists("b/a"));
}

// ---- files of a tenant that have our names ------------------------------------------------------
// Gives the folder "found" to a claim, and returns whether it then waits for a sized one.
static bool restores_as_sized(void) {
    const volume_target_t target = {.namespace_ = "shop", .claim = "db", .namespace_uid = "shop-1"};
    volume_folders_t all;
    volume_restored_t done;
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    volume_folder_t *folder = volume_folders_find(&all, "found", false);
    cr_assert_eq(volume_restore(&all, folder, target, &done, NULL), ERR_OK);
    const bool is_sized = folder->record.is_sized;
    cr_assert_eq(rename(path_of(folder->name), path_of("found")), 0);
    volume_folders_done(&all);
    return is_sized;
}

Test(volume_sweep, a_folder_without_a_record_is_sized_only_if_no_pod_could_have_made_it)
{
    cr_assert_eq(fs_make_dirs(path_of("found/mount"), 0700, NULL), ERR_OK);
    put("found/disk.img", "");
    cr_assert_eq(chmod(path_of("found"), 0755), 0);
    cr_expect(restores_as_sized());
    cr_assert_eq(chmod(path_of("found"), 0777), 0);
    cr_expect_not(restores_as_sized());
    cr_assert_eq(chmod(path_of("found"), 0755), 0);
    cr_assert(!rename(path_of("found/disk.img"), path_of("found/other")) &&
              !symlink("other", path_of("found/disk.img")));
    cr_expect_not(restores_as_sized());
}

Test(volume_sweep, no_link_is_taken_for_the_file_or_the_mount_point_of_a_sized_volume)
{
    static const char *const links[] = {"a/disk.img", "a/disk.img.new", "a/mount"};
    const Node__HostStep step = {.path = path_of("a"), .size_limit = 1, .must_exist = true};
    cr_assert_eq(fs_make_dirs(step.path, 0700, NULL), ERR_OK);
    for (size_t i = 0; i < LENGTH_OF(links); i++) {
        cr_assert_eq(symlink("../other", path_of(links[i])), 0);
        cr_expect_eq(sized_volume_put(&step, 0, NULL), ERR_INVALID, "%s", links[i]);
        cr_expect_eq(sized_volume_enlarge_file(&step, NULL), ERR_INVALID, "%s", links[i]);
        cr_assert_eq(unlink(path_of(links[i])), 0);
    }
}

Test(volume_sweep, a_file_named_replica_does_not_make_a_plain_volume_a_copy)
{
    use("a");
    put("a/replica", "");
    struct stat st;
    cr_assert_eq(stat(path_of("a"), &st), 0);
    put(".claims/.a.fetched", arena_printf(&arena, "inode %llu\n", (unsigned long long)st.st_ino));
    cr_expect(volume_history_is_fetched(&arena, path_of("a")));
    cr_expect_eq(replica_files_list(&arena, data, data)->n_names, 0);
    Node__LocalVolume *replicated = volume("a", BOUND);
    replicated->is_sized = replicated->is_replicated = true;
    put(".claims/a", volume_record_print(&arena, &(volume_record_t){0}));
    cr_expect_eq(replica_files_list(&arena, data, data)->n_names, 1, "also without a record");
    const volume_record_t record = volume_record_with(&(volume_record_t){0}, replicated, 1);
    put(".claims/a", volume_record_print(&arena, &record));
    cr_expect_not(volume_history_is_fetched(&arena, path_of("a")));
    cr_expect_eq(replica_files_list(&arena, data, data)->n_names, 1);
}

Test(volume_sweep, the_local_copy_of_a_backup_goes_when_it_is_no_longer_locked)
{
    use_and_delete("a");
    enlarge(".trash/a/a");
    cr_assert_eq(fs_make_dirs(path_of(".copies/local-1/0"), 0700, NULL), ERR_OK);
    const int lock = open(path_of(".copies/local-1"), O_RDONLY | O_CLOEXEC);
    cr_assert_eq(flock(lock, LOCK_EX), 0);
    volume_folders_t all;
    cr_assert_eq(volume_folders_init(&all, TEXT("%s/volumes", data), NULL), ERR_OK);
    volume_trash_make_room(&all, "shop", 1, 0);
    volume_folders_done(&all);
    (void)sweep(NULL);
    cr_expect(exists(".copies/local-1/0") && exists(".trash/a/a"));
    close(lock);
    (void)sweep(NULL);
    cr_expect_not(exists(".copies/local-1"));
}

Test(volume_sweep, an_older_folder_gets_no_advice_while_its_claim_is_on_another_node)
{
    use("a");
    put(".claims/.a.older", "advice");
    (void)sweep(volume("a", NODE__LOCAL_VOLUME__STATE__ELSEWHERE));
    Node__HostSweepReply *reply;
    request.volumes = (Node__LocalVolume *[]){volume("a", BOUND)};
    request.n_volumes = 1;
    cr_assert_eq(volume_sweep_run(&arena, &request, data, 0, &reply, NULL), ERR_OK);
    cr_expect_str_eq(reply->error, "claim shop/db: advice");
}
