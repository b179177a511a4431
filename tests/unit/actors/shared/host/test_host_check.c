// Findings about machines that are described by facts.
#include "actors/shared/host/host_check.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

typedef struct {
    arena_t arena;
    host_needs_t needs;
    host_facts_t facts;
    route_t routes[4];
} host_scene_t;

// A running node on which all is well.
static void scene_open(host_scene_t *s) {
    *s = (host_scene_t){.needs = {.is_running = true,
                                  .pod_range = "10.244.0.0/16",
                                  .service_range = "10.96.0.0/16",
                                  .node_range = "10.244.0.0/24",
                                  .node_ip = "192.168.1.5",
                                  .bridge = "cni0",
                                  .data_dir = "/data",
                                  .resolv_conf = "/etc/resolv.conf"},
                        .facts = {.switches = {{1}, {1}, {262144}},
                                  .has_cgroup_v2 = true,
                                  .controllers = "cpuset cpu io memory pids",
                                  .routes = s->routes,
                                  .routes_len = 3,
                                  .resolv_conf = "# made by DHCP\n nameserver 192.168.1.1\n",
                                  .disk_bytes = 1000LL << 30,
                                  .disk_free_bytes = 3LL << 30,
                                  .wall_ms = 1800000000000},
                        .routes = {{"0.0.0.0/0", "192.168.1.1", "eth0", ""},
                                   {"192.168.1.0/24", "", "eth0", "192.168.1.5"},
                                   {"10.244.0.0/24", "", "cni0", "10.244.0.1"}}};
}

// `expected` has "NAME:E " for an error and "NAME:W " for a warning; `part` is in one of the texts.
static void scene_finds(host_scene_t *s, const char *expected, const char *part) {
    host_findings_t findings = {0};
    text_t names = {.arena = &s->arena}, texts = {.arena = &s->arena};
    host_check(&s->needs, &s->facts, &s->arena, &findings);
    for (size_t i = 0; i < findings.len; i++) {
        text_addf(&names, "%s:%c ", findings.at[i].name,
                  findings.at[i].severity == HOST_ERROR ? 'E' : 'W');
        text_add(&texts, host_finding_text(&s->arena, &findings.at[i]));
    }
    cr_expect_str_eq(text_str(&names), expected, "\"%s\" is not \"%s\": %s", text_str(&names),
                     expected, text_str(&texts));
    cr_expect_not_null(strstr(text_str(&texts), part), "no \"%s\" in: %s", part, text_str(&texts));
    cr_expect_eq(host_findings_have_error(&findings), strstr(expected, ":E") != NULL);
    arena_done(&s->arena);
    s->arena = (arena_t){0};
    ASSERT_NO_LEAKS();
}

Test(host_check, a_sound_machine_has_no_findings)
{
    host_scene_t s;
    scene_open(&s);
    scene_finds(&s, "", "");
    s.needs.is_running = false;
    scene_finds(&s, "", "");
}

Test(host_check, a_module_that_can_be_loaded_is_missing_only_on_a_running_node)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.modules[HOST_MODULE_BR_NETFILTER] = HOST_MODULE_LOADABLE;
    s.facts.switches[HOST_SWITCH_BRIDGE].value = -1;
    scene_finds(&s, "ModuleMissing:E ", "To fix it: sudo modprobe br_netfilter");
    s.needs.is_running = false;
    scene_finds(&s, "", "");
    s.facts.modules[HOST_MODULE_BR_NETFILTER] = HOST_MODULE_NO_MODPROBE;
    scene_finds(&s, "ModuleMissing:E ", "sudo apt install kmod");
    s.facts.modules[HOST_MODULE_BR_NETFILTER] = HOST_MODULE_NOT_FOUND;
    scene_finds(&s, "ModuleMissing:E ", "reboot");
}

Test(host_check, another_runtime_needs_no_overlayfs)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.modules[HOST_MODULE_OVERLAY] = HOST_MODULE_NOT_FOUND;
    scene_finds(&s, "ModuleMissing:E ", "overlay");
    s.needs.has_other_runtime = true;
    scene_finds(&s, "", "");
}

