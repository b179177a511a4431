// Addresses and ranges of addresses.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/check.h"

const char *cel_net_text(arena_t *arena, const cel_value_t *v) {
    if (v->type == CEL_URL) return cel_url_text(v);
    const cidr_t *r = v->parts;
    return v->type == CEL_IP ? ip_print(arena, r->ip) : cidr_print(arena, *r);
}

// ---- addresses ----------------------------------------------------------------------------------
static cel_value_t make(cel_run_t *run, cel_type_t type, ip_t ip, int bits) {
    cidr_t range = {ip, bits};
    return (cel_value_t){.type = type, .parts = arena_dup(run->arena, &range, sizeof range)};
}

// Returns false for an IPv4 address with leading zeros, and for one that is mapped to IPv6.
static bool is_strict(const char *text, ip_t found) {
    static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};
    if (strchr(text, ':'))
        return found.family == IP_V6 && memcmp(found.at, mapped, sizeof mapped) != 0;
    for (const char *c = text; *c; c++)
        if (*c == '0' && (c == text || c[-1] == '.' || c[-1] == '/') && c[1] >= '0' && c[1] <= '9')
            return false;
    return true;
}

static ip_t parse_ip(const char *text) {
    ip_t found = ip_parse_sloppy(text);
    return is_strict(text, found) ? found : (ip_t){.family = IP_NONE};
}

static bool parse_cidr(const char *text, cidr_t *ret) {
    return cidr_parse_sloppy(text, ret) && is_strict(text, ret->ip);
}

static cel_value_t ip(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type == CEL_IP) return *a;
    if (a->type == CEL_CIDR) return make(run, CEL_IP, ((const cidr_t *)a->parts)->ip, 0);
    if (a->type != CEL_STRING) return cel_no_overload(run);
    ip_t found = parse_ip(a->text);
    return found.family == IP_NONE ? cel_error(run,
                                               "IP Address \"%s\" parse error during conversion "
                                               "from string",
                                               a->text)
                                   : make(run, CEL_IP, found, 0);
}
static cel_value_t is_ip(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_STRING ? cel_of_bool(parse_ip(a->text).family != IP_NONE)
                                 : cel_no_overload(run);
}
static cel_value_t is_canonical(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_value_t found = ip(run, a, len);
    if (found.type == CEL_ERROR) return found;
    return cel_of_bool(streq(cel_net_text(run->arena, &found), a->text));
}
static cel_value_t family(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_IP) return cel_no_overload(run);
    return cel_int(((const cidr_t *)a->parts)->ip.family == IP_V4 ? 4 : 6);
}

typedef struct {
    bool is_unspecified, is_loopback, is_link_local, is_multicast, is_link_multicast, is_broadcast;
} nature_t;

static nature_t nature_of(const ip_t *ip) {
    static const uint8_t zero[16], loopback[16] = {[15] = 1};
    const uint8_t *b = ip->at;
    if (ip->family == IP_V4)
        return (nature_t){!memcmp(b, zero, 4),           b[0] == 127,
                          b[0] == 169 && b[1] == 254,    b[0] >> 4 == 14,
                          b[0] == 224 && !b[1] && !b[2], (b[0] & b[1] & b[2] & b[3]) == 0xff};
    return (nature_t){!memcmp(b, zero, 16), !memcmp(b, loopback, 16),
                      b[0] == 0xfe && (b[1] & 0xc0) == 0x80, b[0] == 0xff,
                      b[0] == 0xff && (b[1] & 15) == 2};
}
#define NATURE(name, expression)                                                \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        if (a->type != CEL_IP) return cel_no_overload(run);                     \
        nature_t is = nature_of(&((const cidr_t *)a->parts)->ip);               \
        return cel_of_bool(expression);                                         \
    }
NATURE(is_unspecified, is.is_unspecified)
NATURE(is_loopback, is.is_loopback)
NATURE(is_link_local, is.is_link_local)
NATURE(is_link_multicast, is.is_link_multicast)
NATURE(is_global, !is.is_unspecified && !is.is_loopback && !is.is_link_local && !is.is_multicast &&
                      !is.is_broadcast)

// ---- ranges -------------------------------------------------------------------------------------
static cel_value_t cidr(cel_run_t *run, const cel_value_t *a, size_t len) {
    cidr_t range;
    if (a->type != CEL_STRING) return cel_no_overload(run);
    return parse_cidr(a->text, &range)
               ? make(run, CEL_CIDR, range.ip, range.bits)
               : cel_error(run,
                           "network address parse error during conversion from string: "
                           "netip.ParsePrefix(\"%s\")",
                           a->text);
}
static cel_value_t is_cidr(cel_run_t *run, const cel_value_t *a, size_t len) {
    cidr_t range;
    return a->type == CEL_STRING ? cel_of_bool(parse_cidr(a->text, &range)) : cel_no_overload(run);
}

// Of an address or a range, which may be given as text.
static cel_value_t contains(cel_run_t *run, const cel_value_t *a, bool is_range) {
    if (a[0].type != CEL_CIDR) return cel_no_overload(run);
    cel_value_t other = a[1];
    if (other.type == CEL_STRING) other = is_range ? cidr(run, &a[1], 1) : ip(run, &a[1], 1);
    if (other.type == CEL_ERROR) return other;
    if (other.type != (is_range ? CEL_CIDR : CEL_IP)) return cel_no_overload(run);
    const cidr_t *in = a[0].parts, *of = other.parts;
    return cel_of_bool((!is_range || of->bits >= in->bits) && cidr_contains(*in, of->ip));
}
static cel_value_t contains_ip(cel_run_t *run, const cel_value_t *a, size_t len) {
    return contains(run, a, false);
}
static cel_value_t contains_cidr(cel_run_t *run, const cel_value_t *a, size_t len) {
    return contains(run, a, true);
}
static cel_value_t prefix_length(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_CIDR ? cel_int(((const cidr_t *)a->parts)->bits) : cel_no_overload(run);
}
static cel_value_t masked(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_CIDR) return cel_no_overload(run);
    cidr_t range = cidr_masked(*(const cidr_t *)a->parts);
    return make(run, CEL_CIDR, range.ip, range.bits);
}

const cel_function_t cel_net_functions[] = {
    {"ip", ip, 1, 1, .is_method = true, .is_global = true},
    {"isIP", is_ip, 1, 1, .is_global = true},
    {"ip.isCanonical", is_canonical, 1, 1, .is_global = true},
    {"family", family, 1, 1, .is_method = true},
    {"isUnspecified", is_unspecified, 1, 1, .is_method = true},
    {"isLoopback", is_loopback, 1, 1, .is_method = true},
    {"isLinkLocalUnicast", is_link_local, 1, 1, .is_method = true},
    {"isLinkLocalMulticast", is_link_multicast, 1, 1, .is_method = true},
    {"isGlobalUnicast", is_global, 1, 1, .is_method = true},
    {"cidr", cidr, 1, 1, .is_global = true},
    {"isCIDR", is_cidr, 1, 1, .is_global = true},
    {"containsIP", contains_ip, 2, 2, .is_method = true},
    {"containsCIDR", contains_cidr, 2, 2, .is_method = true},
    {"prefixLength", prefix_length, 1, 1, .is_method = true},
    {"masked", masked, 1, 1, .is_method = true},
    {0},
};
