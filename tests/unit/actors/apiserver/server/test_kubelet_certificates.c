// Which names the API server signs for a kubelet's port.
#include "runtime/crypto/pkcs10.h"
#include "runtime/format/ip.h"
#include "support/leaks.h"
#include "tests/support/api_rig.h"
#include "tests/support/scratch.h"
#include "troupe/keys.pb-c.h"
#include <gnutls/x509.h>

static char pki_dir[SCRATCH_PATH_BYTES];
static api_rig_t *rig;
static pki_pair_t request;

static void add_gateway(const char *name, const char *address, const char *names) {
    cr_assert_str_eq(
        rig_create(rig, arena_printf(&rig->arena,
                                     "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: "
                                     "{name: gateway-%s, namespace: kube-system, labels: "
                                     "{troupe.io/gateway: 'true'}, annotations: {troupe.io/names: "
                                     "'%s'}}, spec: {holderIdentity: '%s:6443'}}",
                                     name, names, address)),
        "CREATED");
}

static void set_up(void) {
    apiserver_args_t args = apiserver_args_default;
    pki_ca_t *ca;
    why_t why;
    scratch_make(pki_dir);
    cr_assert_eq(pki_open_or_create(pki_dir, &ca, &why), ERR_OK, "%s", why.text);
    pki_close(&ca);
    cr_assert_eq(pkcs10_new("kubernetes-admin", &request, &why), ERR_OK, "%s", why.text);
    args.pki_dir = pki_dir;
    rig = rig_new_with(1, &args);
    add_gateway("m1", "10.0.0.1", "m1,API.example,*.lb.example,10.0.0.1,10.0.0.100,fd00:0::1");
    add_gateway("m2", "10.0.0.2", "m2,m1,10.0.0.1,10.0.0.2");
}

static void tear_down(void) {
    rig_destroy(&rig);
    pki_pair_done(&request);
    scratch_remove(pki_dir);
    ASSERT_NO_LEAKS();
}
TestSuite(kubelet_certificates, .init = set_up, .fini = tear_down);

// Replaces the Node. `addresses` are separated by spaces.
static void set_node(const char *name, const char *addresses) {
    text_t node = {.arena = &rig->arena};
    text_addf(&node, "{apiVersion: v1, kind: Node, metadata: {name: '%s'}, status: {addresses: [",
              name);
    char *rest = arena_strdup(&rig->arena, addresses);
    for (const char *one; (one = strsep(&rest, " "));)
        text_addf(&node, "{type: InternalIP, address: '%s'},", one);
    text_add(&node, "{type: Hostname, address: kubernetes}]}}");
    (void)rig_delete(rig, "v1", "Node", "", name);
    cr_assert_str_eq(rig_create(rig, text_str(&node)), "CREATED");
    rig_run(rig, 100);
}

static Keys__KubeletCertificate *ask(const char *from, const char *pem, why_t *why) {
    Keys__SignKubelet sign = KEYS__SIGN_KUBELET__INIT;
    void *answer = NULL;
    sign.request = pem;
    rig->err = sim_ask(rig->sim, from, "apiserver", &sign.base, 1000, &rig->arena,
                       &keys__kubelet_certificate__descriptor, &answer, why);
    return rig->err ? NULL : answer;
}

static gnutls_x509_crt_t import(const char *pem) {
    gnutls_datum_t data = {(unsigned char *)pem, (unsigned)strlen(pem)};
    gnutls_x509_crt_t cert;
    cr_assert_eq(gnutls_x509_crt_init(&cert), 0);
    cr_assert_eq(gnutls_x509_crt_import(cert, &data, GNUTLS_X509_FMT_PEM), 0);
    return cert;
}

// Returns the names in the node's certificate, or why it gets none.
static const char *names_of_node(const char *name) {
    why_t why;
    const Keys__KubeletCertificate *answer =
        ask(arena_printf(&rig->arena, "kubelet/%s", name), request.cert, &why);
    if (!answer) return arena_strdup(&rig->arena, why.text);
    gnutls_x509_crt_t cert = import(answer->chain);
    text_t all = {.arena = &rig->arena};
    for (unsigned i = 0;; i++) {
        char one[256];
        size_t len = sizeof one;
        int type = gnutls_x509_crt_get_subject_alt_name(cert, i, one, &len, NULL);
        if (type < 0) break;
        ip_t ip = {.family = len == 4 ? IP_V4 : IP_V6};
        if (type == GNUTLS_SAN_IPADDRESS) memcpy(ip.at, one, len);
        text_addf(&all, "%s%s", i ? " " : "",
                  type == GNUTLS_SAN_IPADDRESS ? ip_print(&rig->arena, ip) : one);
    }
    gnutls_x509_crt_deinit(cert);
    return text_str(&all);
}

