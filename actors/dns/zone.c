#include "actors/dns/zone.h"
#include "runtime/api/suspect.h"
#include "runtime/base/budget.h"
#include "runtime/format/ip.h"
#include <arpa/inet.h>
#include <ctype.h>

enum {
    LABELS_MAX = 5, // _PORT._PROTOCOL.SERVICE.NS.svc
    CNAMES_MAX = 8, // one behind the other
    TEXT_BYTES = 1024,
    ENDPOINT_STEPS = 20, // to print and compare its name
    SLICE_STEPS = 40,    // to fetch it from memory
    PORT_STEPS = 5,      // to compare and write a port of a Service
};

typedef struct {
    const dns_zone_t *zone;
    const dns_query_t *q;
    dns_reply_t *r;
    dns_name_t name;         // what is looked for now
    const dns_name_t *owner; // of the records: the same; NULL: the name that was asked for
    dns_name_t target;       // where a CNAME leads
    bool has_target;
} zone_asked_t;

// A part of a name.
typedef struct {
    const char *at;
    size_t len;
} label_t;

static bool label_is(label_t l, const char *text) {
    return l.len == strlen(text) && strncasecmp(l.at, text, l.len) == 0;
}

static bool wants(const zone_asked_t *a, dns_type_t type) {
    return a->q->type == type || a->q->type == DNS_ANY;
}

// ---- records -----------------------------------------------------------------------------------
static void add_address(const zone_asked_t *a, dns_section_t section, const dns_name_t *owner,
                        const char *ip) {
    ip_t parsed = ip_parse(ip);
    uint16_t type = parsed.family == IP_V4 ? DNS_A : DNS_AAAA;
    if (parsed.family && (section == DNS_ADDITIONAL || wants(a, type)))
        dns_add_bytes(a->r, (dns_head_t){section, owner, type, DNS_TTL_S}, parsed.at,
                      ip_len(parsed));
}

static void add_addresses(const zone_asked_t *a, dns_section_t section, const dns_name_t *owner,
                          const Core__ServiceSpec *spec) {
    const char *const *ips;
    size_t len = dns_service_ips(spec, &ips);
    for (size_t i = 0; i < len; i++) add_address(a, section, owner, ips[i]);
}

static void add_server(const zone_asked_t *a, uint16_t port, const dns_name_t *target) {
    const uint16_t numbers[] = {0, 100, port}; // priority, weight
    dns_add_name(a->r, (dns_head_t){DNS_ANSWER, a->owner, DNS_SRV, DNS_TTL_S}, numbers,
                 LENGTH_OF(numbers), target);
}

// "HOST.SERVICE.NS.svc.ZONE"; without a host the service's own name.
static bool full_name(const dns_zone_t *zone, const char *host, const char *service, const char *ns,
                      dns_name_t *ret) {
    char text[TEXT_BYTES];
    snprintf(text, sizeof text, "%s%s%s.%s.svc.%s", host, *host ? "." : "", service, ns,
             zone->domain);
    return dns_name_parse(text, ret);
}

// ---- endpoints ---------------------------------------------------------------------------------
// One without a host name is found by its address: 10-244-0-7.
static const char *host_of(const Discovery__Endpoint *e, const char *ip,
                           char buffer[static INET6_ADDRSTRLEN]) {
    if (!is_empty(e->hostname)) return e->hostname;
    snprintf(buffer, INET6_ADDRSTRLEN, "%s", ip);
    for (char *c = buffer; *c; c++)
        if (*c == '.' || *c == ':') *c = '-';
    return buffer;
}

static bool matches(const char *name, const char *protocol, label_t port, label_t wanted) {
    return !port.at || (!is_empty(name) && label_is(port, name) &&
                        label_is(wanted, is_empty(protocol) ? "TCP" : protocol));
}

typedef struct {
    const char *service, *ns;
    label_t host;           // only this one; NULL: all
    label_t port, protocol; // of SRV records; NULL: all
} endpoints_t;

static void add_endpoint(const zone_asked_t *a, const endpoints_t *e, dns_section_t section,
                         const Discovery__EndpointSlice *slice, const char *host, const char *ip) {
    dns_name_t target;
    bool has_port = false;
    if (dns_is_truncated(a->r)) return;
    if (section == DNS_ANSWER && !e->port.at) add_address(a, DNS_ANSWER, a->owner, ip);
    if (!wants(a, DNS_SRV) || !full_name(a->zone, host, e->service, e->ns, &target)) return;
    for (size_t i = 0; i < slice->n_ports && !dns_is_truncated(a->r); i++) {
        const Discovery__EndpointPort *p = slice->ports[i];
        budget_spend(1);
        if (!p->has_port || !matches(p->name, p->protocol, e->port, e->protocol)) continue;
        has_port = true;
        if (section != DNS_ANSWER) break;
        add_server(a, (uint16_t)p->port, &target);
    }
    if (section == DNS_ADDITIONAL && has_port) add_address(a, DNS_ADDITIONAL, &target, ip);
}

