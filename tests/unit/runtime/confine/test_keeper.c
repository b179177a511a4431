// The keeper: what a grant covers, and calls to a real keeper process.
#include "runtime/base/fs.h"
#include "runtime/confine/keeper_ops.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

Test(keeper, a_grant_covers_only_its_operation_and_its_scope)
{
    static const struct {
        const char *subject, *other;
        keeper_scope_t scope;
        bool is_covered;
    } rows[] = {
        {"/a/b", "", KEEPER_EXACT, true},
        {"/a/bc", "", KEEPER_EXACT, false},
        {"/a/b/c", "", KEEPER_EXACT, false},
        {"/a", "", KEEPER_EXACT, false},
        {"/a/b/c/d", "", KEEPER_BELOW, true},
        {"/a/b/..c", "", KEEPER_BELOW, true},
        {"/a/bc", "", KEEPER_BELOW, false},
        {"/a/b/..", "", KEEPER_BELOW, false},
        {"/a/b/c/../../d", "", KEEPER_BELOW, false},
        {"/a/b", "/a/b.1", KEEPER_NUMBERED, true},
        {"/a/b.9", "/a/b.10", KEEPER_NUMBERED, true},
        {"/a/b", "/etc/passwd", KEEPER_NUMBERED, false},
        {"/a/b.", "", KEEPER_NUMBERED, false},
        {"/a/b.1/c", "", KEEPER_NUMBERED, false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const keeper_grant_t grant = {keeper_op_read, "/a/b", rows[i].scope};
        const keeper_request_t request = {rows[i].subject, rows[i].other};
        cr_expect_eq(keeper_grant_covers(&grant, keeper_op_read, &request), rows[i].is_covered,
                     "row %zu", i);
        cr_expect_not(keeper_grant_covers(&grant, keeper_op_remove, &request));
    }
    const keeper_grant_t empty = {keeper_op_read, "", KEEPER_BELOW};
    cr_expect_not(keeper_grant_covers(&empty, keeper_op_read, &(keeper_request_t){"/a"}));
}

static keeper_reply_t call(keeper_op_fn *op, const char *subject) {
    return keeper_call(op, NULL, &(keeper_request_t){subject});
}

Test(keeper, it_opens_the_granted_files_and_nothing_else)
{
    char dir[SCRATCH_PATH_BYTES], text[8] = "";
    CLEANUP(arena_done) arena_t arena = {0};
    scratch_make(dir);
    const char *open_folder = arena_printf(&arena, "%s/open", dir);
    const char *granted = arena_printf(&arena, "%s/file", open_folder);
    const char *closed = arena_printf(&arena, "%s/closed", dir);
    cr_assert_eq(mkdir(open_folder, 0700), 0);
    cr_assert_eq(fs_write(granted, "yes", 3, NULL), ERR_OK);
    cr_assert_eq(fs_write(closed, "no", 2, NULL), ERR_OK);
    const keeper_grant_t grant = {keeper_op_read, open_folder, KEEPER_BELOW};
    cr_assert_eq(keeper_start(&grant, 1, NULL, NULL), ERR_OK);

    CLEANUP(close_fdp) int fd = call(keeper_op_read, granted).fd;
    cr_expect_eq(read(fd, text, sizeof text - 1), 3);
    cr_expect_str_eq(text, "yes");
    cr_expect_eq(write(fd, "x", 1), -1);
    cr_expect_eq(call(keeper_op_read, closed).code, EACCES);
    cr_expect_eq(call(keeper_op_read, arena_printf(&arena, "%s/../closed", open_folder)).code,
                 EACCES);
    cr_expect_eq(call(keeper_op_read, open_folder).code, EISDIR);
    cr_expect_eq(call(keeper_op_read, arena_printf(&arena, "%s.old", granted)).code, ENOENT);
    cr_expect_eq(call(keeper_op_remove, granted).code, EACCES);
    cr_expect_eq(access(granted, F_OK), 0);
    scratch_remove(dir);
}

// Reads one byte from the request's descriptor, after it has written one there.
static void op_wait(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    char byte = 0;
    if (write(*request->fd, &byte, 1) != 1 || read(*request->fd, &byte, 1) != 1)
        keeper_fail(reply, request->subject);
}

static void *call_wait(void *fd) {
    const keeper_request_t request = {.subject = "slow", .fd = fd};
    return keeper_call(op_wait, NULL, &request).err ? NULL : fd;
}

Test(keeper, an_operation_that_hangs_holds_up_no_other_thread, .timeout = 60)
{
    const keeper_grant_t grants[] = {{op_wait, "slow"}, {keeper_op_find, "/"}};
    int pair[2];
    char byte;
    pthread_t thread;
    void *result;
    cr_assert_eq(keeper_start(grants, LENGTH_OF(grants), NULL, NULL), ERR_OK);
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
    cr_assert_eq(pthread_create(&thread, NULL, call_wait, &pair[1]), 0);
    cr_assert_eq(read(pair[0], &byte, 1), 1);
    cr_expect_eq(call(keeper_op_find, "/").err, ERR_OK);
    cr_assert_eq(write(pair[0], &byte, 1), 1);
    cr_assert_eq(pthread_join(thread, &result), 0);
    cr_expect_not_null(result);
}
