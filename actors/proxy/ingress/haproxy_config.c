#include "actors/proxy/ingress/haproxy_config.h"
#include "actors/proxy/ingress/haproxy_table.h"
#include "runtime/api/check.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/base/str_list.h"
#include "runtime/format/hex.h"
#include <ctype.h>

enum {
    NAMES_PER_LINE = 100,
    EXCEPTIONS_MAX = 2000, // HAProxy reads 2,048 words and 64 KiB in a line
    EXCEPTIONS_MAX_BYTES = 60 * 1000,
    FDS_MAX = 20000,                   // HAProxy accepts a little less than half as many clients
    FDS_UNSHARED = FDS_MAX / 10 * 9,   // up to here no share applies
    FDS_FOR_REQUESTS = FDS_MAX - 1000, // the rest is for new clients
    CONNECTIONS_PER_ADDRESS = 16,      // beyond FDS_UNSHARED
    HEADER_DEFAULT_BYTES = 32 << 10,
    BUFFER_EXTRA_BYTES = 2 << 10,    // for added headers, and for HAProxy's index of them
    REWRITE_DEFAULT_BYTES = 1 << 10, // the part of a buffer that HAProxy keeps free of the body
    TIMEOUT_DEFAULT_MS = 10 * 60 * 1000,
    TUNNEL_TIMEOUT_MIN_MS = 60 * 60 * 1000,
};

// ---- routes -------------------------------------------------------------------------------------
// A request is looked up by the longest prefix of HOST|PATH/. where PATH/ is in hexadecimal:
//
//     the path /a         example.com|2F612F.
//     the prefix /a       example.com|2F612F
//     the default         example.com|
//
// Without a match the same is tried for the wildcard, PARENT!PATH/. and then for |PATH/.
//
// A fence has the key ~HOST|START in lower case, and the length of START as its value. While there
// are fences, each route has the length of its PATH/ after its backend. The longer one wins.
// If the plan has schemes, HOST begins with "http@" or "https@".

static void add_key(text_t *line, const char *scheme, const char *host, const char *path) {
    bool is_wildcard = has_prefix(host, "*.");
    if (scheme) text_addf(line, "%s@", scheme);
    text_addf(line, "%s%c", host + (is_wildcard ? 2 : 0), is_wildcard ? '!' : '|');
    hex_add(line, path, strlen(path), HEX_UPPER);
}

static const char *route_line(arena_t *arena, const ingress_route_t *route, bool has_fences) {
    text_t line = {.arena = arena};
    add_key(&line, route->scheme, route->host, route->path);
    if (route->match != INGRESS_DEFAULT)
        text_add(&line, route->match == INGRESS_EXACT ? "2F." : "2F");
    text_addf(&line, " %s", route->backend ? route->backend : "refused");
    if (has_fences)
        text_addf(&line, "+%zu", strlen(route->path) + (route->match != INGRESS_DEFAULT));
    text_add(&line, route->redirects ? "+https\n" : "\n");
    return text_str(&line);
}

static const char *fence_line(arena_t *arena, const ingress_fence_t *fence) {
    text_t line = {.arena = arena};
    char *start = arena_strdup(arena, fence->start);
    for (char *c = start; *c; c++) *c = (char)tolower((unsigned char)*c);
    text_addc(&line, '~');
    add_key(&line, fence->scheme, fence->host, start);
    text_addf(&line, " %zu\n", strlen(start));
    return text_str(&line);
}

// In descending order a key stands before its prefixes, so the first match is also the longest.
static const char *render_routes(arena_t *arena, const ingress_plan_t *plan) {
    const char **lines = ARENA_ARRAY(arena, const char *, plan->routes.len + plan->fences.len);
    size_t len = 0;
    for (size_t i = 0; i < plan->routes.len; i++)
        lines[len++] = route_line(arena, &plan->routes.at[i], plan->fences.len > 0);
    for (size_t i = 0; i < plan->fences.len; i++)
        lines[len++] = fence_line(arena, &plan->fences.at[i]);
    str_list_sort(lines, len);
    text_t out = {.arena = arena};
    for (size_t i = len; i-- > 0;) text_add(&out, lines[i]);
    return text_str(&out);
}

// ---- certificates -------------------------------------------------------------------------------

static const char *certificate_file(arena_t *arena, const haproxy_host_t *host, const char *key) {
    return arena_printf(arena, "%s/" HAPROXY_CERTIFICATES "/%s.pem", host->folder,
                        host->certificate_id(host->arg, key));
}

typedef struct {
    text_t words;
    size_t len;
} wildcard_exceptions_t;

