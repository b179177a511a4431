// cp: files and folders from and to containers. tar packs them on one side and unpacks them on the
// other; the session of exec is the pipe between. The container's image must have tar.
#include "cli/troupectl/ctl.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

extern char **environ;

typedef struct {
    const char *ns, *pod; // pod NULL: a path on this machine
    const char *path;
} cp_place_t;

// "[NAMESPACE/]POD:PATH", or a path here.
static cp_place_t read_place(ctl_t *ctl, const char *word) {
    const char *colon = strchr(word, ':');
    if (!colon || colon == word || *word == '.' || *word == '/') return (cp_place_t){.path = word};
    char *pod = arena_strndup(&ctl->arena, word, (size_t)(colon - word)), *slash = strchr(pod, '/');
    if (slash) *slash = 0;
    return (cp_place_t){slash ? pod : ctl_namespace(ctl), slash ? slash + 1 : pod, colon + 1};
}

// Splits "a/b/" into "a" and "b"; "b" alone lies in ".".
static void split_path(ctl_t *ctl, const char *path, const char **ret_folder,
                       const char **ret_name) {
    char *text = arena_strdup(&ctl->arena, path);
    size_t len = strlen(text);
    while (len > 1 && text[len - 1] == '/') text[--len] = 0;
    char *slash = strrchr(text, '/');
    *ret_name = slash ? slash + 1 : text;
    *ret_folder = !slash ? "." : slash == text ? "/" : text;
    if (slash && slash != text) *slash = 0;
}

// Runs a command in the container, its standard streams joined with ours.
static int run_there(ctl_t *ctl, const cp_place_t *there, bool with_input,
                     const char *const *argv) {
    size_t len = 0;
    while (argv[len]) len++;
    ctl->o.namespace_ = there->ns;
    const char *container = ctl_container(ctl, there->pod);
    if (!container || !ctl_client(ctl)) return EXIT_FAILED;
    Api__PodExec request = {PROTOBUF_C_MESSAGE_INIT(&api__pod_exec__descriptor)};
    request.namespace_ = there->ns;
    request.pod = there->pod;
    request.container = ctl->o.container = container; // the note is printed once
    request.command = (void *)argv;
    request.n_command = len;
    request.stdin = with_input;
    return ctl_join(ctl, &request, false, NULL);
}

// Starts tar here with one standard stream as a pipe, and puts the pipe's other end in the place of
// ours: `ours` is STDIN_FILENO for packing, STDOUT_FILENO for unpacking.
static pid_t start_tar(const char *const *argv, int ours) {
    int fds[2], mine = ours == STDIN_FILENO ? 0 : 1;
    if (pipe2(fds, O_CLOEXEC)) return refuse("cannot make a pipe: %s", strerror(errno)), -1;
    pid_t pid;
    int code =
        spawn_start(&(spawn_t){argv, .fds = {{fds[!mine], mine ? STDIN_FILENO : STDOUT_FILENO}}},
                    &pid);
    fflush(stdout);
    if (!code) dup2(fds[mine], ours);
    close(fds[0]);
    close(fds[1]);
    return code ? (refuse("cannot start tar: %s", strerror(code)), -1) : pid;
}

static int end_tar(pid_t pid, int ours) {
    int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);
    if (ours == STDOUT_FILENO) fflush(stdout);
    dup2(nothing, ours); // tar sees the end
    close(nothing);
    return spawn_wait(pid) ? EXIT_FAILED : 0;
}

// The name in the archive becomes the new one; of a folder, that of everything in it.
static const char *renaming(ctl_t *ctl, const char *from, const char *to) {
    text_t out = {.arena = &ctl->arena};
    text_add(&out, "--transform=s,^");
    for (const char *c = from; *c; c++)
        text_addf(&out, strchr(".*[]^$\\,", *c) ? "\\%c" : "%c", *c);
    text_addc(&out, ',');
    for (const char *c = to; *c; c++) text_addf(&out, strchr("&\\,", *c) ? "\\%c" : "%c", *c);
    text_add(&out, ",S"); // not the targets of links
    return text_str(&out);
}

static int copy_in(ctl_t *ctl, const cp_place_t *from, const cp_place_t *to) {
    const char *folder, *name, *to_folder, *to_name;
    struct stat about;
    if (lstat(from->path, &about) != 0) return refuse("%s: %s", from->path, strerror(errno));
    split_path(ctl, from->path, &folder, &name);
    split_path(ctl, to->path, &to_folder, &to_name);
    const char *const test[] = {"test", "-d", to->path, NULL};
    int saved = dup(STDERR_FILENO), nothing = open("/dev/null", O_WRONLY | O_CLOEXEC);
    const char *container = ctl_container(ctl, to->pod);
    if (!container) return EXIT_FAILED;
    ctl->o.container = container;
    dup2(nothing, STDERR_FILENO); // "no" is an answer, not an error
    bool into_folder = run_there(ctl, to, false, test) == 0;
    dup2(saved, STDERR_FILENO);
    close(saved);
    close(nothing);
    if (into_folder) to_folder = to->path, to_name = name;
    const char *const pack[] = {"tar", "cf", "-", "-C", folder, renaming(ctl, name, to_name),
                                "--",  name, NULL};
    const char *const unpack[] = {"tar", "-xmf", "-", "-C", to_folder, NULL};
    pid_t tar = start_tar(pack, STDIN_FILENO);
    if (tar < 0) return EXIT_FAILED;
    int code = run_there(ctl, to, true, unpack), packed = end_tar(tar, STDIN_FILENO);
    return code ? code : packed;
}

static int copy_out(ctl_t *ctl, const cp_place_t *from, const cp_place_t *to) {
    const char *folder, *name, *to_folder, *to_name;
    struct stat about;
    split_path(ctl, from->path, &folder, &name);
    split_path(ctl, to->path, &to_folder, &to_name);
    if (stat(to->path, &about) == 0 && S_ISDIR(about.st_mode)) to_folder = to->path, to_name = name;
    const char *const pack[] = {"tar", "cf", "-", "-C", folder, name, NULL};
    const char *const unpack[] = {"tar", "xf", "-", "-C", to_folder, renaming(ctl, name, to_name),
                                  NULL};
    pid_t tar = start_tar(unpack, STDOUT_FILENO);
    if (tar < 0) return EXIT_FAILED;
    int code = run_there(ctl, from, false, pack), unpacked = end_tar(tar, STDOUT_FILENO);
    return code ? code : unpacked;
}

int cmd_cp(ctl_t *ctl) {
    if (ctl->words.len != 2)
        return refuse("want a source and a destination: troupectl cp FILE POD:PATH, or POD:PATH "
                      "FILE");
    cp_place_t from = read_place(ctl, ctl->words.at[0]), to = read_place(ctl, ctl->words.at[1]);
    if (!from.pod == !to.pod)
        return refuse("one of both must be in a pod (POD:PATH), the other on this machine");
    if (!*from.path || !*to.path) return refuse("filepath can not be empty");
    return to.pod ? copy_in(ctl, &from, &to) : copy_out(ctl, &from, &to);
}
