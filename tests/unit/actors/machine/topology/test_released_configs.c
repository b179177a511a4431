// The configuration files of earlier releases (tests/data/released) are still accepted.
#include "actors/machine/topology/role.h"
#include "actors/simulate/simulate.h"
#include "support/leaks.h"
#include <glob.h>

static const topology_vars_t vars = {"/data", "/run", "/etc", "master-1", "10.0.0.1"};

static glob_t released(const char *pattern) {
    CLEANUP(free_charp)
    char *all = str_printf("%s/tests/data/released/*/configs/%s", SOURCE_DIR, pattern);
    glob_t found = {0};
    cr_assert_eq(glob(all, 0, NULL, &found), 0, "%s", all);
    return found;
}

static void read_actors(const topology_t *t, const topology_dispatcher_t *of, arena_t *arena) {
    for (size_t i = 0; i < of->actors_len; i++) {
        const role_t *role = role_find(of->actors[i].role);
        const void *args;
        why_t why = {0};
        cr_expect(role && role_args(role, t, &of->actors[i], arena, &args, &why) == ERR_OK,
                  "%s: %s: %s", t->file, of->actors[i].role, why.text);
    }
}

Test(released_configs, topologies_and_the_fields_that_they_set)
{
    glob_t files = released("*.yaml");
    arena_t arena = {0};
    for (size_t i = 0; i < files.gl_pathc; i++) {
        why_t why = {0};
        topology_t t = {0};
        cr_expect_eq(topology_load(&arena, files.gl_pathv[i], &vars, &t, &why), ERR_OK, "%s",
                     why.text);
        for (size_t p = 0; p < t.processes_len; p++)
            for (size_t d = 0; d < t.processes[p].dispatchers_len; d++)
                read_actors(&t, &t.processes[p].dispatchers[d], &arena);
    }
    globfree(&files);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(released_configs, component_files)
{
    glob_t files = released("components/apiserver*.yaml");
    arena_t arena = {0};
    for (size_t i = 0; i < files.gl_pathc; i++) {
        topology_actor_t actor = {.role = "apiserver", .name = "x", .config = files.gl_pathv[i]};
        topology_dispatcher_t of = {.actors = &actor, .actors_len = 1};
        topology_t t = {.file = files.gl_pathv[i], .vars = vars};
        read_actors(&t, &of, &arena);
    }
    globfree(&files);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(released_configs, scenarios)
{
    glob_t files = released("scenarios/*.yaml");
    arena_t arena = {0};
    for (size_t i = 0; i < files.gl_pathc; i++) {
        const char *path = files.gl_pathv[i];
        scenario_t scenario = scenario_standard;
        CLEANUP(free_charp) char *text = NULL;
        size_t len;
        why_t why = {0};
        err_t err = config_load_file(path, &text, &len, &why);
        if (!err)
            err =
                config_read(&arena, path, text, len, "Scenario", scenario_config, &scenario, &why);
        if (!err) err = scenario_check(&scenario, &why);
        cr_expect_eq(err, ERR_OK, "%s: %s", path, why.text);
    }
    globfree(&files);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
