// Files of a volume that are made from objects change all at once.
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/payload.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILES_MAX = 4 };

static char root[] = "/tmp/kubelet-payload-XXXXXX";

static why_t failure;

static err_t try_put(const char *const *names_and_texts) {
    Node__HostFile files[FILES_MAX], *list[FILES_MAX];
    Node__HostStep step = {.base.descriptor = &node__host_step__descriptor,
                           .path = root,
                           .files = list};
    for (const char *const *at = names_and_texts; *at; at += 2) {
        files[step.n_files] = (Node__HostFile){.path = at[0],
                                               .mode = 0640,
                                               .data = {strlen(at[1]), (uint8_t *)at[1]}};
        list[step.n_files] = &files[step.n_files];
        step.n_files++;
    }
    return payload_put(&step, &failure);
}
#define TRY_PUT(...) try_put((const char *const[]){__VA_ARGS__, NULL})
#define PUT(...)     cr_assert_eq(TRY_PUT(__VA_ARGS__), ERR_OK)

static void expect_file(const char *name, const char *want) { // NULL: it is not there
    char *path CLEANUP(free_charp) = str_printf("%s/%s", root, name);
    text_t is = TEXT_HEAP;
    char *real CLEANUP(free_charp) = realpath(path, NULL);
    if (real) cr_assert_eq(host_read(real, 100, false, &is), ERR_OK);
    cr_expect_eq(real != NULL, want != NULL, "%s", name);
    if (want) cr_expect_str_eq(text_str(&is), want, "%s", name);
    text_done(&is);
}

static char *data_folder(void) {
    char *path CLEANUP(free_charp) = str_printf("%s/..data", root);
    return realpath(path, NULL);
}

static size_t entries(void) {
    size_t len = 0;
    DIR *dir = opendir(root);
    while (readdir(dir)) len++;
    closedir(dir);
    return len - 2;
}

static void set_up(void) { cr_assert_not_null(mkdtemp(root)); }
static void tear_down(void) {
    host_remove_folder(root);
    cr_expect(access(root, F_OK) < 0, "everything was removed");
    ASSERT_NO_LEAKS();
}
TestSuite(payload, .init = set_up, .fini = tear_down);

Test(payload, files_are_replaced_added_and_removed)
{
    PUT("a", "1", "sub/b", "2", "sub/c", "3");
    expect_file("a", "1");
    expect_file("sub/b", "2");
    cr_expect_eq(entries(), 4, "a, sub, ..data and the folder that it leads to");
    PUT("sub/b", "two", "d", "");
    expect_file("a", NULL);
    expect_file("sub/b", "two");
    expect_file("sub/c", NULL);
    expect_file("d", "");
    cr_expect_eq(entries(), 4);
}

Test(payload, a_file_in_a_folder_is_removed_if_nothing_else_changes)
{
    PUT("sub/b", "2", "sub/c", "3");
    PUT("sub/b", "2");
    expect_file("sub/c", NULL);
}

Test(payload, what_is_as_wanted_is_not_touched)
{
    PUT("a", "1", "b", "2");
    char *before CLEANUP(free_charp) = data_folder();
    PUT("a", "1", "b", "2");
    char *after CLEANUP(free_charp) = data_folder();
    cr_expect_str_eq(after, before);
    PUT("a", "1");
    char *less CLEANUP(free_charp) = data_folder();
    cr_expect_str_neq(less, before);
}

Test(payload, containers_of_any_user_can_read_it)
{
    umask(077);
    PUT("sub/b", "2");
    static const char *const folders[] = {"..data", "sub"};
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        char *path CLEANUP(free_charp) = str_printf("%s/%s", root, folders[i]);
        struct stat st;
        cr_assert_eq(stat(path, &st), 0);
        cr_expect_eq(st.st_mode & 0777, 0755, "%s: %o", folders[i], st.st_mode);
    }
}

// Volumes of pods that run while Troupe is upgraded.
Test(payload, plain_files_of_an_earlier_release_become_links)
{
    char *file CLEANUP(free_charp) = str_printf("%s/a", root);
    char *folder CLEANUP(free_charp) = str_printf("%s/sub", root);
    char *inner CLEANUP(free_charp) = str_printf("%s/sub/b", root);
    char *other CLEANUP(free_charp) = str_printf("%s/old", root);
    why_t why;
    cr_assert_eq(fs_make_dirs(folder, 0755, &why), ERR_OK);
    cr_assert_eq(fs_replace_unsynced(file, "1", 1, 0640, &why) |
                     fs_replace_unsynced(inner, "2", 1, 0640, &why) |
                     fs_replace_unsynced(other, "3", 1, 0640, &why),
                 ERR_OK);
    PUT("a", "1", "sub/b", "2");
    expect_file("a", "1");
    expect_file("sub/b", "2");
    expect_file("old", NULL);
    struct stat st;
    cr_expect(lstat(folder, &st) == 0 && S_ISLNK(st.st_mode));
}

Test(payload, mount_points_stay)
{
    PUT("a", "1");
    char *point CLEANUP(free_charp) = str_printf("%s/tls", root);
    cr_assert_eq(mkdir(point, 0755), 0);
    PUT("b", "2");
    expect_file("a", NULL);
    cr_expect_eq(access(point, F_OK), 0);
}

Test(payload, a_file_stays_readable_for_those_who_could_read_it)
{
    PUT("token", "1");
    char *path CLEANUP(free_charp) = str_printf("%s/token", root);
    cr_assert_eq(chmod(path, 0644), 0);
    PUT("token", "2");
    struct stat st;
    cr_assert_eq(stat(path, &st), 0);
    cr_expect_eq(st.st_mode & 0777, 0644);
}

Test(payload, a_write_that_fails_leaves_nothing_and_keeps_the_files)
{
    cr_expect_neq(TRY_PUT("conf", "1", "conf/extra", "2"), ERR_OK);
    cr_expect_eq(entries(), 0);
    PUT("conf", "0");
    cr_expect_neq(TRY_PUT("conf", "1", "conf/extra", "2"), ERR_OK);
    cr_expect_eq(entries(), 3);
    expect_file("conf", "0");
}

Test(payload, a_repeated_error_has_the_same_text)
{
    cr_assert_neq(TRY_PUT("a", "1", "a/b", "2"), ERR_OK);
    const why_t first = failure;
    cr_assert_neq(TRY_PUT("a", "1", "a/b", "2"), ERR_OK);
    cr_expect_str_eq(failure.text, first.text);
    cr_expect(strstr(failure.text, "/..data/a"), "%s", failure.text);
}
