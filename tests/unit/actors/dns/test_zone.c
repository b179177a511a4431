// Questions and answers of the cluster's zone, as `dig` would show them.
#include "actors/dns/work_shares.h"
#include "actors/dns/zone.h"
#include "runtime/base/budget.h"
#include "runtime/base/rng.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "support/leaks.h"
#include "tests/support/valid.h"
#include <arpa/inet.h>

#define META(name, ns) "metadata: {name: " name ", namespace: " ns "}"
#define SLICE(name, ports, endpoints)                                                      \
    "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, metadata: " \
    "{name: " name "-1, namespace: prod, labels: {kubernetes.io/service-name: " name       \
    "}}, ports: [" ports "], endpoints: [" endpoints "]}"
#define HTTP "{name: http, port: 80, protocol: TCP}"

static const char *const objects[] = {
    "{apiVersion: v1, kind: Namespace, metadata: {name: prod}}",
    "{apiVersion: v1, kind: Service, " META(
        "web",
        "prod") ", spec: {clusterIP: 10.96.0.50, "
                "clusterIPs: [10.96.0.50], ports: [{name: http, port: 80}, {name: dns, port: 53, "
                "protocol: UDP}, {port: 7, name: ''}]}}",
    SLICE("web", HTTP, "{addresses: [10.244.1.9]}"),
    "{apiVersion: v1, kind: Service, " META("db", "prod") ", spec: {clusterIP: None, "
                                                          "clusterIPs: [None]}}",
    SLICE("db", HTTP,
          "{addresses: [10.244.1.2], hostname: db-0}, {addresses: [10.244.1.3], "
          "conditions: {ready: true}}, {addresses: [10.244.1.4], hostname: db-2, "
          "conditions: {ready: false}}"),
    "{apiVersion: v1, kind: Service, " META("none", "prod") ", spec: {clusterIP: None}}",
    "{apiVersion: v1, kind: Service, " META("out", "prod") ", spec: {type: ExternalName, "
                                                           "externalName: www.example.com}}",
    "{apiVersion: v1, kind: Service, " META("alias",
                                            "prod") ", spec: {type: ExternalName, "
                                                    "externalName: web.prod.svc.cluster.local}}",
    "{apiVersion: v1, kind: Service, " META("loop",
                                            "prod") ", spec: {type: ExternalName, "
                                                    "externalName: loop.prod.svc.cluster.local}}",
};

typedef struct {
    arena_t arena;
    dns_zone_t zone;
    VEC(record_t *) records;
} zone_world_t;

static void set(zone_world_t *w, record_t *r, bool is_there) {
    const ProtobufCMessageDescriptor *type = r->object->descriptor;
    (type == &core__namespace__descriptor ? dns_names_set_namespace
     : type == &core__service__descriptor
         ? dns_names_set_service
         : dns_names_set_slice)(&w->zone.names, r->key, is_there ? r : NULL);
}

static void open_world(zone_world_t *w) {
    *w = (zone_world_t){.zone = {.domain = "cluster.local", .is_synced = true}};
    cr_assert(dns_name_parse(w->zone.domain, &w->zone.name));
    for (size_t i = 0; i < LENGTH_OF(objects); i++) {
        vec_push(&w->records, record_new(valid_object(&w->arena, objects[i])));
        set(w, w->records.at[i], true);
    }
}

static void close_world(zone_world_t *w) {
    dns_names_done(&w->zone.names);
    for (size_t i = 0; i < w->records.len; i++) record_unref(&w->records.at[i]);
    vec_done(&w->records);
    arena_done(&w->arena);
}