// HAProxy prefers an ECDSA key of a wildcard to an RSA key of the exact name, unless the wildcard's
// line excepts that name. Fills a map from ".PARENT" to its exceptions.
static void find_exceptions(arena_t *arena, const ingress_plan_t *plan, map_t *exceptions) {
    for (size_t i = 0; i < plan->certificates.len; i++) {
        const char *name = plan->certificates.at[i].host, *parent = strchr(name, '.');
        if (!parent || *name == '*') continue;
        wildcard_exceptions_t *of = map_get(exceptions, parent);
        if (!of) map_put(exceptions, parent, of = ARENA_NEW(arena, wildcard_exceptions_t));
        of->words.arena = arena;
        if (of->len++ < EXCEPTIONS_MAX && of->words.len < EXCEPTIONS_MAX_BYTES)
            text_addf(&of->words, " !%s", name);
    }
}

// The line of a certificate that still takes names.
typedef struct {
    text_t text;
    size_t words;
} certificate_line_t;

// Returns a line of the certificate that has room for these words. HAProxy builds a TLS context of
// 28 KiB for each line, so a certificate has as few as possible.
static certificate_line_t *line_for(arena_t *arena, map_t *open, const char *file, size_t words,
                                    size_t bytes, bool *ret_is_new) {
    certificate_line_t *line = map_get(open, file);
    *ret_is_new = !line || line->words + words > NAMES_PER_LINE ||
                  line->text.len + bytes > EXCEPTIONS_MAX_BYTES;
    if (!*ret_is_new) return line;
    map_put(open, file, line = ARENA_NEW(arena, certificate_line_t));
    line->text.arena = arena;
    text_add(&line->text, file);
    return line;
}

// The first line is the default. Every line has a filter: otherwise a certificate would be used for
// all names that it contains, also for those of other Ingresses. A line with exceptions has no
// exact names, which they might cancel.
static const char *render_certificates(arena_t *arena, const haproxy_host_t *host,
                                       const ingress_plan_t *plan) {
    const char *first = arena_printf(arena, "%s/" HAPROXY_SELF_SIGNED, host->folder);
    certificate_line_t **all = ARENA_ARRAY(arena, certificate_line_t *, plan->certificates.len + 1);
    size_t len = 0;
    CLEANUP(map_done) map_t exceptions = {0}, plain = {0}, excepting = {0};
    find_exceptions(arena, plan, &exceptions);
    for (size_t i = 0; i < plan->certificates.len; i++) {
        const ingress_certificate_t *one = &plan->certificates.at[i];
        const char *file = certificate_file(arena, host, one->secret_key);
        if (!*one->host) {
            first = file;
            continue;
        }
        const wildcard_exceptions_t *of =
            *one->host == '*' ? map_get(&exceptions, one->host + 1) : NULL;
        const char *names = arena_printf(arena, " %s%s", one->host, of ? text_str(&of->words) : "");
        size_t words = 1 + (of ? of->len : 0);
        bool is_new;
        certificate_line_t *line =
            line_for(arena, of ? &excepting : &plain, file, words, strlen(names), &is_new);
        if (is_new) all[len++] = line;
        text_add(&line->text, names);
        line->words += words;
    }
    text_t lines = {.arena = arena};
    for (size_t i = 0; i < len; i++) text_addf(&lines, "\n%s", all[i]->text.at);
    return arena_printf(arena, "%s !*%s\n", first, text_str(&lines));
}

// Without a filter, HAProxy would index all names of a certificate for each listener. The names
// only choose among the certificates of one listener, and the first certificate is the default.
static haproxy_hashed_file_t listener_certificates(arena_t *arena, const haproxy_host_t *host,
                                                   const gateway_api_listener_t *l) {
    text_t list = {.arena = arena};
    for (size_t i = 0; i < l->secrets_len; i++) {
        const char *key = l->secret_keys[i];
        char *rest =
            arena_strdup(arena, l->secrets_len > 1 ? host->certificate_names(host->arg, key) : "");
        text_add(&list, certificate_file(arena, host, key));
        const size_t start = list.len;
        for (size_t k = 0; rest && k < NAMES_PER_LINE; k++) {
            const char *name = strsep(&rest, " ");
            if (rule_holds(rule_dns_subdomain, name + (has_prefix(name, "*.") ? 2 : 0)))
                text_addf(&list, " %s", name);
        }
        text_add(&list, list.len == start ? " !*\n" : "\n");
    }
    return (haproxy_hashed_file_t){.name = csi_hash(arena, text_str(&list)),
                                   .text = text_str(&list)};
}

static void add_hashed(arena_t *arena, haproxy_files_t *files, haproxy_hashed_file_t file) {
    file.next = files->hashed;
    files->hashed = arena_dup(arena, &file, sizeof file);
}

