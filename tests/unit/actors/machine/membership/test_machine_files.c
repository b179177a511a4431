// The folder of machines on disk.
#include "actors/machine/membership/machine_files.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <sys/stat.h>

#define KEY "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"

static const char *list(arena_t *arena, const char *dir) {
    known_machine_t *files;
    size_t len;
    why_t why;
    text_t out = {.arena = arena};
    cr_assert_eq(machine_files_read(arena, dir, &files, &len, &why), ERR_OK, "%s", why.text);
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%s[%s %s %s %s]", files[i].name, files[i].role, files[i].address,
                  files[i].public_key, files[i].is_kept ? "kept" : "own");
    return text_str(&out);
}

static void put(const char *dir, const char *name, const char *text) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    FILE *out = fopen(path, "w");
    cr_assert_not_null(out);
    fputs(text, out);
    fclose(out);
}

Test(machine_files, what_is_written_is_read_again)
{
    arena_t arena = {0};
    char scratch[SCRATCH_PATH_BYTES];
    why_t why;
    scratch_make(scratch);
    const char *dir = arena_printf(&arena, "%s/machines", scratch);
    cr_expect_str_eq(list(&arena, dir), "", "it does not exist yet");
    const known_machine_t m1 = {
        .name = "m1", .role = "master", .address = "10.0.0.1", .public_key = KEY};
    const known_machine_t w1 = {.name = "w1", .role = "worker", .address = "", .public_key = KEY};
    cr_assert_eq(machine_files_write(dir, &w1, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(machine_files_write(dir, &m1, &why), ERR_OK, "%s", why.text);
    put(dir, "w2.cert",
        "metadata\n    name = \"w2\"\n    role = \"worker\"\ncurve\n    public-key = \"" KEY
        "\"\n");
    put(dir, "broken.cert", "?");
    put(dir, "notes.txt", "no machine");
    cr_expect_str_eq(list(&arena, dir), "broken[   own]m1[master 10.0.0.1 " KEY
                                        " kept]w1[worker  " KEY " kept]w2[worker  " KEY " own]");
    cr_assert_eq(machine_files_remove(dir, "broken", &why), ERR_OK);
    cr_assert_eq(machine_files_remove(dir, "w1", &why), ERR_OK);
    cr_assert_eq(machine_files_remove(dir, "w1", &why), ERR_OK, "it is gone already");
    cr_assert_eq(machine_files_remove(dir, "w2", &why), ERR_OK);
    cr_expect_str_eq(list(&arena, dir), "m1[master 10.0.0.1 " KEY " kept]");
    const known_machine_t wrong = {.name = "x", .role = "king", .address = "", .public_key = KEY};
    cr_expect_eq(machine_files_write(dir, &wrong, &why), ERR_INVALID);
    scratch_remove(scratch);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
