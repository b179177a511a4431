// The rules of host ports, as the CNI plugin portmap writes them.
#include "actors/proxy/host_ports.h"
#include "support/leaks.h"

#define ENTRY(network, chain)                                                                   \
    " CNI-HOSTPORT-DNAT -p tcp -m comment --comment \"dnat name: \\\"" network "\\\" id: \\\"1" \
    "\\\"\" -j " chain "\n"
#define COMMON_CHAIN ":CNI-HOSTPORT-DNAT - [0:0]\n"
#define OUR_CHAIN    ":CNI-DN-a - [0:0]\n"
#define JUMP         " PREROUTING -m addrtype --dst-type LOCAL -j CNI-HOSTPORT-DNAT\n"
#define OUR_RULES \
    "-A CNI-DN-a -j DNAT --to-destination 10.244.0.3:80\n-A" ENTRY("troupe", "CNI-DN-a")

static const char alone[] = "*nat\n:PREROUTING ACCEPT [0:0]\n" OUR_CHAIN COMMON_CHAIN "-A" JUMP
                            "-A PREROUTING -j DOCKER\n" OUR_RULES "COMMIT\n";
static const char with_podman[] =
    "*nat\n" OUR_CHAIN ":CNI-DN-b - [0:0]\n" COMMON_CHAIN "-A" JUMP OUR_RULES
    "-A CNI-DN-b -j DNAT --to-destination 10.88.0.2:80\n-A" ENTRY("podman", "CNI-DN-b") "COMMIT\n";

static void expect_text(text_t *text, const char *expected) {
    cr_expect_str_eq(text_str(text), expected);
    text_done(text);
}

#define COMMON_RULES                                                \
    "*nat\n" OUR_CHAIN COMMON_CHAIN ":CNI-HOSTPORT-MASQ - [0:0]\n"  \
    ":CNI-HOSTPORT-SETMARK - [0:0]\n-A" JUMP                        \
    "-A OUTPUT -m addrtype --dst-type LOCAL -j CNI-HOSTPORT-DNAT\n" \
    "-A POSTROUTING -j CNI-HOSTPORT-MASQ\n"                         \
    "-A CNI-HOSTPORT-MASQ -j MASQUERADE\n"                          \
    "-A CNI-HOSTPORT-SETMARK -j MARK --set-xmark 0x2000/0x2000\n"
#define RESTORED_ENTRY                                                                     \
    " CNI-HOSTPORT-DNAT -p tcp -m comment --comment \"restored dnat name: \\\"troupe\\\" " \
    "id: \\\"77\\\"\" -j CNI-DN-a\n"

Test(host_ports, only_missing_rules_are_written_again)
{
    mapped_port_t port = {.protocol = "tcp", .host_ip = "", .host_port = 81, .pod_port = 80};
    port_sandbox_t sandbox = {.id = "77",
                              .chain = "CNI-DN-a",
                              .ip = "10.244.0.3",
                              .range = "10.244.0.3/24",
                              .ports = &port,
                              .ports_len = 1};
    const port_sandboxes_t one = {.at = &sandbox, .len = 1};
    text_t out = TEXT_HEAP;
    host_ports_restore(&one, COMMON_RULES OUR_RULES, &out);
    expect_text(&out, "");
    host_ports_restore(&one, COMMON_RULES "-A CNI-DN-a -j DNAT\n", &out);
    expect_text(&out, "*nat\n-A" RESTORED_ENTRY "COMMIT\n");
    sandbox.ip = "fd00::3", sandbox.range = "fd00::3/64", port.host_ip = "fd01::1";
    host_ports_restore(&one, COMMON_RULES "-A" RESTORED_ENTRY, &out);
    expect_text(&out,
                "*nat\n" OUR_CHAIN
                "-A CNI-DN-a -p tcp --dport 81 -d fd01::1 -s fd00::3/64 -j CNI-HOSTPORT-SETMARK\n"
                "-A CNI-DN-a -p tcp --dport 81 -d fd01::1 -j DNAT --to-destination [fd00::3]:80\n"
                "COMMIT\n");
    ASSERT_NO_LEAKS();
}

Test(host_ports, only_restored_rules_are_deleted_with_their_sandbox)
{
    const port_sandboxes_t none = {0}, stopped = {.at = &(port_sandbox_t){.id = "77"}, .len = 1};
    text_t out = TEXT_HEAP;
    host_ports_restore(&none, with_podman, &out);
    host_ports_restore(&stopped, COMMON_RULES "-A" RESTORED_ENTRY, &out);
    host_ports_restore(&stopped, "", &out);
    expect_text(&out, "");
    host_ports_restore(&none, COMMON_RULES "-A" RESTORED_ENTRY, &out);
    expect_text(&out, "*nat\n-D" RESTORED_ENTRY "-F CNI-DN-a\n-X CNI-DN-a\nCOMMIT\n");
    ASSERT_NO_LEAKS();
}

Test(host_ports, common_chains_are_removed_unless_another_network_uses_them)
{
    text_t out = TEXT_HEAP;
    host_ports_cleanup(alone, &out);
    expect_text(&out, "*nat\n" OUR_CHAIN COMMON_CHAIN "-D" JUMP
                      "-X CNI-DN-a\n-X CNI-HOSTPORT-DNAT\nCOMMIT\n");
    host_ports_cleanup(with_podman, &out);
    expect_text(&out, "*nat\n" OUR_CHAIN "-D" ENTRY("troupe", "CNI-DN-a") "-X CNI-DN-a\nCOMMIT\n");
    host_ports_cleanup("*nat\n-A PREROUTING -j DOCKER\nCOMMIT\n", &out);
    expect_text(&out, "");
    ASSERT_NO_LEAKS();
}
