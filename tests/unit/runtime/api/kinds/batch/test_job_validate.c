// job_validate - Job and CronJob, row by row: what they are given, and what is refused.
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/print/describe.h"
#include "support/build.h"
#include "support/leaks.h"
#include "support/valid.h"

static const char job[] =
    "apiVersion: batch/v1\n"
    "kind: Job\n"
    "metadata: {name: work, uid: u-1}\n"
    "spec:\n"
    "  completions: 3\n"
    "  completionMode: Indexed\n"
    "  template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}\n";
static const char cronjob[] =
    "apiVersion: batch/v1\n"
    "kind: CronJob\n"
    "metadata: {name: tick}\n"
    "spec:\n"
    "  schedule: '*/5 * * * *'\n"
    "  jobTemplate:\n"
    "    spec:\n"
    "      template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}\n";
#define SPEC(body)   "{\"spec\":{" body "}}"
#define STATUS(body) "{\"status\":{" body "}}"
#define RULE(body) \
    SPEC("\"podReplacementPolicy\":\"Failed\",\"podFailurePolicy\":{\"rules\":[{" body "}]}")
#define ON_READY "\"onPodConditions\":[{\"type\":\"Ready\"}]"

Test(job_validate, a_new_job)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {SPEC("\"parallelism\":-1,\"ttlSecondsAfterFinished\":-2"),
         "spec.parallelism: Invalid value: -1: must be greater than or equal to 0\n"
         "spec.ttlSecondsAfterFinished: Invalid value: -2: must be greater than or equal to 0"},
        {SPEC("\"completionMode\":\"Sorted\""),
         "spec.completionMode: Unsupported value: \"Sorted\": supported values: \"NonIndexed\", "
         "\"Indexed\""},
        {SPEC("\"completions\":null"),
         "spec.completions: Required value: when completion mode is Indexed"},
        {SPEC("\"maxFailedIndexes\":4"),
         "spec.backoffLimitPerIndex: Required value: when maxFailedIndexes is specified\n"
         "spec.maxFailedIndexes: Invalid value: 4: must be less than or equal to completions"},
        {SPEC("\"managedBy\":\"me\""),
         "spec.managedBy: Invalid value: \"me\": must be a domain-prefixed path (such as "
         "\"acme.io/foo\")"},
        {SPEC("\"podReplacementPolicy\":\"Never\""),
         "spec.podReplacementPolicy: Unsupported value: \"Never\": supported values: \"Failed\", "
         "\"TerminatingOrFailed\""},
        {SPEC("\"template\":{\"spec\":{\"restartPolicy\":\"Always\"}}"),
         "spec.template.spec.restartPolicy: Required value: valid values: \"OnFailure\", "
         "\"Never\""},
        {"{\"metadata\":{\"name\":\"a.b\"}}",
         "metadata.name: Invalid value: \"a.b\": will not able to create pod with invalid DNS "
         "label: a.b-2"},
    };
    valid_check_create(job, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(job_validate, policies)
{
    static const valid_row_t rows[] = {
        {RULE("\"action\":\"Ignore\"," ON_READY), ""},
        {RULE(ON_READY), "spec.podFailurePolicy.rules[0].action: Required value: valid values: "
                         "[\"Count\" \"FailIndex\" \"FailJob\" \"Ignore\"]"},
        {RULE("\"action\":\"FailIndex\"," ON_READY),
         "spec.podFailurePolicy.rules[0].action: Invalid value: \"FailIndex\": requires the "
         "backoffLimitPerIndex to be set"},
        {RULE("\"action\":\"FailJob\""),
         "spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and "
         "OnPodConditions is required"},
        {RULE("\"action\":\"FailJob\",\"onExitCodes\":{\"operator\":\"In\",\"containerName\":"
              "\"x\",\"values\":[7,0,7]}"),
         "spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: \"x\": must be "
         "one of the container or initContainer names in the pod template\n"
         "spec.podFailurePolicy.rules[0].onExitCodes.values[1]: Invalid value: 0: must not be 0 "
         "for "
         "the In operator\n"
         "spec.podFailurePolicy.rules[0].onExitCodes.values[2]: Duplicate value: 7\n"
         "spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [7,0,7]: must "
         "be ordered"},
        {SPEC("\"successPolicy\":{}"), "spec.successPolicy.rules: Required value: at least one "
                                       "rules must be specified when the successPolicy is "
                                       "specified"},
        {SPEC("\"successPolicy\":{\"rules\":[{\"succeededIndexes\":\"0-7\"}]}"),
         "spec.successPolicy.rules[0].succeededIndexes: Invalid value: \"0-7\": error parsing "
         "succeededIndexes: too large index: \"7\""},
        {SPEC("\"successPolicy\":{\"rules\":[{\"succeededIndexes\":\"0\",\"succeededCount\":2}]}"),
         "spec.successPolicy.rules[0].succeededCount: Invalid value: 2: must be less than or equal "
         "to 1 (the number of indexes in the specified succeededIndexes field)"},
    };
    valid_check_create(job, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(job_validate, changes_of_a_job)
{
    static const valid_row_t rows[] = {
        {SPEC("\"parallelism\":2,\"suspend\":true"), ""},
        {SPEC("\"completions\":5,\"parallelism\":5"), ""},
        {SPEC("\"completions\":5"), "spec.completions: Invalid value: 5: can only be modified in "
                                    "tandem with spec.parallelism"},
        {SPEC("\"completionMode\":\"NonIndexed\""),
         "spec.completionMode: Invalid value: \"NonIndexed\": field is immutable"},
        {SPEC("\"managedBy\":\"a.io/b\""),
         "spec.managedBy: Invalid value: \"a.io/b\": field is immutable"},
    };
    valid_check_update(job, rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

Test(job_validate, the_pods_of_a_suspended_job_can_get_another_size)
{
    static const char suspended[] =
        "{apiVersion: batch/v1, kind: Job, metadata: {name: work, uid: u-1}, spec: {suspend: true, "
        "template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}";
    static const valid_row_t resized = {
        SPEC("\"template\":{\"spec\":{\"containers\":[{\"name\":\"c\",\"resources\":{\"requests\":"
             "{\"cpu\":\"2\"}}}]}}"),
        ""};
    valid_check_update(suspended, &resized, 1, false);
    ASSERT_NO_LEAKS();
}

#define CONDITION(type) "{\"type\":\"" type "\",\"status\":\"True\"}"

Test(job_validate, changes_of_a_status)
{
    static const valid_row_t rows[] = {
        {STATUS("\"active\":1,\"ready\":1,\"completedIndexes\":\"0,2\""), ""},
        {STATUS("\"active\":1,\"ready\":2"),
         "status.ready: Invalid value: 2: cannot set more ready pods than active"},
        {STATUS("\"completedIndexes\":\"2,1\""),
         "status.completedIndexes: Invalid value: \"2,1\": error parsing completedIndexes: "
         "non-increasing order, previous: 2, current: 1"},
        {STATUS("\"failedIndexes\":\"1\""),
         "status.failedIndexes: Invalid value: \"1\": cannot set non-null failedIndexes when "
         "backoffLimitPerIndex is null"},
        {STATUS("\"uncountedTerminatedPods\":{\"succeeded\":[\"a\"],\"failed\":[\"a\",\"\"]}"),
         "status.uncountedTerminatedPods.failed[0]: Duplicate value: \"a\"\n"
         "status.uncountedTerminatedPods.failed[1]: Invalid value: \"\": must not be empty"},
        {STATUS("\"active\":1,\"startTime\":\"2024-01-01T00:00:00Z\",\"conditions\":[" CONDITION(
             "Failed") "]"),
         "status.conditions: Invalid value: cannot set Failed=True condition without the "
         "FailureTarget=true condition\n"
         "status.active: Invalid value: 1: active>0 is invalid for finished job"},
        {STATUS("\"conditions\":[" CONDITION("SuccessCriteriaMet") "," CONDITION("Complete") "]"),
         "status.completionTime: Required value: completionTime is required for Complete jobs\n"
         "status.startTime: Required value: startTime is required for finished job"},
    };
    valid_check_update(job, rows, LENGTH_OF(rows), true);
    ASSERT_NO_LEAKS();
}

Test(job_validate, a_cron_job)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {SPEC("\"schedule\":null,\"concurrencyPolicy\":\"Queue\""),
         "spec.schedule: Required value\n"
         "spec.concurrencyPolicy: Unsupported value: \"Queue\": supported values: \"Allow\", "
         "\"Forbid\", \"Replace\""},
        {SPEC("\"schedule\":\"TZ=UTC 61 * * * *\",\"timeZone\":\"Moon/Sea\""),
         "spec.schedule: Invalid value: \"TZ=UTC 61 * * * *\": end of range (61) above maximum "
         "(59): 61\n"
         "spec.schedule: Invalid value: \"TZ=UTC 61 * * * *\": cannot use TZ or CRON_TZ in "
         "schedule, use timeZone field instead\n"
         "spec.timeZone: Invalid value: \"Moon/Sea\": unknown time zone Moon/Sea"},
        {SPEC("\"timeZone\":\"../etc/passwd\""), "spec.timeZone: Invalid value: \"../etc/passwd\": "
                                                 "unknown time zone ../etc/passwd"},
        {SPEC("\"jobTemplate\":{\"spec\":{\"manualSelector\":true,\"backoffLimit\":-1}}"),
         "spec.jobTemplate.spec.backoffLimit: Invalid value: -1: must be greater than or equal to "
         "0\n"
         "spec.jobTemplate.spec.manualSelector: Unsupported value: \"true\": supported values: "
         "\"nil\", \"false\""},
    };
    valid_check_create(cronjob, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// ---- what they are given ------------------------------------------------------------------------
static void expect(arena_t *arena, const ProtobufCMessage *obj, const char *path,
                   const char *want) {
    const char *got = msg_text_at(arena, obj, path);
    cr_expect_str_eq(got ? got : "(unset)", want, "%s: %s, not %s", path, got, want);
}

Test(job_validate, a_job_selects_the_pods_with_its_uid)
{
    arena_t arena = {0};
    ProtobufCMessage *made = valid_object(&arena, job);
    object_meta(&arena, made)->uid = "u-1";
    job_kind.prepare_create(&arena, made);
    static const char uid[] = "batch.kubernetes.io/controller-uid";
    const Batch__Job *j = (const Batch__Job *)made;
    cr_assert_eq(j->spec->selector->n_matchlabels, 1);
    cr_expect_str_eq(j->spec->selector->matchlabels[0]->key, uid);
    cr_expect_str_eq(j->spec->selector->matchlabels[0]->value, "u-1");
    cr_expect_str_eq(object_label(&j->spec->template_->base, uid), "u-1");
    cr_expect_str_eq(object_label(made, "job-name"), "work");
    expect(&arena, made, "spec.backoffLimit", "6");
    expect(&arena, made, "spec.podReplacementPolicy", "TerminatingOrFailed");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(job_validate, labels_of_its_own_stay_without_the_templates)
{
    arena_t arena = {0};
    ProtobufCMessage *made =
        valid_object(&arena,
                     "apiVersion: batch/v1\nkind: Job\nmetadata: {name: a, labels: {a: b}}\n"
                     "spec: {template: {metadata: {labels: {a: b}}, spec: {}}}\n");
    object_meta(&arena, made)->uid = "u-1";
    job_kind.prepare_create(&arena, made);
    cr_expect_eq(object_meta_read(made)->n_labels, 1);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- descriptions -------------------------------------------------------------------------------
#define NOW 1700000000000 // Tue, 14 Nov 2023 22:13:20 +0000

static const char *described(arena_t *arena, const char *yaml, const char *status) {
    ProtobufCMessage *obj = valid_object(arena, yaml);
    object_meta(arena, obj)->namespace_ = "default";
    build_into(arena, obj, status);
    text_t out = {.arena = arena};
    describe_print(arena, kind_of(obj), obj, NULL, 0, NULL, NOW, &out);
    return text_str(&out);
}

static void expect_text(const char *got, const char *want) {
    cr_expect_eq(strncmp(got, want, strlen(want)), 0, "%s", got);
}

Test(job_validate, descriptions_are_kubectls)
{
    arena_t arena = {0};
    expect_text(described(&arena, job,
                          "status.startTime=1699999900; status.completionTime=1699999965;"
                          "status.succeeded=3; status.ready=0; status.completedIndexes=0-2"),
                "Name:               work\n"
                "Namespace:          default\n"
                "Selector:           \n"
                "Labels:             <none>\n"
                "Annotations:        <none>\n"
                "Parallelism:        1\n"
                "Completions:        3\n"
                "Completion Mode:    Indexed\n"
                "Suspend:            false\n"
                "Backoff Limit:      6\n"
                "Start Time:         Tue, 14 Nov 2023 22:11:40 +0000\n"
                "Completed At:       Tue, 14 Nov 2023 22:12:45 +0000\n"
                "Duration:           65s\n"
                "Pods Statuses:      0 Active (0 Ready) / 3 Succeeded / 0 Failed\n"
                "Completed Indexes:  0-2\n"
                "Pod Template:\n");
    expect_text(described(&arena, cronjob, "status.active[0].name=tick-1; status.active[1].name=b"),
                "Name:                          tick\n"
                "Namespace:                     default\n"
                "Labels:                        <none>\n"
                "Annotations:                   <none>\n"
                "Schedule:                      */5 * * * *\n"
                "Concurrency Policy:            Allow\n"
                "Suspend:                       False\n"
                "Time Zone:                     <unset>\n"
                "Successful Job History Limit:  3\n"
                "Failed Job History Limit:      1\n"
                "Starting Deadline Seconds:     <unset>\n"
                "Selector:                      <unset>\n"
                "Parallelism:                   <unset>\n"
                "Completions:                   <unset>\n"
                "Pod Template:\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