// Those from number `from` up to `to`; returns how many there are.
static size_t each_endpoint(const zone_asked_t *a, const endpoints_t *e, const dns_link_t *slices,
                            dns_section_t section, size_t from, size_t to) {
    char buffer[INET6_ADDRSTRLEN];
    size_t len = 0;
    for (const dns_link_t *at = slices; at; at = at->next)
        for (size_t i = 0; i < at->slice->n_endpoints; i++) {
            const Discovery__Endpoint *one = at->slice->endpoints[i];
            budget_spend(ENDPOINT_STEPS);
            if (!one->n_addresses || !dns_endpoint_is_ready(one)) continue;
            const char *ip = one->addresses[0], *host = host_of(one, ip, buffer);
            if (e->host.at && !label_is(e->host, host)) continue;
            if (len >= from && len < to) add_endpoint(a, e, section, at->slice, host, ip);
            len++;
        }
    return len;
}

// Clients tend to take the first, so each answer begins with another one.
static bool add_endpoints(const zone_asked_t *a, const endpoints_t *e, const dns_link_t *slices) {
    size_t len = each_endpoint(a, e, slices, DNS_ANSWER, 0, 0), first = len ? a->q->id % len : 0;
    each_endpoint(a, e, slices, DNS_ANSWER, first, len);
    each_endpoint(a, e, slices, DNS_ANSWER, 0, first);
    if (wants(a, DNS_SRV)) each_endpoint(a, e, slices, DNS_ADDITIONAL, 0, len);
    return len > 0;
}

// ---- services ----------------------------------------------------------------------------------
static void add_ports(const zone_asked_t *a, const Core__Service *s, label_t port,
                      label_t protocol) {
    dns_name_t target;
    bool has_port = false;
    if (!wants(a, DNS_SRV) ||
        !full_name(a->zone, "", s->metadata->name, s->metadata->namespace_, &target))
        return;
    for (size_t i = 0; i < s->spec->n_ports; i++) {
        const Core__ServicePort *p = s->spec->ports[i];
        budget_spend(PORT_STEPS);
        if (!matches(p->name, p->protocol, port, protocol)) continue;
        add_server(a, (uint16_t)p->port, &target);
        has_port = true;
    }
    if (has_port) add_addresses(a, DNS_ADDITIONAL, &target, s->spec);
}

static void add_alias(zone_asked_t *a, const char *to) {
    if (!dns_name_parse(to, &a->target)) return;
    dns_add_name(a->r, (dns_head_t){DNS_ANSWER, a->owner, DNS_CNAME, DNS_TTL_S}, NULL, 0,
                 &a->target);
    a->has_target = a->q->type != DNS_CNAME && a->q->type != DNS_ANY;
}

static void *find(const map_t *map, label_t ns, label_t name) {
    char key[2 * DNS_NAME_BYTES];
    memcpy(key, ns.at, ns.len);
    key[ns.len] = '/';
    memcpy(key + ns.len + 1, name.at, name.len);
    return map_get_n(map, key, ns.len + 1 + name.len);
}