Test(host_check, a_small_conntrack_table_is_a_warning_and_no_forwarding_an_error)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.switches[HOST_SWITCH_CONNTRACK_MAX].value = 8192;
    scene_finds(&s, "SysctlWrong:W ", "sudo sysctl -w net.netfilter.nf_conntrack_max=131072");
    s.facts.switches[HOST_SWITCH_FORWARD].value = 0;
    scene_finds(&s, "SysctlWrong:E SysctlWrong:W ", "net.ipv4.ip_forward is 0");
    s.needs.is_running = false;
    scene_finds(&s, "", "");
    s.facts.switches[HOST_SWITCH_FORWARD].is_read_only = true;
    scene_finds(&s, "SysctlWrong:E ", "outside of the container");
}

Test(host_check, a_missing_controller_is_a_warning_and_no_cgroups_an_error)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.controllers = "cpuset cpu io pids";
    scene_finds(&s, "CgroupMissing:W ", "cgroup_enable=memory");
    s.facts.controllers = "cpuset memory pids";
    scene_finds(&s, "CgroupMissing:W ", "controller cpu is");
    s.facts.has_cgroup_v2 = false;
    s.facts.controllers = "cpu devices memory pids ";
    scene_finds(&s, "", "");
    s.facts.controllers = "";
    scene_finds(&s, "CgroupMissing:E ", "mount -t cgroup2");
}

Test(host_check, an_overlap_refuses_a_new_cluster_but_stops_a_node_only_in_its_own_range)
{
    static const struct {
        route_t route;
        const char *running, *before, *part;
    } rows[] = {
        {{"10.244.0.0/24", "", "eth1", "10.244.0.11"}, "RangeOverlap:E ", "RangeOverlap:E ", ""},
        {{"10.244.0.0/16", "", "eth1", "10.244.0.11"}, "RangeOverlap:E ", "RangeOverlap:E ", ""},
        {{"10.244.7.0/24", "", "eth1", "10.244.7.2"},
         "RangeOverlap:W ",
         "RangeOverlap:E ",
         "`podRange: 10.42.0.0/16` in config.yaml"},
        {{"10.96.1.0/24", "", "eth1", "10.96.1.2"},
         "RangeOverlap:W ",
         "RangeOverlap:E ",
         "`serviceRange: 10.43.0.0/16` in config.yaml"},
        {{"10.0.0.0/8", "", "eth1", "10.1.1.1"},
         "RangeOverlap:W RangeOverlap:W ",
         "RangeOverlap:E RangeOverlap:E ",
         "podRange: 172.20.0.0/16"},
        // Through a router: a company's network, and the pods of a node in another segment.
        {{"10.0.0.0/8", "192.168.1.2", "eth0", ""}, "", "RangeOverlap:W RangeOverlap:W ", "172.21"},
        {{"10.244.9.0/24", "192.168.1.2", "eth0", ""}, "", "", ""},
        {{"0.0.0.0/1", "", "tun0", ""}, "", "", ""},
        {{"10.244.0.0/32", "", "vxlan0", ""}, "", "", ""},
        {{"10.245.0.0/16", "", "eth1", "10.245.0.2"}, "", "", ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        host_scene_t s;
        scene_open(&s);
        s.routes[s.facts.routes_len++] = rows[i].route;
        scene_finds(&s, rows[i].running, "");
        s.needs.is_running = false;
        s.needs.node_range = NULL;
        scene_finds(&s, rows[i].before, rows[i].part);
    }
}

Test(host_check, a_router_in_the_range_of_the_node_is_an_error)
{
    host_scene_t s;
    scene_open(&s);
    s.routes[0].via = "10.244.0.1";
    s.routes[1] = (route_t){"10.244.0.0/16", "", "eth0", "10.244.5.5"};
    scene_finds(&s, "RangeOverlap:E ", "10.244.0.0/24 overlaps the network 10.244.0.0/16 on eth0");
}

Test(host_check, address_resolver_disk_and_clock_are_warnings)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.lacks_node_ip = true;
    s.facts.resolv_conf = "#nameserver 192.168.1.1\nsearch lan\n";
    s.facts.disk_free_bytes = 1LL << 30;
    s.facts.wall_ms = 60 * 1000;
    scene_finds(&s, "AddressMissing:W ResolverMissing:W DiskAlmostFull:W ClockWrong:W ",
                "less than 2048 MiB");
    scene_open(&s);
    s.facts.resolv_conf = NULL;
    s.facts.inodes = 100000;
    s.facts.inodes_free = 100;
    scene_finds(&s, "ResolverMissing:W DiskAlmostFull:W ", "cannot be read");
}