Test(kubelet_certificates, have_only_names_that_lead_to_no_other_machine)
{
    static const struct {
        const char *node, *addresses, *names;
    } rows[] = {
        {"w1", "10.0.0.11 fd00::11", "w1 10.0.0.11 fd00::11"},
        {"w2", "10.0.0.12 10.0.0.11 fd00:0:0::11", "w2 10.0.0.12"},
        {"w2", "10.0.0.1 10.0.0.100 fd00::1 10.0.0.2", "w2"},
        {"w2", "10.96.0.1 127.0.0.1 ::ffff:10.0.0.1 ::1", "w2"},
        {"w2", "10.0.1.1 10.0.1.2 10.0.1.3 10.0.1.4 10.0.0.1",
         "w2 10.0.1.1 10.0.1.2 10.0.1.3 10.0.1.4"},
        {"api.example", "10.0.0.13", "10.0.0.13"},
        {"a.lb.example", "10.0.0.14", "10.0.0.14"},
        {"kubernetes.default", "10.0.0.15", "10.0.0.15"},
        {"hook.shop.svc", "10.0.0.16", "10.0.0.16"},
        {"10.0.0.1", "10.0.0.17", "10.0.0.17"},
        {"m1", "10.0.0.1 10.0.0.100 10.0.0.2", "m1 10.0.0.1"},
        {"localhost", "10.0.0.2",
         "no name of the node is its own: localhost belongs to the API; 10.0.0.2 belongs to the "
         "API"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        set_node(rows[i].node, rows[i].addresses);
        const char *names = names_of_node(rows[i].node);
        cr_expect_str_eq(names, rows[i].names, "row %zu: %s", i, names);
    }
}

Test(kubelet_certificates, name_the_sender_and_are_not_for_clients)
{
    why_t why;
    char text[256];
    size_t len = sizeof text;
    set_node("w1", "10.0.0.11");
    gnutls_x509_crt_t cert = import(ask("kubelet/w1", request.cert, &why)->chain);
    cr_assert_eq(gnutls_x509_crt_get_dn(cert, text, &len), 0);
    cr_expect_str_eq(text, "O=system:nodes,CN=system:node:w1");
    len = sizeof text;
    cr_assert_eq(gnutls_x509_crt_get_key_purpose_oid(cert, 0, text, &len, NULL), 0);
    cr_expect_str_eq(text, GNUTLS_KP_TLS_WWW_SERVER);
    cr_expect_lt(gnutls_x509_crt_get_key_purpose_oid(cert, 1, text, &len, NULL), 0);
    cr_expect_eq(gnutls_x509_crt_get_ca_status(cert, NULL), 0);
    gnutls_x509_crt_deinit(cert);
}

Test(kubelet_certificates, are_refused_to_others_and_for_wrong_requests)
{
    why_t why;
    set_node("w1", "10.0.0.11");
    cr_expect(!ask("proxy/w1", request.cert, &why) && rig->err == ERR_FORBIDDEN);
    cr_expect(!ask("kubelet/w9", request.cert, &why) && rig->err == ERR_NOT_FOUND);
    cr_expect(!ask("kubelet/w1", "no request", &why) && rig->err == ERR_INVALID);
    cr_expect(!ask("kubelet/w1", arena_printf(&rig->arena, "%3000s", request.cert), &why) &&
              rig->err == ERR_TOO_LARGE);
}

Test(kubelet_certificates, the_state_changes_with_the_addresses)
{
    why_t why;
    set_node("w1", "10.0.0.11");
    uint64_t state = ask("kubelet/w1", request.cert, &why)->state;
    cr_expect_eq(ask("kubelet/w1", "", &why)->state, state);
    cr_expect_str_eq(ask("kubelet/w1", "", &why)->chain, "");
    set_node("w1", "10.0.0.12");
    cr_expect_neq(ask("kubelet/w1", "", &why)->state, state);
}
