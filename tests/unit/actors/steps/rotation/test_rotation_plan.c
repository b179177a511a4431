// The steps by which a machine gets a new key. tests/sim has those of the shared keys.
#include "actors/steps/rotation/rotation_plan.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static const char *letter(arena_t *arena, char c) {
    return c == '-' ? "" : arena_printf(arena, "%c", c);
}

// Four keys, a letter or "-" each: public and second of the file, then own and next. "": no answer.
static rotation_report_t report_of(arena_t *arena, const char *name, const char *keys) {
    if (!*keys) return (rotation_report_t){name, NULL, "timed out"};
    const Keys__MachineKeys all = {.public_key = letter(arena, keys[0]),
                                   .second_key = letter(arena, keys[1]),
                                   .own_key = letter(arena, keys[2]),
                                   .next_key = letter(arena, keys[3])};
    return (rotation_report_t){name, arena_dup(arena, &all, sizeof all)};
}

Test(rotation_plan, a_machine_uses_a_key_only_when_its_peers_accept_it)
{
    static const char *const actions[] = {"done", "prepare", "publish", "swap", "clear"};
    static const struct {
        const char *object, *own, *peer;
        bool has_stepped;
        const char *want;
    } rows[] = {
        {"a-", "a-a-", "a-p-", false, "prepare"},
        {"a-", "a-a-", "", false, "machine peer is not reachable"},
        {"a-", "", "a-p-", false, "machine own is not reachable"},
        {"a-", "a-ab", "a-p-", false, "publish"},
        {"ab", "abab", "a-p-", false, "machine peer has not stored"},
        {"ab", "a-ab", "abp-", false, "machine own does not use"},
        {"ab", "abab", "abp-", false, "swap"},
        {"ba", "abab", "bap-", false, "machine own does not use"},
        {"ba", "abb-", "bap-", false, "machine own does not use"},
        {"ba", "bab-", "abp-", false, "clear"},
        {"b-", "b-b-", "bap-", true, "machine peer has not stored"},
        {"b-", "b-b-", "b-p-", true, "done"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const rotation_report_t peer = report_of(&arena, "peer", rows[i].peer);
        const rotation_machine_view_t view = {letter(&arena, rows[i].object[0]),
                                              letter(&arena, rows[i].object[1]),
                                              rows[i].has_stepped,
                                              report_of(&arena, "own", rows[i].own),
                                              &peer,
                                              1};
        const rotation_machine_plan_t plan = rotation_machine_plan(&arena, &view);
        const char *got = plan.wait ? plan.wait : actions[plan.action];
        cr_expect(has_prefix(got, rows[i].want), "row %zu: %s", i, got);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