static void add_hashed_files(arena_t *arena, const haproxy_host_t *host, const ingress_plan_t *plan,
                             haproxy_files_t *files) {
    for (size_t i = 0; i < plan->gateways->listeners.len; i++)
        if (gateway_api_has_certificates(plan->gateways->listeners.at[i]))
            add_hashed(arena, files,
                       listener_certificates(arena, host, plan->gateways->listeners.at[i]));
    for (size_t i = 0; i < plan->backends.len; i++)
        if (plan->backends.at[i].authority)
            add_hashed(arena, files,
                       (haproxy_hashed_file_t){.name = plan->backends.at[i].authority_id,
                                               .text = plan->backends.at[i].authority});
}

// ---- the configuration --------------------------------------------------------------------------

// HAProxy keeps at most half of a buffer free, so the rest must be as large.
static void add_buffers(text_t *out, const ingress_settings_t *s, bool has_gateways) {
    long long bytes =
        (s->header_bytes ? s->header_bytes : HEADER_DEFAULT_BYTES) + BUFFER_EXTRA_BYTES;
    if (has_gateways) {
        const long long free_bytes = GATEWAY_API_FILTERS_MAX_BYTES + BUFFER_EXTRA_BYTES;
        bytes -= REWRITE_DEFAULT_BYTES;
        bytes = free_bytes + (bytes > free_bytes ? bytes : free_bytes);
        text_addf(out, "  tune.maxrewrite %lld\n", free_bytes);
    }
    text_addf(out, "  tune.bufsize %lld\n  tune.http.maxhdr 1000\n", bytes);
}

static void add_global(text_t *out, const haproxy_host_t *host, bool has_gateways) {
    if (host->lacks_account)
        text_addf(out, "  uid %d\n  gid %d\n", HAPROXY_OWN_ID, HAPROXY_OWN_ID);
    else
        text_add(out, "  user haproxy\n  group haproxy\n");
    text_addf(out,
              "  chroot %s/" HAPROXY_ROOT "\n"
              "  stats socket %s/" HAPROXY_SOCKET " mode 600 level admin expose-fd listeners\n"
              "  nbthread %d\n"
              "  fd-hard-limit %d\n",
              host->folder, host->folder, host->threads, FDS_MAX);
    add_buffers(out, &host->settings, has_gateways);
    text_add(out, "  noreuseport\n" // a second server on these ports must fail
                  "  hard-stop-after 1h\n"
                  "  tune.pattern.cache-size 0\n"
                  "  tune.ssl.cachesize 1000\n"
                  "  ssl-load-extra-files none\n"
                  "  ssl-default-bind-options ssl-min-ver TLSv1.2\n"
                  "  ssl-default-bind-ciphers ECDHE+AESGCM:ECDHE+CHACHA20\n");
}

static void add_defaults(text_t *out, const ingress_settings_t *settings) {
    long long timeout_ms = settings->timeout_ms ? settings->timeout_ms : TIMEOUT_DEFAULT_MS;
    text_addf(out,
              "defaults\n"
              "  mode http\n"
              "  balance roundrobin\n"
              "  option idle-close-on-response\n"
              "  option redispatch 1\n"
              "  timeout connect 3s\n"
              "  timeout http-request 30s\n"
              "  timeout http-keep-alive 65s\n"
              "  timeout client %lld\n"
              "  timeout server %lld\n"
              "  timeout tunnel %lld\n",
              timeout_ms, timeout_ms,
              timeout_ms > TUNNEL_TIMEOUT_MIN_MS ? timeout_ms : TUNNEL_TIMEOUT_MIN_MS);
}

// A line has no query and no header but the host: those may hold passwords.
static void add_log(text_t *out, ingress_log_t log) {
    if (log == INGRESS_LOG_OFF) return;
    text_add(out, "  log unix@/" HAPROXY_LOG_SOCKET " len 1000 format raw local0\n"
                  "  log-format \"%trg client=%ci status=%ST backend=%b pod=%s bytes=%B ms=%Ta"
                  " end=%ts from=%[var(txn.client)] host=%[var(txn.host)] method=%HM path=%HPO\"\n"
                  "  option dontlognull\n");
    if (log == INGRESS_LOG_ERRORS) text_add(out, "  option dontlog-normal\n");
}

// Traefik deletes the same X- headers. Some servers read "_" in a name as "-".
#define FORWARDED_HEADERS                             \
    "'^(forwarded|x[-_]real[-_]ip|x[-_]forwarded[-_]" \
    "(for|host|method|port|prefix|proto|server|uri|tls[-_]client[-_]cert.*))$'"

// The line is not ended.
static void add_trusted(text_t *out, const ingress_settings_t *settings) {
    text_add(out, settings->trusted_len ? "  acl trusted src" : "  acl trusted always_false");
    for (size_t i = 0; i < settings->trusted_len; i++)
        text_addf(out, " %s", cidr_print(out->arena, settings->trusted[i]));
}

