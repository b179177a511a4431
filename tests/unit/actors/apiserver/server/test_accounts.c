// The key of service accounts comes from the first start of the gateway, beside the API server.
#include "actors/apiserver/auth/tokens.h"
#include "runtime/crypto/pki.h"
#include "support/api_rig.h"
#include "support/leaks.h"
#include <unistd.h>

#define POD(name)                                        \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name \
    "}, spec: {containers: [{name: c, image: i}]}}"

static char dir[] = "/tmp/troupe-accounts-XXXXXX";
static void set_up(void) { cr_assert_not_null(mkdtemp(dir)); }
static void tear_down(void) {
    static const char *const files[] = {"ca.crt", "ca.key", "sa.key"};
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        char *path = str_printf("%s/%s", dir, files[i]);
        unlink(path);
        free(path);
    }
    rmdir(dir);
}

Test(accounts, the_first_pod_behind_the_key_has_a_token, .init = set_up, .fini = tear_down)
{
    apiserver_args_t args = apiserver_args_default;
    args.pki_dir = dir;
    api_rig_t *rig = rig_new_with(1, &args);
    cr_assert_str_eq(rig_create(rig, POD("before")), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.volumes"), "");
    pki_ca_t *ca;
    why_t why;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    pki_close(&ca);
    cr_assert_str_eq(rig_create(rig, POD("behind")), "CREATED");
    cr_expect_str_eq(
        rig_field(rig, "spec.volumes[0].projected.sources[0].serviceAccountToken.path"), "token");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static api_rig_t *rig_with_key(void) {
    pki_ca_t *ca;
    why_t why;
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    pki_close(&ca);
    apiserver_args_t args = apiserver_args_default;
    args.pki_dir = dir;
    api_rig_t *rig = rig_new_with(1, &args);
    rig_create(rig, "{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
    return rig;
}

Test(accounts, an_injected_container_gets_the_token_and_default_limits, .init = set_up,
     .fini = tear_down)
{
    static const char *const objects[] = {
        "{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, "
        "default: {cpu: 500m}}]}}",
        "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: "
        "{name: p}, spec: {reinvocationPolicy: Never, matchConstraints: {resourceRules: "
        "[{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}]}, "
        "mutations: [{patchType: JSONPatch, jsonPatch: {expression: \"[JSONPatch{op: 'add', path: "
        "'/spec/containers/-', value: {'name': 'side', 'image': 's'}}, "
        "JSONPatch{op: 'remove', path: '/spec/tolerations'}]\"}}]}}",
        "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, "
        "metadata: {name: p}, spec: {policyName: p}}",
        POD("a")};
    api_rig_t *rig = rig_with_key();
    for (size_t i = 0; i < LENGTH_OF(objects); i++)
        cr_assert_str_eq(rig_create(rig, objects[i]), "CREATED");
    const Core__PodSpec *spec = ((const Core__Pod *)rig->obj)->spec;
    cr_assert_eq(spec->n_volumes, 1);
    cr_assert_eq(spec->n_containers, 2);
    for (size_t i = 0; i < spec->n_containers; i++) {
        cr_assert_eq(spec->containers[i]->n_volumemounts, 1);
        cr_expect_str_eq(spec->containers[i]->volumemounts[0]->name, spec->volumes[0]->name);
    }
    cr_expect_str_eq(rig_field(rig, "spec.containers[1].resources.limits.cpu"), "500m");
    cr_expect_eq(spec->n_tolerations, 2);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static bool is_valid(api_rig_t *rig, const char *token) {
    rig_create(rig, arena_printf(&rig->arena,
                                 "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: "
                                 "{token: %s}}",
                                 token));
    return streq(rig_field(rig, "status.authenticated"), "true");
}

static const char *token_of_new_secret(api_rig_t *rig) {
    rig_get(rig, "v1", "ServiceAccount", "default", "default");
    const char *text = arena_printf(&rig->arena,
                                    "{apiVersion: v1, kind: Secret, type: "
                                    "kubernetes.io/service-account-token, metadata: {name: "
                                    "s, annotations: {kubernetes.io/service-account.name: default, "
                                    "kubernetes.io/service-account.uid: '%s'}}}",
                                    rig_field(rig, "metadata.uid"));
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
    cr_assert_eq(((const Core__Secret *)rig->obj)->n_data, 0, "a create shows no token");
    cr_assert_str_eq(rig_update(rig, text, NULL), "CONFIGURED");
    const Core__Secret *secret = (const Core__Secret *)rig->obj;
    const ProtobufCBinaryData token = secret->data[secret->n_data - 1]->value;
    return arena_strndup(&rig->arena, (const char *)token.data, token.len);
}

Test(accounts, a_secret_that_is_made_again_has_another_token, .init = set_up, .fini = tear_down)
{
    api_rig_t *rig = rig_with_key();
    const char *old = token_of_new_secret(rig);
    cr_expect(is_valid(rig, old));
    cr_assert_str_eq(rig_delete(rig, "v1", "Secret", "default", "s"), "DELETED");
    cr_expect(is_valid(rig, token_of_new_secret(rig)));
    cr_expect_not(is_valid(rig, old));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(accounts, the_token_of_a_pod_is_valid_for_a_year, .init = set_up, .fini = tear_down)
{
    api_rig_t *rig = rig_with_key();
    jwt_key_t *key;
    why_t why;
    cr_assert_eq(jwt_key_open(dir, &key, &why), ERR_OK, "%s", why.text);
    cr_assert_str_eq(rig_create(rig, POD("p")), "CREATED");
    const char *seconds =
        rig_field(rig,
                  "spec.volumes[0].projected.sources[0].serviceAccountToken.expirationSeconds");
    const struct {
        const char *seconds, *audiences;
        int64_t valid_s;
    } rows[] = {{seconds, "", 365 * 24 * 3600}, {seconds, "vault", 3607}, {"3600", "", 3600}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        rig_create_below(rig, "ServiceAccount", "default", "token",
                         arena_printf(&rig->arena,
                                      "{spec: {expirationSeconds: %s, audiences: [%s], "
                                      "boundObjectRef: {apiVersion: v1, kind: Pod, name: p}}}",
                                      rows[i].seconds, rows[i].audiences));
        cr_assert_eq(rig->err, ERR_OK);
        const Authentication__TokenRequestStatus *status =
            ((const Authentication__TokenRequest *)rig->obj)->status;
        token_claims_t claims;
        cr_assert(token_parse(&rig->arena, jwt_verify(&rig->arena, key, status->token), &claims));
        cr_expect_eq(claims.expires_s - claims.issued_s, rows[i].valid_s);
        // The kubelet renews it by this time.
        int64_t renewed_by_s = time_wall_ms(status->expirationtimestamp) / 1000;
        cr_expect_eq(renewed_by_s - claims.issued_s, strtol(rows[i].seconds, NULL, 10));
        cr_expect_eq(claims.warn_after_s, i == 0 ? renewed_by_s : 0);
    }
    jwt_key_close(&key);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
