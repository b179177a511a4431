// Which address a node takes when the machine's addresses change.
#include "actors/machine/topology/node_address.h"
#include "support/leaks.h"

enum { ADDRESSES_MAX = 8 };

typedef struct {
    int64_t now_ms;
    const char *machine; // "DEVICE=IP[/BITS] …"; a "*" in front: the source of the default route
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
        char *bits = strchr(ip, '/');
        if (bits) *bits++ = 0;
        const bool is_bridge = streq(device, "cni0") || streq(device, "br0");
        list[all.len++] =
            (own_address_t){ip, device, !is_bridge, bits ? (int)strtol(bits, NULL, 10) : 24};
    }
    return all;
}

// Returns the home at the end, in `ret_home`.
static void check_from(const char *home, const char *last, const address_row_t *rows, size_t len,
                       char ret_home[static NODE_HOME_SIZE]) {
    arena_t arena = {0};
    node_address_t a;
    node_address_init(&a, home, last);
    for (size_t i = 0; i < len; i++) {
        const own_addresses_t machine = machine_of(&arena, rows[i].machine);
        int64_t due_ms = node_address_step(&a, &machine, rows[i].now_ms);
        cr_expect_str_eq(a.current, rows[i].want, "row %zu: %s", i, a.current);
        cr_expect_eq(due_ms, rows[i].want_due_ms ? rows[i].want_due_ms : INT64_MAX, "row %zu", i);
    }
    node_home_print(&a.home, ret_home);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define CHECK(home, last, rows, want_home)                  \
    do {                                                    \
        char got[NODE_HOME_SIZE];                           \
        check_from(home, last, rows, LENGTH_OF(rows), got); \
        cr_expect_str_eq(got, want_home);                   \
    } while (0)

#define LAN_HOME "10.0.0.5/24 eth0"

Test(node_address, it_stays_while_the_machine_has_it)
{
    static const address_row_t rows[] = {
        {0, "eth1=10.1.0.5 *eth0=10.0.0.5", "10.0.0.5"},
        {1, "eth0=10.0.0.5 *vpn=10.8.0.2", "10.0.0.5"},
        {2, "eth0=10.0.0.5 *eth0=10.0.0.6", "10.0.0.5"},
        {3, "*br0=10.0.0.5", "10.0.0.5"},
    };
    CHECK(NULL, NULL, rows, "10.0.0.5/24 br0");
}

Test(node_address, the_next_lease_of_its_interface_is_taken_at_once)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5 eth1=10.1.0.5", "10.0.0.5"},
        {1000, "*eth1=10.1.0.5", "10.0.0.5", 61000},
        {2000, "*eth1=10.1.0.5", "10.0.0.5", 61000},
        {3000, "*eth1=10.1.0.5 eth0=192.168.7.6", "192.168.7.6"},
        {4000, "*eth0=10.0.0.5 eth0=192.168.7.6", "192.168.7.6"},
    };
    CHECK(NULL, NULL, rows, "192.168.7.6/24 eth0 shared");
}

Test(node_address, a_short_gap_does_not_move_it_to_a_vpn)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5", "10.0.0.5"},
        {90000, "*vpn=10.8.0.2/32", "10.0.0.5", 150000},
        {92000, "*vpn=10.8.0.2/32 eth0=10.0.0.5", "10.0.0.5"},
    };
    CHECK(NULL, NULL, rows, LAN_HOME);
}

Test(node_address, it_returns_after_a_long_gap)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5 wlan0=10.0.0.99", "10.0.0.5"},
        {1000, "*wlan0=10.0.0.99", "10.0.0.5", 61000},
        {61000, "*wlan0=10.0.0.99", "10.0.0.99"},
        {62000, "*wlan0=10.0.0.99 eth0=10.0.0.5", "10.0.0.5"},
        {63000, "*wlan0=10.0.0.99", "10.0.0.5", 123000},
        {123000, "*wlan0=10.0.0.99", "10.0.0.99"},
        {124000, "*wlan0=10.0.0.99 eth0=172.16.0.1", "10.0.0.99"}, // a cable to another device
        {125000, "*wlan0=10.0.0.99 eth0=10.0.0.7", "10.0.0.7"},
    };
    CHECK(NULL, NULL, rows, "10.0.0.7/24 eth0");
}

Test(node_address, it_returns_also_after_a_restart_at_the_other_address)
{
    static const address_row_t away[] = {{0, "*vpn=10.8.0.2/32", "10.8.0.2"}};
    static const address_row_t back[] = {{0, "*vpn=10.8.0.2/32 eth0=10.0.0.5", "10.0.0.5"}};
    CHECK(LAN_HOME, "10.8.0.2", away, LAN_HOME);
    CHECK(LAN_HOME, "10.8.0.2", back, LAN_HOME);
}