// ---- messages ----------------------------------------------------------------------------------
static bytes_t make_query(arena_t *arena, uint16_t type, const char *name, uint16_t edns_bytes) {
    uint8_t *m = arena_alloc(arena, DNS_QUERY_BYTES);
    dns_name_t wire;
    cr_assert(dns_name_parse(name, &wire), "%s", name);
    dns_put16(m, 8); // even: answers with two endpoints begin with the first
    dns_put16(m + 2, DNS_WANTS_RECURSION);
    dns_put16(m + 4, 1);
    size_t len = DNS_HEADER_BYTES;
    memcpy(m + len, wire.at, wire.len);
    len += wire.len;
    dns_put16(m + len, type);
    dns_put16(m + len + 2, 1);
    len += 4;
    if (!edns_bytes) return (bytes_t){m, len};
    dns_put16(m + 10, 1);
    dns_put16(m + len + 1, DNS_OPT);
    dns_put16(m + len + 3, edns_bytes);
    return (bytes_t){m, len + 11};
}

static void print_name(text_t *out, bytes_t m, size_t at) {
    dns_name_t name;
    cr_assert(dns_name_read(m, &at, &name));
    for (int i = 0; name.at[i]; i += name.at[i] + 1)
        text_addf(out, "%.*s.", name.at[i], (const char *)name.at + i + 1);
}

// "NXDOMAIN; SOA cluster.local.": the code, then each record with its data; sections by ";".
static const char *print(arena_t *arena, bytes_t m) {
    static const char *const codes[] = {"OK",       "FORMERR", "SERVFAIL",
                                        "NXDOMAIN", "NOTIMP",  "REFUSED"};
    text_t out = {.arena = arena};
    dns_cursor_t c;
    dns_record_t r;
    int more, section = 0;
    char ip[INET6_ADDRSTRLEN];
    text_add(&out, codes[dns_get16(m.at + 2) & 0xF]);
    if (dns_get16(m.at + 2) & DNS_TRUNCATED) text_add(&out, " cut");
    cr_assert(dns_records_begin(m, &c));
    while ((more = dns_record_next(&c, &r)) > 0) {
        if (r.type == DNS_OPT) continue;
        for (; section < r.section; section++) text_add(&out, ";");
        text_addc(&out, ' ');
        if (r.section == DNS_ADDITIONAL) print_name(&out, (bytes_t){r.name.at, r.name.len}, 0);
        const uint8_t *data = m.at + r.data_at;
        if (r.type == DNS_A)
            text_add(&out, inet_ntop(AF_INET, data, ip, sizeof ip));
        else if (r.type == DNS_SRV)
            text_addf(&out, "%u:", dns_get16(data + 4)), print_name(&out, m, r.data_at + 6);
        else if (r.type == DNS_TXT)
            text_addf(&out, "%.*s", data[0], (const char *)data + 1);
        else
            print_name(&out, m, r.data_at);
    }
    cr_assert_eq(more, 0);
    cr_assert_eq(c.at, m.len, "bytes behind the last record");
    return text_str(&out);
}

static const char *ask(zone_world_t *w, uint16_t type, const char *name) {
    static uint8_t buffer[DNS_TCP_BYTES];
    bytes_t message = make_query(&w->arena, type, name, 0);
    dns_query_t q;
    dns_code_t code;
    dns_reply_t reply;
    dns_name_t other;
    cr_assert(dns_query_read(message, &q, &code) && !code);
    if (dns_answer(&w->zone, message, &q, buffer, q.udp_bytes, &reply, &other))
        return print(&w->arena, (bytes_t){reply.at, reply.len});
    text_t out = {.arena = &w->arena};
    text_add(&out, "ask for ");
    print_name(&out, (bytes_t){other.at, other.len}, 0);
    return text_str(&out);
}

#define NO   "NXDOMAIN; ns.dns.cluster.local."
#define NONE "OK; ns.dns.cluster.local."

