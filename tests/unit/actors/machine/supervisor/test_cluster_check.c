// What is found before a cluster starts: placeholders and missing keys.
#include "actors/machine/supervisor/cluster_check.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    char *key, *allowed;
    why_t why;
} cluster_check_world_t;

static void world_open(cluster_check_world_t *w) {
    *w = (cluster_check_world_t){0};
    scratch_make(w->dir);
    w->key = str_printf("%s/m1.cert_secret", w->dir);
    w->allowed = str_printf("%s/allowed", w->dir);
}
static void world_close(cluster_check_world_t *w) {
    scratch_remove(w->dir);
    free(w->key);
    free(w->allowed);
    ASSERT_NO_LEAKS();
}
static void write_key(const char *path) {
    static const char text[] = "curve\n"
                               "    public-key = \"0123456789012345678901234567890123456789\"\n"
                               "    secret-key = \"0123456789012345678901234567890123456789\"\n";
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT, 0600);
    cr_assert_eq(write(fd, text, sizeof text - 1), sizeof text - 1);
}

static err_t check(cluster_check_world_t *w, listen_options_t *listen, connect_options_t *connect) {
    topology_process_t process = {.name = "m1",
                                  .listens = listen,
                                  .listens_len = listen ? 1 : 0,
                                  .connects = connect,
                                  .connects_len = connect ? 1 : 0};
    topology_t t = {.file = "three.yaml", .processes = &process, .processes_len = 1};
    return cluster_check_links(&t, &w->why);
}

Test(cluster_check, a_placeholder_is_named)
{
    cluster_check_world_t w;
    world_open(&w);
    write_key(w.key);
    connect_options_t o = {.endpoint = "tcp://MASTER-1:6441",
                           .key_file = w.key,
                           .server_key_file = w.key};
    cr_assert_eq(check(&w, NULL, &o), ERR_UNAVAILABLE);
    cr_assert_str_eq(w.why.text, "three.yaml: MASTER-1 is a placeholder or cannot be resolved: put "
                                 "the machine's address there");
    const char *const fine[] = {"tcp://10.0.0.1:6441", "tcp://master-1:6441", "tcp://M1.example:1",
                                "ipc:///run/troupe.sock"};
    for (size_t i = 0; i < LENGTH_OF(fine); i++) {
        o.endpoint = fine[i];
        cr_assert_eq(check(&w, NULL, &o), ERR_OK, "%s: %s", fine[i], w.why.text);
    }
    world_close(&w);
}

Test(cluster_check, a_missing_key_and_a_missing_folder_are_named)
{
    cluster_check_world_t w;
    world_open(&w);
    listen_options_t listen = {.endpoint = "tcp://10.0.0.1:6440",
                               .key_file = w.key,
                               .allowed_keys_dir = w.allowed};
    cr_assert_eq(check(&w, &listen, NULL), ERR_NOT_FOUND);
    cr_assert(strstr(w.why.text, w.key) && strstr(w.why.text, "troupe keys"), "%s", w.why.text);
    write_key(w.key);
    cr_assert_eq(check(&w, &listen, NULL), ERR_NOT_FOUND);
    cr_assert(strstr(w.why.text, w.allowed), "%s", w.why.text);
    cr_assert_eq(mkdir(w.allowed, 0755), 0);
    cr_assert_eq(check(&w, &listen, NULL), ERR_OK, "%s", w.why.text);
    world_close(&w);
}

// Process "one" of a topology: its actors, its links and what else the file says.
#define ONE(actors, rest)                                                                        \
    "kind: Topology\nprocesses:\n- name: one\n  dispatchers:\n  - name: d\n    actors: [" actors \
    "]\n" rest

Test(cluster_check, a_process_waits_only_for_an_api_server_that_can_be_reached)
{
    static const struct {
        const char *topology;
        bool awaits;
    } rows[] = {
        {ONE("{role: kubelet, name: a}", ""), false},
        {ONE("{role: apiserver, name: a}", ""), true},
        {ONE("{role: store, name: a}, {role: disk, name: a}",
             "- name: two\n  dispatchers: [{name: d, actors: [{role: apiserver, name: a}]}]\n"),
         false},
        {ONE("{role: kubelet, name: a}",
             "- name: two\n  dispatchers: [{name: d, actors: [{role: apiserver, name: a}]}]\n"),
         true},
        {ONE("", "  connect: [{peer: m, endpoint: \"ipc:///m.sock\"}]\n"), false},
        {ONE("{role: kubelet, name: a}", "  connect: [{peer: m, endpoint: \"ipc:///m.sock\"}]\n"),
         true},
        {ONE("{role: kubelet, name: a}",
             "  connect: [{peer: two, endpoint: \"ipc:///two.sock\"}]\n"
             "- name: two\n  dispatchers: []\n"
             "  listen: [{endpoint: \"ipc:///two.sock\", principal: part}]\n"),
         false},
        {ONE("{role: kubelet, name: a}",
             "  connect: [{peer: m, endpoint: \"tcp://m:1\", key: k, serverKey: s}]\n"),
         true},
        {ONE("{role: kubelet, name: a}",
             "  listen: [{endpoint: \"tcp://0.0.0.0:1\", key: k, allowed: f}]\n"),
         true},
    };
    const topology_vars_t vars = {"/data", "/run", "/config", "a", "127.0.0.1"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        topology_t t;
        why_t why;
        const char *text = rows[i].topology;
        cr_assert_eq(topology_parse(&arena, "t.yaml", text, strlen(text), &vars, &t, &why), ERR_OK,
                     "%s", why.text);
        cr_expect_eq(cluster_awaits_api(&t, &t.processes[0]), rows[i].awaits, "%s", text);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