// Labels from the right: svc NS SERVICE [HOST or PROTOCOL [PORT]]. False: there is no such name.
static bool answer_service(zone_asked_t *a, const label_t *l, size_t len) {
    const dns_names_t *names = &a->zone->names;
    if (len == 2) return map_get_n(&names->namespaces, l[1].at, l[1].len);
    const record_t *record = find(&names->services, l[1], l[2]);
    const Core__Service *s = record ? RECORD_AS(Core__Service, record) : NULL;
    if (!s || !s->spec) return false;
    SUSPECT_MARK(suspect_of("dns", &service_kind, &s->base));
    const dns_link_t *slices = find(&names->of_services, l[1], l[2]);
    endpoints_t e = {.service = record->name, .ns = record->namespace_};
    const char *const *ips;
    bool is_alias = streq(or_empty(s->spec->type), "ExternalName"),
         is_headless = !dns_service_ips(s->spec, &ips);
    if (is_alias) {
        if (len == 3) add_alias(a, or_empty(s->spec->externalname));
        return len == 3;
    }
    if (len > 3 && l[3].at[0] == '_') { // _PROTOCOL, which has no records of its own
        e.protocol = (label_t){l[3].at + 1, l[3].len - 1};
        if (len == 4) return label_is(e.protocol, "tcp") || label_is(e.protocol, "udp");
        if (l[4].at[0] != '_') return false;
        e.port = (label_t){l[4].at + 1, l[4].len - 1};
    } else if (len > 3) {
        e.host = l[3];
        return len == 4 && add_endpoints(a, &e, slices);
    }
    if (is_headless && !add_endpoints(a, &e, slices)) return false;
    if (!is_headless && len == 3) add_addresses(a, DNS_ANSWER, a->owner, s->spec);
    if (!is_headless) add_ports(a, s, e.port, e.protocol);
    return len == 3 || !wants(a, DNS_SRV) || a->r->counts[DNS_ANSWER] || dns_is_truncated(a->r);
}

// ---- other names of the zone -------------------------------------------------------------------
static bool answer_pod(const zone_asked_t *a, const label_t *l, size_t len) {
    char ip[INET6_ADDRSTRLEN];
    if (!map_get_n(&a->zone->names.namespaces, l[1].at, l[1].len)) return false;
    if (len == 2) return true;
    if (len > 3 || l[2].len >= sizeof ip) return false;
    snprintf(ip, sizeof ip, "%.*s", (int)l[2].len, l[2].at);
    for (char *c = ip; *c; c++)
        if (*c == '-') *c = '.';
    if (!ip_is_v4(ip))
        for (size_t i = 0; ip[i]; i++) ip[i] = (char)(l[2].at[i] == '-' ? ':' : l[2].at[i]);
    if (!ip_parse(ip).family) return false;
    add_address(a, DNS_ANSWER, a->owner, ip);
    return true;
}

static bool answer_zone(const zone_asked_t *a) {
    dns_name_t server;
    char text[TEXT_BYTES];
    snprintf(text, sizeof text, "ns.dns.%s", a->zone->domain);
    if (wants(a, DNS_NS) && dns_name_parse(text, &server))
        dns_add_name(a->r, (dns_head_t){DNS_ANSWER, a->owner, DNS_NS, DNS_TTL_S}, NULL, 0, &server);
    if (wants(a, DNS_SOA)) dns_add_soa(a->r, DNS_ANSWER, &a->zone->name, DNS_TTL_S);
    return true;
}

static bool answer_server(const zone_asked_t *a) {
    const record_t *record = map_get(&a->zone->names.services, "kube-system/kube-dns");
    const Core__Service *s = record ? RECORD_AS(Core__Service, record) : NULL;
    if (s && s->spec) add_addresses(a, DNS_ANSWER, a->owner, s->spec);
    return true;
}

static bool answer_version(const zone_asked_t *a) {
    static const char version[] = "\0051.1.0";
    if (wants(a, DNS_TXT))
        dns_add_bytes(a->r, (dns_head_t){DNS_ANSWER, a->owner, DNS_TXT, DNS_TTL_S}, version,
                      sizeof version - 1);
    return true;
}

// `below`: bytes of the name in front of the zone.
static bool answer_cluster(zone_asked_t *a, int below) {
    label_t labels[LABELS_MAX], l[LABELS_MAX]; // from the left, from the right
    size_t len = 0;
    for (int at = 0; at < below; at += a->name.at[at] + 1) {
        if (len == LABELS_MAX) return false;
        labels[len++] = (label_t){(const char *)a->name.at + at + 1, a->name.at[at]};
    }
    for (size_t i = 0; i < len; i++) l[i] = labels[len - 1 - i];
    if (len == 0) return answer_zone(a);
    if (label_is(l[0], "svc")) return len == 1 || answer_service(a, l, len);
    if (label_is(l[0], "pod")) return len == 1 || answer_pod(a, l, len);
    if (label_is(l[0], "dns"))
        return len == 1 || (len == 2 && label_is(l[1], "ns") && answer_server(a));
    return len == 1 && label_is(l[0], "dns-version") && answer_version(a);
}