Test(node_address, some_addresses_are_never_taken)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5 eth0=10.0.0.200/32", "10.0.0.5"},
        {1, "*eth0=10.0.0.200/32", "10.0.0.5", 60001},
        {70000, "*eth0=10.0.0.200/32", "10.0.0.5"},
        {70001, "*eth0=169.254.3.4/16", "10.0.0.5"},
        {70002, "*eth1=169.254.3.4/16 cni0=10.244.0.1 mesh=100.64.0.9/32", "10.0.0.5"},
    };
    CHECK(NULL, NULL, rows, LAN_HOME);
}

Test(node_address, a_further_address_of_its_interface_is_no_new_lease)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5 eth0=10.0.0.200", "10.0.0.5"},
        {1, "*eth0=10.0.0.200", "10.0.0.5", 60001},
        {60001, "*vpn=10.8.0.2 eth0=10.0.0.200", "10.0.0.200"},
        {60002, "*eth0=10.0.0.200", "10.0.0.200"},
        {60003, "*eth0=10.0.0.200 eth0=10.0.0.5", "10.0.0.5"},
    };
    CHECK(NULL, NULL, rows, LAN_HOME " shared");
}

Test(node_address, a_static_address_of_its_interface_does_not_replace_a_late_lease)
{
    static const address_row_t same[] = {
        {20000, "eth0=10.9.0.5", "10.0.0.5", 60000},
        {60000, "eth0=10.9.0.5", "10.9.0.5"},
        {90000, "eth0=10.9.0.5 *eth0=10.0.0.5", "10.0.0.5"},
    };
    static const address_row_t other[] = {
        {60000, "eth0=10.9.0.5", "10.9.0.5"},
        {90000, "eth0=10.9.0.5 *eth0=10.0.0.6", "10.0.0.6"},
    };
    CHECK(LAN_HOME " shared", "10.0.0.5", same, LAN_HOME " shared");
    CHECK(LAN_HOME " shared", "10.0.0.5", other, "10.0.0.6/24 eth0 shared");
}

Test(node_address, a_cloud_may_give_addresses_without_a_subnet)
{
    static const address_row_t rows[] = {
        {0, "*eth0=10.0.0.5/32", "10.0.0.5"},
        {1, "*eth0=10.0.0.6/32", "10.0.0.6"},
    };
    static const address_row_t moved_there[] = {{0, "*eth0=198.51.100.7/32", "198.51.100.7"}};
    CHECK(NULL, NULL, rows, "10.0.0.6/32 eth0");
    CHECK(LAN_HOME, "10.0.0.5", moved_there, "198.51.100.7/32 eth0");
}

Test(node_address, the_address_of_the_last_start_may_come_late)
{
    static const address_row_t rows[] = {
        {20000, "cni0=10.244.0.1", "10.0.0.5", 60000},
        {30000, "*eth1=10.1.0.5", "10.0.0.5", 60000},
        {60000, "*eth1=10.1.0.5", "10.1.0.5"},
        {90000, "*eth1=10.1.0.5 eth0=10.0.0.5", "10.0.0.5"},
    };
    CHECK(LAN_HOME, "10.0.0.5", rows, LAN_HOME);
}

Test(node_address, a_start_long_after_the_boot_does_not_wait)
{
    static const address_row_t rows[] = {{500000, "*eth1=10.1.0.5", "10.1.0.5"}};
    CHECK(LAN_HOME, "10.0.0.5", rows, LAN_HOME);
}

Test(node_address, without_a_sound_home_the_last_address_is_the_home)
{
    static const address_row_t kept[] = {{0, "*vpn=10.8.0.2 eth0=10.0.0.5", "10.0.0.5"}};
    static const address_row_t moved[] = {{0, "*eth0=10.0.0.6", "10.0.0.6"}};
    const char *const homes[] = {NULL, "", "10.0.0.5", "10.0.0.5/99 eth0", "x/24 eth0"};
    for (size_t i = 0; i < LENGTH_OF(homes); i++) {
        CHECK(homes[i], "10.0.0.5", kept, LAN_HOME);
        CHECK(homes[i], "10.0.0.5", moved, "10.0.0.6/24 eth0");
    }
}

Test(node_address, a_new_node_takes_the_first_address_that_comes)
{
    static const address_row_t rows[] = {
        {0, "cni0=10.244.0.1 *eth0=169.254.3.4/16", ""},
        {1, "cni0=10.244.0.1 eth0=10.0.0.5", "10.0.0.5"},
    };
    CHECK(NULL, NODE_ADDRESS_NONE, rows, LAN_HOME);
}
