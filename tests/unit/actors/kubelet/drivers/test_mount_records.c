// Records of mounts, and the folders that they stand for.
#include "actors/kubelet/drivers/mount_records.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <unistd.h>

static arena_t arena;
static char dir[SCRATCH_PATH_BYTES];
static void set_up(void) { scratch_make(dir); }
static void tear_down(void) {
    scratch_remove(dir);
    arena_done(&arena);
}
TestSuite(mount_records, .init = set_up, .fini = tear_down);

static const char *at(const char *rest) { return arena_printf(&arena, "%s/%s", dir, rest); }

static Node__MountRecord *record_of(const char *rest, const char *handle) {
    Node__MountRecord *r = msg_new(&arena, &node__mount_record__descriptor);
    r->path = at(rest);
    r->driver = "d";
    r->handle = handle;
    return r;
}

static size_t count(void) {
    Node__MountRecord **all;
    size_t damaged;
    return mount_records_read(dir, &arena, &all, &damaged);
}

Test(mount_records, forgetting_removes_empty_folders_only)
{
    const Node__MountRecord *empty = record_of("plugins/a/b/globalmount", "1");
    const Node__MountRecord *filled = record_of("plugins/c/d/globalmount", "2");
    why_t why = {0};
    cr_assert_eq(mount_record_save(dir, dir, "n", empty, NULL), ERR_OK);
    cr_assert_eq(mount_record_save(dir, dir, "n", filled, NULL), ERR_OK);
    cr_assert_eq(fs_write(at("plugins/c/d/globalmount/data"), "x", 1, NULL), ERR_OK);
    cr_expect_eq(count(), 2);
    cr_expect_eq(mount_record_forget(dir, dir, empty, NULL), ERR_OK);
    cr_expect_eq(mount_record_forget(dir, dir, filled, &why), ERR_OK);
    cr_expect(strstr(why.text, "stays"));
    cr_expect_eq(count(), 0);
    cr_expect_neq(access(at("plugins/a"), F_OK), 0);
    cr_expect_eq(access(at("plugins/c/d/globalmount/data"), F_OK), 0);
}

Test(mount_records, a_path_belongs_to_one_volume_and_is_below_the_root)
{
    cr_assert_eq(mount_record_save(dir, dir, "n", record_of("plugins/a/b", "1"), NULL), ERR_OK);
    cr_expect_eq(mount_record_save(dir, dir, "n", record_of("plugins/a/b", "2"), NULL),
                 ERR_CONFLICT);
    cr_expect_eq(mount_record_forget(dir, dir, record_of("plugins/a/b", "2"), NULL), ERR_OK);
    cr_expect_eq(count(), 1);
    cr_expect_eq(mount_record_save(dir, at("root"), "n", record_of("root/../x", "3"), NULL),
                 ERR_INVALID);
}