// ---- names of addresses ------------------------------------------------------------------------
// "10.0.96.10.in-addr.arpa" -> "10.96.0.10"
static bool reversed_v4(const dns_name_t *name, int below, char ip[static INET6_ADDRSTRLEN]) {
    unsigned parts[4];
    int len = 0;
    for (int at = 0; at < below; at += name->at[at] + 1) {
        char text[4];
        if (len == 4 || name->at[at] >= sizeof text) return false;
        snprintf(text, sizeof text, "%.*s", name->at[at], (const char *)name->at + at + 1);
        if (text[strspn(text, "0123456789")] || strtoul(text, NULL, 10) > UINT8_MAX) return false;
        parts[len++] = (unsigned)strtoul(text, NULL, 10);
    }
    if (len != 4) return false;
    snprintf(ip, INET6_ADDRSTRLEN, "%u.%u.%u.%u", parts[3], parts[2], parts[1], parts[0]);
    return true;
}

static bool reversed_v6(const dns_name_t *name, int below, char ip[static INET6_ADDRSTRLEN]) {
    struct in6_addr address = {0};
    if (below != 2 * 32) return false;
    for (int i = 0; i < 32; i++) {
        char digit[2] = {(char)name->at[2 * i + 1]};
        if (name->at[2 * i] != 1 || !isxdigit((unsigned char)digit[0])) return false;
        address.s6_addr[15 - i / 2] |= (uint8_t)(strtoul(digit, NULL, 16) << (i % 2 * 4));
    }
    return inet_ntop(AF_INET6, &address, ip, INET6_ADDRSTRLEN) != NULL;
}

static bool is_reverse(const dns_name_t *name, char ip[static INET6_ADDRSTRLEN]) {
    static const dns_name_t v4 = {"\7in-addr\4arpa", 14}, v6 = {"\3ip6\4arpa", 10};
    int below = dns_name_below(name, &v4);
    if (below > 0) return reversed_v4(name, below, ip);
    below = dns_name_below(name, &v6);
    return below > 0 && reversed_v6(name, below, ip);
}

static void add_pointer(const zone_asked_t *a, const char *host, const char *service,
                        const char *ns) {
    dns_name_t name;
    if (wants(a, DNS_PTR) && full_name(a->zone, host, service, ns, &name))
        dns_add_name(a->r, (dns_head_t){DNS_ANSWER, a->owner, DNS_PTR, DNS_TTL_S}, NULL, 0, &name);
}

static const char *service_of(const Discovery__EndpointSlice *slice) {
    for (size_t i = 0; i < slice->metadata->n_labels; i++)
        if (streq(slice->metadata->labels[i]->key, "kubernetes.io/service-name"))
            return slice->metadata->labels[i]->value;
    return "";
}

// False: no service has this address, so others may know whose it is.
static bool answer_address(const zone_asked_t *a, const char *ip) {
    const record_t *service = map_get(&a->zone->names.addresses, ip);
    if (service) {
        add_pointer(a, "", service->name, service->namespace_);
        return true;
    }
    char buffer[INET6_ADDRSTRLEN];
    bool is_known = false;
    for (const dns_link_t *at = map_get(&a->zone->names.endpoints, ip);
         at && !dns_is_truncated(a->r); at = at->next) {
        budget_spend(SLICE_STEPS + ENDPOINT_STEPS * at->slice->n_endpoints);
        for (size_t i = 0; i < at->slice->n_endpoints; i++) {
            const Discovery__Endpoint *e = at->slice->endpoints[i];
            if (!e->n_addresses || !streq(e->addresses[0], ip) || !dns_endpoint_is_ready(e))
                continue;
            add_pointer(a, host_of(e, ip, buffer), service_of(at->slice),
                        at->slice->metadata->namespace_);
            is_known = true;
        }
    }
    return is_known;
}

// ---- the answer --------------------------------------------------------------------------------
typedef enum { ANSWERED, ELSEWHERE } outcome_t;

// Follows aliases as long as they lead into the cluster.
static outcome_t answer(zone_asked_t *a, dns_code_t *ret_code) {
    char ip[INET6_ADDRSTRLEN];
    *ret_code = DNS_SERVFAIL;
    for (int i = 0; i < CNAMES_MAX; i++) {
        int below = dns_name_below(&a->name, &a->zone->name);
        bool is_address = below < 0 && is_reverse(&a->name, ip);
        if (below < 0 && !is_address) return ELSEWHERE;
        if (!a->zone->is_synced) return ANSWERED;
        if (is_address) {
            if (!answer_address(a, ip)) return ELSEWHERE;
            *ret_code = DNS_OK;
            return ANSWERED;
        }
        a->r->flags |= DNS_AUTHORITATIVE;
        a->has_target = false;
        bool is_known = answer_cluster(a, below);
        if (!a->has_target) {
            *ret_code = is_known ? DNS_OK : DNS_NXDOMAIN;
            if (!is_known || (!a->r->counts[DNS_ANSWER] && !dns_is_truncated(a->r)))
                dns_add_soa(a->r, DNS_AUTHORITY, &a->zone->name, DNS_TTL_S);
            return ANSWERED;
        }
        a->name = a->target;
        a->owner = &a->name;
    }
    return ANSWERED; // they lead in a circle
}

