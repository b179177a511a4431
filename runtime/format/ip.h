// ip - IPv4 and IPv6 addresses, and ranges of them. Pure.
//
// Parsing is strict, except in the functions "_sloppy". They accept leading zeros in IPv4, as
// Kubernetes does in API objects. Programs read "010" in different ways, so such a text must not
// reach a socket or a rule. Code that handles only IPv4 calls the functions "_v4".
#pragma once
#include "runtime/base/arena.h"
#include <sys/socket.h>

typedef enum { IP_NONE, IP_V4, IP_V6 } ip_family_t;
typedef struct {
    ip_family_t family;
    uint8_t at[16]; // network byte order; IPv4 uses four bytes, and the others are 0
} ip_t;

// The family is IP_NONE for NULL and for a text that is no address.
ip_t ip_parse(const char *text);
ip_t ip_parse_sloppy(const char *text);
static inline bool ip_is_v4(const char *text) { return ip_parse(text).family == IP_V4; }
static inline bool ip_is_v6(const char *text) { return ip_parse(text).family == IP_V6; }
static inline const char *ip_family_name(ip_family_t family) {
    return family == IP_V6 ? "IPv6" : "IPv4";
}
// Returns "HOST:PORT", with brackets around an IPv6 address. `host` may be a name.
const char *ip_with_port(arena_t *arena, const char *host, int port);
const char *ip_print(arena_t *arena, ip_t ip); // "" for IP_NONE
static inline size_t ip_len(ip_t ip) { return ip.family == IP_V4 ? 4 : 16; }
int ip_compare(ip_t a, ip_t b); // IPv4 is before IPv6
ip_t ip_add(ip_t ip, uint64_t count);
uint32_t ip_to_v4(ip_t ip); // host byte order; 0 for another family
// Returns the length of the socket address; 0 for IP_NONE.
socklen_t ip_to_sockaddr(ip_t ip, uint16_t port, struct sockaddr_storage *ret_address);
// Returns IP_NONE for NULL and other families. An IPv4 client of an IPv6 socket is IP_V4.
ip_t ip_from_sockaddr(const struct sockaddr *address);
uint16_t ip_port_of_sockaddr(const struct sockaddr_storage *address);

typedef struct {
    ip_t ip;  // as written: bits after the prefix may be set
    int bits; // length of the prefix
} cidr_t;

// False: `text` is NULL, or not an address with a prefix length.
bool cidr_parse(const char *text, cidr_t *ret_cidr);
bool cidr_parse_sloppy(const char *text, cidr_t *ret_cidr);
bool cidr_parse_v4(const char *text, cidr_t *ret_cidr);
ip_family_t cidr_parse_family(const char *text); // IP_NONE: it is no range
const char *cidr_print(arena_t *arena, cidr_t cidr);
cidr_t cidr_masked(cidr_t cidr); // without the bits after the prefix
// Both are false for different families.
bool cidr_contains(cidr_t cidr, ip_t ip);
bool cidr_overlaps(cidr_t a, cidr_t b);