// The headers of a trusted proxy stay, and so do those that the old process has set.
static void add_forwarded(text_t *out, const ingress_settings_t *settings, bool has_gateways) {
    add_trusted(out, settings);
    text_add(
        out,
        "\n"
        "  acl has_for req.hdr_ip(x-forwarded-for,-1) -m found\n"
        "  acl is_https req.hdr(x-forwarded-proto) -m str https\n"
        "  http-request set-var(req.scheme) ssl_fc,iif(https,http)\n"
        "  http-request set-var(req.scheme) str(https) if passed_on is_https"
        " !{ req.hdr(x-troupe-port-80) -m found }\n"
        "  http-request del-header X-Troupe-Port-80\n"
        "  http-request del-header " FORWARDED_HEADERS " -m reg if !passed_on !trusted\n"
        "  http-request set-header X-Real-IP %[src] if !passed_on\n"
        "  http-request set-header X-Real-IP %[req.hdr_ip(x-forwarded-for,-1)]"
        " if trusted has_for\n"
        "  http-request set-header X-Forwarded-For \"%[req.fhdr(x-forwarded-for)], %[src]\""
        " if trusted has_for\n"
        "  http-request set-header X-Forwarded-For %[src] unless passed_on || trusted has_for\n"
        "  http-request set-header X-Forwarded-Host %[req.fhdr(host)]"
        " unless passed_on || trusted { req.hdr(x-forwarded-host) -m found }\n"
        "  http-request set-header X-Forwarded-Proto %[var(req.scheme)]"
        " unless passed_on || trusted { req.hdr(x-forwarded-proto) -m found }\n"
        "  acl keeps_port req.hdr(x-forwarded-port) -m found\n");
    if (has_gateways)
        text_add(out, "  http-request set-header X-Forwarded-Port %[dst_port]"
                      " if !keeps_port !{ dst_port 80 443 }\n");
    text_add(out, "  http-request set-header X-Forwarded-Port 443 if !keeps_port is_https\n"
                  "  http-request set-header X-Forwarded-Port 80 if !keeps_port\n"
                  "  http-request set-var(txn.client) req.hdr_ip(x-real-ip)\n");
}

// ---- shares -------------------------------------------------------------------------------------
// HAProxy's limits for connections and file descriptors are those of the process, so all frontends
// use one count of each. A client takes, beside one file descriptor for each request in progress:
//
//     frontends              connections   file descriptors
//     ingress                1             1
//     ports, ingress         2             3
//     ports, terminated      2             4
//     ports alone            2             3      it may still be passed on
//
// The table of "ingress" counts the connections of each address, the requests of each namespace,
// all requests under the key "*", and the connections from "ports" to "ingress" under "+".

// Sets `sess.connections` and `sess.fds`. Each listening socket takes a file descriptor, and
// HAProxy accepts half a connection less for it.
static void add_usage(text_t *out, const ingress_plan_t *plan, const char *rule) {
    if (!plan->gateways)
        return text_addf(out,
                         "  %s set-var(sess.connections) fe_conn\n"
                         "  %s set-var(sess.fds) str(*),table_conn_cur,add(sess.connections)\n",
                         rule, rule);
    CLEANUP(imap_done) imap_t ports = haproxy_config_ports(plan);
    size_t sockets = 2 * imap_len(&ports);
    for (size_t i = 0; i < plan->gateways->listeners.len; i++)
        sockets += gateway_api_has_certificates(plan->gateways->listeners.at[i]);
    const char *const steps[] = {
        "ports) fe_conn(ports)",
        "ended) fe_conn(terminated)",
        "alone) str(+),table_conn_cur(ingress),add(sess.ended),neg,add(sess.ports)",
        "alone) int(0) if { var(sess.alone) -m int lt 0 }",
        arena_printf(out->arena,
                     "connections) fe_conn(ingress),add(sess.ports),add(sess.ended),"
                     "add(sess.alone),add(%zu)",
                     sockets / 2),
        arena_printf(out->arena,
                     "fds) str(*),table_conn_cur(ingress),add(sess.connections),add(sess.ports),"
                     "add(sess.ended),add(%zu)",
                     sockets / 2),
    };
    for (size_t i = 0; i < LENGTH_OF(steps); i++)
        text_addf(out, "  %s set-var(sess.%s\n", rule, steps[i]);
}

// Every frontend with a port has these rules. A connection of HAProxy itself has no `src` yet.
static void add_address_share(text_t *out, const ingress_plan_t *plan) {
    text_add(out, "  tcp-request connection track-sc0 src table ingress\n");
    add_usage(out, plan, "tcp-request connection");
    text_addf(out,
              "  acl is_full var(sess.connections) -m int gt %d\n"
              "  acl is_full var(sess.fds) -m int gt %d\n"
              "  tcp-request connection reject if is_full { sc0_conn_cur gt %d } !trusted\n",
              FDS_UNSHARED / 2, FDS_UNSHARED, CONNECTIONS_PER_ADDRESS);
}

