// service_rules - finds out from the rules of iptables or nftables where the packets to each
// address and port go. Pure.
//
//     10.96.0.9:80/tcp       10.244.1.2:8080 · rejected · affinity
//     node port 30080/tcp    local 10.244.1.2:8080 · dropped
//
// The same functions read the kernel's rules and those that the proxy would write.
#pragma once
#include "actors/machine/compare/state_facts.h"
#include "actors/proxy/nftables/nft_elements.h"

#define HOST_PORT_FACT "host port " // begins the key of a pod's host port

const char *service_rules_host_key(arena_t *arena, const char *port, const char *protocol);
// `ip` NULL: a node port.
const char *service_rules_key(arena_t *arena, const char *ip, const char *port,
                              const char *protocol, bool is_ipv6);
// `saved` is the output of iptables-save, or the input of iptables-restore.
void service_rules_read_iptables(const char *saved, bool is_ipv6, state_facts_t *facts);
// `listing` is the output of `nft list table`.
void service_rules_read_nftables(const char *listing, bool is_ipv6, state_facts_t *facts);
void service_rules_read_elements(const nft_elements_t *rendered, bool is_ipv6,
                                 state_facts_t *facts);