Test(host_check, a_small_disk_needs_a_tenth_of_its_size)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.disk_bytes = 2000LL << 20;
    s.facts.disk_free_bytes = 250LL << 20;
    scene_finds(&s, "", "");
    s.facts.disk_free_bytes = 150LL << 20;
    scene_finds(&s, "DiskAlmostFull:W ", "less than 200 MiB");
}

// ---- firewalls ----------------------------------------------------------------------------------
// Shortened from what ufw 0.36 writes.
#define UFW(user_rules)                                                          \
    "*filter\n:INPUT DROP [0:0]\n:ufw-before-input - [0:0]\n"                    \
    "-A INPUT -j KUBE-NODEPORTS\n-A INPUT -j ufw-before-input\n"                 \
    "-A KUBE-NODEPORTS -s 10.244.0.0/16 -p tcp -j ACCEPT\n"                      \
    "-A ufw-before-input -i lo -j ACCEPT\n"                                      \
    "-A ufw-before-input -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT\n" \
    "-A ufw-before-input -p icmp -m icmp --icmp-type 8 -j ACCEPT\n"              \
    "-A ufw-before-input -j ufw-not-local\n"                                     \
    "-A ufw-before-input -j ufw-user-input\n"                                    \
    "-A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN\n"                  \
    "-A ufw-not-local -j DROP\n" user_rules "COMMIT\n"
#define OPEN(rules) "*filter\n:INPUT ACCEPT [0:0]\n" rules "COMMIT\n"

