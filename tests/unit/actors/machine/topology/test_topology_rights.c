#include "actors/machine/topology/topology.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <unistd.h>

Test(topology_rights, a_machine_may_send_as_the_actors_of_its_role)
{
    static const struct {
        machine_role_t role;
        const char *address;
        bool may;
    } cases[] = {
        {MACHINE_MASTER, "store/n", true},         {MACHINE_MASTER, "store/other", false},
        {MACHINE_MASTER, "apiserver/other", true}, {MACHINE_MASTER, "chaos/n", true},
        {MACHINE_MASTER, "machines/n", true},      {MACHINE_MASTER, "dns/n", true},
        {MACHINE_MASTER, "cli/1", false},          {MACHINE_MASTER, "storefront/n", false},
        {MACHINE_WITNESS, "machines/n", true},     {MACHINE_WITNESS, "proxy/n", false},
        {MACHINE_WITNESS, "disk/n", true},         {MACHINE_WITNESS, "apiserver/n", false},
        {MACHINE_WORKER, "kubelet/n", true},       {MACHINE_WORKER, "kubelet/other", false},
        {MACHINE_WORKER, "kubelet/n/x", false},    {MACHINE_WORKER, "store/n", false},
        {MACHINE_WORKER, "machines/n", true},      {MACHINE_CLIENT, "cli/123", true},
        {MACHINE_CLIENT, "admin/123", false},      {MACHINE_CLIENT, "kubelet/n", false},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++)
        cr_expect_eq(machine_may_speak_as(cases[i].role, "n", cases[i].address), cases[i].may,
                     "%s as %s", machine_role_text(cases[i].role), cases[i].address);
}

Test(topology_rights, the_folder_gives_rights_beside_the_principals)
{
    static const char machine[] = "metadata\n    role = \"worker\"\ncurve\n"
                                  "    public-key = \"rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7\"\n";
    static const char text[] = "kind: Topology\nmachines: ${config}\n"
                               "processes: [{name: p, dispatchers: []}]\n"
                               "principals: [{name: node-1, roles: [scheduler]}]\n";
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena = {0};
    topology_t t;
    why_t why;
    scratch_make(dir);
    CLEANUP(close_fdp)
    int fd =
        open(arena_printf(&arena, "%s/node-1.cert", dir), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    cr_assert_eq(write(fd, machine, strlen(machine)), (ssize_t)strlen(machine));
    topology_vars_t vars = {dir, dir, dir, "n1", "10.0.0.1"};
    cr_assert_eq(topology_parse(&arena, "t", text, strlen(text), &vars, &t, &why), ERR_OK, "%s",
                 why.text);
    cr_assert_not(topology_may_speak_as(&t, "node-1", "kubelet/node-1"),
                  "no process follows it yet");
    cr_assert_eq(machine_folder_open(t.machines, &t.folder, &why), ERR_OK, "%s", why.text);
    cr_assert(topology_may_speak_as(&t, "node-1", "kubelet/node-1"));
    cr_assert(topology_may_speak_as(&t, "node-1", "scheduler/x"));
    cr_assert_not(topology_may_speak_as(&t, "node-2", "kubelet/node-2"));
    machine_folder_close(&t.folder);
    scratch_remove(dir);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
