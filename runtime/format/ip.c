#include "runtime/format/ip.h"
#include "runtime/format/number.h"
#include <arpa/inet.h>
#include <ctype.h>

// ---- addresses ----------------------------------------------------------------------------------
ip_t ip_parse(const char *text) {
    ip_t ip = {0};
    if (inet_pton(AF_INET, or_empty(text), ip.at) == 1)
        ip.family = IP_V4;
    else if (inet_pton(AF_INET6, or_empty(text), ip.at) == 1)
        ip.family = IP_V6;
    return ip;
}

static bool parse_sloppy_v4(const char *text, uint8_t at[static 4]) {
    for (int part = 0; part < 4; part++) {
        unsigned value = 0, digits = 0;
        for (; isdigit((unsigned char)*text); text++, digits++) {
            value = value * 10 + (unsigned)(*text - '0');
            if (value > UINT8_MAX) return false;
        }
        if (!digits) return false;
        at[part] = (uint8_t)value;
        if (part < 3 && *text++ != '.') return false;
    }
    return !*text;
}

ip_t ip_parse_sloppy(const char *text) {
    ip_t ip = {IP_V4};
    return parse_sloppy_v4(or_empty(text), ip.at) ? ip : ip_parse(text);
}

const char *ip_print(arena_t *arena, ip_t ip) {
    char text[INET6_ADDRSTRLEN] = "";
    if (ip.family) inet_ntop(ip.family == IP_V4 ? AF_INET : AF_INET6, ip.at, text, sizeof text);
    return arena_strdup(arena, text);
}

const char *ip_with_port(arena_t *arena, const char *host, int port) {
    return arena_printf(arena, strchr(host, ':') ? "[%s]:%d" : "%s:%d", host, port);
}

int ip_compare(ip_t a, ip_t b) {
    return a.family != b.family ? (int)a.family - (int)b.family : memcmp(a.at, b.at, sizeof a.at);
}

ip_t ip_add(ip_t ip, uint64_t count) {
    for (size_t i = ip_len(ip); i-- > 0;) {
        unsigned sum = ip.at[i] + (unsigned)(count & UINT8_MAX);
        ip.at[i] = (uint8_t)sum;
        count = (count >> 8) + (sum >> 8);
    }
    return ip;
}

uint32_t ip_to_v4(ip_t ip) {
    uint32_t address;
    memcpy(&address, ip.at, sizeof address);
    return ip.family == IP_V4 ? ntohl(address) : 0;
}

ip_t ip_from_sockaddr(const struct sockaddr *address) {
    ip_t ip = {0};
    if (address && address->sa_family == AF_INET) {
        ip.family = IP_V4;
        memcpy(ip.at, &((const struct sockaddr_in *)(const void *)address)->sin_addr, ip_len(ip));
    } else if (address && address->sa_family == AF_INET6) {
        const struct in6_addr *v6 =
            &((const struct sockaddr_in6 *)(const void *)address)->sin6_addr;
        ip.family = IN6_IS_ADDR_V4MAPPED(v6) ? IP_V4 : IP_V6;
        memcpy(ip.at, v6->s6_addr + sizeof *v6 - ip_len(ip), ip_len(ip));
    }
    return ip;
}

uint16_t ip_port_of_sockaddr(const struct sockaddr_storage *address) {
    const struct sockaddr_in *v4 = (const void *)address;
    const struct sockaddr_in6 *v6 = (const void *)address;
    return ntohs(address->ss_family == AF_INET ? v4->sin_port : v6->sin6_port);
}

socklen_t ip_to_sockaddr(ip_t ip, uint16_t port, struct sockaddr_storage *ret_address) {
    struct sockaddr_in *v4 = (void *)ret_address;
    struct sockaddr_in6 *v6 = (void *)ret_address;
    *ret_address = (struct sockaddr_storage){0};
    if (ip.family == IP_NONE) return 0;
    if (ip.family == IP_V4) {
        *v4 = (struct sockaddr_in){AF_INET, htons(port), {htonl(ip_to_v4(ip))}};
        return sizeof *v4;
    }
    *v6 = (struct sockaddr_in6){AF_INET6, htons(port)};
    memcpy(&v6->sin6_addr, ip.at, sizeof ip.at);
    return sizeof *v6;
}

// ---- ranges -------------------------------------------------------------------------------------
static bool parse_with(ip_t (*parse)(const char *), const char *text, cidr_t *ret_cidr) {
    char address[INET6_ADDRSTRLEN] = "";
    const char *slash = strchr(or_empty(text), '/');
    if (!slash || (size_t)(slash - text) >= sizeof address) return false;
    memcpy(address, text, (size_t)(slash - text));
    ip_t ip = parse(address);
    int64_t bits;
    if (!ip.family || !number_parse(slash + 1, 0, (int64_t)ip_len(ip) * 8, &bits)) return false;
    *ret_cidr = (cidr_t){ip, (int)bits};
    return true;
}

bool cidr_parse(const char *text, cidr_t *ret_cidr) { return parse_with(ip_parse, text, ret_cidr); }

bool cidr_parse_sloppy(const char *text, cidr_t *ret_cidr) {
    return parse_with(ip_parse_sloppy, text, ret_cidr) &&
           isdigit((unsigned char)strchr(text, '/')[1]);
}

bool cidr_parse_v4(const char *text, cidr_t *ret_cidr) {
    return cidr_parse(text, ret_cidr) && ret_cidr->ip.family == IP_V4;
}

ip_family_t cidr_parse_family(const char *text) {
    cidr_t range;
    return cidr_parse(text, &range) ? range.ip.family : IP_NONE;
}

const char *cidr_print(arena_t *arena, cidr_t cidr) {
    return arena_printf(arena, "%s/%d", ip_print(arena, cidr.ip), cidr.bits);
}

cidr_t cidr_masked(cidr_t cidr) {
    for (int i = cidr.bits / 8; i < (int)sizeof cidr.ip.at; i++)
        cidr.ip.at[i] &= (uint8_t)(i == cidr.bits / 8 ? 0xff00 >> cidr.bits % 8 : 0);
    return cidr;
}

bool cidr_contains(cidr_t cidr, ip_t ip) {
    cidr_t own = cidr_masked(cidr), other = cidr_masked((cidr_t){ip, cidr.bits});
    return ip.family == cidr.ip.family && memcmp(own.ip.at, other.ip.at, sizeof ip.at) == 0;
}

bool cidr_overlaps(cidr_t a, cidr_t b) { return cidr_contains(a, b.ip) || cidr_contains(b, a.ip); }