static void add_shares(text_t *out, const ingress_plan_t *plan) {
    text_addf(out, "  stick-table type string len 64 size %d expire 1s store conn_cur\n",
              2 * FDS_MAX);
    add_address_share(out, plan);
    if (plan->gateways)
        text_add(out,
                 "  tcp-request connection track-sc0 str(+) if !{ src -m found } !passed_on\n");
    text_add(out, "  http-request track-sc1 str(*)\n"
                  "  http-request track-sc2 var(req.route),field(1,_)\n");
    add_usage(out, plan, "http-request");
    // A backend's name begins with its namespace. That gets more while it holds less than is free.
    text_addf(out,
              "  http-request deny deny_status 503 if { var(sess.fds) -m int gt %d }"
              " { sc2_conn_cur,add(sess.fds) gt %d }\n",
              FDS_UNSHARED, FDS_FOR_REQUESTS);
}

// ---- the ports of Gateways ----------------------------------------------------------------------
// A port with only HTTP belongs to the frontend "ingress". Any other one belongs to "ports", which
// passes each connection to a backend, or to a socket of HAProxy itself:
//
//     ports ─► plain, ingress-tls, or the id of an HTTPS listener ─► ingress
//           ─► the id of a listener that ends TLS ─► terminated ─► the backend of a TLSRoute

static char port_is_direct, port_is_passed_on;

imap_t haproxy_config_ports(const ingress_plan_t *plan) {
    imap_t ports = {0};
    if (!plan->gateways || plan->served.len) {
        imap_put(&ports, HAPROXY_HTTP_PORT, &port_is_direct);
        imap_put(&ports, HAPROXY_HTTPS_PORT, &port_is_direct);
    }
    for (size_t i = 0; plan->gateways && i < plan->gateways->listeners.len; i++) {
        const gateway_api_listener_t *l = plan->gateways->listeners.at[i];
        if (l->is_open && (l->mode != GATEWAY_API_MODE_HTTP || l->port == HAPROXY_HTTPS_PORT))
            imap_put(&ports, (uint64_t)l->port, &port_is_passed_on);
        else if (l->is_open && !imap_get(&ports, (uint64_t)l->port))
            imap_put(&ports, (uint64_t)l->port, &port_is_direct);
    }
    return ports;
}

static const char *ingress_tls(arena_t *arena, const haproxy_host_t *host) {
    return arena_printf(arena, " ssl crt-list %s/" HAPROXY_CERTIFICATE_LIST " alpn h2,http/1.1",
                        host->folder);
}

static void add_binds(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan,
                      const char *which) {
    static const char *const addresses[][2] = {{"0.0.0.0", ""}, {"::", " v6only"}};
    CLEANUP(imap_done) imap_t ports = haproxy_config_ports(plan);
    uint64_t port;
    void *kind;
    for (size_t i = 0; i < (host->has_ipv6 ? 2 : 1); i++)
        for (size_t at = 0; imap_next(&ports, &at, &port, &kind);) {
            if (kind != which || imap_get(&host->closed_ports, port)) continue;
            bool has_tls = port == HAPROXY_HTTPS_PORT && kind == &port_is_direct;
            text_addf(out, "  bind %s:%d%s%s\n", addresses[i][0], (int)port, addresses[i][1],
                      has_tls ? ingress_tls(out->arena, host) : "");
        }
}

// The line is not ended.
static void add_socket(text_t *out, const haproxy_host_t *host, const char *name) {
    text_addf(out, "  bind unix@%s/" HAPROXY_ROOT "/%s mode 600 %s", host->folder, name,
              host->lacks_account ? arena_printf(out->arena, "uid %d", HAPROXY_OWN_ID)
                                  : "user haproxy");
}

static void add_terminators(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan,
                            gateway_api_mode_t mode) {
    for (size_t i = 0; i < plan->gateways->listeners.len; i++) {
        const gateway_api_listener_t *l = plan->gateways->listeners.at[i];
        if (l->mode != mode || !gateway_api_has_certificates(l)) continue;
        add_socket(out, host, l->id);
        text_addf(out, " name %s accept-proxy ssl crt-list %s/" HAPROXY_HASHED "/%s", l->id,
                  host->folder, listener_certificates(out->arena, host, l).name);
        text_add(out, mode == GATEWAY_API_MODE_HTTPS ? " alpn h2,http/1.1\n" : "\n");
    }
}

static void add_inner_backend(text_t *out, const char *name) {
    text_addf(out, "backend %s\n  mode tcp\n  server own unix@/%s send-proxy-v2\n", name, name);
}

