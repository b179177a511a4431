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

Test(host_ports, only_missing_lines_of_our_network_are_written_again)
{
    text_t kept = TEXT_HEAP, out = TEXT_HEAP;
    host_ports_read(with_podman, &kept);
    host_ports_restore(kept.at, alone, &out);
    expect_text(&out, "");
    host_ports_restore(kept.at, "*nat\n" COMMON_CHAIN "COMMIT\n", &out);
    expect_text(&out, "*nat\n" OUR_CHAIN "-A" JUMP OUR_RULES "COMMIT\n");
    text_done(&kept);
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
