// Which address a node takes when the machine's addresses change.
#include "cli/troupe/topology/node_address.h"
#include "support/leaks.h"

enum { ADDRESSES_MAX = 8 };

typedef struct {
    int64_t now_ms;
    const char *machine; // "DEVICE=IP …"; a "*" in front: the source of the default route
    const char *want;
    int64_t want_due_ms; // 0: never
} address_row_t;

static own_addresses_t machine_of(arena_t *arena, const char *text) {
    own_address_t *list = ARENA_ARRAY(arena, own_address_t, ADDRESSES_MAX);
    own_addresses_t all = {.of_route = "", .at = list};
    char *rest = arena_strdup(arena, text);
    for (char *word; (word = strtok_r(rest, " ", &rest));) {
        char *ip = strchr(word, '=');
        *ip++ = 0;
        if (*word == '*') all.of_route = ip;
        const char *device = word + (*word == '*');
        list[all.len++] = (own_address_t){ip, device, !streq(device, "cni0")};
    }
    return all;
}

static void check(const char *home, const address_row_t *rows, size_t len) {
    arena_t arena = {0};
    node_address_t a;
    node_address_init(&a, home, NULL);
    for (size_t i = 0; i < len; i++) {
        const own_addresses_t machine = machine_of(&arena, rows[i].machine);
        int64_t due_ms = node_address_step(&a, &machine, rows[i].now_ms);
        cr_expect_str_eq(a.current, rows[i].want, "row %zu: %s", i, a.current);
        cr_expect_eq(due_ms, rows[i].want_due_ms ? rows[i].want_due_ms : INT64_MAX, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node_address, it_stays_while_the_machine_has_it)
{
    static const address_row_t rows[] = {
        {0, "eth1=10.1.0.5 *eth0=10.0.0.5", "10.0.0.5"},
        {1, "eth0=10.0.0.5 *vpn=10.8.0.2", "10.0.0.5"},
        {2, "eth0=10.0.0.5 eth0=10.0.0.6", "10.0.0.5"},
        {3, "*eth0=10.0.0.6", "10.0.0.6"},
        {4, "eth0=10.0.0.5 *eth0=10.0.0.6", "10.0.0.6"},
    };
    check(NULL, rows, LENGTH_OF(rows));
}

Test(node_address, a_gap_between_two_leases_does_not_move_it_to_another_interface)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5 eth1=10.1.0.5", "10.0.0.5"},
        {1000, "eth1=10.1.0.5", "10.0.0.5", 11000},
        {2000, "eth1=10.1.0.5", "10.0.0.5", 11000},
        {3000, "eth1=10.1.0.5 eth0=10.0.0.6", "10.0.0.6"},
        {4000, "eth1=10.1.0.5", "10.0.0.6", 14000},
        {14000, "eth1=10.1.0.5", "10.1.0.5"},
        {15000, "eth1=10.1.0.5 *eth0=10.0.0.7", "10.0.0.7"},
    };
    check(NULL, rows, LENGTH_OF(rows));
}

Test(node_address, the_address_of_the_last_start_may_come_late)
{
    static const address_row_t rows[] = {
        {0, "cni0=10.244.0.1", ""},
        {1, "eth1=10.1.0.5", "10.1.0.5"},
        {2, "eth1=10.1.0.5 eth0=10.0.0.5", "10.0.0.5"},
    };
    check("10.0.0.5", rows, LENGTH_OF(rows));
}

Test(node_address, a_machine_without_an_address_keeps_the_last_one)
{
    static const address_row_t rows[] = {
        {0, "lo=127.0.0.1 *eth0=10.0.0.5", "10.0.0.5"},
        {1, "cni0=10.244.0.1", "10.0.0.5", 10001},
        {10001, "cni0=10.244.0.1", "10.0.0.5"},
    };
    check(NODE_ADDRESS_NONE, rows, LENGTH_OF(rows));
}