// A frontend needs a socket, also while no listener uses it.
static void add_streams(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan) {
    static const char choice[] = "  tcp-request content reject unless { var(txn.to) -m found }\n"
                                 "  use_backend %[var(txn.to)]\n";
    text_add(out, "frontend ports\n  mode tcp\n");
    add_binds(out, host, plan, &port_is_passed_on);
    add_socket(out, host, "ports");
    text_add(out, "\n");
    add_trusted(out, &host->settings);
    text_add(out, "\n");
    add_address_share(out, plan);
    text_addf(out,
              "  tcp-request inspect-delay 30s\n"
              "  tcp-request content lua.connection\n"
              "  tcp-request content accept if { var(txn.to) -m found }\n"
              "  tcp-request content reject unless { req.ssl_hello_type 1 }\n"
              "  tcp-request content lua.hello\n"
              "%sfrontend terminated\n  mode tcp\n",
              choice);
    add_terminators(out, host, plan, GATEWAY_API_MODE_TERMINATE);
    add_socket(out, host, "terminated");
    text_addf(out,
              "\n  tcp-request content lua.terminated\n"
              "%sbackend closed\n  mode tcp\n  tcp-request content reject\n",
              choice);
    add_inner_backend(out, "plain");
    add_inner_backend(out, "ingress-tls");
    for (size_t i = 0; i < plan->gateways->listeners.len; i++)
        if (gateway_api_has_certificates(plan->gateways->listeners.at[i]))
            add_inner_backend(out, plan->gateways->listeners.at[i]->id);
}

// `req.place` is "ADDRESS:PORT|SOCKET" of the client's connection, also behind the old process.
// One without Gateways sends no place. Its requests count as those to an address of the node.
static void add_gateway_sockets(text_t *out, const haproxy_host_t *host,
                                const ingress_plan_t *plan) {
    add_socket(out, host, "plain");
    text_add(out, " accept-proxy\n");
    add_socket(out, host, "ingress-tls");
    text_addf(out, " accept-proxy%s\n", ingress_tls(out->arena, host));
    add_terminators(out, host, plan, GATEWAY_API_MODE_HTTPS);
    text_add(out, "  http-request set-var-fmt(req.place) %[dst]:%[dst_port]|%[so_name]\n"
                  "  http-request set-var(req.place) str(0.0.0.0:80|) if passed_on\n"
                  "  http-request set-var(req.place) str(0.0.0.0:443|) if passed_on"
                  " !{ req.hdr(x-troupe-port-80) -m found }\n"
                  "  http-request set-var(req.place) req.fhdr(x-troupe-place) if passed_on\n"
                  "  http-request del-header X-Troupe-Place\n"
                  "  http-response lua.response if { var(txn.has_changes) -m found }\n"
                  "  http-response deny if { var(txn.has_changes) -m found }\n");
}

// ---- the frontend of HTTP -----------------------------------------------------------------------

// After a reload the old process still holds idle connections, but its servers are no longer
// updated. So it passes their last requests on to the new process, by the socket "successor".
// Clients of HTTP/2 get a GOAWAY frame instead.
//
// HAProxy 2.6 passes an upgrade to HTTP/2 on. The requests in that tunnel would meet no rule.
//
// A proxy in the pod drops the headers that `Connection` names, also those that were set here.
// HAProxy has read "close" and "keep-alive" by now, so only "upgrade" must stay.
static void add_listeners(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan) {
    text_add(out, "frontend ingress\n");
    add_binds(out, host, plan, &port_is_direct);
    add_socket(out, host, "next.sock id 100");
    text_add(out, "\n");
    add_log(out, host->settings.log);
    text_add(out, "  acl passed_on so_id 100\n");
    if (plan->gateways) add_gateway_sockets(out, host, plan);
    add_forwarded(out, &host->settings, plan->gateways);
    text_add(
        out,
        "  http-request del-header Upgrade if { req.hdr(upgrade) -i -m beg h2 }\n"
        "  acl upgrades req.hdr(connection) -i -m str upgrade\n"
        "  http-request del-header Connection unless upgrades\n"
        "  http-request set-header Connection upgrade if upgrades\n"
        "  http-response set-header Server troupe unless { res.hdr(server) -m found }\n"
        "  http-request set-var(req.route) str(successor) if { stopping } { fc_http_major 1 }\n");
}

static void add_gateway_lookup(text_t *out, const char *condition) {
    text_addf(out,
              "  http-request set-var(req.is_pending) int(1) if !routed%s\n"
              "  http-request lua.request if { var(req.is_pending) -m found }\n"
              "  http-request deny deny_status 500 if { var(req.is_pending) -m found }\n",
              condition);
}

