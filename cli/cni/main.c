// troupe-cni - stands in front of the CNI plugins bridge, bandwidth and portmap of the single file.
//
// Each of those is a Go program, whose start costs more than its work. This program does the work
// for a pod that needs only an IPv4 address. For all else it becomes standard/NAME of its folder.
#include "cli/cni/pod_link.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <libgen.h>
#include <sys/mman.h>
#include <unistd.h>

enum { CONFIG_MAX_BYTES = 16 << 20, CONFIG_NODES_MAX = 100 * 1000, CNI_CODE_OTHER = 999 };

// Returns only after a failure.
static err_t become_standard(arena_t *arena, char **argv, const text_t *config, why_t *why) {
    CLEANUP(free_charp) char *own = realpath("/proc/self/exe", NULL);
    const int input = memfd_create("config", MFD_CLOEXEC);
    if (!own || input < 0 ||
        pwrite(input, text_str(config), config->len, 0) != (ssize_t)config->len ||
        dup2(input, STDIN_FILENO) < 0)
        return why_errno(why, errno, "pass the configuration on");
    const char *path = arena_printf(arena, "%s/standard/%s", dirname(own), basename(*argv));
    execv(path, argv);
    return why_errno(why, errno, "start %s", path);
}

static err_t answer(arena_t *arena, char **argv, text_t *out, why_t *why) {
    const cni_pod_t pod = {.id = or_empty(getenv("CNI_CONTAINERID")),
                           .netns = or_empty(getenv("CNI_NETNS")),
                           .device = or_empty(getenv("CNI_IFNAME"))};
    const char *command = or_empty(getenv("CNI_COMMAND"));
    text_t text = {.arena = arena};
    node_t *config = NULL;
    cni_network_t network;
    err_t err = *command
                    ? fs_read_fd(STDIN_FILENO, "the configuration", CONFIG_MAX_BYTES, &text, why)
                    : ERR_OK;
    if (err) return err;
    if (node_parse_json(arena, text_str(&text), text.len, CONFIG_NODES_MAX, &config, why))
        config = NULL;
    const cni_call_t call = cni_call_plan(arena, basename(*argv), command, config, &network);
    if (call == CNI_CALL_PASS) node_write_json(node_get(config, "prevResult"), out);
    if (call == CNI_CALL_PASS || call == CNI_CALL_EMPTY) return ERR_OK;
    err = call == CNI_CALL_CONNECT && pod_link_is_prepared(&network)
              ? pod_link_add(arena, &network, &pod, out, why)
              : ERR_UNAVAILABLE;
    return err == ERR_UNAVAILABLE ? become_standard(arena, argv, &text, why) : err;
}

int main(int argc, char **argv) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t out = {.arena = &arena};
    why_t why;
    const err_t err = answer(&arena, argv, &out, &why);
    if (err) json_addf(&out, "{'code':%d,'msg':'%s'}", CNI_CODE_OTHER, why.text);
    return fputs(text_str(&out), stdout) < 0 || err;
}