Test(dns_zone, the_specification_of_kubernetes_holds)
{
    static const struct {
        uint16_t type;
        const char *name, *want;
    } rows[] = {
        {DNS_A, "web.prod.svc.cluster.local", "OK 10.96.0.50"},
        {DNS_A, "WEB.Prod.svc.Cluster.Local.", "OK 10.96.0.50"},
        {DNS_AAAA, "web.prod.svc.cluster.local", NONE},
        {DNS_A, "web.other.svc.cluster.local", NO},
        {DNS_A, "other.prod.svc.cluster.local", NO},
        {DNS_A, "web.prod.cluster.local", NO},
        {DNS_SRV, "_http._tcp.web.prod.svc.cluster.local",
         "OK 80:web.prod.svc.cluster.local.;; web.prod.svc.cluster.local.10.96.0.50"},
        {DNS_SRV, "_dns._udp.web.prod.svc.cluster.local",
         "OK 53:web.prod.svc.cluster.local.;; web.prod.svc.cluster.local.10.96.0.50"},
        {DNS_SRV, "_dns._tcp.web.prod.svc.cluster.local", NO},
        {DNS_SRV, "_tcp.web.prod.svc.cluster.local", NONE},
        {DNS_A, "db.prod.svc.cluster.local", "OK 10.244.1.2 10.244.1.3"},
        {DNS_A, "db-0.db.prod.svc.cluster.local", "OK 10.244.1.2"},
        {DNS_A, "10-244-1-3.db.prod.svc.cluster.local", "OK 10.244.1.3"},
        {DNS_A, "db-2.db.prod.svc.cluster.local", NO}, // it is not ready
        {DNS_SRV, "_http._tcp.db.prod.svc.cluster.local",
         "OK 80:db-0.db.prod.svc.cluster.local. 80:10-244-1-3.db.prod.svc.cluster.local.;; "
         "db-0.db.prod.svc.cluster.local.10.244.1.2 "
         "10-244-1-3.db.prod.svc.cluster.local.10.244.1.3"},
        {DNS_A, "none.prod.svc.cluster.local", NO},
        {DNS_A, "10-244-1-77.prod.pod.cluster.local", "OK 10.244.1.77"},
        {DNS_A, "10-244-1-77.other.pod.cluster.local", NO},
        {DNS_A, "10-244-1-777.prod.pod.cluster.local", NO},
        {DNS_PTR, "50.0.96.10.in-addr.arpa", "OK web.prod.svc.cluster.local."},
        {DNS_PTR, "2.1.244.10.in-addr.arpa", "OK db-0.db.prod.svc.cluster.local."},
        {DNS_PTR, "4.1.244.10.in-addr.arpa", "ask for 4.1.244.10.in-addr.arpa."},
        {DNS_PTR, "300.1.244.10.in-addr.arpa", "ask for 300.1.244.10.in-addr.arpa."},
        {DNS_CNAME, "out.prod.svc.cluster.local", "OK www.example.com."},
        {DNS_A, "out.prod.svc.cluster.local", "ask for www.example.com."},
        {DNS_A, "alias.prod.svc.cluster.local", "OK web.prod.svc.cluster.local. 10.96.0.50"},
        {DNS_TXT, "dns-version.cluster.local", "OK 1.1.0"},
        {DNS_A, "prod.svc.cluster.local", NONE},
        {DNS_A, "other.svc.cluster.local", NO},
        {DNS_SOA, "cluster.local", "OK ns.dns.cluster.local."},
        {DNS_NS, "cluster.local", "OK ns.dns.cluster.local."},
        {DNS_A, "a.b.c.d.e.svc.cluster.local", NO},
        {DNS_A, "mycluster.local", "ask for mycluster.local."},
        {DNS_A, "example.com", "ask for example.com."},
    };
    zone_world_t w;
    open_world(&w);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(ask(&w, rows[i].type, rows[i].name), rows[i].want, "%s: %s", rows[i].name,
                         ask(&w, rows[i].type, rows[i].name));
    cr_expect(has_prefix(ask(&w, DNS_A, "loop.prod.svc.cluster.local"), "SERVFAIL"));
    close_world(&w);
    ASSERT_NO_LEAKS();
}

