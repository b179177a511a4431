// The choice of a node's IPv6 address.
#include "runtime/linux/own_address.h"
#include "support/leaks.h"

#define LINE(last, bits, scope, flags, device) \
    "20010db80000000000000000000000" last " 02 " bits " " scope " " flags "     " device "\n"
#define UNFIT                                                                  \
    LINE("01", "40", "20", "80", "eth0") /* link-local */                      \
    LINE("02", "40", "00", "01", "eth0") /* temporary */                       \
    LINE("03", "40", "00", "20", "eth0") /* deprecated */                      \
    LINE("04", "40", "00", "88", "eth0") /* another machine has the address */ \
    LINE("05", "40", "00", "80", "eth1")
#define SINGLE    LINE("06", "80", "00", "80", "eth0")
#define AUTOMATIC LINE("07", "40", "00", "00", "eth0")
#define PERMANENT LINE("08", "40", "00", "80", "eth0")

Test(own_address, a_lasting_ipv6_address_of_the_device_is_chosen_and_kept)
{
    static const struct {
        const char *table, *present, *wanted;
    } rows[] = {
        {"", "", ""},
        {UNFIT "2001 02 40 00 80 eth0\n", "2001:db8::3", ""},
        {UNFIT SINGLE, "", "2001:db8::6"},
        {SINGLE AUTOMATIC, "2001:db8::6", "2001:db8::7"},
        {AUTOMATIC PERMANENT, "", "2001:db8::8"},
        {AUTOMATIC PERMANENT, "2001:db8::7", "2001:db8::7"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *found = own_address_choose_ipv6(&arena, rows[i].table, "eth0", rows[i].present);
        cr_expect(streq(found, rows[i].wanted), "row %zu: %s", i, found);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
