// The division of the ready topologies into processes by their rights.
#include "actors/machine/topology/placement.h"
#include "actors/machine/topology/separation.h"
#include "runtime/base/text.h"
#include "runtime/link/link.h"
#include "support/leaks.h"

static const topology_vars_t vars = {"/d", "/r", "/c", "m1", "10.0.0.1"};

static topology_t load(arena_t *arena, const char *name) {
    topology_t t;
    why_t why;
    const char *file = arena_printf(arena, SOURCE_DIR "/configs/%s.yaml", name);
    cr_assert_eq(topology_load(arena, file, &vars, &t, &why), ERR_OK, "%s", why.text);
    if (separation_is_possible(&t)) separation_apply(arena, &t, 1, 2);
    return t;
}

static const char *print(arena_t *arena, const topology_t *t) {
    static const char *const users[] = {"root", "control", "edge"};
    text_t out = {.arena = arena};
    for (const topology_process_t *p = t->processes; p < t->processes + t->processes_len; p++) {
        text_addf(&out, "%s as %s:", p->name, users[p->user]);
        for (size_t d = 0; d < p->dispatchers_len; d++)
            for (size_t a = 0; a < p->dispatchers[d].actors_len; a++)
                text_addf(&out, " %s", p->dispatchers[d].actors[a].role);
        text_add(&out, "\n");
    }
    return text_str(&out);
}

Test(separation, each_kind_of_machine_gets_its_processes)
{
    static const char *const rows[][2] = {
        {"all-in-one",
         "main as control: disk store apiserver informers controllers scheduler chaos "
         "gateway\nmain/agent as root: kubelet proxy\nmain/edge as edge: dns port\n"},
        {"cluster-worker", "m1 as root: kubelet proxy machines\nm1/edge as edge: dns port\n"},
        {"cluster-witness", "m1 as control: disk store machines\nm1/agent as root: upgrader\n"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const topology_t t = load(&arena, rows[i][0]);
        cr_expect_str_eq(print(&arena, &t), rows[i][1]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(separation, some_topologies_run_as_they_are_written)
{
    static const char *const texts[] = {
        "separate: false\nprocesses: [{name: p, dispatchers: []}]",
        "processes: [{name: p, dispatchers: []}, {name: q, dispatchers: []}]",
        "processes: [{name: p, dispatchers: [], connect: [{peer: q, endpoint: 'ipc:///r/q'}]}]",
        ("processes: [{name: p, dispatchers: [{name: d, actors: [{role: kubelet, name: a}, "
         "{role: kubelet, name: b}]}]}]"),
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(texts); i++) {
        topology_t t;
        why_t why;
        const char *text = arena_printf(&arena, "kind: Topology\n%s\n", texts[i]);
        cr_assert_eq(topology_parse(&arena, "t", text, strlen(text), &vars, &t, &why), ERR_OK, "%s",
                     why.text);
        cr_expect_not(separation_is_possible(&t), "%s", text);
    }
}

Test(separation, only_the_hub_has_a_key_and_the_edge_sends_only_as_its_own_actors)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const topology_t t = load(&arena, "cluster-master");
    cr_assert_eq(t.processes_len, 3);
    for (const topology_process_t *p = t.processes + 1; p < t.processes + 3; p++) {
        cr_expect(!p->listens_len && !p->mesh_len && !p->machine_links);
        cr_expect(p->connects_len == 1 && p->connects->is_hub && !p->connects->key_file);
    }
    static const char *const refused[] = {"kubelet/m1", "apiserver/m1", "dns/m2", "port/m2",
                                          "cli/1"};
    for (size_t i = 0; i < LENGTH_OF(refused); i++)
        cr_expect_not(topology_may_speak_as(&t, LINK_PRINCIPAL_EDGE, refused[i]), "%s", refused[i]);
    cr_expect(topology_may_speak_as(&t, LINK_PRINCIPAL_EDGE, "dns/m1"));
    cr_expect(topology_may_speak_as(&t, LINK_PRINCIPAL_EDGE, "port/m1"));
}

Test(separation, a_moved_actor_keeps_its_user)
{
    static const struct {
        const char *address, *from, *to;
        err_t err;
    } rows[] = {
        {"scheduler/m1", "main", "own", ERR_OK},
        {"scheduler/m1", "main", "main/agent", ERR_FORBIDDEN},
        {"scheduler/m1", "main", "main/edge", ERR_FORBIDDEN},
        {"kubelet/m1", "main/agent", "own", ERR_OK},
        {"kubelet/m1", "main/agent", "main/edge", ERR_FORBIDDEN},
        {"kubelet/m1", "kubelet/m1", "main", ERR_OK}, // as released versions named its home
    };
    CLEANUP(arena_done) arena_t arena = {0};
    const topology_t t = load(&arena, "all-in-one");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *process = NULL;
        bool is_far;
        why_t why = {0};
        err_t err = placement_check(&arena, &t, rows[i].address, rows[i].from, rows[i].to, &process,
                                    &is_far, &why);
        cr_assert_eq(err, rows[i].err, "row %zu: %s", i, why.text);
        if (err) continue;
        home_t home;
        topology_process_t own;
        cr_assert(placement_home(&t, rows[i].address, &home));
        placement_own_process(&arena, &t, &home, rows[i].address, &own);
        cr_expect_eq(own.user, home.process->user);
        cr_expect_str_eq(process, streq(rows[i].to, "own") ? rows[i].address : home.process->name);
    }
}