bool dns_answer(const dns_zone_t *zone, bytes_t message, const dns_query_t *q, uint8_t *buffer,
                size_t max, dns_reply_t *r, dns_name_t *ret_name) {
    dns_code_t code;
    zone_asked_t a = {.zone = zone, .q = q, .r = r, .name = q->name};
    dns_reply_begin(r, buffer, max, message, q);
    if (answer(&a, &code) == ELSEWHERE) {
        *ret_name = a.name;
        return false;
    }
    dns_reply_end(r, code);
    return true;
}

void dns_refuse(bytes_t message, const dns_query_t *q, dns_code_t code, uint8_t *buffer,
                dns_reply_t *r) {
    dns_reply_begin(r, buffer, DNS_UDP_BYTES, message, q);
    dns_reply_end(r, code);
}

// ---- answers of other servers ------------------------------------------------------------------
enum { NAMES_BYTES = 2 * DNS_NAME_BYTES + 20 }; // the names and numbers of an SOA record

// The data of a record with names, without pointers into its message. False: malformed.
static bool expand(bytes_t m, const dns_record_t *record, uint8_t numbers, uint8_t names,
                   uint8_t out[static NAMES_BYTES], size_t *ret_len) {
    size_t at = record->data_at + numbers, end = record->data_at + record->data_len, len = numbers;
    if (at > end) return false;
    memcpy(out, m.at + record->data_at, numbers);
    for (int i = 0; i < names; i++) {
        dns_name_t name;
        if (!dns_name_read(m, &at, &name) || at > end) return false;
        memcpy(out + len, name.at, name.len);
        len += name.len;
    }
    if (len + end - at > NAMES_BYTES) return false;
    memcpy(out + len, m.at + at, end - at);
    *ret_len = len + end - at;
    return true;
}

static bool copy_record(bytes_t m, const dns_record_t *record, uint32_t ttl, dns_reply_t *r) {
    static const struct {
        uint16_t type;
        uint8_t numbers, names; // bytes in front, names behind them
    } shapes[] = {{DNS_NS, 0, 1}, {DNS_CNAME, 0, 1}, {DNS_PTR, 0, 1},
                  {DNS_MX, 2, 1}, {DNS_SRV, 6, 1},   {DNS_SOA, 0, 2}};
    uint8_t names[NAMES_BYTES];
    const uint8_t *data = m.at + record->data_at;
    size_t len = record->data_len;
    for (size_t i = 0; i < LENGTH_OF(shapes); i++) {
        if (shapes[i].type != record->type) continue;
        if (!expand(m, record, shapes[i].numbers, shapes[i].names, names, &len)) return false;
        data = names;
    }
    dns_add_bytes(r, (dns_head_t){record->section, &record->name, record->type, ttl}, data, len);
    return true;
}

static dns_code_t copy_records(bytes_t other, int64_t age_s, dns_reply_t *r) {
    dns_cursor_t c;
    dns_record_t record;
    int more;
    if (!dns_records_begin(other, &c)) return DNS_SERVFAIL;
    while ((more = dns_record_next(&c, &record)) > 0) {
        if (record.type == DNS_OPT) continue;
        uint32_t ttl = record.ttl > age_s ? record.ttl - (uint32_t)age_s : 0;
        if (!copy_record(other, &record, ttl, r)) return DNS_SERVFAIL;
    }
    r->flags |= dns_get16(other.at + 2) & DNS_TRUNCATED;
    return more < 0 ? DNS_SERVFAIL : dns_get16(other.at + 2) & 0xF;
}

void dns_answer_with(const dns_zone_t *zone, bytes_t message, const dns_query_t *q, bytes_t other,
                     int64_t age_s, uint8_t *buffer, size_t max, dns_reply_t *r) {
    dns_code_t code;
    zone_asked_t a = {.zone = zone, .q = q, .r = r, .name = q->name};
    dns_reply_begin(r, buffer, max, message, q);
    if (answer(&a, &code) == ELSEWHERE)
        code = other.len ? copy_records(other, age_s, r) : DNS_SERVFAIL;
    dns_reply_end(r, code);
}
