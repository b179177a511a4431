// What rules, as nft and iptables-save print them, do to packets of pods and of other machines.
#include "actors/shared/host/firewall.h"
#include "support/leaks.h"

static firewall_packet_t packet_of(bool is_from_pod) {
    firewall_packet_t packet = {.family = IP_V4,
                                .protocol = "tcp",
                                .port = is_from_pod ? 0 : 6443,
                                .is_from_pod = is_from_pod,
                                .node = ip_parse("192.168.1.5"),
                                .bridge = "cni0",
                                .in_device = is_from_pod ? "cni0" : "eth0",
                                .out_device = is_from_pod ? "eth0" : ""};
    cr_assert(cidr_parse("10.244.0.0/16", &packet.pods));
    return packet;
}

// A pod's packet passes the hook forward, and a machine's the hook input.
static bool nft_drops(bool is_from_pod, const char *policy, const char *rules) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *table = arena_printf(
        &arena,
        "table inet own {\n\tset inner {\n\t\ttype ipv4_addr\n\t\tflags interval\n"
        "\t\telements = { 172.16.0.0/12,\n\t\t\t     10.0.0.0/8 }\n\t}\n\n"
        "\tset banned {\n\t\ttype ipv4_addr\n\t}\n\n"
        "\tchain closed {\n\t\tdrop\n\t}\n\n\tchain open {\n\t\taccept\n\t}\n\n\tchain empty "
        "{\n\t}\n"
        "\tchain base {\n\t\ttype filter hook %s priority filter; policy %s;\n\t\t%s\n\t}\n}\n",
        is_from_pod ? "forward" : "input", policy, rules);
    CLEANUP(firewall_done) firewall_t firewall = firewall_read_nft(&arena, table);
    const firewall_packet_t packet = packet_of(is_from_pod);
    return firewall_judge(&firewall, map_get(&firewall.chains, "base"), &packet).is_dropped;
}

typedef struct {
    const char *rules;
    bool drops_pod, drops_machine;
} firewall_row_t;

static void expect_rows(const char *policy, const firewall_row_t *rows, size_t len) {
    for (const firewall_row_t *row = rows; row < rows + len; row++) {
        cr_expect_eq(nft_drops(true, policy, row->rules), row->drops_pod, "pod: %s", row->rules);
        cr_expect_eq(nft_drops(false, policy, row->rules), row->drops_machine, "machine: %s",
                     row->rules);
    }
    ASSERT_NO_LEAKS();
}

Test(firewall, only_a_rule_that_surely_matches_closes)
{
    static const firewall_row_t rows[] = {
        {"ct state established,related accept\n\t\treject", true, true},
        {"counter packets 3 bytes 9 log prefix \"no accept \" drop comment \"all\"", true, true},
        {"limit rate 5/second drop", false, false},
        {"ct state invalid drop", false, false},
        {"ct state new drop", true, true},
        {"ip saddr 10.0.0.0/8 drop", true, false},
        {"ip saddr 10.244.3.0/24 drop", false, false},
        {"ip saddr != 10.244.0.0/16 drop", false, true},
        {"ip6 saddr != fd00::/8 drop", false, false},
        {"ip saddr @inner drop", true, false},
        {"ip saddr @banned drop", false, false},
        {"tcp dport 6440-6443 reject with tcp reset", false, true},
        {"udp dport 6443 drop", false, false},
        {"iifname \"cni*\" drop", true, false},
        {"iifname != \"lo\" ip daddr 127.0.0.0/8 drop", false, false},
        {"iifname vmap { \"lo\" : accept, \"eth0\" : jump closed }", false, true},
        {"goto empty\n\t\tdrop", false, false},
        {"jump empty\n\t\tdrop", true, true},
        {"meta mark 0x00000001 return\n\t\tdrop", false, false},
        {"meta mark 0x00000001 jump closed", false, false},
        {"jump base", false, false}};
    expect_rows("accept", rows, LENGTH_OF(rows));
}

Test(firewall, a_rule_that_may_accept_opens)
{
    static const firewall_row_t rows[] = {
        {"", true, true},
        {"ct state vmap { invalid : drop, established : accept, related : accept }", true, true},
        {"ct status dnat accept", true, true},
        {"meta l4proto { icmp, ipv6-icmp } accept", true, true},
        {"icmp type echo-request limit rate 5/second accept", true, true},
        {"iif \"lo\" accept", true, true},
        {"iifname \"docker0\" goto open", true, true},
        {"tcp dport 22 ct state { new, untracked } accept", true, true},
        {"tcp dport { 22, 6443 } accept", true, false},
        {"ip saddr 10.244.0.0/16 goto open", false, true},
        {"ip saddr 10.244.0.0/16 tcp dport 53 accept", false, true},
        {"ip saddr 192.168.1.0/24 accept", true, false},
        {"ip saddr @inner accept", false, false},
        {"ip saddr @banned accept", true, true},
        {"iifname \"cni0\" accept", false, true},
        {"meta mark 0x00000001 accept", false, false}};
    expect_rows("drop", rows, LENGTH_OF(rows));
}

Test(firewall, a_dormant_table_has_no_chains)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(firewall_done)
    firewall_t firewall =
        firewall_read_nft(&arena, "table inet own {\n\tflags dormant\n\n\tchain base {\n"
                                  "\t\ttype filter hook input priority filter; policy drop;\n");
    cr_expect_eq(map_len(&firewall.chains), 0);
}

Test(firewall, a_text_that_is_cut_off_drops_only_by_a_whole_verdict)
{
    static const char nft[] = "ip saddr != { 192.0.2.1, 192.0.2.2 } log prefix \"a \\\" b\" drop";
    static const char saved[] = "-A INPUT ! -s 10.244.0.0/16 -m comment --comment \"\\\"\" -j DROP";
    const firewall_packet_t packet = packet_of(false);
    for (size_t len = 0; len < sizeof nft; len++) {
        CLEANUP(arena_done) arena_t arena = {0};
        cr_expect_eq(nft_drops(true, "accept", arena_strndup(&arena, nft, len)), !nft[len]);
    }
    for (size_t len = 0; len < sizeof saved; len++) {
        CLEANUP(arena_done) arena_t arena = {0};
        CLEANUP(firewall_done)
        firewall_t firewall = firewall_read_iptables(&arena, arena_strndup(&arena, saved, len));
        const firewall_chain_t *input = map_get(&firewall.chains, "INPUT");
        cr_expect_eq(firewall_judge(&firewall, input, &packet).is_dropped, !saved[len]);
    }
    ASSERT_NO_LEAKS();
}
