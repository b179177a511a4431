#include "actors/kubelet/cri/shims.h"
#include "runtime/linux/program.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

// Spaces stand for the NULs behind the arguments.
static void expect_id(const char *arguments, const char *wanted) {
    CLEANUP(free_charp)
    char *cmdline = str_printf("/usr/bin/containerd-shim-runc-v2 %s", arguments);
    size_t len = strlen(cmdline);
    for (size_t i = 0; i < len; i++)
        if (cmdline[i] == ' ') cmdline[i] = 0;
    cr_expect_str_eq(or_empty(shim_sandbox_id(cmdline, len, "/run/ours")), wanted, "%s", arguments);
}

Test(shims, only_running_shims_of_our_pods_have_a_sandbox_id)
{
    expect_id("-namespace k8s.io -id abc -address /run/ours ", "abc");
    expect_id("-namespace k8s.io -id abc -address /run/ours -debug ", "abc");
    expect_id("-namespace k8s.io -id abc -address /run/ours2 ", "");
    expect_id("-namespace moby -id abc -address /run/ours ", "");
    expect_id("-namespace k8s.io -address /run/ours -id abc start ", "");
    expect_id("-namespace k8s.io -address /run/ours -id abc -bundle /b delete ", "");
    expect_id("-namespace k8s.io -address /run/ours -id ", "");
    expect_id("-namespace k8s.io -address /run/ours -id cut-off", "");
    cr_expect_null(shim_sandbox_id(NULL, 0, "/run/ours"), "a process that has exited");
    ASSERT_NO_LEAKS();
}

typedef struct {
    const char *what;
    int namespaces;
    bool has_own_root;
    uid_t user;
    size_t found;
} shim_case_t;

// Runs a shell with the name and the arguments of a shim, until its input ends.
static void become_shim(const shim_case_t *c, const char *dir, const int *input, int output) {
    char program[64];
    snprintf(program, sizeof program, "%s/containerd-shim", c->has_own_root ? "" : dir);
    close(input[1]);
    if (dup2(input[0], 0) < 0 || dup2(output, 1) < 0 || unshare(c->namespaces)) _exit(1);
    if (c->namespaces & CLONE_NEWPID && fork()) _exit(wait(NULL) < 0);
    if ((c->has_own_root && chroot(dir)) || (c->user && setuid(c->user))) _exit(1);
    execl(program, "sh", "-c", "echo; read line", "-namespace", "k8s.io", "-id", "abc", "-address",
          dir, NULL);
    _exit(1);
}

Test(shims, a_process_in_a_container_is_no_shim)
{
    static const shim_case_t cases[] = {
        {"a shim", .found = 1},
        {"a shim in containerd's mount namespace", CLONE_NEWNS, .found = 1},
        {"a shim of a Troupe in a container", CLONE_NEWNS | CLONE_NEWPID},
        {"a pod with hostPID", CLONE_NEWNS, .has_own_root = true},
        {"a process of a user", .user = 1234},
    };
    if (unshare(CLONE_NEWNS) || access("/bin/busybox", X_OK))
        cr_skip_test("needs root and busybox");
    char dir[SCRATCH_PATH_BYTES], byte;
    scratch_make(dir);
    char *copy = str_printf("%s/containerd-shim", dir);
    cr_assert_eq(program_run((const char *[]){"cp", "/bin/busybox", copy, NULL}, NULL, NULL, NULL),
                 0);
    cr_assert_eq(chmod(dir, 0755), 0);
    free(copy);
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        int input[2], output[2];
        cr_assert(!pipe2(input, O_CLOEXEC) && !pipe2(output, O_CLOEXEC));
        pid_t child = fork();
        if (!child) become_shim(&cases[i], dir, input, output[1]);
        close(input[0]), close(output[1]);
        cr_assert_eq(read(output[0], &byte, 1), 1, "%s has started", cases[i].what);
        shim_list_t shims = {0};
        shims_find(dir, &shims);
        cr_expect_eq(shims.len, cases[i].found, "%s", cases[i].what);
        vec_done(&shims);
        close(input[1]), close(output[0]);
        waitpid(child, NULL, 0);
    }
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(shims, a_container_is_known_by_the_first_id_in_its_cgroup)
{
#define DIGITS(d) d d d d d d d d
#define ID(d)     DIGITS(DIGITS(d))
    const char *id;
    cr_expect_eq(shim_container_id("0::/h1/kubepods/burstable/podu/" ID("a") "/" ID("b") "\n", &id),
                 64);
    cr_expect(has_prefix(id, ID("a")));
    cr_expect_eq(shim_container_id("0::/docker/" ID("a") "\n", &id), 0);
    cr_expect_eq(shim_container_id("0::/kubepods/podu\n", &id), 0);
}
