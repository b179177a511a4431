// A kubelet runs this verb as a child process, for `troupe check`. It prints the node's real facts,
// or the addresses of the names on its input.
#include "actors/machine/compare/node_reading.h"
#include "actors/machine/topology/last_start.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <signal.h>
#include <unistd.h>

enum { INPUT_MAX_BYTES = 1 << 20 };

static err_t read_node(const char *data, const char *node, state_facts_t *facts, why_t *why) {
    text_t names = {.arena = facts->arena};
    last_start_t last;
    topology_t t;
    err_t err = fs_read_fd(STDIN_FILENO, "the input", INPUT_MAX_BYTES, &names, why);
    if (!err) err = last_start_load(facts->arena, data, &last, why);
    if (!err && !last.topology)
        err = why_set(why, ERR_NOT_FOUND, "%s is missing", last_start_file(facts->arena, data));
    if (!err) err = topology_load(facts->arena, last.topology, &last.vars, &t, why);
    if (err) return err;
    if (!names.len) return node_reading_add(&t, node, facts, why);
    node_reading_add_names(&t, node, names.at, facts);
    return ERR_OK;
}

static err_t print_node(const char *data, const char *node, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(state_facts_done) state_facts_t facts = {.arena = &arena};
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    err_t err = read_node(data, node, &facts, why);
    state_facts_print(&facts, &text);
    fputs(text_str(&text), stdout);
    return err;
}

// The kubelet waits for a child that it has killed, and a mount that hangs can delay the end of a
// process for good. So a second process does the work.
err_t cmd_node_state(int argc, char **argv, why_t *why) {
    if (argc != 3) return why_set(why, ERR_INVALID, "only Troupe itself runs this verb");
    pid_t reader = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, why);
    if (reader < 0) return ERR_EXHAUSTED;
    if (reader > 0) _exit(spawn_wait(reader) != 0);
    return print_node(argv[1], argv[2], why);
}
