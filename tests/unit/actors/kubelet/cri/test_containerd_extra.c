// How containerd-extra.toml is merged into Troupe's configuration, and which mistakes are reported.
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/containerd_extra.h"
#include "support/leaks.h"

#define CRI  "plugins.\"io.containerd.grpc.v1.cri\""
#define OURS "version = 2\n[grpc]\n  address = \"/s\"\n[" CRI "]\n  a = true\n  b = 1\n"

static const char *merged(arena_t *arena, const char *extra) {
    text_t config = {.arena = arena};
    why_t why;
    text_add(&config, OURS);
    if (!containerd_extra_merge("x", extra, &config, &why)) return config.at;
    cr_expect_str_eq(config.at, OURS);
    return arena_strdup(arena, why.text);
}

Test(containerd_extra, keys_are_added_or_replaced_however_they_are_written)
{
    arena_t arena = {0};
    cr_expect_str_eq(merged(&arena, "# nothing\n"), OURS);
    const char *config = merged(&arena, "version = 2\n"
                                        "oom_score = -9\n"
                                        "'grpc'.gid = 7\n"
                                        "[ plugins . 'io.containerd.grpc.v1.cri' ] # c\n"
                                        "\"a\" = false\n"
                                        "r.list = [\"#]\\\"\",# c\n'\\']");
    cr_expect_str_eq(strchr(config, '\n') + 1, "version = 2\noom_score = -9\n"
                                               "[grpc]\naddress = \"/s\"\ngid = 7\n"
                                               "[" CRI "]\na = false\nb = 1\n"
                                               "[" CRI ".r]\nlist = [\"#]\\\"\",\n'\\']\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(containerd_extra, a_mistake_is_reported_with_its_line)
{
    static const char *const rows[][2] = {
        {"version = 3", "x:1: version is refused: write version 2"},
        {"[plugins.'io.containerd.cri.v1.runtime']\na = 1", "x:2: plugins."},
        {"a = [\n1]\n[grpc]\naddress = 'b'", "x:4: grpc.address is refused"},
        {"grpc = {address = 'b'}", "x:1: grpc is refused: it conflicts with grpc.address"},
        {"a = 1\na.b = 2", "x:2: this key is defined twice"},
        {"a = \"b\\", "x:1: a string must end"},
        {"a = \"\"\"\nb\"\"\"", "x:1: a string must end"},
        {"a = [1", "x:1: the brackets"},
        {"a = # c", "x:1: the value is missing"},
        {"a: 1", "x:1: expected \"=\""},
        {"[a", "x:1: expected \"]\""},
        {"[a] b", "x:1: expected the end"},
        {"['", "x:1: expected the name"},
        {"[[a]]", "x:1: arrays of tables"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *error = merged(&arena, rows[i][0]);
        cr_expect(has_prefix(error, rows[i][1]), "%s: %s", rows[i][0], error);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(containerd_extra, the_files_of_the_host_are_not_imported)
{
    arena_t arena = {};
    text_t config = {.arena = &arena};
    const kubelet_args_t args = {.data_dir = "/d",
                                 .run_dir = "/r",
                                 .oci_runtime = "runc",
                                 .sandbox_image = "pause",
                                 .cni_bin_dir = "/c"};
    why_t why = {};
    containerd_config(&args, &(containerd_probe_t){}, &config);
    cr_assert_not(containerd_extra_merge("x", "oom_score = -9\n", &config, &why), "%s", why.text);
    const char *imports = strstr(config.at, "\nimports = []\n");
    cr_expect(imports && imports < strstr(config.at, "\n["), "%s", config.at);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
