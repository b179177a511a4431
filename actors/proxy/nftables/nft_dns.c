#include "actors/proxy/nftables/nft_dns.h"
#include "actors/proxy/nftables/nft_elements.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/base/log.h"
#include "runtime/linux/nftables.h"

enum { TIMEOUT_MS = 60 * 1000 };

static void print_table(const char *ip, text_t *out) {
    static const char *const protocols[] = {"udp", "tcp"};
    const char *family = nft_family(ip_is_v6(ip));
    text_add(out, "table inet " NFT_DNS_TABLE " {\nchain output {\n"
                  "type filter hook output priority raw\n");
    for (size_t i = 0; i < LENGTH_OF(protocols); i++)
        text_addf(out,
                  "%1$s daddr %2$s %3$s dport %4$d notrack %3$s dport set %5$d\n"
                  "oif lo %1$s saddr %2$s %3$s sport %5$d notrack %3$s sport set %4$d\n",
                  family, ip, protocols[i], NODE_DNS_ASKED_PORT, NODE_DNS_PORT);
    text_add(out, "}\n}\n");
}

static void fail(nft_dns_t *self, actor_t *me, const char *cause) {
    log_warn(actor_address(me), "table " NFT_DNS_TABLE ": the host's network may get no DNS: %s",
             cause);
    free(x_steal(&self->ip));
}

void nft_dns_check(nft_dns_t *self, actor_t *me, const char *dns_ip) {
    if (child_is_running(&self->child)) return;
    const bool is_wanted =
        *dns_ip && nftables_has_table(nft_family(ip_is_v6(dns_ip)), "kube-proxy");
    const bool has_table = nftables_has_table("inet", NFT_DNS_TABLE);
    if (is_wanted ? has_table && streq(or_empty(self->ip), dns_ip) : !has_table) return;
    text_t input = {.arena = actor_arena(me)};
    why_t why;
    text_add(&input, NFT_DNS_REMOVE);
    if (is_wanted) print_table(dns_ip, &input);
    free(self->ip);
    self->ip = str_dup(dns_ip);
    if (child_start(&self->child, me, (const char *const[]){"nft", "-f", "-", NULL},
                    (bytes_t){(const uint8_t *)input.at, input.len}, TIMEOUT_MS, &why))
        fail(self, me, why.text);
}

bool nft_dns_on_fd(nft_dns_t *self, actor_t *me, int fd) {
    const child_state_t state = child_ready(&self->child, me, fd);
    if (state == CHILD_DONE && self->child.exit_code) fail(self, me, text_str(&self->child.errors));
    return state != CHILD_NOT_MINE;
}

void nft_dns_stop(nft_dns_t *self, actor_t *me) {
    child_done(&self->child, me);
    free(self->ip);
}
