#include "cli/launcher/unpack.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include <criterion/criterion.h>
#include <stdio.h>
#include <unistd.h>
#include <zstd.h>

enum { BLOCK = 512 };
static char folder[] = "/tmp/troupe-unpack-XXXXXX";
static uint8_t packed[4 * BLOCK];

static void set_up(void) { cr_assert(mkdtemp(folder)); }
static void tear_down(void) { cr_assert_eq(tree_remove(folder, TREE_MOUNTS_STAY, NULL), ERR_OK); }
TestSuite(unpack, .init = set_up, .fini = tear_down);

// Returns an archive with one program, which names its loader.
static bytes_t archive_with(const char *name) {
    char tar[4 * BLOCK] = {0}, *content = tar + BLOCK;
    memset(content, 'x', UNPACK_FOLDER_MAX);
    memcpy(content, UNPACK_PLACEHOLDER, sizeof UNPACK_PLACEHOLDER - 1);
    memcpy(content + UNPACK_FOLDER_MAX, "/lib/ld.so\0after", sizeof "/lib/ld.so\0after");
    snprintf(tar, 100, "%s", name);
    snprintf(tar + 100, 8, "%07o", 0755);
    snprintf(tar + 124, 12, "%011o", BLOCK);
    tar[156] = '0';
    ZSTD_CCtx *context = ZSTD_createCCtx();
    ZSTD_CCtx_setParameter(context, ZSTD_c_checksumFlag, 1);
    size_t len = ZSTD_compress2(context, packed, sizeof packed, tar, sizeof tar);
    ZSTD_freeCCtx(context);
    return (bytes_t){packed, len};
}

Test(unpack, a_program_gets_its_folder_and_nothing_else_moves)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t program = {.arena = &arena};
    cr_assert_not(unpack_is_whole(folder));
    cr_assert_eq(unpack_into(folder, archive_with("p"), NULL), ERR_OK);
    cr_assert(unpack_is_whole(folder));
    cr_assert_eq(fs_read(arena_printf(&arena, "%s/p", folder), BLOCK, &program, NULL), ERR_OK);
    cr_assert_str_eq(program.at, arena_printf(&arena, "%s/lib/ld.so", folder));
    cr_assert_str_eq(program.at + UNPACK_FOLDER_MAX + sizeof "/lib/ld.so", "after");
    cr_assert_not(unpack_is_whole(arena_printf(&arena, "%s/.", folder)), "as if it were moved");
    cr_assert_eq(truncate(arena_printf(&arena, "%s/p", folder), 1), 0);
    cr_assert_not(unpack_is_whole(folder));
}

Test(unpack, a_damaged_archive_leaves_a_whole_folder_as_it_is)
{
    bytes_t good = archive_with("p");
    cr_assert_eq(unpack_into(folder, good, NULL), ERR_OK);
    for (size_t len = 0; len < good.len; len++)
        cr_assert_eq(unpack_into(folder, (bytes_t){good.at, len}, NULL), ERR_CORRUPT, "%zu", len);
    packed[good.len - 1] ^= 1;
    cr_assert_eq(unpack_into(folder, good, NULL), ERR_CORRUPT);
    cr_assert_eq(unpack_into(folder, archive_with("../p"), NULL), ERR_CORRUPT);
    cr_assert(unpack_is_whole(folder));
}