Test(host_check, ports_that_no_rule_accepts_are_named_with_the_command)
{
    static const uint16_t ports[] = {6440, 6443};
    static const struct {
        const char *rules, *cure;
    } rows[] = {
        {UFW(""), "sudo ufw allow 6440,6443/tcp"},
        {UFW("-A ufw-user-input -p tcp -m tcp --dport 6443 -j ACCEPT\n"), "allow 6440/tcp"},
        {UFW("-A ufw-user-input -p udp -m udp --dport 6443 -j ACCEPT\n"), "allow 6440,6443/tcp"},
        {UFW("-A ufw-user-input -p tcp -m multiport --dports 22,6440:6443 -j ACCEPT\n"), NULL},
        {UFW("-A ufw-user-input -s 192.168.1.0/24 -j ACCEPT\n"), NULL},
        {OPEN(""), NULL},
        {OPEN("-A INPUT -s 192.0.2.1/32 -j DROP\n"), NULL},
        {OPEN("-A INPUT -m state --state ESTABLISHED -j ACCEPT\n-A INPUT -j REJECT\n"),
         "sudo iptables -I INPUT -p tcp -m multiport --dports 6440,6443 -j ACCEPT"},
        {OPEN("-A INPUT -m state --state NEW -j ACCEPT\n-A INPUT -j REJECT\n"), NULL},
        {OPEN("-A INPUT -j a\n-A a -j a\n-A INPUT\n-A "), NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        host_scene_t s;
        scene_open(&s);
        s.needs.ports = ports;
        s.needs.ports_len = LENGTH_OF(ports);
        s.facts.filter_rules = rows[i].rules;
        scene_finds(&s, rows[i].cure ? "FirewallBlocks:W " : "", or_empty(rows[i].cure));
    }
}

#define NFT(name, policy, rules)                                         \
    "table " name " {\n\tchain pass {\n"                                 \
    "\t\ttype filter hook forward priority filter; policy " policy ";\n" \
    "\t\t" rules "\n\t}\n}\n"

Test(host_check, a_table_of_nftables_that_drops_packets_of_pods_is_named)
{
    static const struct {
        const char *tables, *cure;
    } rows[] = {
        {NFT("inet filter", "accept", ""), NULL},
        {NFT("inet filter", "drop", "iifname \"cni0\" accept"), "insert rule inet filter pass"},
        {NFT("inet filter", "drop", "ip saddr 10.244.0.0/16 accept"), NULL},
        {NFT("inet a", "accept", "") NFT("ip b", "drop", ""),
         "'insert rule ip b pass ip saddr 10.244.0.0/16 accept; insert rule ip b pass ip daddr"},
        {NFT("inet firewalld", "accept", "reject"), "--zone=trusted --add-source=10.244.0.0/16"},
        {"table \tchain ", NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        host_scene_t s;
        scene_open(&s);
        s.facts.nft_tables = rows[i].tables;
        scene_finds(&s, rows[i].cure ? "FirewallBlocks:W " : "", or_empty(rows[i].cure));
    }
}

Test(host_check, each_chain_of_nftables_is_judged_by_itself)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.nft_tables = "table inet own {\n\tchain in {\n"
                         "\t\ttype filter hook input priority filter; policy drop;\n"
                         "\t\tip saddr 10.244.0.0/16 accept\n\t}\n\tchain pass {\n"
                         "\t\ttype filter hook forward priority filter; policy drop;\n\t}\n}\n";
    scene_finds(&s, "FirewallBlocks:W ", "nft 'insert rule inet own pass ip saddr");
}

#define OWN "-A INPUT -j KUBE-NODEPORTS\n-A FORWARD -m comment --comment \"a b\" -j KUBE-FORWARD\n"

Test(host_check, a_rule_before_those_of_troupe_that_drops_packets_of_pods_is_named)
{
    static const char *const rows[][2] = {
        {OPEN(OWN "-A FORWARD -j REJECT\n-A INPUT -j DROP\n"), NULL},
        {OPEN("-A FORWARD -j REJECT\n"), NULL}, // Troupe will insert its rules before it
        {OPEN("-A FORWARD -i docker0 -j DROP\n-A FORWARD -d 192.0.2.0/24 -j DROP\n" OWN), NULL},
        {OPEN("-A FORWARD -j REJECT --reject-with icmp-port-unreachable\n" OWN),
         "sudo iptables -D FORWARD -j REJECT --reject-with icmp-port-unreachable && sudo iptables "
         "-A FORWARD -j REJECT --reject-with icmp-port-unreachable"},
        {OPEN("-A INPUT -s 10.0.0.0/8 -m comment --comment \"$(id) \\\"x\\\"\" -j DROP\n" OWN),
         "-D INPUT -s 10.0.0.0/8 -m comment --comment '$(id) \"x\"' -j DROP"},
        {OPEN("-A FORWARD -j DOCKER-USER\n" OWN "-A DOCKER-USER -i eth0 -j DROP\n"),
         "sudo iptables -I DOCKER-USER -s 10.244.0.0/16 -j RETURN"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        host_scene_t s;
        scene_open(&s);
        s.facts.node_device = "eth0";
        s.facts.filter_rules = rows[i][0];
        scene_finds(&s, rows[i][1] ? "FirewallBlocks:W " : "", or_empty(rows[i][1]));
    }
}

#define DENY_OUT(rules) OPEN(":OUTPUT DROP [0:0]\n-A OUTPUT -o lo -j ACCEPT\n" rules)

Test(host_check, a_firewall_that_denies_outgoing_traffic_is_named_with_the_command)
{
    static const char *const rows[][2] = {
        {DENY_OUT(""), "sudo iptables -I OUTPUT -d 10.244.0.0/16 -j ACCEPT"},
        {DENY_OUT(":ufw-before-input - [0:0]\n"), "sudo ufw allow out to 10.244.0.0/16"},
        {DENY_OUT("-A OUTPUT ! -o lo -p tcp -m tcp --dport 80 -j ACCEPT\n"), "-I OUTPUT"},
        {DENY_OUT("-A OUTPUT -o eth0 -j ACCEPT\n-A OUTPUT -d 192.168.0.0/16 -j ACCEPT\n"),
         "-I OUTPUT"},
        {DENY_OUT("-A OUTPUT -d 10.244.0.0/16 -j ACCEPT\n"), NULL},
        {DENY_OUT("-A OUTPUT -s 10.244.0.1/32 -j ACCEPT\n"), NULL},
        {DENY_OUT("-A OUTPUT -o cni0 -p tcp -m tcp --dport 8080 -j ACCEPT\n"), NULL},
        {OPEN("-A OUTPUT -m owner --uid-owner 1000 -j REJECT\n"), NULL}};
    host_scene_t s;
    scene_open(&s);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        s.facts.filter_rules = rows[i][0];
        scene_finds(&s, rows[i][1] ? "FirewallBlocks:W " : "", or_empty(rows[i][1]));
    }
    s.facts.nft_tables = "table inet own {\n\tchain out {\n"
                         "\t\ttype filter hook output priority filter; policy drop;\n\t}\n}\n";
    scene_finds(&s, "FirewallBlocks:W ", "insert rule inet own out ip daddr 10.244.0.0/16 accept");
    s.facts.nft_tables = NULL;
    s.needs.tunnel_port = 8472;
    s.facts.filter_rules = DENY_OUT("-A OUTPUT -d 10.244.0.0/16 -j ACCEPT\n");
    scene_finds(&s, "FirewallBlocks:W ", "sudo iptables -I OUTPUT -p udp --dport 8472 -j ACCEPT");
}

Test(host_check, a_bridge_of_guests_is_named_if_the_firewall_gets_and_drops_its_packets)
{
    static const char *const bridges[] = {"vmbr0"};
    host_scene_t s;
    scene_open(&s);
    s.needs.has_own_bridge = true;
    s.facts.guest_bridges = bridges;
    s.facts.guest_bridges_len = 1;
    s.facts.filter_rules = OPEN(":FORWARD DROP [0:0]\n-A FORWARD -i vmbr0 -o vmbr0 -j ACCEPT\n");
    scene_finds(&s, "", "");
    s.facts.filter_rules = OPEN(":FORWARD DROP [0:0]\n" OWN "-A FORWARD -i docker0 -j ACCEPT\n");
    scene_finds(&s, "FirewallBlocks:W ", "sudo iptables -I FORWARD -i vmbr0 -o vmbr0 -j ACCEPT");
    s.facts.switches[HOST_SWITCH_BRIDGE].value = 0;
    scene_finds(&s, "", "");
    s.needs.is_running = false;
    scene_finds(&s, "", "");
    s.needs.has_own_bridge = false;
    scene_finds(&s, "FirewallBlocks:W ", "bridge vmbr0");
    s.facts.filter_rules = NULL;
    s.facts.nft_tables =
        NFT("inet own", "drop", "iifname \"cni0\" accept\n\t\toifname \"cni0\" accept");
    scene_finds(&s, "FirewallBlocks:W ", "pass iifname \"vmbr0\" oifname \"vmbr0\" accept");
}

Test(host_check, a_closed_port_of_the_tunnel_is_named_with_the_command)
{
    host_scene_t s;
    scene_open(&s);
    s.needs.tunnel_port = 8472;
    s.facts.filter_rules = UFW("-A ufw-user-input -p tcp -m tcp --dport 8472 -j ACCEPT\n");
    scene_finds(&s, "FirewallBlocks:W ", "sudo ufw allow 8472/udp");
    s.facts.filter_rules = UFW("-A ufw-user-input -p udp -m udp --dport 8472 -j ACCEPT\n");
    scene_finds(&s, "", "");
    s.facts.nft_tables = "table inet own {\n\tchain in {\n"
                         "\t\ttype filter hook input priority filter; policy drop;\n"
                         "\t\tip saddr 10.244.0.0/16 accept\n\t}\n}\n";
    scene_finds(&s, "FirewallBlocks:W ", "insert rule inet own in udp dport {8472} accept");
}

Test(host_check, a_table_of_nftables_that_closes_the_ports_of_a_master_is_named)
{
    static const uint16_t ports[] = {6440, 6443};
    static const char *const rows[][2] = {{"tcp dport 22 accept", "tcp dport {6440,6443} accept"},
                                          {"iif \"lo\" accept", "tcp dport {6440,6443} accept"},
                                          {"tcp dport { 22, 6443 } accept",
                                           "tcp dport {6440} accept"},
                                          {"tcp dport 6440-6443 accept", NULL},
                                          {"ip saddr 192.0.2.0/24 accept", NULL},
                                          {"iifname \"eth1\" accept", NULL}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        char table[256];
        snprintf(table, sizeof table,
                 "table inet own {\n\tchain in {\n\t\ttype filter hook input priority filter; "
                 "policy drop;\n\t\tip saddr 10.244.0.0/16 accept\n\t\t%s\n\t}\n}\n",
                 rows[i][0]);
        host_scene_t s;
        scene_open(&s);
        s.needs.ports = ports;
        s.needs.ports_len = LENGTH_OF(ports);
        s.facts.nft_tables = table;
        scene_finds(&s, rows[i][1] ? "FirewallBlocks:W " : "", or_empty(rows[i][1]));
    }
}

Test(host_check, a_data_folder_on_overlayfs_is_an_error_with_the_own_runtime)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.is_on_overlayfs = true;
    scene_finds(&s, "DiskUnfit:E ", "--data");
    s.needs.has_other_runtime = true;
    scene_finds(&s, "", "");
}

