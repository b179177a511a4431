// The key of service accounts comes from the first start of the gateway, beside the API server.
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
