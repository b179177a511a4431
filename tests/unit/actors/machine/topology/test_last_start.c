// What a data folder remembers of its last start, and what `troupe up` makes of it.
#include "actors/machine/topology/last_start.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"

static const topology_vars_t vars = {"", "/run/o'brien", "/etc/troupe", "master-1", "10.0.0.1"};

Test(last_start, what_is_saved_is_loaded_again)
{
    char data[SCRATCH_PATH_BYTES];
    arena_t arena = {0};
    why_t why = {0};
    last_start_t saved = {"/etc/troupe/three: masters.yaml", vars}, loaded, other;
    scratch_make(data);
    saved.vars.data = data;
    cr_assert_eq(last_start_load(&arena, data, &loaded, &why), ERR_OK, "%s", why.text);
    cr_assert_null(loaded.topology);
    for (int i = 0; i < 2; i++) {
        cr_assert_eq(last_start_save(&saved, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(last_start_load(&arena, data, &loaded, &why), ERR_OK, "%s", why.text);
        cr_assert(last_start_eq(&saved, &loaded));
        other = saved, other.topology = "@else";
        cr_assert_not(last_start_eq(&other, &loaded));
        saved.topology = "@all-in-one";
    }
    arena_done(&arena);
    scratch_remove(data);
    ASSERT_NO_LEAKS();
}

Test(last_start, no_damaged_byte_changes_a_value_unnoticed)
{
    char data[SCRATCH_PATH_BYTES];
    arena_t arena = {0};
    text_t text = {.arena = &arena};
    last_start_t saved = {"/etc/troupe/topology.yaml", vars}, loaded;
    scratch_make(data);
    saved.vars.data = data;
    const char *file = last_start_file(&arena, data);
    cr_assert_eq(last_start_save(&saved, NULL), ERR_OK);
    cr_assert_eq(fs_read(file, 4096, &text, NULL), ERR_OK);
    for (size_t i = 0; i < text.len; i++) {
        why_t why;
        text.at[i] ^= 1;
        FILE *out = fopen(file, "w");
        cr_assert(out && fwrite(text.at, text.len, 1, out) == 1 && fclose(out) == 0);
        text.at[i] ^= 1;
        if (last_start_load(&arena, data, &loaded, &why)) {
            cr_assert(strstr(why.text, "sudo troupe accept loss "), "byte %zu: %s", i, why.text);
            continue;
        }
        loaded.lacks_origin = false; // comments decide these two
        loaded.vars.node_ip_is_detected = false;
        cr_assert(last_start_eq(&saved, &loaded), "byte %zu", i);
    }
    arena_done(&arena);
    scratch_remove(data);
}

static bool loads_as_detected(const char *data, const char *text) {
    arena_t arena = {0};
    last_start_t loaded;
    FILE *out = fopen(last_start_file(&arena, data), "w");
    cr_assert(out && fputs(text, out) >= 0 && fclose(out) == 0);
    cr_assert_eq(last_start_load(&arena, data, &loaded, NULL), ERR_OK);
    arena_done(&arena);
    return loaded.vars.node_ip_is_detected;
}

Test(last_start, it_keeps_whether_the_address_was_detected)
{
    char data[SCRATCH_PATH_BYTES];
    arena_t arena = {0};
    scratch_make(data);
    for (int is_detected = 0; is_detected < 2; is_detected++) {
        last_start_t saved = {"@cluster-worker", vars}, loaded;
        saved.vars.data = data;
        saved.vars.node_ip_is_detected = is_detected;
        cr_assert_eq(last_start_save(&saved, NULL), ERR_OK);
        cr_assert_eq(last_start_load(&arena, data, &loaded, NULL), ERR_OK);
        cr_expect_eq(loaded.vars.node_ip_is_detected, is_detected);
    }
    // Files of earlier releases: an address that this machine lacks, and one that it has.
    cr_expect(loads_as_detected(data, "kind: LastStart\nnodeIP: 198.51.100.77\n"));
    cr_expect_not(loads_as_detected(data, "kind: LastStart\nnodeIP: 127.0.0.7\n"));
    arena_done(&arena);
    scratch_remove(data);
    ASSERT_NO_LEAKS();
}

Test(last_start, up_starts_the_topology_file_of_the_last_start_with_its_variables)
{
    last_start_t last = {"/etc/troupe/three-masters.yaml", vars};
    topology_vars_t given = {.run = "/run/other"};
    const char *topology;
    cr_assert(last_start_apply(&last, "@all-in-one", &topology, &given));
    cr_assert_str_eq(topology, last.topology);
    cr_assert_str_eq(given.node, "master-1");
    cr_assert_str_eq(given.run, "/run/other"); // the command line wins
}

Test(last_start, up_starts_a_machine_of_a_cluster_as_before)
{
    last_start_t last = {"@cluster-worker", vars};
    topology_vars_t given = {0};
    const char *topology;
    cr_assert(last_start_apply(&last, "@all-in-one", &topology, &given));
    cr_assert_str_eq(topology, "@cluster-worker");
    cr_assert_str_eq(given.node, "master-1");
}

Test(last_start, up_starts_one_machine_where_nothing_or_one_machine_was_started)
{
    last_start_t lasts[] = {{NULL, vars}, {"@all-in-one-processes", vars}};
    for (size_t i = 0; i < LENGTH_OF(lasts); i++) {
        topology_vars_t given = {0};
        const char *topology;
        cr_assert_not(last_start_apply(&lasts[i], "@all-in-one", &topology, &given));
        cr_assert_str_eq(topology, "@all-in-one");
        cr_assert_null(given.node);
    }
}

// How many members hold the data: from the configuration of the store that lies in that folder.
Test(last_start, the_first_voters_of_a_store_are_read_from_the_topology)
{
    arena_t arena = {0};
    last_start_t last = {SOURCE_DIR "/configs/three-masters.yaml", vars};
    last.vars.data = "/data";
    cr_assert_eq(last_start_voters(&arena, &last, "/data/store"), 3);
    cr_assert_eq(last_start_voters(&arena, &last, "/other/store"), 0);
    last.topology = "@all-in-one";
    cr_assert_eq(last_start_voters(&arena, &last, "/data/store"), 1);
    last.topology = "/no/such/file";
    cr_assert_eq(last_start_voters(&arena, &last, "/data/store"), 0);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