Test(host_check, a_read_only_disk_is_an_error)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.is_read_only = true;
    scene_finds(&s, "DiskUnfit:E ", "dmesg");
    scene_open(&s);
    s.needs.log_dir = "/logs";
    s.facts.refuses_logs = true;
    scene_finds(&s, "LogDiskUnfit:W ", "df /logs");
}

Test(host_check, the_commands_for_a_firewall_of_ipv6_are_of_that_family)
{
    host_scene_t s;
    scene_open(&s);
    s.needs.is_ipv6 = true;
    s.needs.pod_range = "fd00:10:244::/56";
    s.needs.tunnel_port = 8472;
    s.facts.filter_rules = OPEN("-A INPUT -p ipv6-icmp -j ACCEPT\n-A INPUT -j DROP\n");
    scene_finds(&s, "FirewallBlocks:W ", "sudo ip6tables -I INPUT -p udp");
    s.facts.filter_rules = OPEN("-A INPUT -s 2001:db8::/64 -j ACCEPT\n-A INPUT -j DROP\n");
    scene_finds(&s, "", "");
    s.facts.filter_rules = "*filter\n:INPUT DROP [0:0]\n:ufw6-before-input - [0:0]\n"
                           "-A INPUT -j ufw6-before-input\nCOMMIT\n";
    scene_finds(&s, "FirewallBlocks:W ", "sudo ufw allow 8472/udp");
    s.needs.tunnel_port = 0;
    s.facts.nft_tables = NFT("ip6 own", "drop", "");
    scene_finds(&s, "FirewallBlocks:W ",
                "ip6 saddr fd00:10:244::/56 accept; insert rule ip6 own pass ip6 daddr fd00:");
    s.facts.nft_tables = NFT("ip6 own", "drop", "ip6 saddr fd00:10:244::/56 accept");
    scene_finds(&s, "", "");
}

Test(host_check, ipv6_is_checked_only_on_a_node_with_such_a_range)
{
    host_scene_t s;
    scene_open(&s);
    s.facts.lacks_ipv6 = true;
    s.facts.switches[HOST_SWITCH_IPV6_BRIDGE].value = 1;
    scene_finds(&s, "", "");
    s.needs.node_range_ipv6 = "fd00:0:0:1::/64";
    scene_finds(&s, "SysctlWrong:E IPv6Missing:E ", "net.ipv6.conf.all.forwarding=1");
    s.facts.lacks_ipv6 = false;
    s.facts.switches[HOST_SWITCH_IPV6_FORWARD].value = 1;
    s.routes[s.facts.routes_len++] = (route_t){"fd00:0:0:1::/64", "", "cni0", ""};
    scene_finds(&s, "", "");
    s.routes[3].device = "eth0";
    scene_finds(&s, "RangeOverlap:E ", "overlaps the network fd00:0:0:1::/64 on eth0");
}