Test(dns_zone, without_all_names_nothing_is_denied)
{
    zone_world_t w;
    open_world(&w);
    w.zone.is_synced = false;
    cr_expect_str_eq(ask(&w, DNS_A, "other.prod.svc.cluster.local"), "SERVFAIL");
    cr_expect_str_eq(ask(&w, DNS_PTR, "50.0.96.10.in-addr.arpa"), "SERVFAIL");
    cr_expect_str_eq(ask(&w, DNS_A, "example.com"), "ask for example.com.");
    close_world(&w);
    ASSERT_NO_LEAKS();
}

Test(dns_zone, what_is_gone_has_no_name_any_more)
{
    zone_world_t w;
    open_world(&w);
    for (size_t i = w.records.len; i-- > 1;) set(&w, w.records.at[i], false);
    cr_expect_str_eq(ask(&w, DNS_A, "web.prod.svc.cluster.local"), NO);
    cr_expect_str_eq(ask(&w, DNS_PTR, "2.1.244.10.in-addr.arpa"),
                     "ask for 2.1.244.10.in-addr.arpa.");
    cr_expect_eq(map_len(&w.zone.names.endpoints) + map_len(&w.zone.names.addresses) +
                     map_len(&w.zone.names.of_services),
                 0);
    set(&w, w.records.at[1], true);
    cr_expect_str_eq(ask(&w, DNS_A, "web.prod.svc.cluster.local"), "OK 10.96.0.50");
    close_world(&w);
    ASSERT_NO_LEAKS();
}

// ---- answers of others -------------------------------------------------------------------------
// www.example.com is an alias of host.example.com, which has an address; with pointers.
static bytes_t make_other(arena_t *arena) {
    bytes_t q = make_query(arena, DNS_A, "www.example.com", 0);
    static const uint8_t records[] = "\xC0\x0C\0\5\0\1\0\0\1\x2C\0\7\4host\xC0\x10"
                                     "\xC0\x2D\0\1\0\1\0\0\0\x3C\0\4\xC0\0\2\7";
    uint8_t *m = arena_alloc(arena, q.len + sizeof records);
    memcpy(m, q.at, q.len);
    memcpy(m + q.len, records, sizeof records - 1);
    dns_put16(m + 2, DNS_IS_REPLY | DNS_HAS_RECURSION);
    dns_put16(m + 6, 2);
    return (bytes_t){m, q.len + sizeof records - 1};
}

static const char *take(zone_world_t *w, const char *name, bytes_t other, int64_t age_s,
                        size_t max) {
    static uint8_t buffer[DNS_TCP_BYTES];
    bytes_t message = make_query(&w->arena, DNS_A, name, DNS_EDNS_BYTES);
    dns_query_t q;
    dns_code_t code;
    dns_reply_t reply;
    cr_assert(dns_query_read(message, &q, &code) && !code);
    dns_answer_with(&w->zone, message, &q, other, age_s, buffer, max, &reply);
    cr_assert_leq(reply.len, max);
    return print(&w->arena, (bytes_t){reply.at, reply.len});
}

Test(dns_zone, what_others_say_goes_behind_our_own_alias)
{
    zone_world_t w;
    open_world(&w);
    bytes_t other = make_other(&w.arena);
    cr_expect_str_eq(take(&w, "www.example.com", other, 0, DNS_EDNS_BYTES),
                     "OK host.example.com. 192.0.2.7");
    cr_expect_str_eq(take(&w, "out.prod.svc.cluster.local", other, 59, DNS_EDNS_BYTES),
                     "OK www.example.com. host.example.com. 192.0.2.7");
    cr_expect_str_eq(take(&w, "out.prod.svc.cluster.local", (bytes_t){0}, 0, DNS_EDNS_BYTES),
                     "SERVFAIL www.example.com.");
    for (size_t len = 0; len < other.len; len++) // cut anywhere it is an error, and no more
        cr_expect(has_prefix(take(&w, "www.example.com", (bytes_t){other.at, len}, 0,
                                  DNS_EDNS_BYTES),
                             "SERVFAIL"),
                  "%zu bytes", len);
    close_world(&w);
    ASSERT_NO_LEAKS();
}

