// Which deleted objects are kept, under which key, and for how long.
#include "actors/shared/restore/deleted.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

#define OWNED(kind) \
    "metadata.ownerReferences[0].controller=true; metadata.ownerReferences[0].kind=" kind
#define OF_POD OWNED("Pod") "; metadata.ownerReferences[0].name=db-1; metadata.name="

Test(deleted, a_claim_that_stayed_in_use_is_copied_again_at_its_end)
{
    arena_t arena = {0};
    const kind_t *claims = &persistentvolumeclaim_kind;
    ProtobufCMessage *claim = build(&arena, claims->type, "metadata.name=a");
    cr_expect_not(deleted_ends_late(claims, claim, 2000000));
    object_meta(&arena, claim)->deletiontimestamp = &(Meta__Time){.seconds = 1000};
    cr_expect_not(deleted_ends_late(claims, claim, 1005000));
    cr_expect(deleted_ends_late(claims, claim, 2000000));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(deleted, a_retained_volume_is_copied_again_at_its_end)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const kind_t *volumes = &persistentvolume_kind;
    Core__PersistentVolume *volume =
        build(&arena, volumes->type,
              "metadata.deletionTimestamp.seconds=1000; spec.persistentVolumeReclaimPolicy=Delete");
    cr_expect_not(deleted_ends_late(volumes, &volume->base, 1005000));
    cr_expect(deleted_ends_late(volumes, &volume->base, 2000000));
    volume->spec->persistentvolumereclaimpolicy = "Retain";
    cr_expect(deleted_ends_late(volumes, &volume->base, 1005000));
}

Test(deleted, a_device_claim_is_kept_unless_a_pod_owns_it)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const kind_t *claims = kind_find("resource.k8s.io", "v1", "ResourceClaim");
    cr_expect(deleted_is_kept(claims, build(&arena, claims->type, "metadata.name=a")));
    cr_expect_not(deleted_is_kept(claims, build(&arena, claims->type, OF_POD "a")));
}

Test(deleted, only_what_no_controller_makes_again_is_kept)
{
    static const struct {
        const kind_t *kind;
        const char *script;
        bool is_kept;
    } rows[] = {{&deployment_kind, "metadata.name=a", true},
                {&deployment_kind, OWNED("Shop"), false},
                {&pod_kind, "status.phase=Running", true},
                {&pod_kind, "status.phase=Succeeded", false},
                {&pod_kind, OWNED("ReplicaSet"), false},
                {&pod_kind, "metadata.annotations[kubernetes.io/config.mirror]=h", false},
                {&secret_kind, OWNED("Database"), true},
                {&secret_kind, "metadata.annotations[kubernetes.io/service-account.uid]=u", false},
                {&configmap_kind, "metadata.name=kube-root-ca.crt", false},
                {&persistentvolumeclaim_kind, OWNED("StatefulSet"), true},
                {&persistentvolumeclaim_kind, OWNED("Pod"), false},
                {&persistentvolumeclaim_kind, OF_POD "db-1-scratch", false},
                {&persistentvolumeclaim_kind, OF_POD "data-db-1", true},
                {&service_kind, OWNED("Gateway") "; spec.type=LoadBalancer", true},
                {&service_kind, OWNED("Database") "; spec.type=NodePort", true},
                {&service_kind, OWNED("Database") "; spec.type=ClusterIP", false},
                {&job_kind, "metadata.name=a", false},
                {&lease_kind, "metadata.name=a", false},
                {&machine_kind, "metadata.name=a", false},
                {&namespace_kind, OWNED("Tenant"), true}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(deleted_is_kept(rows[i].kind,
                                     build(&arena, rows[i].kind->type, rows[i].script)),
                     rows[i].is_kept, "%s %s", rows[i].kind->name, rows[i].script);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static deleted_copy_t copy_of(arena_t *arena, const kind_t *kind, const char *script,
                              const char *user, int64_t wall_ms, size_t bytes) {
    const char *key =
        deleted_key(arena, kind, build(arena, kind->type, script), user, wall_ms, bytes);
    deleted_copy_t copy;
    cr_assert(deleted_parse(arena, bytes_of_str(key), &copy));
    return copy;
}

Test(deleted, no_name_of_a_user_or_a_claim_changes_the_other_parts_of_a_key)
{
    arena_t arena = {0};
    deleted_copy_t copy = copy_of(&arena, &secret_kind, "metadata.name=a; metadata.namespace=shop",
                                  "https://id/%7#me", 5, 70);
    cr_expect_str_eq(copy.key, "/deleted/shop/0000000000005/70/secrets/shop/a%https://id/%7#me");
    cr_expect_str_eq(copy.user, "https://id/%7#me");
    cr_expect(deleted_is_secret(&copy) && copy.wall_ms == 5 && copy.bytes == 70);
    copy = copy_of(&arena, &persistentvolume_kind,
                   "metadata.name=v; spec.claimRef.namespace=a/1/1/secrets/a", "me", 5, 70);
    cr_expect_str_eq(copy.ns, "");
    cr_expect_str_eq(copy.place, "persistentvolumes/v");
    cr_expect_not(deleted_parse(&arena, bytes_of_str("/deleted/shop/5"), &copy));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Each word of `copies` is a namespace's letter, a time and a size in KiB.
static void expect_surplus(const char *copies, int64_t oldest_ms, int64_t max_kib,
                           const char *wanted) {
    arena_t arena = {0};
    deleted_copy_t all[10];
    size_t len = 0;
    text_t names = {.arena = &arena};
    for (const char *at = copies; at < copies + strlen(copies); at += 4)
        all[len++] = copy_of(&arena, &configmap_kind,
                             arena_printf(&arena, "metadata.name=c; metadata.namespace=%c", *at),
                             "me", at[1] - '0', (size_t)(at[2] - '0') << 10);
    size_t surplus = deleted_choose_surplus(all, len, oldest_ms, max_kib << 10);
    for (size_t i = 0; i < surplus; i++) text_addf(&names, "%s%d ", all[i].ns, (int)all[i].wall_ms);
    cr_expect_str_eq(text_str(&names), wanted, "%s: %s", copies, text_str(&names));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(deleted, the_copy_of_a_claim_outlasts_newer_ones)
{
    arena_t arena = {0};
    const char *fields = "metadata.name=c; metadata.namespace=a";
    deleted_copy_t all[] = {copy_of(&arena, &persistentvolumeclaim_kind, fields, "me", 1, 1024),
                            copy_of(&arena, &configmap_kind, fields, "me", 2, 1024)};
    cr_assert_eq(deleted_choose_surplus(all, LENGTH_OF(all), 0, 1024), 1);
    cr_expect_eq(all[0].wall_ms, 2);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(deleted, old_copies_go_and_then_those_of_the_namespace_that_holds_most)
{
    expect_surplus("", 0, 1, "");
    expect_surplus("a12 b22 b32", 1, 6, "");
    expect_surplus("a12 b22 b32", 2, 6, "a1 ");
    expect_surplus("a12 b22 b32 b42", 0, 6, "b2 ");
    expect_surplus("a12 a22 b32 b42 c51", 0, 5, "b3 a1 ");
    expect_surplus("a10 a20 a30", 0, 2, "a1 ");
}
