// resourcequota_plan: a quota and the objects of its namespace go in, what they use comes out.
#include "actors/controllers/scaling/resourcequota_plan.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static const char *used_text(arena_t *arena, const Core__ResourceQuotaStatus *status) {
    text_t out = {.arena = arena};
    for (size_t i = 0; status && i < status->n_used; i++)
        text_addf(&out, "%s=%s ", status->used[i]->key, status->used[i]->value->string);
    return status ? text_str(&out) : "right";
}

static const record_t *record(arena_t *arena, const char *fields) {
    return record_new(build(arena, &core__pod__descriptor, fields));
}

#define SPEC                                            \
    "spec.containers[0].resources.requests[cpu]=500m; " \
    "spec.containers[0].resources.limits[memory]=1Gi; " \
    "spec.containers[1].resources.requests[cpu]=1; spec.overhead[cpu]=100m; "

Test(resourcequota_plan, pods_that_run_are_counted)
{
    static const struct {
        const char *scope, *want;
    } rows[] = {
        {"", "count/pods=3 cpu=3200m limits.memory=2Gi pods=2 requests.cpu=3200m services=0 "},
        {"spec.scopes[0]=Terminating", "count/pods=1 cpu=1600m limits.memory=1Gi pods=1 "
                                       "requests.cpu=1600m services=0 "},
        {"spec.scopes[0]=BestEffort",
         "count/pods=0 cpu=0 limits.memory=0 pods=0 requests.cpu=0 services=0 "},
    };
    arena_t arena = {0};
    const record_t *pods[] = {
        record(&arena, SPEC "metadata.name=a; status.phase=Running"),
        record(&arena, SPEC "metadata.name=b; status.phase=Pending; spec.activeDeadlineSeconds=9"),
        record(&arena, SPEC "metadata.name=c; status.phase=Succeeded"),
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Core__ResourceQuota *quota =
            build(&arena, &core__resource_quota__descriptor,
                  "spec.hard[count/pods]=9; spec.hard[cpu]=9; spec.hard[limits.memory]=9Gi; "
                  "spec.hard[pods]=9; spec.hard[requests.cpu]=9; spec.hard[services]=9");
        build_into(&arena, quota, rows[i].scope);
        quota_objects_t kinds[] = {{&pod_kind, {pods, LENGTH_OF(pods)}}};
        quota_view_t view = {.quota = quota, .kinds = kinds, .kinds_len = 1, .now_wall_ms = 1000};
        quota->status = resourcequota_plan(&view, &arena);
        const char *got = used_text(&arena, quota->status);
        cr_expect_str_eq(got, rows[i].want, "%s: %s", rows[i].scope, got);
        cr_expect_null(resourcequota_plan(&view, &arena), "nothing changed since");
    }
    for (size_t i = 0; i < LENGTH_OF(pods); i++) record_unref((record_t **)&pods[i]);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
