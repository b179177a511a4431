// Images go from one folder to another, and are removed. A registry reads the source, as on a
// master.
#include "actors/kubelet/images/image_copy.h"
#include "actors/kubelet/images/registry.h"
#include "actors/machine/check/former_k3s.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/format/hex.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <sys/stat.h>
#include <unistd.h>

#define APP "r.test/app:1"
#define DB  "r.test/db:1"

static char root[SCRATCH_PATH_BYTES];
static arena_t arena;
static why_t why;
static text_t done;
static registry_t *source, *target;
static const image_folder_t from = {.path = "from", .unpacked = "unpacked"};
static const image_folder_t to = {.path = "to", .unpacked = "unpacked"};

static void set_up(void) {
    scratch_make(root);
    cr_assert_eq(chdir(root), 0);
    cr_assert_eq(registry_new(from.path, nullptr, 0, &source, &why), ERR_OK);
    cr_assert_eq(registry_new(to.path, nullptr, 0, &target, &why), ERR_OK);
    done = (text_t){.arena = &arena};
}

static void tear_down(void) {
    registry_destroy(&source);
    registry_destroy(&target);
    arena_done(&arena);
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(image_folder, .init = set_up, .fini = tear_down);

static void put(const char *path, const char *text) {
    cr_assert_eq(fs_write(path, text, strlen(text), &why), ERR_OK, "%s", why.text);
}

static void set_time(const char *path, time_t seconds) {
    const struct timespec time = {.tv_sec = seconds};
    cr_assert_eq(utimensat(AT_FDCWD, path, (struct timespec[]){time, time}, 0), 0);
}

static const char *digits_of(const char *text) {
    uint8_t hash[32];
    cr_assert_eq(gnutls_hash_fast(GNUTLS_DIG_SHA256, text, strlen(text), hash), 0);
    return hex_encode(&arena, hash, sizeof hash);
}

static const char *blob_path(const char *layout, const char *text) {
    return arena_printf(&arena, "%s/blobs/sha256/%s", layout, digits_of(text));
}

// Returns the fields of its descriptor.
static const char *put_blob(const char *layout, const char *text) {
    put(blob_path(layout, text), text);
    return arena_printf(&arena, "\"digest\":\"sha256:%s\",\"size\":%zu", digits_of(text),
                        strlen(text));
}

// Each name gets an index with one platform that is there, and one that is not.
static void put_layout(const char *layout, const char *layer, time_t seconds, const char *name,
                       const char *second_name) {
    cr_assert_eq(fs_make_dirs(arena_printf(&arena, "%s/blobs/sha256", layout), 0700, &why), ERR_OK);
    const char *manifest = json_printf(&arena, "{'config':{%s},'layers':[{%s}]}",
                                       put_blob(layout, "{}"), put_blob(layout, layer));
    const char *index =
        put_blob(layout, json_printf(&arena, "{'manifests':[{'digest':'sha256:%s'},{%s}]}",
                                     digits_of("absent"), put_blob(layout, manifest)));
    text_t all = {.arena = &arena};
    json_addf(&all, "{'manifests':[");
    for (; name; name = second_name, second_name = nullptr)
        json_addf(&all, ",{%s,'annotations':{'io.containerd.image.name':'%s'}}", index, name);
    put(arena_printf(&arena, "%s/index.json", layout), arena_printf(&arena, "%s]}", all.at));
    set_time(layout, seconds);
}

static Images__Inventory *inventory_of(const image_folder_t *folder) {
    image_content_t content;
    cr_assert_eq(image_folder_read(folder, &arena, &content, &why), ERR_OK, "%s", why.text);
    return content.inventory;
}

// Stops after `parts_max` parts of 50 bytes.
static err_t copy_parts(int full_percent, int parts_max) {
    image_copy_t *copy;
    err_t err = image_copy_new(&to, msg_pack(&arena, &inventory_of(&from)->base), full_percent,
                               &copy, &why);
    (void)registry_has(source, APP); // reads the folder
    for (image_copy_need_t need; !err && parts_max-- && (need = image_copy_need(copy)).digest;) {
        const Node__ReadImage request = {.name = need.digest, .offset = need.offset, .length = 50};
        const Node__ImagePart *part = registry_read(source, &arena, &request);
        err = image_copy_add(copy, (bytes_t){.at = part->data.data, .len = part->data.len}, &why);
    }
    image_copy_destroy(&copy);
    return err;
}

static err_t copy_all(void) { return copy_parts(100, INT_MAX); }

static bool are_equal(void) {
    return msg_equal(&inventory_of(&from)->base, &inventory_of(&to)->base);
}

static err_t remove_image(const image_folder_t *folder, const char *name, const char *second) {
    return image_folder_remove(folder, (const char *[]){name, second, nullptr}, &done, &why);
}

static err_t take_removal(const char *name, time_t seconds) {
    CLEANUP(image_marks_done) image_marks_t marks = {};
    cr_assert(image_marks_add(&marks, name, seconds * IMAGE_SECOND_NS));
    return image_folder_take_removals(&to, &marks, &done, &why);
}

Test(image_folder, a_copy_has_the_names_blobs_and_time_of_its_original)
{
    put_layout("from/both", "layer", 100, DB, APP);
    cr_assert_eq(inventory_of(&to)->n_images, 0, "a missing folder is empty");
    cr_assert_eq(copy_all(), ERR_OK, "%s", why.text);
    cr_assert_eq(inventory_of(&to)->n_images, 2);
    cr_expect_eq(inventory_of(&to)->images[0]->n_blobs, 4);
    cr_expect(are_equal());
    cr_expect(registry_has(target, APP) && registry_has(target, DB));
}

Test(image_folder, a_copy_replaces_an_older_one_and_no_newer_one)
{
    put_layout("from/first", "first", 100, APP, nullptr);
    cr_assert_eq(copy_all(), ERR_OK);
    put_layout("from/second", "second", 200, APP, nullptr);
    cr_assert_eq(copy_all(), ERR_OK);
    cr_expect(are_equal());
    set_time("from/second", 50);
    cr_expect_eq(copy_all(), ERR_CONFLICT);
    cr_expect_eq(inventory_of(&to)->images[0]->time_ns, 200 * IMAGE_SECOND_NS);
}

Test(image_folder, a_copy_that_fails_leaves_nothing)
{
    put_layout("from/app", "layer", 100, APP, nullptr);
    cr_expect_eq(copy_parts(100, 3), ERR_OK);
    cr_expect_eq(copy_parts(0, INT_MAX), ERR_DISK_FULL);
    put(blob_path("from/app", "layer"), "LAYER");
    cr_expect_eq(copy_all(), ERR_CORRUPT);
    cr_expect_eq(rmdir("to"), 0);
}

Test(image_folder, an_image_with_a_cut_or_missing_layer_is_incomplete)
{
    put_layout("from/app", "layer", 100, APP, nullptr);
    put(blob_path("from/app", "layer"), "lay");
    cr_expect_eq(inventory_of(&from)->images[0]->n_blobs, 0);
    cr_assert_eq(unlink(blob_path("from/app", "layer")), 0);
    cr_expect_eq(inventory_of(&from)->images[0]->n_blobs, 0);
    put_layout("from/older", "older", 50, APP, nullptr);
    cr_expect_eq(inventory_of(&from)->images[0]->time_ns, 50 * IMAGE_SECOND_NS);
}

Test(image_folder, a_removal_deletes_an_archive_with_its_last_image)
{
    put_layout("from/both", "layer", 100, APP, DB);
    put_layout("from/later", "future", 4'000'000'000, APP, nullptr);
    cr_assert_eq(remove_image(&from, APP, "r.test/typo:1"), ERR_NOT_FOUND);
    cr_expect(registry_has(source, APP));
    cr_assert_eq(remove_image(&from, APP, nullptr), ERR_OK);
    cr_expect(fs_is_missing("from/later") && !fs_is_missing("from/both"));
    cr_expect(!registry_has(source, APP) && registry_has(source, DB));
    cr_expect_eq(inventory_of(&from)->n_images, 1);
    cr_assert_eq(remove_image(&from, DB, nullptr), ERR_OK);
    cr_expect(fs_is_missing("from/both"));
    cr_expect_eq(inventory_of(&from)->n_removals, 2);
}

Test(image_folder, a_removal_of_another_master_spares_newer_and_later_archives)
{
    put_layout("to/old", "old", 100, APP, nullptr);
    put_layout("to/new", "new", 300, APP, nullptr);
    put_layout("to/db", "db", 100, DB, nullptr);
    put("to/notes", "no archive");
    cr_assert_eq(take_removal(APP, 200), ERR_OK);
    cr_expect_str_eq(done.at, "deleted to/old\n");
    cr_expect(registry_has(target, APP));
    cr_assert_eq(take_removal(DB, 200), ERR_OK);
    put_layout("to/db", "db", 100, DB, nullptr);
    cr_assert_eq(take_removal(DB, 200), ERR_OK);
    cr_expect(!fs_is_missing("to/db") && !registry_has(target, DB));
    set_time("to/db", 201);
    cr_expect(registry_has(target, DB));
}

Test(image_folder, an_import_is_newer_than_a_removal_by_a_clock_that_is_ahead)
{
    cr_assert_eq(take_removal(APP, 2'100'000'000), ERR_OK);
    CLEANUP(close_fdp) int fd = open("to", O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    const char *path;
    cr_assert_eq(image_folder_add_import(&to, &arena, fd, (const char *[]){APP, nullptr}, &path,
                                         &why),
                 ERR_OK);
    struct stat st;
    cr_assert_eq(stat(path, &st), 0);
    cr_expect_gt(image_time_from_file(st.st_mtim), 2'100'000'000 * IMAGE_SECOND_NS);
}

Test(image_folder, a_damaged_record_removes_only_what_it_names_in_full)
{
    put_layout("to/both", "layer", 100, APP, DB);
    put("to/" IMAGE_REMOVALS_FILE, "junk\n200000000000 " APP "\n200000000000 " DB);
    cr_expect(!registry_has(target, APP) && registry_has(target, DB));
    cr_assert(!unlink("to/" IMAGE_REMOVALS_FILE) && !mkdir("to/" IMAGE_REMOVALS_FILE, 0700));
    image_content_t content;
    cr_expect_neq(image_folder_read(&to, &arena, &content, &why), ERR_OK);
    cr_expect_neq(take_removal(DB, 200), ERR_OK);
    cr_expect(registry_has(target, DB));
}

Test(image_folder, the_images_of_k3s_and_a_folder_with_nobackup_are_not_shared)
{
    cr_assert_str_eq(IMPORT_IMAGES_FILE, "images/" IMAGE_FOLDER_K3S_FILE);
    put_layout("to/" IMAGE_FOLDER_K3S_FILE, "k3s", 100, DB, nullptr);
    put_layout("to/app", "layer", 100, APP, nullptr);
    cr_expect_eq(inventory_of(&to)->n_images, 1);
    put("to/.nobackup", "");
    cr_expect_eq(inventory_of(&to)->n_images, 0);
    cr_assert_eq(take_removal(APP, 200), ERR_OK);
    cr_expect(registry_has(target, APP));
}

Test(image_folder, an_outdated_version_is_not_served)
{
    put_layout("to/app", "layer", 100, APP, nullptr);
    Images__Mark mark = {.name = APP, .time_ns = 150 * IMAGE_SECOND_NS};
    const Node__ReadImage request = {.name = APP, .is_manifest = true};
    cr_expect_not_null(registry_read(target, &arena, &request));
    registry_set_outdated(target,
                          &(Images__Outdated){.marks = &(Images__Mark *){&mark}, .n_marks = 1});
    cr_expect(!registry_has(target, APP) && !registry_read(target, &arena, &request));
    set_time("to/app", 151);
    cr_expect(registry_has(target, APP));
}