// On the nodes' ports 80 and 443, exact hosts go first, and Ingresses without a host last.
// Otherwise Ingresses go before Gateways. Any other site has no Ingresses, nor has the TLS
// connection of a listener, unless the script finds that it lends its certificate.
static void add_lookups(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan) {
    static const char *const hosts[] = {"var(req.host),concat(|",
                                        "var(req.host),field(2,.,0),concat(!", "str(|),concat("};
    bool has_fences = plan->fences.len > 0;
    text_add(out, plan->has_schemes ? "  http-request set-var(req.at) var(req.scheme),concat(@)\n"
                                    : "  http-request set-var(req.at) str()\n");
    if (has_fences)
        text_addf(out,
                  "  http-request set-var(req.lower) var(req.path),bytes(0,%d),lower,hex\n"
                  "  acl fenced var(req.fence) -m found\n",
                  INGRESS_PATH_MAX_BYTES);
    if (plan->gateways) {
        text_addf(out,
                  "  acl of_gateway var(req.place),field(1,|),map_str(%s/" HAPROXY_TABLE
                  ") -m found\n"
                  "  acl of_gateway var(req.place) -m reg :(?!80[|]|443[|])[0-9]+[|]\n"
                  "  acl of_gateway var(req.place) -m reg [|][0-9a-f]{16}$\n"
                  "  acl is_exact var(req.place),field(1,|),field(-1,:),concat(|,req.host),"
                  "map_str(%s/" HAPROXY_TABLE ") -m found\n",
                  host->folder, host->folder);
        add_gateway_lookup(out, " of_gateway");
        text_add(out, "  http-request deny deny_status 404 if !routed of_gateway"
                      " !{ var(req.is_lent) -m found }\n");
    }
    for (size_t i = 0; i < LENGTH_OF(hosts); i++) {
        if (i == 1 && plan->gateways && plan->gateways->has_unknown_hosts)
            text_add(out, "  http-request deny deny_status 503 if !routed\n");
        if (plan->gateways && i) add_gateway_lookup(out, i == 1 ? " is_exact" : " !is_exact");
        if (has_fences)
            text_addf(out,
                      "  http-request set-var(req.fence_key) %s,req.lower)\n"
                      "  http-request set-var(req.fence) str(~),concat(,req.at),"
                      "concat(,req.fence_key),map_beg(%s/" HAPROXY_ROUTES ") if !routed\n",
                      hosts[i], host->folder);
        text_addf(out,
                  "  http-request set-var(req.route_key) %s,req.key) if !routed\n"
                  "  http-request set-var(req.route) var(req.at),concat(,req.route_key),"
                  "map_beg(%s/" HAPROXY_ROUTES ") if !routed\n",
                  hosts[i], host->folder);
        if (has_fences)
            text_add(out, "  http-request deny if fenced !routed || fenced"
                          " { var(req.route),field(2,+),sub(req.fence) -m int lt 0 }\n");
    }
}

// A request is refused if the backend could read its host or path in another way than the map.
// A plain segment "." is removed first, also for the backend: apt asks for /./Packages.
static void add_routing(text_t *out, const haproxy_host_t *host, const ingress_plan_t *plan) {
    text_addf(out,
              "  http-request set-var(req.host) req.fhdr(host),field(1,:),lower,rtrim(.)\n"
              "  http-request set-path '%%[path,regsub(\"(/[.])+(/|$)\",/,g)]'"
              " if { path -m sub /. }\n"
              "  http-request set-var(req.path) path,url_dec,regsub(//+,/,g),concat(/)\n"
              "  http-request deny deny_status 400 if { var(req.host) -m reg [^[a-z0-9._-] }"
              " || !{ var(req.path) -m found } || { path -m sub %%00 }"
              " || { var(req.path) -m sub /./ /../ }\n"
              "  http-request set-var(txn.host) var(req.host)\n"
              "  http-request set-var(req.key) var(req.path),bytes(0,%d),hex,concat(.)\n"
              "  acl routed var(req.route) -m found\n",
              INGRESS_PATH_MAX_BYTES + 2);
    add_lookups(out, host, plan);
    text_add(out,
             "  http-request deny deny_status 404 if !routed\n"
             "  http-request redirect scheme https code 308 if { var(req.route) -m end +https }"
             " { req.hdr(x-forwarded-proto) -m str http }\n");
    add_shares(out, plan);
    text_add(out,
             "  use_backend %[var(req.route),field(1,+)]\n"
             "backend refused\n"
             "  http-request deny\n"
             "backend successor\n"
             "  option http-server-close\n"
             "  http-request set-header X-Troupe-Port-80 1 if { var(req.scheme) -m str http }\n"
             "  server next unix@/next.sock\n");
    if (!plan->gateways) return text_add(out, "  http-request del-header X-Troupe-Place\n");
    text_add(out, "  http-request set-header X-Troupe-Place %[var(req.place)]\n");
    add_streams(out, host, plan);
}

