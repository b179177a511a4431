// Machines that join: requests, who may, and the answer.
#include "actors/apiserver/http/joining.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define KEY   "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define OTHER "Yne@$w-vo<fVvi]a<NY6T1ed:M$fCG*[IaLV{hID"

static Machines__Machine *machine(arena_t *arena, const char *name, const char *role,
                                  const char *key, const char *more) {
    return (Machines__Machine *)valid_object(
        arena, arena_printf(arena,
                            "{apiVersion: cluster.troupe.io/v1, kind: Machine, metadata: {name: "
                            "%s%s}, spec: {role: %s, publicKey: '%s', address: 10.0.0.1}}",
                            name, more, role, key));
}

Test(joining, a_request_needs_a_name_and_a_key)
{
    arena_t arena = {0};
    const char *why = "";
    static const char good[] =
        "{\"name\":\"n1\",\"publicKey\":\"" KEY "\",\"address\":\"10.0.0.9\"}";
    static const char bad[] = "{\"name\":\"n1\"}";
    const Machines__Machine *m =
        joining_read(&arena, "master", (bytes_t){(const uint8_t *)good, strlen(good)}, &why);
    cr_assert_not_null(m);
    cr_expect_str_eq(m->metadata->name, "n1");
    cr_expect_str_eq(m->spec->role, "master");
    cr_expect_str_eq(m->spec->address, "10.0.0.9");
    cr_expect_null(
        joining_read(&arena, "worker", (bytes_t){(const uint8_t *)bad, strlen(bad)}, &why));
    cr_expect_str_eq(why, "the request to join needs \"name\" and \"publicKey\"");
    cr_expect_null(joining_read(&arena, "worker", (bytes_t){(const uint8_t *)"x", 1}, &why));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(joining, a_name_belongs_to_the_machine_with_its_key)
{
    arena_t arena = {0};
    Machines__Machine *is[] = {
        machine(&arena, "m1", "master", KEY, ""), machine(&arena, "n1", "worker", KEY, ""),
        machine(&arena, "n2", "worker", KEY, ", deletionTimestamp: '2026-01-01T00:00:00Z'")};
    const machines_t all = {is, LENGTH_OF(is)};
    static const struct {
        const char *name, *role, *key, *why;
        joining_step_t step;
    } rows[] = {
        {"n3", "worker", KEY, "", JOINING_CREATE},
        {"n1", "worker", KEY, "", JOINING_DONE},
        {"n1", "worker", OTHER, "another machine is called n1.", JOINING_REFUSE},
        {"n1", "master", KEY, "machine n1 is a worker already.", JOINING_REFUSE},
        {"n2", "worker", KEY, "machine n2 is being removed", JOINING_REFUSE},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *why = "";
        cr_expect_eq(joining_plan(&arena, &all,
                                  machine(&arena, rows[i].name, rows[i].role, rows[i].key, ""),
                                  &why),
                     rows[i].step, "row %zu", i);
        cr_expect(has_prefix(why, rows[i].why), "row %zu: %s", i, why);
    }
    is[0]->spec->address = "10.0.0.9";
    const char *why = "";
    cr_expect_eq(joining_plan(&arena, &all, machine(&arena, "m1", "master", KEY, ""), &why),
                 JOINING_UPDATE);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Every worker can read the public keys of the others.
Test(joining, a_token_for_workers_sets_no_address)
{
    arena_t arena = {0};
    const char *why = "";
    const char *body = "{\"name\":\"n1\",\"publicKey\":\"" KEY "\",\"address\":\"10.0.0.9\"}";
    const Machines__Machine *wanted = joining_read(&arena, "worker", bytes_of_str(body), &why);
    cr_expect_null(wanted->spec->address);
    Machines__Machine *is = machine(&arena, "n1", "worker", KEY, "");
    cr_expect_eq(joining_plan(&arena, &(machines_t){&is, 1}, wanted, &why), JOINING_DONE);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(joining, the_answer_names_masters_and_witnesses_and_has_the_files)
{
    arena_t arena = {0};
    Machines__Machine *is[] = {machine(&arena, "m1", "master", "k1", ""),
                               machine(&arena, "n1", "worker", "k1", ""),
                               machine(&arena, "w", "witness", "k1", "")};
    const machines_t all = {is, LENGTH_OF(is)};
    const joining_file_t files[] = {{"ca.crt", "a\nb"}, {"ca.key", "c"}};
    text_t out = {.arena = &arena};
    joining_answer(&out, &all, machine(&arena, "m2", "master", "k2", ""), 0xab, files, 2, NULL);
#define MACHINE(name, role, key)                                                                 \
    "{\"name\":\"" name "\",\"role\":\"" role "\",\"address\":\"10.0.0.1\",\"publicKey\":\"" key \
    "\"}"
    cr_expect_str_eq(text_str(&out), "{\"cluster\":\"00000000000000ab\",\"machines\":["  //
                     MACHINE("m1", "master", "k1") "," MACHINE("w", "witness", "k1") "," //
                     MACHINE("m2", "master",
                             "k2") "],"
                                   "\"files\":{\"ca.crt\":\"a\\nb\",\"ca.key\":\"c\"}}\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
