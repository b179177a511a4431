// The users that bootstrap tokens stand for, and the end of tokens.
#include "actors/apiserver/auth/bootstrap_users.h"
#include "actors/controllers/controllers_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define TOKEN  "abcdef.0123456789abcdef"
#define NOW_MS 1767225600000 // 2026-01-01T00:00:00Z
#define SECRET(name, id, more)                                                            \
    "{apiVersion: v1, kind: Secret, metadata: {name: " name ", namespace: kube-system}, " \
    "type: bootstrap.kubernetes.io/token, stringData: {token-id: " id ", "                \
    "token-secret: 0123456789abcdef, usage-bootstrap-authentication: 'true'" more "}}"

static const char *groups_of(arena_t *arena, const char *groups) {
    const char *yaml =
        arena_printf(arena, SECRET("a", "abcdef", ", auth-extra-groups: '%s'"), groups);
    identity_t who;
    if (!bootstrap_user(arena, TOKEN, (const Core__Secret *)valid_object(arena, yaml), NOW_MS,
                        &who))
        return "refused";
    cr_expect_str_eq(who.user, "system:bootstrap:abcdef");
    text_t out = {.arena = arena};
    for (size_t i = 0; i < who.groups_len; i++) text_addf(&out, "%s ", who.groups[i]);
    return text_str(&out);
}

Test(bootstrap_users, are_in_the_groups_that_the_secret_names)
{
    arena_t arena = {0};
    cr_expect_str_eq(groups_of(&arena, ""), "system:bootstrappers system:authenticated ");
    cr_expect_str_eq(groups_of(&arena, "system:bootstrappers:a,system:bootstrappers:b:c"),
                     "system:bootstrappers system:bootstrappers:a system:bootstrappers:b:c "
                     "system:authenticated ");
    cr_expect_str_eq(groups_of(&arena, "system:masters"), "refused");
    cr_expect_str_eq(groups_of(&arena, "system:bootstrappers:a-"), "refused");
    identity_t who;
    cr_expect_not(bootstrap_user(&arena, TOKEN, NULL, NOW_MS, &who));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const char *user_of(api_rig_t *rig, const char *token) {
    const char *review = arena_printf(&rig->arena,
                                      "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, "
                                      "spec: {token: %s}}",
                                      token);
    cr_expect_str_eq(rig_create(rig, review), "CREATED");
    return rig_field(rig, "status.user.username");
}

Test(bootstrap_users, end_with_their_token_which_is_deleted_then)
{
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1",
                           &controllers_args_default, &why),
                 ERR_OK, "%s", why.text);
    cr_expect_str_eq(rig_create(rig, SECRET("bootstrap-token-abcdef", "abcdef",
                                            ", expiration: '2026-01-01T00:01:00Z'")),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, SECRET("bootstrap-token-ffffff", "ffffff", "")), "CREATED");
    rig_run(rig, 3000);
    cr_expect_str_eq(user_of(rig, TOKEN), "system:bootstrap:abcdef");
    rig_run(rig, 60 * 1000);
    cr_expect_str_eq(user_of(rig, TOKEN), "");
    cr_expect_str_eq(rig_get(rig, "v1", "Secret", "kube-system", "bootstrap-token-abcdef"),
                     "secrets \"bootstrap-token-abcdef\" not found");
    cr_expect_str_eq(user_of(rig, "ffffff.0123456789abcdef"), "system:bootstrap:ffffff");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
