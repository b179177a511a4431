// From Ingresses to routes, certificates and warnings.
#include "actors/shared/routing/ingress_plan.h"
#include "actors/shared/routing/ingress_shares.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/suspect.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define INGRESS(name, second, annotations, spec)                                                  \
    "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: d, name: " name \
    ", creationTimestamp: '2026-01-01T00:00:0" #second "Z', annotations: {" annotations           \
    "}}, spec: {" spec "}}\n"
#define CLASS(name, annotations, controller)                                             \
    "---\n{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: " name \
    ", annotations: {" annotations "}}, spec: {controller: " controller "}}\n"
#define TO(port)             "{service: {name: web, port: {" port "}}}"
#define WEB                  TO("number: 80")
#define PATH(type, path, to) "{pathType: " type ", path: " path ", backend: " to "},"
#define RULE(host, paths)    "{host: '" host "', http: {paths: [" paths "]}},"
#define ROOT_OF(host)        "rules: [" RULE(host, PATH("Prefix", "/", WEB)) "]"

static const Core__Service *find_service(void *arena, const char *key) {
    if (streq(key, "d/alias"))
        return build(arena, &core__service__descriptor, "spec.type=ExternalName");
    if (streq(key, "d/guarded"))
        return build(arena, &core__service__descriptor,
                     "spec.ports[0].port=80;"
                     "metadata.annotations[traefik.ingress.kubernetes.io/service.middlewares]=x");
    if (streq(key, "d/kong"))
        return build(arena, &core__service__descriptor,
                     "spec.ports[0].port=80; metadata.annotations[konghq.com/plugins]=login");
    if (!streq(key, "d/web")) return NULL;
    return build(arena, &core__service__descriptor,
                 "spec.ports[0].port=80; spec.ports[1].port=81; spec.ports[1].name=admin;"
                 "spec.ports[2].port=53; spec.ports[2].protocol=UDP");
}

static const char *secret_problem(void *arg, const char *key) {
    return streq(key, "d/broken") ? "broken" : NULL;
}

static const char *print(arena_t *arena, const ingress_plan_t *plan) {
    static const char *const matches[] = {"exact", "prefix", "default"};
    text_t out = {.arena = arena};
    for (const ingress_route_t *r = plan->routes.at; r && r < plan->routes.at + plan->routes.len;
         r++)
        text_addf(&out, "%s %s%s%s%s %s%s\n", matches[r->match], or_empty(r->scheme),
                  r->scheme ? "://" : "", r->host, r->path, r->backend ? r->backend : "refused",
                  r->redirects ? " https" : "");
    for (size_t i = 0; i < plan->fences.len; i++)
        text_addf(&out, "fence %s%s\n", plan->fences.at[i].host, plan->fences.at[i].start);
    for (size_t i = 0; i < plan->certificates.len; i++)
        text_addf(&out, "tls %s %s\n", plan->certificates.at[i].host,
                  plan->certificates.at[i].secret_key);
    for (size_t i = 0; i < plan->warnings.len; i++)
        text_addf(&out, "%s %s\n", plan->warnings.at[i].ingress->metadata->name,
                  plan->warnings.at[i].reason);
    return text_str(&out);
}

static const char *plan_of(arena_t *arena, const char *yaml) {
    manifests_t all;
    why_t why;
    cr_assert_eq(manifests_read(arena, &scheme_compiled, "test", yaml, strlen(yaml), true, &all,
                                &why),
                 ERR_OK, "%s", why.text);
    const Networking__Ingress **ingresses =
        ARENA_ARRAY(arena, const Networking__Ingress *, all.len);
    const Networking__IngressClass **classes =
        ARENA_ARRAY(arena, const Networking__IngressClass *, all.len);
    ingress_view_t view = {ingresses, 0, {classes}, find_service, secret_problem, arena};
    for (size_t i = 0; i < all.len; i++)
        if (all.at[i].kind == &ingress_kind)
            ingresses[view.ingresses_len++] = (const void *)all.at[i].obj;
        else
            classes[view.classes.len++] = (const void *)all.at[i].obj;
    ingress_plan_t plan CLEANUP(ingress_plan_done) = ingress_plan(arena, &view);
    return print(arena, &plan);
}

