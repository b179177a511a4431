// user_paths: which steps of a preparation leave the thread that all pods share.
#include "actors/kubelet/host/user_paths.h"
#include "tests/support/leaks.h"

// Returns how many of the steps go to a side thread: a folder, and `len` files with this path.
static size_t steps_aside(size_t len, const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    Node__HostFile file = {.path = path};
    Node__HostStep folder = {.kind = NODE__HOST_STEP__KIND__DIRECTORY, .path = "/data/pods/u"};
    Node__HostStep files = {.kind = NODE__HOST_STEP__KIND__FILES,
                            .path = "/data/pods/u/v",
                            .files = ARENA_ARRAY(&arena, Node__HostFile *, len)};
    while (files.n_files < len) files.files[files.n_files++] = &file;
    Node__HostStep *steps[] = {&folder, &files};
    Node__HostPrepare own, of_user;
    user_paths_divide(&arena, &(Node__HostPrepare){.steps = steps, .n_steps = 2}, "/data", &own,
                      &of_user);
    cr_expect_eq(own.steps[0], &folder);
    return of_user.n_steps;
}

Test(user_paths, many_files_or_folders_are_written_aside)
{
    cr_expect_eq(steps_aside(1000, "key"), 0);
    cr_expect_eq(steps_aside(1001, "key"), 1);
    cr_expect_eq(steps_aside(501, "folder/key"), 1);
    ASSERT_NO_LEAKS();
}

Test(user_paths, images_are_not_mounted_on_the_thread_of_all_pods)
{
    CLEANUP(arena_done) arena_t arena = {0};
    Node__HostStep image = {.kind = NODE__HOST_STEP__KIND__IMAGE, .path = "/data/pods/a/i"};
    Node__HostStep *steps[20];
    for (size_t i = 0; i < LENGTH_OF(steps); i++) steps[i] = &image;
    Node__HostPrepare all = {.steps = steps, .n_steps = 1}, own, aside;
    user_paths_divide(&arena, &all, "/data", &own, &aside);
    cr_expect(!own.n_steps && aside.n_steps == 1 && !user_paths_has_many_files(&all));
    all.n_steps = LENGTH_OF(steps);
    cr_expect(user_paths_has_many_files(&all));
}
