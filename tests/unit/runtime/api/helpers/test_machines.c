// Machine: its rules, and what the cluster derives from one.
#include "runtime/api/helpers/machines.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

#define KEY_A "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define KEY_B "JTKVSB%%)wK0E.X)V>+}o?pNmC{O&4W4b!Ni{Lh6"

static const char master[] = "apiVersion: cluster.troupe.io/v1\n"
                             "kind: Machine\n"
                             "metadata: {name: master-1}\n"
                             "spec: {role: master, publicKey: '" KEY_A "', address: 10.0.0.11}\n";

#define ADDRESS(value)                                                                  \
    "spec.address: Invalid value: \"" value "\": must be an IP address or a DNS name, " \
    "without a port (e.g. 10.0.0.11 or master-1.example.org)"

Test(machines, what_a_machine_must_say)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"address\":\"m1.example.org\"}}", ""},
        {"{\"spec\":{\"address\":\"fd00::1\"}}", ""},
        {"{\"metadata\":{\"name\":\"admin\"}}",
         "metadata.name: Invalid value: \"admin\": is reserved; give the machine another name"},
        {"{\"metadata\":{\"name\":\"admin\"},\"spec\":{\"role\":\"client\"}}", ""},
        {"{\"spec\":{\"role\":\"king\"}}",
         "spec.role: Unsupported value: \"king\": supported values: \"client\", \"master\", "
         "\"witness\", \"worker\""},
        {"{\"spec\":{\"role\":null}}", "spec.role: Required value"},
        {"{\"spec\":{\"publicKey\":null}}",
         "spec.publicKey: Required value: public-key in the machine's file keys/NAME.cert"},
        {"{\"spec\":{\"publicKey\":\"abc\"}}",
         "spec.publicKey: Invalid value: \"abc\": must be 40 characters of Z85: public-key in the "
         "machine's file keys/NAME.cert"},
        {"{\"spec\":{\"address\":null}}",
         "spec.address: Required value: other machines connect to masters and witnesses there"},
        {"{\"spec\":{\"role\":\"worker\",\"address\":null}}", ""},
        {"{\"spec\":{\"address\":\"10.0.0.11:6440\"}}", ADDRESS("10.0.0.11:6440")},
        {"{\"spec\":{\"address\":\"10.0.0.300\"}}", ADDRESS("10.0.0.300")},
        {"{\"spec\":{\"address\":\"0.0.0.0\"}}", ADDRESS("0.0.0.0")},
    };
    static const valid_row_t updates[] = {
        {"{\"spec\":{\"address\":\"10.0.0.12\"}}", ""},
        {"{\"spec\":{\"role\":\"worker\"}}",
         "spec.role: Invalid value: \"worker\": field is immutable; delete the machine and let it "
         "join again"},
        {"{\"spec\":{\"publicKey\":\"" KEY_B "\"}}",
         "spec.publicKey: Invalid value: \"" KEY_B "\": field is immutable; delete the machine and "
         "let it join again"},
    };
    valid_check_create(master, rows, LENGTH_OF(rows));
    valid_check_update(master, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(machines, a_key_stands_for_32_bytes)
{
    cr_expect(machine_key_is_valid(KEY_A));
    cr_expect_not(machine_key_is_valid(""));
    cr_expect_not(machine_key_is_valid(KEY_A "0"), "too long");
    cr_expect_not(machine_key_is_valid("\"q:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"));
    cr_expect_not(machine_key_is_valid("#####>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"),
                  "more than 32 bits");
}

// The finalizers of a new machine, and whether its key is accepted when it is deleted.
Test(machines, a_deleted_member_is_accepted_until_the_store_has_removed_it)
{
    static const struct {
        const char *role, *finalizers;
        bool is_accepted;
    } rows[] = {
        {"master", MACHINE_FINALIZER_MEMBER " " MACHINE_FINALIZER_NODE, true},
        {"witness", MACHINE_FINALIZER_MEMBER, true},
        {"worker", MACHINE_FINALIZER_NODE, false},
        {"client", "", false},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Machines__Machine *m = (Machines__Machine *)valid_object(&arena, master);
        text_t found = {.arena = &arena};
        m->spec->role = rows[i].role;
        machine_kind.prepare_create(&arena, &m->base);
        machine_kind.prepare_create(&arena, &m->base); // adds none twice
        for (size_t k = 0; k < m->metadata->n_finalizers; k++)
            text_addf(&found, "%s%s", k ? " " : "", m->metadata->finalizers[k]);
        cr_expect_str_eq(text_str(&found), rows[i].finalizers);
        cr_expect(machine_is_accepted(m));
        m->metadata->deletiontimestamp = time_new(&arena, 1000);
        cr_expect_eq(machine_is_accepted(m), rows[i].is_accepted, "%s", rows[i].role);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