static void expect(const char *yaml, const char *wanted) {
    arena_t arena = {0};
    cr_expect_str_eq(plan_of(&arena, yaml), wanted);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define OF_EACH_CLASS                                                     \
    INGRESS("a", 1, "", ROOT_OF("none"))                                  \
    INGRESS("b", 2, "", "ingressClassName: troupe, " ROOT_OF("troupe"))   \
    INGRESS("c", 3, "", "ingressClassName: traefik, " ROOT_OF("traefik")) \
    INGRESS("d", 4, "kubernetes.io/ingress.class: nginx", ROOT_OF("nginx"))

Test(ingress_plan, without_another_controller_no_class_is_needed)
{
    expect(OF_EACH_CLASS,
           "prefix none d_web_80\nprefix troupe d_web_80\nprefix traefik d_web_80\n");
}

Test(ingress_plan, another_controller_is_not_disturbed)
{
    expect(OF_EACH_CLASS CLASS("nginx", "ingressclass.kubernetes.io/is-default-class: 'true'",
                               "k8s.io/nginx"),
           "prefix troupe d_web_80\nprefix traefik d_web_80\n");
    expect(OF_EACH_CLASS CLASS("troupe", "", "k8s.io/nginx"),
           "prefix none d_web_80\nprefix traefik d_web_80\n");
    expect(OF_EACH_CLASS CLASS("traefik", "", "traefik.io/x")
               CLASS("nginx", "ingressclass.kubernetes.io/is-default-class: 'true'",
                     INGRESS_CONTROLLER),
           "prefix none d_web_80\nprefix troupe d_web_80\nprefix nginx d_web_80\n");
}

Test(ingress_plan, paths_are_normalized)
{
    expect(INGRESS("a", 1, "",
                   "rules: [" RULE(
                       "h", PATH("Prefix", "/a/", WEB) PATH("Exact", "/a/", TO("name: admin"))
                                PATH("ImplementationSpecific", "'/b//%63'", WEB)
                                    PATH("ImplementationSpecific", "'/d(.*)'", WEB)) "]"),
           "prefix h/a d_web_80\nexact h/a/ d_web_admin\nprefix h/b/c d_web_80\nprefix h/d(.*) "
           "d_web_80\n"
           "a InvalidRule\n");
}

Test(ingress_plan, the_older_ingress_wins_a_conflict)
{
    expect(INGRESS("a", 2, "",
                   "tls: [{secretName: two}], rules: [" RULE("h", PATH("Prefix", "/x/", WEB)
                                                                      PATH("Exact", "/x", WEB)) "]")
               INGRESS("b", 1, "",
                       "tls: [{secretName: one}], rules: [" RULE("h", PATH("Prefix", "/x",
                                                                           TO("number: 81"))) "]")
                   INGRESS("same", 3, "",
                           "tls: [{secretName: one}], rules: [" RULE("h",
                                                                     PATH("Exact", "/x", WEB)) "]"),
           "prefix h/x d_web_81\nexact h/x d_web_80\ntls h d/one\na Conflict\na Conflict\n");
}

Test(ingress_plan, a_broken_secret_does_not_take_the_host)
{
    expect(
        INGRESS("a", 1, "", "tls: [{hosts: [h], secretName: broken}], " ROOT_OF("a"))
            INGRESS("b", 2, "",
                    "tls: [{hosts: [h], secretName: good}, {secretName: last}], " ROOT_OF("")),
        "prefix a d_web_80\nprefix  d_web_80\ntls h d/good\ntls  d/last\na InvalidCertificate\n");
}

Test(ingress_plan, a_default_backend_serves_its_hosts_and_unclaimed_ones)
{
#define WITH_HOST INGRESS("a", 1, "", "defaultBackend: " WEB ", rules: [{host: h}]")
    expect(WITH_HOST, "default h d_web_80\ndefault  d_web_80\n");
    expect(WITH_HOST INGRESS("b", 2, "", "defaultBackend: " TO("number: 81")),
           "default h d_web_80\ndefault  d_web_81\n");
}

Test(ingress_plan, wrong_backends_give_warnings)
{
    expect(INGRESS("a", 1, "",
                   "rules: [" RULE(
                       "h", PATH("Exact", "/udp", TO("number: 53"))
                                PATH("Exact", "/gone", "{service: {name: gone, port: {number: 1}}}")
                                    PATH("Exact", "/alias",
                                         "{service: {name: alias, port: {number: 1}}}")
                                        PATH("Exact", "/bucket",
                                             "{resource: {kind: Bucket, name: b}}")) "]"),
           "exact h/udp d_web_53\nexact h/gone d_gone_1\nexact h/alias d_alias_1\nexact h/bucket "
           "refused\n"
           "a InvalidBackend\na InvalidBackend\na InvalidBackend\na InvalidBackend\n");
}

Test(ingress_plan, names_that_could_be_syntax_are_left_out)
{
    expect(INGRESS("a", 1, "",
                   "tls: [{hosts: ['a [verify none]'], secretName: good}], rules: [" RULE(
                       "a b", PATH("Prefix", "/", WEB))
                       RULE("h", PATH("Exact", "/1",
                                      "{service: {name: \"web\\n  bind :1\", port: {number: 80}}}")
                                     PATH("Exact", "/2", TO("name: 'a;b'"))) "]"),
           "exact h/1 refused\nexact h/2 refused\na InvalidRule\na InvalidBackend\n");
}

Test(ingress_plan, annotations_never_lose_protection)
{
    static const char *const rows[][2] = {
        {"troupe.io/ssl-redirect: 'true'", "d_web_80 https\n"},
        {"nginx.ingress.kubernetes.io/ssl-redirect: 'false'", "d_web_80\n"},
        {"traefik.ingress.kubernetes.io/router.entrypoints: websecure", "d_web_80 https\n"},
        {"traefik.ingress.kubernetes.io/router.entrypoints: 'web,websecure'", "d_web_80\n"},
        {"cert-manager.io/cluster-issuer: auth", "d_web_80\n"},
        {"nginx.ingress.kubernetes.io/rewrite-target: /", "d_web_80\na IgnoredAnnotation\n"},
        {"traefik.ingress.kubernetes.io/router.entrypoints: internal",
         "refused\nfence h/\na UnsupportedProtection\n"},
        {"traefik.ingress.kubernetes.io/router.middlewares: x",
         "refused\nfence h/\na UnsupportedProtection\n"},
        {"nginx.ingress.kubernetes.io/auth-url: x", "refused\nfence h/\na UnsupportedProtection\n"},
        {"nginx.ingress.kubernetes.io/whitelist-source-range: '0.0.0.0/0,::/0'", "d_web_80\n"},
        {"nginx.ingress.kubernetes.io/whitelist-source-range: '10.0.0.0/8,::/0'",
         "refused\nfence h/\na UnsupportedProtection\n"},
        {"nginx.ingress.kubernetes.io/denylist-source-range: '0.0.0.0/0,::/0'",
         "refused\nfence h/\na UnsupportedProtection\n"},
        {"nginx.ingress.kubernetes.io/ssl-passthrough: 'false'", "d_web_80\na IgnoredAnnotation\n"},
        {"nginx.ingress.kubernetes.io/ssl-passthrough: 'true'",
         "refused\nfence h/\na UnsupportedProtection\n"},
        {"troupe.io/ssl-redirekt: 'true'", "d_web_80\na IgnoredAnnotation\n"},
        {"nginx.ingress.kubernetes.io/backend-protocol: GRPC", "d_web_80_h2c\n"},
        {"nginx.ingress.kubernetes.io/backend-protocol: FCGI", "d_web_80\na IgnoredAnnotation\n"},
        {"traefik.ingress.kubernetes.io/router.middlewares: ''", "d_web_80\n"},
        {"traefik.ingress.kubernetes.io/router.entrypoints: ''", "d_web_80\n"},
        {"traefik.ingress.kubernetes.io/router.tls.certresolver: x",
         "d_web_80 https\na IgnoredAnnotation\n"},
        {"haproxy.org/allow-list: x", "refused\nfence h/\na UnsupportedProtection\n"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        expect(arena_printf(&arena, INGRESS("a", 1, "%s", ROOT_OF("h")), rows[i][0]),
               arena_printf(&arena, "prefix h %s", rows[i][1]));
    arena_done(&arena);
}

Test(ingress_plan, a_canary_and_a_protected_service_get_no_requests)
{
    expect(INGRESS("a", 1, "nginx.ingress.kubernetes.io/canary: 'true'",
                   "defaultBackend: " WEB ", " ROOT_OF("h"))
               INGRESS("b", 2, "", "rules: [" RULE("h", PATH("Prefix", "/", TO("number: 81"))) "]"),
           "prefix h d_web_81\na NotServed\n");
    expect(INGRESS("a", 1, "", "defaultBackend: {service: {name: guarded, port: {number: 80}}}"),
           "default  refused\na UnsupportedProtection\n");
    expect(INGRESS("a", 1, "", "defaultBackend: {service: {name: kong, port: {number: 80}}}"),
           "default  refused\na UnsupportedProtection\n");
}

#define ENTRY(name) "traefik.ingress.kubernetes.io/router.entrypoints: " name
#define MIDDLEWARE  ", traefik.ingress.kubernetes.io/router.middlewares: x"

Test(ingress_plan, a_protection_holds_for_its_entry_points)
{
    expect(INGRESS("a", 1, ENTRY("web"), ROOT_OF("h"))
               INGRESS("b", 2, ENTRY("websecure") MIDDLEWARE, ROOT_OF("h")),
           "prefix http://h d_web_80\nprefix https://h refused https\nfence h/\nfence h/\n"
           "b UnsupportedProtection\n");
    expect(INGRESS("a", 2, ENTRY("web") MIDDLEWARE, ROOT_OF("h"))
               INGRESS("b", 1, ENTRY("websecure"), ROOT_OF("h")),
           "prefix http://h d_web_80 https\nprefix https://h d_web_80 https\nfence h/\n"
           "a UnsupportedProtection\n");
}

Test(ingress_plan, an_ingress_for_tls_is_the_twin_of_one_for_port_80)
{
#define TLS_ONLY "traefik.ingress.kubernetes.io/router.tls: 'true'"
    expect(INGRESS("a", 1, ENTRY("web") MIDDLEWARE, ROOT_OF("h"))
               INGRESS("b", 2, TLS_ONLY, ROOT_OF("h")),
           "prefix http://h d_web_80 https\nprefix https://h d_web_80 https\nfence h/\n"
           "a UnsupportedProtection\n");
    expect(INGRESS("a", 1, TLS_ONLY, ROOT_OF("h")) INGRESS("b", 2, ENTRY("web"), ROOT_OF("h")),
           "prefix http://h d_web_80\nprefix https://h d_web_80 https\n");
}

#define PASSWORD "nginx.ingress.kubernetes.io/auth-type: basic"

Test(ingress_plan, a_protected_path_is_refused_as_widely_as_it_might_match)
{
    static const char *const rows[][2] = {
        {"/admin(/|$)(.*)", "/admin"},
        {"/admin.php", "/admin.php"},
        {"/a//%62/", "/a/b/"},
        {"/admins?", "/admin"},
        {"/a/*", "/a"},
        {"/a.*", "/a"},
        {"/a+b", "/a"},
        {"/a/{id}", "/a"},
        {"/a\\.b", "/a"},
        {"/a[0-9]", "/a"},
        {"/a|/b", "/"},
        {"/a(b)|/c", "/"},
        {"/a\\(|/b", "/"},
        {"/a[(]|/b", "/"},
        {"/~/a", "/"},
        {"/*", "/"},
        {"", "/"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *plan =
            plan_of(&arena, arena_printf(&arena,
                                         INGRESS("a", 1, PASSWORD,
                                                 "rules: [" RULE("h", PATH("ImplementationSpecific",
                                                                           "'%s'", WEB)) "]"),
                                         rows[i][0]));
        cr_expect(strstr(plan, arena_printf(&arena, "\nfence h%s\n", rows[i][1])), "%s", plan);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define PREFIX(path) PATH("Prefix", path, WEB)
#define OF_ANOTHER_NAMESPACE(paths)                                                          \
    "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: e, name: " \
    "other}, spec: {rules: [" RULE("h", paths) "]}}\n"

Test(ingress_plan, a_protected_pattern_wins_over_shorter_paths_of_its_namespace)
{
    expect(INGRESS("public", 1, "",
                   "rules: [" RULE("h", PREFIX("/") PREFIX("/API/v1") PREFIX("/api/v1/documents")
                                            PREFIX("/app")) RULE("i", PREFIX("/api/v1")) "]")
               INGRESS("admin", 2, PASSWORD,
                       "rules: [" RULE("h", PREFIX("'/api/.*/admin'") PREFIX("/api/v")) "]")
                   OF_ANOTHER_NAMESPACE(PREFIX("/api/v2")),
           "prefix h/api/v2 e_web_80\nprefix h d_web_80\nprefix h/API/v1 refused\n"
           "prefix h/api/v1/documents d_web_80\nprefix h/app d_web_80\nprefix i/api/v1 d_web_80\n"
           "prefix h/api/.*/admin refused\nprefix h/api/v refused\nfence h/api/\nfence h/api/v\n"
           "other InvalidBackend\nadmin UnsupportedProtection\npublic Conflict\n");
}

Test(ingress_plan, a_protection_with_a_higher_priority_wins)
{
#define PRIORITY(number) "traefik.ingress.kubernetes.io/router.priority: '" #number "'"
#define PUBLIC(name, annotations, path) \
    INGRESS(name, 1, annotations, "rules: [" RULE("h", PREFIX(path)) "]")
    static const char *const rows[][2] = {
        {PUBLIC("a", "", "/") INGRESS("b", 2, PRIORITY(100) MIDDLEWARE, ROOT_OF("h")),
         "prefix h refused\n"},
        {PUBLIC("a", "", "/app") INGRESS("b", 2, PRIORITY(100) MIDDLEWARE, ROOT_OF("h")),
         "prefix h/app refused\n"},
        {PUBLIC("a", PRIORITY(1), "/app") INGRESS("b", 2, PASSWORD, ROOT_OF("h")),
         "prefix h/app refused\n"},
        {PUBLIC("a", "", "/app") INGRESS("b", 2, PRIORITY(10) MIDDLEWARE, ROOT_OF("h")),
         "prefix h/app d_web_80\n"},
        {PUBLIC("a", PRIORITY(200), "/app") INGRESS("b", 2, PRIORITY(100) MIDDLEWARE, ROOT_OF("h")),
         "prefix h/app d_web_80\n"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect(has_prefix(plan_of(&arena, rows[i][0]), rows[i][1]), "%zu", i);
}

Test(ingress_plan, the_path_of_a_protected_service_gets_a_fence)
{
    expect(INGRESS("a", 1, "",
                   "rules: [" RULE("h", PREFIX("/") PATH(
                                            "Prefix", "/admin",
                                            "{service: {name: guarded, port: {number: 80}}}")) "]"),
           "prefix h d_web_80\nprefix h/admin refused\nfence h/admin\na UnsupportedProtection\n");
}

Test(ingress_plan, a_public_prefix_does_not_take_the_place_of_a_protected_folder)
{
    expect(INGRESS("public", 1, "",
                   "rules: [" RULE("h", PREFIX("/app") PATH("Exact", "/app", WEB)) "]")
               INGRESS("admin", 2, PASSWORD, "rules: [" RULE("h", PREFIX("/app/")) "]"),
           "prefix h/app refused\nexact h/app d_web_80\nfence h/app/\n"
           "admin UnsupportedProtection\nadmin Conflict\npublic Conflict\n");
}

Test(ingress_plan, an_exact_path_is_a_prefix_on_a_host_with_patterns)
{
    expect(INGRESS("admin", 1, PASSWORD,
                   "rules: [" RULE("h", PATH("Exact", "/a", WEB))
                       RULE("i", PATH("Exact", "/a", WEB)) "]")
               INGRESS("public", 2, "nginx.ingress.kubernetes.io/use-regex: 'true'", ROOT_OF("h")),
           "exact h/a refused\nexact i/a refused\nprefix h d_web_80\nfence h/a\n"
           "admin UnsupportedProtection\npublic IgnoredAnnotation\n");
}

Test(ingress_plan, client_certificates_protect_the_whole_host)
{
    expect(INGRESS("public", 1, "", "rules: [" RULE("h", PREFIX("/public")) "]")
               INGRESS("admin", 2, "nginx.ingress.kubernetes.io/auth-tls-secret: ca",
                       "rules: [" RULE("h", PATH("Exact", "/a", WEB)) "]"),
           "prefix h/public refused\nexact h/a refused\nfence h/\nadmin UnsupportedProtection\n"
           "public Conflict\n");
}

Test(ingress_plan, a_protected_path_beyond_the_limits_is_refused)
{
    arena_t arena = {0};
    text_t paths = {.arena = &arena};
    text_addf(&paths, PATH("Exact", "/%0*d", WEB), INGRESS_PATH_MAX_BYTES, 0);
    for (int i = 0; i <= INGRESS_CLAIMS_MAX; i++) text_addf(&paths, PATH("Exact", "/%d", WEB), i);
    const char *plan =
        plan_of(&arena,
                arena_printf(&arena, INGRESS("a", 1, PASSWORD, "rules: [" RULE("h", "%s") "]"),
                             paths.at));
    cr_expect(strstr(plan, arena_printf(&arena, "h/1999 refused\nfence h/%0*d\nfence h/2000\n",
                                        INGRESS_PATH_MAX_BYTES - 1, 0)));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(ingress_plan, a_huge_ingress_is_cut_and_harms_no_other)
{
    arena_t arena = {0};
    text_t paths = {.arena = &arena};
    for (int i = 0; i <= INGRESS_CLAIMS_MAX; i++) text_addf(&paths, PATH("Exact", "/%d", WEB), i);
    text_addf(&paths, PATH("Exact", "/%0*d", WEB), INGRESS_PATH_MAX_BYTES, 0);
    const char *plan =
        plan_of(&arena, arena_printf(&arena,
                                     INGRESS("a", 1, "", "rules: [" RULE("h", "%s") "]")
                                         INGRESS("b", 2, "", ROOT_OF("b")),
                                     paths.at));
    cr_expect(strstr(plan, "exact h/1999 d_web_80\nprefix b d_web_80\nfence h/"));
    cr_expect(strstr(plan, "fence h/2000\n"), "a path that is left out stays closed");
    cr_expect(has_suffix(plan, "\na TooLarge\na InvalidRule\n"));
    arena_done(&arena);
}

// Each Ingress has 1,100 paths of about 1,000 bytes, so four exceed the limit.
static const char *plan_beside_large(arena_t *arena, int count, const char *newest,
                                     const char *its_service) {
    text_t yaml = {.arena = arena};
    for (int n = 0; n < count; n++) {
        text_addf(&yaml,
                  "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: d, "
                  "name: large%d, annotations: {%s}}, spec: {rules: [",
                  n, n == count - 1 ? newest : "");
        for (int i = 0; i < 1100; i++)
            text_addf(&yaml,
                      RULE("h%d",
                           PATH("Exact", "/%0990d", "{service: {name: %s, port: {number: 80}}}")),
                      n, i, n == count - 1 ? its_service : "web");
        text_add(&yaml, "]}}\n");
    }
    text_add(&yaml, "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: "
                    "e, name: beside}, spec: {rules: [{host: h5}]}}\n");
    text_add(&yaml, "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: "
                    "e, name: quiet, creationTimestamp: '2026-01-01T00:00:00Z'}, spec: {" ROOT_OF(
                        "quiet") "}}\n");
    return plan_of(arena, yaml.at);
}

static bool is_large_routed(const char *plan, int number, const char *backend) {
    CLEANUP(free_charp) char *line = str_printf("exact h%d/%0990d %s\n", number, 0, backend);
    return strstr(plan, line);
}

Test(ingress_plan, the_namespace_beyond_its_share_loses_its_newest_ingresses)
{
    arena_t arena = {0};
    const char *plan = plan_beside_large(&arena, 4, "", "web");
    cr_expect(is_large_routed(plan, 2, "d_web_80") && strstr(plan, "prefix h3 refused\n"));
    cr_expect(
        has_suffix(plan, "prefix quiet e_web_80\nlarge3 ShareExceeded\nquiet InvalidBackend\n"));
    plan = plan_beside_large(&arena, 7, "", "web");
    cr_expect(is_large_routed(plan, 2, "d_web_80") && is_large_routed(plan, 5, "refused"));
    cr_expect_null(strstr(plan, "prefix h5"), "on a shared host it closes only its own paths");
    cr_expect_null(strstr(plan, " h6"), "the refusals have a limit, too");
    plan = plan_beside_large(&arena, 7, "nginx.ingress.kubernetes.io/auth-type: basic", "web");
    cr_expect(strstr(plan, "prefix h0 refused\n") && strstr(plan, "prefix quiet e_web_80"),
              "without its protected paths, a namespace is closed");
    cr_expect(strstr(plan_beside_large(&arena, 7, "", "guarded"), "prefix h0 refused\n"),
              "a Service's annotation protects, too");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static size_t secret_bytes(void *arg, const char *key) { return 64 << 10; }

Test(ingress_plan, the_namespace_beyond_its_share_loses_certificates)
{
    arena_t arena = {0};
    text_t tls = {.arena = &arena};
    for (int i = 0; i < 1024; i++) text_addf(&tls, "{hosts: [h%d], secretName: s%d},", i, i);
    const Networking__Ingress *both[2];
    for (size_t i = 0; i < 2; i++)
        both[i] = (const void *)valid_object(
            &arena, arena_printf(&arena,
                                 "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: "
                                 "{namespace: n%zu, name: i%zu}, spec: {tls: [%s]}}",
                                 i, i, i ? "{hosts: [quiet], secretName: s}" : tls.at));
    ingress_view_t view = {both, 2, {0}, find_service, secret_problem, &arena, secret_bytes};
    ingress_plan_t plan CLEANUP(ingress_plan_done) = ingress_plan(&arena, &view);
    cr_expect(
        has_suffix(print(&arena, &plan), "tls h1022 n0/s1022\ntls quiet n1/s\ni0 ShareExceeded\n"));
    arena_done(&arena);
}

Test(ingress_plan, an_ingress_that_no_node_could_serve_is_refused)
{
    arena_t arena = {0};
    text_t rules = {.arena = &arena}, tls = {.arena = &arena};
    for (int i = 0; i < 250; i++) text_addf(&rules, "%s{\"host\":\"h%d\"}", i ? "," : "", i);
    for (int i = 0; i < 199; i++) text_add(&tls, i ? ",{}" : "{}");
    const valid_row_t rows[] = {
        {arena_printf(&arena, "{\"spec\":{\"rules\":[%s],\"tls\":[%s]}}", rules.at, tls.at), ""},
        {arena_printf(&arena, "{\"spec\":{\"rules\":[%s],\"tls\":[{},%s]}}", rules.at, tls.at),
         "spec: Forbidden: it has 50250 paths and hosts, and a node has room for 50000"}};
    valid_check_create("{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: d, "
                       "name: a}, spec: {rules: [{}]}}",
                       rows, LENGTH_OF(rows));
    arena_done(&arena);
}

Test(ingress_plan, an_ingress_that_is_set_aside_closes_its_hosts)
{
    suspect_load_list("ingress u 0 Ingress d a");
    expect(INGRESS("a, uid: u", 1, "", "rules: [" RULE("h", PATH("Prefix", "/admin", WEB)) "]")
               INGRESS("b", 2, "", ROOT_OF("h")) INGRESS("c", 3, "", ROOT_OF("other")),
           "prefix h refused\nprefix other d_web_80\nfence h/\nb Conflict\n");
    suspect_load_list(NULL);
}

Test(ingress_plan, an_ingress_that_is_set_aside_gives_nothing_to_another_namespace)
{
#define WITH_TLS "tls: [{secretName: s}], " ROOT_OF("h")
    suspect_load_list("ingress u 0 Ingress d a");
    expect(INGRESS("a, uid: u", 1, "",
                   WITH_TLS) "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: "
                             "{namespace: e, name: "
                             "b, creationTimestamp: '2026-01-01T00:00:02Z'}, spec: {" WITH_TLS "}}",
           "prefix h refused\nfence h/\nb InvalidBackend\nb Conflict\n");
    suspect_load_list(NULL);
}

// The two names have the same FNV-1a hash.
Test(ingress_shares, chosen_names_count_as_two_backends)
{
    arena_t arena = {0};
    const Networking__Ingress *ingress = build(
        &arena, &networking__ingress__descriptor,
        "metadata.name=a; spec.defaultBackend.service.name=ee02b2b2xjiz5k1m10w0q;"
        "spec.defaultBackend.service.port.number=80;"
        "spec.rules[0].ingressRuleValue.http.paths[0].backend.service.name=ef34lvor52k8hln17qwot;"
        "spec.rules[0].ingressRuleValue.http.paths[0].backend.service.port.number=80");
    cr_expect_eq(ingress_costs_of(ingress).costs[INGRESS_COST_BACKENDS], 2);
    arena_done(&arena);
}
