// The key `machines` of a topology: links, and what is checked before the start.
#include "actors/machine/topology/topology_machines.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define KEY_A "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define KEY_B "JTKVSB%%)wK0E.X)V>+}o?pNmC{O&4W4b!Ni{Lh6"

// ---- the keys of topology files -----------------------------------------------------------------
static const topology_vars_t vars = {"/d", "/r", "/c", "n1", "10.0.0.1"};

static err_t parse(arena_t *arena, const char *text, topology_t *t, why_t *why) {
    return topology_parse(arena, "t.yaml", text, strlen(text), &vars, t, why);
}
#define TOPOLOGY(name, more)                    \
    "kind: Topology\nprocesses:\n- name: " name \
    "\n  dispatchers: [{name: s, actors: [{role: store, name: n1}]}]\n" more

Test(topology_machines, links_follow_the_folder_in_place_of_a_list)
{
    arena_t arena = {0};
    topology_t t;
    why_t why;
    cr_assert_eq(parse(&arena, TOPOLOGY("n1", "  mesh: machines\nmachines: ${config}/m\n"), &t,
                       &why),
                 ERR_OK, "%s", why.text);
    cr_assert_str_eq(t.machines, "/c/m");
    machine_links_options_t o = topology_machine_links(&arena, &t, &t.processes[0]);
    cr_assert_eq(o.kind, MACHINE_LINKS_MESH);
    cr_assert_str_eq(o.self, "n1");
    cr_assert_str_eq(o.key_file, "/c/keys/n1.cert_secret");
    cr_assert_str_eq(o.dispatcher, "s"); // the store's
    cr_assert_eq(parse(&arena, TOPOLOGY("w", "  connect: machines\nmachines: ${config}/m\n"), &t,
                       &why),
                 ERR_OK, "%s", why.text);
    o = topology_machine_links(&arena, &t, &t.processes[0]);
    cr_assert_eq(o.kind, MACHINE_LINKS_MASTERS);
    cr_assert_null(o.dispatcher);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(topology_machines, mistakes_are_named)
{
    static const struct {
        const char *text, *why;
    } cases[] = {
        {TOPOLOGY("n1", "  mesh: machines\n"),
         "t.yaml:3: process n1 is linked to machines, but no folder names them: add `machines: "
         "${config}/machines`"},
        {TOPOLOGY("main", "  mesh: machines\nmachines: /m\n"),
         "t.yaml:3: process main: with `mesh: machines` its name must be ${node}"},
        {TOPOLOGY("n1", "  mesh: machines\n  connect: machines\nmachines: /m\n"),
         "t.yaml:6: connect: a process is linked to machines by `mesh` or `connect`, not both"},
        {TOPOLOGY("n1", "machines: m\n"),
         "t.yaml:5: machines: must be the absolute path of a folder"},
        {TOPOLOGY("n1", "  connect: masters\nmachines: /m\n"),
         "t.yaml:5: connect: must be a list, or the word machines"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        topology_t t;
        why_t why = {0};
        cr_expect_eq(parse(&arena, cases[i].text, &t, &why), ERR_INVALID);
        cr_expect_str_eq(why.text, cases[i].why);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- before the start ---------------------------------------------------------------------------
typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena;
    topology_t topology;
    why_t why;
} machines_world_t;

static void write_file(machines_world_t *w, const char *name, const char *text) {
    const char *file = arena_printf(&w->arena, "%s/%s", w->dir, name);
    CLEANUP(close_fdp) int fd = open(file, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
}

static void write_machine(machines_world_t *w, const char *name, machine_role_t role,
                          const char *key) {
    machine_entry_t m = {.name = name, .address = "10.0.0.1", .role = role};
    text_t text = {.arena = &w->arena};
    snprintf(m.public_key, sizeof m.public_key, "%s", key);
    machine_print(&text, &m);
    write_file(w, arena_printf(&w->arena, "machines/%s.cert", name), text.at);
}

static void make_dir(machines_world_t *w, const char *name) {
    cr_assert_eq(mkdir(arena_printf(&w->arena, "%s/%s", w->dir, name), 0755), 0);
}

Test(topology_machines, a_worker_is_told_what_is_missing_before_it_starts)
{
    machines_world_t w = {0};
    scratch_make(w.dir);
    topology_vars_t here = {w.dir, w.dir, w.dir, "n1", "10.0.0.1"};
    cr_assert_eq(topology_load(&w.arena, "@cluster-worker", &here, &w.topology, &w.why), ERR_OK);
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_NOT_FOUND);
    cr_assert(strstr(w.why.text, "/machines is missing: `troupe init` begins a cluster"));
    make_dir(&w, "machines"), make_dir(&w, "keys");
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_NOT_FOUND);
    cr_assert(strstr(w.why.text, "/keys/n1.cert_secret, is missing"), "%s", w.why.text);
    write_file(&w, "keys/n1.cert_secret", "public-key = \"" KEY_A "\"\nsecret-key = \"" KEY_A "\"");
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_INVALID, "they are no pair");
    cr_assert(strstr(w.why.text, "/keys/n1.cert_secret, is damaged"), "%s", w.why.text);
    write_file(&w, "keys/n1.cert_secret", "public-key = \"" KEY_A "\"\nsecret-key = \"" KEY_B "\"");
    write_machine(&w, "n1", MACHINE_WORKER, KEY_B);
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_CONFLICT);
    write_machine(&w, "n1", MACHINE_WORKER, KEY_A);
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_NOT_FOUND);
    cr_assert(strstr(w.why.text, "names no master to connect to"), "%s", w.why.text);
    write_machine(&w, "m1", MACHINE_MASTER, KEY_B);
    cr_assert_eq(topology_check_machines(&w.topology, &w.why), ERR_OK, "%s", w.why.text);
    scratch_remove(w.dir);
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}