Test(dns_zone, a_long_answer_is_cut_for_packets_and_whole_for_streams)
{
    zone_world_t w;
    open_world(&w);
    text_t endpoints = {.arena = &w.arena};
    for (int i = 0; i < 100; i++)
        text_addf(&endpoints, "%s{addresses: [10.1.%d.1], hostname: h%d}", i ? ", " : "", i, i);
    record_t *slice = record_new(
        valid_object(&w.arena, arena_printf(&w.arena, SLICE("none", HTTP, "%s"), endpoints.at)));
    set(&w, slice, true);
    record_unref(&slice);
    static const struct {
        uint16_t type;
        const char *name;
    } rows[] = {{DNS_A, "none.prod.svc.cluster.local"},
                {DNS_SRV, "_http._tcp.none.prod.svc.cluster.local"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        static uint8_t buffer[DNS_TCP_BYTES];
        bytes_t m = make_query(&w.arena, rows[i].type, rows[i].name, 4096);
        dns_query_t q;
        dns_code_t code;
        dns_reply_t reply;
        dns_name_t other;
        cr_assert(dns_query_read(m, &q, &code) && !code);
        cr_assert(dns_answer(&w.zone, m, &q, buffer, q.udp_bytes, &reply, &other));
        cr_expect(dns_is_truncated(&reply) && reply.len <= DNS_EDNS_BYTES);
        print(&w.arena, (bytes_t){reply.at, reply.len});
        cr_assert(dns_answer(&w.zone, m, &q, buffer, DNS_TCP_BYTES, &reply, &other));
        cr_expect(!dns_is_truncated(&reply) && reply.counts[DNS_ANSWER] == 100);
        print(&w.arena, (bytes_t){reply.at, reply.len});
    }
    close_world(&w);
    ASSERT_NO_LEAKS();
}

// ---- bad input ---------------------------------------------------------------------------------
Test(dns_zone, any_bytes_get_an_answer_that_can_be_read_or_none)
{
    zone_world_t w;
    rng_t rng;
    static uint8_t buffer[DNS_TCP_BYTES];
    open_world(&w);
    rng_init(&rng, 7);
    for (int i = 0; i < 20000; i++) {
        arena_t arena = {0};
        bytes_t from = make_query(&arena, DNS_SRV, "_http._tcp.db.prod.svc.cluster.local", 1232);
        uint8_t *m = (uint8_t *)from.at;
        size_t len = 1 + rng_below(&rng, from.len);
        for (int k = 0; k < 3; k++) m[rng_below(&rng, from.len)] = (uint8_t)rng_next(&rng);
        dns_query_t q;
        dns_code_t code;
        dns_reply_t reply;
        dns_name_t other;
        bytes_t message = {m, rng_chance(&rng, 0.5) ? from.len : len};
        if (dns_query_read(message, &q, &code)) {
            if (code)
                dns_refuse(message, &q, code, buffer, &reply);
            else if (!dns_answer(&w.zone, message, &q, buffer, q.udp_bytes, &reply, &other))
                dns_answer_with(&w.zone, message, &q, message, 0, buffer, q.udp_bytes, &reply);
            cr_assert_leq(reply.len, q.udp_bytes);
            cr_assert_eq(dns_get16(reply.at), dns_get16(m));
            if (q.question_len) {
                dns_cursor_t c;
                dns_record_t r;
                int more;
                cr_assert(dns_records_begin((bytes_t){reply.at, reply.len}, &c));
                while ((more = dns_record_next(&c, &r)) > 0) continue;
                cr_assert(more == 0 && c.at == reply.len);
            }
        }
        arena_done(&arena);
    }
    close_world(&w);
    ASSERT_NO_LEAKS();
}

Test(dns_zone, the_work_for_an_answer_ends_when_it_is_full)
{
    zone_world_t w;
    open_world(&w);
    text_t ports = {.arena = &w.arena}, endpoints = {.arena = &w.arena};
    for (int i = 1; i <= 1000; i++) text_addf(&ports, "{name: p%d, port: %d},", i, i);
    for (int i = 1; i <= 100; i++) text_addf(&endpoints, "{addresses: [10.244.9.%d]},", i);
    record_t *slice =
        record_new(valid_object(&w.arena, arena_printf(&w.arena, SLICE("none", "%s", "%s"),
                                                       ports.at, endpoints.at)));
    vec_push(&w.records, slice);
    set(&w, slice, true);
    bytes_t query = make_query(&w.arena, DNS_SRV, "_p1000._tcp.none.prod.svc.cluster.local", 0);
    dns_query_t q;
    dns_code_t code;
    dns_reply_t reply;
    dns_name_t name;
    uint8_t buffer[DNS_UDP_BYTES];
    cr_assert(dns_query_read(query, &q, &code));
    int64_t steps = budget_left.steps;
    cr_assert(dns_answer(&w.zone, query, &q, buffer, sizeof buffer, &reply, &name));
    cr_expect(dns_is_truncated(&reply));
    cr_expect_lt(steps - budget_left.steps, 20000 + 4 * 100 * 20); // four passes over the endpoints
    close_world(&w);
    ASSERT_NO_LEAKS();
}

static int64_t steps_of_answer(zone_world_t *w, uint16_t type, const char *name) {
    bytes_t query = make_query(&w->arena, type, name, 0);
    dns_query_t q;
    dns_code_t code;
    dns_reply_t reply;
    dns_name_t elsewhere;
    uint8_t buffer[DNS_UDP_BYTES];
    cr_assert(dns_query_read(query, &q, &code));
    int64_t steps = budget_left.steps;
    (void)dns_answer(&w->zone, query, &q, buffer, sizeof buffer, &reply, &elsewhere);
    return steps - budget_left.steps;
}

Test(zone, a_search_of_many_endpoints_or_ports_is_not_cheap)
{
    zone_world_t w;
    open_world(&w);
    text_t endpoints = {.arena = &w.arena}, ports = {.arena = &w.arena};
    for (int i = 1; i <= 250; i++)
        text_addf(&endpoints, "{addresses: [10.244.2.%d], conditions: {ready: false}},", i);
    for (int i = 1; i <= 1000; i++) text_addf(&ports, "{name: p%d, port: %d},", i, i);
    const char *more[] = {arena_printf(&w.arena, SLICE("none", HTTP, "%s"), endpoints.at),
                          arena_printf(&w.arena,
                                       "{apiVersion: v1, kind: Service, metadata: {name: wide, "
                                       "namespace: prod}, spec: {clusterIP: 10.96.0.51, "
                                       "clusterIPs: [10.96.0.51], ports: [%s]}}",
                                       ports.at)};
    for (size_t i = 0; i < LENGTH_OF(more); i++) {
        vec_push(&w.records, record_new(valid_object(&w.arena, more[i])));
        set(&w, w.records.at[w.records.len - 1], true);
    }
    cr_expect_gt(steps_of_answer(&w, DNS_PTR, "7.2.244.10.in-addr.arpa"), DNS_CHEAP_STEPS);
    cr_expect_gt(steps_of_answer(&w, DNS_SRV, "wide.prod.svc.cluster.local"), DNS_CHEAP_STEPS);
    cr_expect_lt(steps_of_answer(&w, DNS_PTR, "2.1.244.10.in-addr.arpa"), DNS_CHEAP_STEPS);
    cr_expect_lt(steps_of_answer(&w, DNS_A, "wide.prod.svc.cluster.local"), DNS_CHEAP_STEPS);
    close_world(&w);
    ASSERT_NO_LEAKS();
}
