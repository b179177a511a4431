// A machine that takes the place of another: its request, and the changes of the Machine.
#include "actors/apiserver/http/routes/replacing.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(replacing, .fini = done);

static const char *read_request(const char *path, const char *fields, replacing_request_t *ret) {
    const char *json = arena_printf(&arena, "{\"name\":\"n1\",\"publicKey\":\"new\"%s}", fields);
    return replacing_read(&arena, path, (bytes_t){(const uint8_t *)json, strlen(json)}, ret);
}

static const Machines__Machine *machine(const char *fields) {
    return build(&arena, &machines__machine__descriptor,
                 arena_printf(&arena, "metadata.name=n1; %s", fields));
}

Test(replacing, a_request_counts_only_for_the_name_and_role_of_its_path)
{
    replacing_request_t r;
    cr_assert_null(read_request("worker/n1", ",\"step\":\"key\",\"role\":\"master\"", &r));
    cr_expect(r.step == REPLACING_KEY && streq(r.wanted->spec->role, "worker"));
    cr_expect_not_null(read_request("worker/n2", ",\"step\":\"key\"", &r));
    cr_expect_not_null(read_request("worker", ",\"step\":\"key\"", &r));
    cr_expect_not_null(read_request("worker/n1", "", &r));
    cr_expect_not_null(read_request("worker/n1", ",\"step\":\"volumes\",\"before\":\"now\"", &r));
}

Test(replacing, a_machine_of_another_role_or_in_deletion_is_not_replaced)
{
    const Machines__Machine *worker = machine("spec.role=worker");
    cr_expect_null(replacing_refusal(&arena, worker, worker));
    cr_expect_not_null(replacing_refusal(&arena, machine("spec.role=client"), worker));
    cr_expect_not_null(replacing_refusal(
        &arena, machine("spec.role=worker; metadata.deletionTimestamp.seconds=1"), worker));
}

Test(replacing, the_last_patch_revokes_all_other_keys_and_always_writes)
{
    const Machines__Machine *wanted = machine("spec.publicKey=new; spec.address=10.0.0.9");
    static const char *const ready[] = {"spec.publicKey=old; spec.secondPublicKey=new",
                                        "spec.publicKey=new; spec.secondPublicKey=next"};
    bool is_last;
    cr_expect_str_eq(replacing_patch(&arena, machine("spec.publicKey=old"), wanted, 0, &is_last),
                     "{\"spec\":{\"secondPublicKey\":\"new\"}}");
    cr_expect_not(is_last);
    for (size_t i = 0; i < LENGTH_OF(ready); i++) {
        cr_expect_str_eq(replacing_patch(&arena, machine(ready[i]), wanted, 1500, &is_last),
                         "{\"metadata\":{\"annotations\":{\"troupe.io/replaced\":"
                         "\"1970-01-01T00:00:01.500Z\"}},\"spec\":{\"publicKey\":\"new\","
                         "\"secondPublicKey\":null,\"address\":\"10.0.0.9\"}}");
        cr_expect(is_last);
    }
}
