// What the cluster adds to new objects.
#include "actors/apiserver/admission/admission.h"
#include "support/leaks.h"

static Core__LocalObjectReference account_secret = {.base.descriptor =
                                                        &core__local_object_reference__descriptor,
                                                    .name = "of-account"};
static Core__LocalObjectReference own_secret = {.base.descriptor =
                                                    &core__local_object_reference__descriptor,
                                                .name = "own"};

// `arg`: the only service account.
static const ProtobufCMessage *find(void *arg, const kind_t *k, const char *ns, const char *name) {
    cr_assert(k == &serviceaccount_kind && streq(ns, "ns"));
    static Core__LocalObjectReference *secrets[] = {&account_secret};
    static const Core__ServiceAccount account = {.base.descriptor =
                                                     &core__service_account__descriptor,
                                                 .n_imagepullsecrets = 1,
                                                 .imagepullsecrets = secrets};
    return streq(name, arg) ? &account.base : NULL;
}

static const char *secret_after(arena_t *arena, const char *account, Core__PodSpec spec) {
    world_t world = {.find = find, .lookup_arg = (void *)account};
    spec.base.descriptor = &core__pod_spec__descriptor;
    Core__Pod pod = {.base.descriptor = &core__pod__descriptor, .spec = &spec};
    request_t r = {.stored = &pod_kind, .ns = "ns"};
    deciding_t d = {.arena = arena, .r = &r, .world = &world, .obj = &pod.base};
    for (const admission_plugin_t *p = admission_plugins; p->name; p++)
        if (streq(p->name, "ServiceAccount")) cr_assert(p->mutate(&d));
    return spec.n_imagepullsecrets ? spec.imagepullsecrets[0]->name : "none";
}

Test(admission, a_pod_without_pull_secrets_gets_those_of_its_service_account)
{
    arena_t arena = {0};
    Core__LocalObjectReference *own[] = {&own_secret};
    cr_expect_str_eq(secret_after(&arena, "default", (Core__PodSpec){0}), "of-account");
    cr_expect_str_eq(secret_after(&arena, "other", (Core__PodSpec){0}), "none");
    cr_expect_str_eq(secret_after(&arena, "other", (Core__PodSpec){.serviceaccountname = "other"}),
                     "of-account");
    cr_expect_str_eq(secret_after(&arena, "other", (Core__PodSpec){.serviceaccount = "other"}),
                     "of-account");
    cr_expect_str_eq(secret_after(&arena, "default",
                                  (Core__PodSpec){.n_imagepullsecrets = 1,
                                                  .imagepullsecrets = own}),
                     "own");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