// `servers` NULL: they are left out.
static void add_backends(text_t *out, const ingress_plan_t *plan,
                         const haproxy_servers_t *servers) {
    size_t next = 0;
    for (size_t i = 0; i < plan->backends.len; i++) {
        const ingress_upstream_t *backend = &plan->backends.at[i];
        text_addf(out, "backend %s\n", backend->name);
        bool is_tcp = backend->protocol == INGRESS_PROTOCOL_TCP;
        if (is_tcp) text_add(out, "  mode tcp\n");
        if (plan->gateways && !is_tcp)
            text_add(out, "  http-request set-timeout server var(req.timeout)"
                          " if { var(req.timeout) -m found }\n");
        if (haproxy_servers_have_affinity(backend))
            text_addf(out, "  balance %s\n  hash-type consistent\n",
                      is_tcp ? "source" : "hdr(x-real-ip)");
        for (; servers && next < servers->len && servers->at[next].backend == backend->name; next++)
            text_addf(out, "  server %s %s\n", servers->at[next].name, servers->at[next].arguments);
    }
}

// Each old process has a copy of everything, and lives as long as any client keeps a connection.
static size_t count_old_processes(const ingress_plan_t *plan, const haproxy_servers_t *servers) {
    enum { OLD_MAX = 8, OLD_MAX_KIB = 512 << 10, BACKEND_KIB = 8, SERVER_KIB = 4, SECRET_KIB = 40 };
    size_t kib =
        1 + plan->routes.len + plan->backends.len * BACKEND_KIB + servers->len * SERVER_KIB;
    for (size_t i = 0; i < servers->len; i++) kib += servers->at[i].tls_cost * SERVER_KIB;
    if (plan->gateways) kib += plan->gateways->rows.len;
    for (size_t i = 0; plan->gateways && i < plan->gateways->listeners.len; i++)
        kib += plan->gateways->listeners.at[i]->secrets_len * SECRET_KIB;
    for (size_t i = 0; i < plan->certificates.len; i++)
        if (!i ||
            !streq(plan->certificates.at[i].secret_key, plan->certificates.at[i - 1].secret_key))
            kib += SECRET_KIB;
    size_t count = OLD_MAX_KIB / kib;
    return count > OLD_MAX ? OLD_MAX : count ? count : 1;
}

static uint64_t hash_more(uint64_t hash, const char *text) {
    return hash_fnv64a_more(hash, text, strlen(text) + 1);
}

void haproxy_config_place_authorities(arena_t *arena, const char *folder, const map_t *refused,
                                      ingress_plan_t *plan) {
    for (size_t i = 0; i < plan->backends.len; i++) {
        ingress_upstream_t *backend = &plan->backends.at[i];
        if (!backend->authority) continue;
        backend->authority_path =
            arena_printf(arena, "%s/" HAPROXY_HASHED "/%s", folder, backend->authority_id);
        if (map_get(refused, backend->authority_id)) backend->port = NULL;
    }
}

haproxy_files_t haproxy_config_render(arena_t *arena, const haproxy_host_t *host,
                                      const ingress_plan_t *plan,
                                      const haproxy_servers_t *servers) {
    haproxy_files_t files = {.routes = render_routes(arena, plan),
                             .certificate_list = render_certificates(arena, host, plan),
                             .old_processes_max = count_old_processes(plan, servers)};
    text_t start = {.arena = arena}, empty = {.arena = arena}, filled = {.arena = arena};
    add_global(&start, host, plan->gateways);
    if (plan->gateways) {
        add_hashed_files(arena, host, plan, &files);
        files.table = haproxy_table_render(arena, plan);
        files.script =
            haproxy_table_script(arena, arena_printf(arena, "%s/" HAPROXY_TABLE, host->folder));
        text_addf(&start, "  lua-load-per-thread %s/" HAPROXY_SCRIPT "\n", host->folder);
    }
    add_defaults(&start, &host->settings);
    add_listeners(&start, host, plan);
    add_routing(&start, host, plan);
    add_backends(&empty, plan, NULL);
    add_backends(&filled, plan, servers);
    uint64_t hash = hash_more(hash_more(HASH_FNV64_START, files.routes), files.certificate_list);
    hash = hash_more(hash_more(hash, text_str(&start)), text_str(&empty));
    if (files.script) hash = hash_more(hash, files.script);
    if (host->bundle) hash = hash_more(hash, host->bundle);
    files.version = arena_printf(arena, "%016llx", (unsigned long long)hash);
    files.config = arena_printf(arena, "global\n  description %s\n%s%s", files.version,
                                text_str(&start), text_str(&filled));
    return files;
}
