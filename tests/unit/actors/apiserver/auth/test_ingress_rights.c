// Which Secrets the key of a worker may read as its proxy.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define SECRET(ns, name, type)                                                                  \
    "{apiVersion: v1, kind: Secret, metadata: {namespace: " ns ", name: " name "}, type: " type \
    ", stringData: {tls.crt: c, tls.key: k}}"
#define TLS "kubernetes.io/tls"
#define INGRESS(name, class, tls)                                                    \
    "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: " name "}, " \
    "spec: {ingressClassName: " class ", tls: [" tls "], rules: [{host: unnamed}]}}"

static api_rig_t *rig_with_secrets(void) {
    static const char *const objects[] = {
        SECRET("default", "site", TLS),
        SECRET("default", "unnamed", TLS),
        SECRET("default", "foreign", TLS),
        SECRET("default", "password", "Opaque"),
        SECRET("kube-system", "site", TLS),
        INGRESS("own", "troupe", "{secretName: site}, {secretName: password}"),
        INGRESS("other", "nginx", "{secretName: foreign}"),
    };
    api_rig_t *rig = rig_new(1);
    for (size_t i = 0; i < LENGTH_OF(objects); i++)
        cr_assert_str_eq(rig_create(rig, objects[i]), "CREATED");
    return rig;
}

static err_t get_as(api_rig_t *rig, const char *actor, const char *ns, const char *name) {
    const char *before = rig->as;
    rig->as = actor;
    rig_get(rig, "v1", "Secret", ns, name);
    rig->as = before;
    return rig->err;
}

Test(ingress_rights, only_tls_secrets_of_own_ingresses_are_readable)
{
    api_rig_t *rig = rig_with_secrets();
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "site"), ERR_OK);
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "unnamed"), ERR_FORBIDDEN);
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "foreign"), ERR_FORBIDDEN);
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "password"), ERR_FORBIDDEN);
    cr_expect_eq(get_as(rig, "ingress/n1", "kube-system", "site"), ERR_FORBIDDEN);
    cr_expect_eq(get_as(rig, "dns/n1", "default", "site"), ERR_FORBIDDEN);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(ingress_rights, a_proxy_cannot_watch_a_secret)
{
    api_rig_t *rig = rig_with_secrets();
    rig_watcher_t *w =
        rig_watch(rig, "n1",
                  &(rig_watch_t){"v1", "Secret", "default", .field_selector = "metadata.name=site",
                                 .is_proxy = true});
    rig_run(rig, 100);
    cr_expect(has_prefix(rig_seen(w), "END"));
    rig_destroy(&rig);
    rig_watcher_free(&w);
    ASSERT_NO_LEAKS();
}

Test(ingress_rights, the_right_ends_with_the_ingress_and_with_the_setting)
{
    api_rig_t *rig = rig_with_secrets();
    rig_delete(rig, "networking.k8s.io/v1", "Ingress", "default", "own");
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "site"), ERR_FORBIDDEN);
    rig_create(rig, INGRESS("own", "troupe", "{secretName: site}"));
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "site"), ERR_OK);
    rig_patch(rig, "v1", "ConfigMap", "kube-system", "troupe-network", "", API__PATCH__TYPE__MERGE,
              "{\"data\":{\"ingress\":\"off\"}}");
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "site"), ERR_FORBIDDEN);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(ingress_rights, a_tls_secret_is_readable_while_it_is_listed_for_a_gateway)
{
    api_rig_t *rig = rig_with_secrets();
    rig_create(rig, "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: kube-system, name: "
                    "troupe-gateway-api}, data: {a: default/unnamed, b: default/password}}");
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "unnamed"), ERR_OK);
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "password"), ERR_FORBIDDEN);
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "foreign"), ERR_FORBIDDEN);
    rig_delete(rig, "v1", "ConfigMap", "kube-system", "troupe-gateway-api");
    cr_expect_eq(get_as(rig, "ingress/n1", "default", "unnamed"), ERR_FORBIDDEN);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
