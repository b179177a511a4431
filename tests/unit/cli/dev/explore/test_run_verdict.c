// What `troupe dev explore` makes of runs: symptoms, the plan of faults, and the end of a step.
#include "cli/dev/explore/fault_plan.h"
#include "cli/dev/explore/rest_plan.h"
#include "cli/dev/explore/run_report.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"

enum { CHANGES_MAX = 4, PLAIN_RUNS = 2, NODES_MAX = 1000 };

// A change is "NAME FIELDS" with the fields in JSON, or "NAME" for a deletion. A name with a dash
// is a generated one, and "a" owns "child". The field "hold" makes an object one that is being
// deleted, with that finalizer. All changes are in step 1, except those before a ".".
static run_record_t run_of(const char *const *changes) {
    static const char *const ignored[] = {"widgets:status.attempts"};
    run_record_t run = {0};
    vec_push(&run.steps, ((run_step_t){0}));
    for (size_t i = 0; i < CHANGES_MAX && changes[i]; i++) {
        const char *fields = strchr(changes[i], ' '), *hold = strstr(changes[i], "'hold':");
        if (streq(changes[i], ".")) {
            run.steps.at->changes_end = run.changes.len;
            continue;
        }
        run_change_t change = {arena_strndup(&run.arena, changes[i], strcspn(changes[i], " "))};
        if (fields) {
            const char *json = arena_printf(
                &run.arena,
                "{'metadata':{'name':'%s','generation':2,'uid':'%c','generateName':'%s'%s%s},%s}",
                change.key, *change.key, strchr(change.key, '-') ? "w-" : "",
                streq(change.key, "child") ? ",'ownerReferences':[{'uid':'a'}]" : "",
                hold ? arena_printf(&run.arena, ",'deletionTimestamp':'t','finalizers':[%s]",
                                    strchr(hold, ':') + 1)
                     : "",
                fields);
            for (char *quote; (quote = strchr(json, '\''));) *quote = '"';
            node_t *object;
            cr_assert_eq(node_parse_json(&run.arena, json, strlen(json), NODES_MAX, &object, NULL),
                         ERR_OK);
            change.object =
                object_facts_of(&run.arena, "widgets", object, (object_ignores_t){ignored, 1});
        }
        vec_push(&run.changes, change);
    }
    for (int i = 0; i < 2; i++) vec_push(&run.steps, ((run_step_t){run.changes.len}));
    return run;
}

Test(run_verdict, only_what_no_plain_run_has_is_a_symptom)
{
#define OBSERVED(generation) "'status':{'observedGeneration':" #generation "}"
#define ENV(a, b)            "'env':[{'name':'A','value':" #a "},{'name':'B','value':" #b "}]"
#define READY(generation)                                                                       \
    "'status':{'conditions':[{'type':'Ready','status':'True','observedGeneration':" #generation \
    "}]}"
#define STATUS(id)  "'status':{'id':" #id "}"
#define UUID(digit) "'x':'00000000-0000-0000-0000-00000000000" #digit "'"
#define FOREGROUND  "'hold':'foregroundDeletion'"
    enum { NONE = -1 };
    static const struct {
        const char *plain[PLAIN_RUNS][CHANGES_MAX], *run[CHANGES_MAX];
        int kind;
    } rows[] = {
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':1"}, NONE},
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':2"}, SYMPTOM_DIFFERENT},
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':1,'y':1"}, SYMPTOM_DIFFERENT},
        {{{"a 'x':1"}, {"a 'x':1"}}, {NULL}, SYMPTOM_MISSING},
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':1", "b 'x':1"}, SYMPTOM_SURPLUS},
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':1", "a", "a 'x':1"}, SYMPTOM_DELETED},
        {{{"a 'x':1"}, {"a 'x':2"}}, {"a 'x':3"}, NONE},
        {{{"a 'x':1,'y':1"}, {"a 'x':2,'y':1"}}, {"a 'y':1"}, SYMPTOM_DIFFERENT},
        {{{"w-1 'x':1"}, {"w-2 'x':1"}}, {"w-3 'x':1"}, NONE},
        {{{"w-1 'x':1"}, {"w-2 'x':1"}}, {"w-3 'x':1", "w-4 'x':1"}, SYMPTOM_SURPLUS},
        {{{"w-1 'x':1"}, {"w-2 'x':1"}},
         {"w-3 'x':1", "w-4 'x':1", "w-3"},
         SYMPTOM_SURPLUS_FOR_A_TIME},
        {{{"a 'x':1", "a"}, {"a 'x':1", "a"}}, {"a 'x':1", "a", "child 'x':1", "child"}, NONE},
        {{{"a 'x':1", "a"}, {"a 'x':1", "a"}}, {"a 'x':1", "a", "child 'x':1"}, SYMPTOM_SURPLUS},
        {{{"a 'x':1", "a"}, {"a 'x':1", "a"}},
         {"a 'x':1", "child 'x':1", "a", "child"},
         SYMPTOM_SURPLUS_FOR_A_TIME},
        {{{"a 'x':1", "a"}, {"a 'x':1", "a"}}, {NULL}, SYMPTOM_SKIPPED},
        {{{"a 'x':1", "a"}, {NULL}}, {NULL}, NONE},
        {{{"a 'x':1", ".", "a 'x':0", "a 'x':1"}, {"a 'x':1", ".", "a 'x':0", "a 'x':1"}},
         {"a 'x':1", "."},
         SYMPTOM_SKIPPED},
        {{{"a 'x':1", ".", "a 'x':0", "a 'x':1"}, {"a 'x':1", "."}}, {"a 'x':1", "."}, NONE},
        {{{"a " STATUS(1), ".", "a " STATUS(0), "a " STATUS(1)},
          {"a " STATUS(1), ".", "a " STATUS(0), "a " STATUS(1)}},
         {"a " STATUS(1), "."},
         NONE},
        {{{"a " STATUS(1), "."}, {"a " STATUS(1), "."}},
         {"a " STATUS(1), ".", "a " STATUS(0), "a " STATUS(1)},
         NONE},
        {{{"a " STATUS(1), "."}, {"a " STATUS(2), "."}},
         {"a " STATUS(3), ".", "a " STATUS(4)},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a " UUID(1), "."}, {"a " UUID(2), "."}},
         {"a " UUID(3), ".", "a " UUID(4)},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'hold':'x'"}, {"a 'hold':'x'"}},
         {"a 'hold':'x'", "child 'x':1", "child"},
         SYMPTOM_SURPLUS_FOR_A_TIME},
        {{{"a " FOREGROUND}, {"a " FOREGROUND}}, {"a " FOREGROUND, "child 'x':1", "child"}, NONE},
        {{{"a " ENV(1, 2)}, {"a " ENV(1, 3)}}, {"a " ENV(1, 4)}, NONE},
        {{{"a " ENV(1, 2)}, {"a " ENV(1, 3)}}, {"a " ENV(1, "")}, SYMPTOM_DIFFERENT},
        {{{"a " ENV(1, 5), ".", "a " ENV(2, 5)}, {"a " ENV(1, 6), ".", "a " ENV(2, 6)}},
         {"a " ENV(1, 7), ".", "a " ENV(2, 8)},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'x':[{'name':'p','y':1}]"}, {"a 'x':[{'name':'q','y':1}]"}},
         {"a 'x':[{'name':'r','y':1}]"},
         NONE},
        {{{"a 'x':[1]"}, {"a 'x':[2]"}}, {"a 'x':[3,4]"}, SYMPTOM_DIFFERENT},
        {{{"a 'x':[1]"}, {"a 'x':[2,5]"}}, {"a 'x':[3,4,6]"}, NONE},
        {{{"a " READY(2)}, {"a " READY(2)}}, {"a " READY(1)}, SYMPTOM_DIFFERENT},
        {{{"a " READY(1)}, {"a " READY(1)}}, {"a " READY(2)}, NONE},
        {{{"a 'version':'19.2.0.0'"}, {"a 'version':'19.2.0.0'"}},
         {"a 'version':'19.1.0.0'"},
         SYMPTOM_DIFFERENT},
        {{{"a 'x':1,'y':1"}, {"a 'x':1,'y':1"}},
         {"a 'x':1,'y':1", "a 'y':1", "a 'x':1,'y':1"},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'x':1", ".", "a 'x':2"}, {"a 'x':1", ".", "a 'x':2"}},
         {"a 'x':1", ".", "a 'x':null", "a 'x':2"},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'x':1,'y':1"}, {"a 'x':1,'y':1"}}, {"a 'y':1", "a 'x':1,'y':1"}, NONE},
        {{{"a 'x':5"}, {"a 'x':6"}}, {"a 'x':7", "a 'x':8", "a 'x':3"}, NONE},
        {{{"w-1 'x':1", ".", "w-2 'x':1", "w-1"}, {"w-3 'x':1", ".", "w-4 'x':1", "w-3"}},
         {"w-5 'x':1", ".", "w-5", "w-6 'x':1"},
         SYMPTOM_MISSING_FOR_A_TIME},
        {{{"a " OBSERVED(2)}, {"a " OBSERVED(2)}}, {"a " OBSERVED(1)}, SYMPTOM_DIFFERENT},
        {{{"a 'x':[1,2]"}, {"a 'x':[1,2]"}}, {"a 'x':[2,1]"}, NONE},
        {{{"a 'x':[]"}, {"a 'x':[]"}}, {"a 'x':[{}]"}, SYMPTOM_DIFFERENT},
        {{{"a 'x':1", "a 'x':2"}, {"a 'x':1", "a 'x':2"}}, {"a 'x':2"}, NONE},
        {{{"a 'x':1", "a 'x':2"}, {"a 'x':1", "a 'x':2"}},
         {"a 'x':1", "a 'x':0", "a 'x':2"},
         SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'x':1"}, {"a 'x':1"}}, {"a 'x':1,'y':1", "a 'x':1"}, SYMPTOM_CHANGED_FOR_A_TIME},
        {{{"a 'x':5", "a 'x':2"}, {"a 'x':6", "a 'x':2"}}, {"a 'x':7", "a 'x':2"}, NONE},
        {{{"a 'x':['on',1]"}, {"a 'x':['on',2]"}}, {"a 'x':['on',3]"}, NONE},
        {{{"a 'x':['on',1]"}, {"a 'x':['on',2]"}}, {"a 'x':['off',3]"}, SYMPTOM_DIFFERENT},
        {{{"a " ENV(1, 2)}, {"a " ENV(1, 2)}}, {"a " ENV(2, 1)}, SYMPTOM_DIFFERENT},
        {{{"a 'x':'10.0.0.1'"}, {"a 'x':'10.0.0.1'"}}, {"a 'x':'10.0.0.2'"}, NONE},
        {{{"a 'x':'2026-01-01T00:00:00Z'"}, {"a 'x':'2026-01-01T00:00:00Z'"}},
         {"a 'x':'2026-01-01T00:00:09Z'"},
         NONE},
        {{{"a 'status':{'attempts':1}"}, {"a 'status':{'attempts':1}"}},
         {"a 'status':{'attempts':2}"},
         NONE},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        run_record_t plain[] = {run_of(rows[i].plain[0]), run_of(rows[i].plain[1])};
        CLEANUP(run_record_done) run_record_t run = run_of(rows[i].run);
        run_reference_t reference;
        symptoms_t symptoms = {0};
        run_reference_init(&reference, plain, PLAIN_RUNS);
        run_verdict(&run.arena, &reference, &run, 1, &symptoms);
        cr_expect_eq(symptoms.len ? (int)symptoms.at->kind : NONE, rows[i].kind, "row %zu: %s", i,
                     symptoms.len ? symptoms.at->text : "no symptom");
        if (rows[i].kind == SYMPTOM_SKIPPED) cr_expect_not(run_has_arrived(&reference, &run, 1));
        vec_done(&symptoms);
        run_reference_done(&reference);
        for (size_t k = 0; k < PLAIN_RUNS; k++) run_record_done(&plain[k]);
    }
    ASSERT_NO_LEAKS();
}

// ---- faults -------------------------------------------------------------------------------------
static void add_write(run_record_t *run, const char *resource, const char *name, bool is_change) {
    Explore__Write *write = MSG_NEW(&run->arena, Explore__Write, explore__write__descriptor);
    write->verb = "patch", write->resource = resource, write->name = name;
    write->is_named = true, write->is_change = is_change, write->revision = 1;
    write->has_precondition = streq(resource, "widgets");
    vec_push(&run->story, ((run_line_t){.step = 1, .write = write}));
}

Test(fault_plan, each_write_gets_the_faults_that_can_hit_it)
{
    CLEANUP(arena_done) arena_t arena = {0};
    run_record_t plain[PLAIN_RUNS];
    for (size_t i = 0; i < PLAIN_RUNS; i++) {
        plain[i] = run_of((const char *const[]){NULL});
        vec_push(&plain[i].watched, "widgets");
        add_write(&plain[i], "widgets", "a", false);
        add_write(&plain[i], "widgets", "a", true);
        add_write(&plain[i], "secrets", i ? "random-1" : "random-2", true);
    }
    run_reference_t reference;
    planned_runs_t plan = {0};
    text_t names = {.arena = &arena};
    run_reference_init(&reference, plain, PLAIN_RUNS);
    fault_plan(&arena, &reference, 2, &plan);
    for (size_t i = 0; i < plan.basic_len; i++)
        for (size_t k = 0; k < plan.runs.at[i].len; k++)
            text_addf(&names, "%s%s", k ? "+" : " ", fault_print(&arena, plan.runs.at[i].at[k]));
    cr_expect_str_eq(
        text_str(&names),
        " kill:1 expired:1 lost:1:patch:widgets:1:a kill:1:patch:widgets:1:a"
        " refused:1:patch:widgets:1:a crash:1:patch:widgets:1:a"
        " conflict:1:patch:widgets:1:a late:1:patch:widgets:1:a"
        " expired:1:patch:widgets:1:a lost:1:patch:widgets:1:a+late:1:patch:widgets:1:a"
        " lost:1:patch:secrets:1 kill:1:patch:secrets:1"
        " refused:1:patch:secrets:1 crash:1:patch:secrets:1");
    cr_expect_eq(plan.runs.len, plan.basic_len + 2);
    vec_done(&plan.runs);
    run_reference_done(&reference);
    for (size_t i = 0; i < PLAIN_RUNS; i++) run_record_done(&plain[i]);
}

Test(fault_plan, a_printed_fault_is_read_back)
{
    static const char *const right[] = {"kill:2", "expired:1-2", "lost:0:create:pods:3",
                                        "late:1:patch:roles/status:1:system:a"};
    static const char *const wrong[] = {"",
                                        "rain:1",
                                        "kill:3",
                                        "lost:1",
                                        "kill:0",
                                        "kill:2-3",
                                        "kill:1-1",
                                        "lost:1-2:create:pods:1",
                                        "kill",
                                        "lost:1:create",
                                        "lost:1:create:pods:0"};
    CLEANUP(arena_done) arena_t arena = {0};
    Explore__Fault *fault;
    for (size_t i = 0; i < LENGTH_OF(right); i++) {
        cr_assert_eq(fault_parse(&arena, right[i], 2, &fault, NULL), ERR_OK);
        cr_expect_str_eq(fault_print(&arena, fault), right[i]);
    }
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_eq(fault_parse(&arena, wrong[i], 2, &fault, NULL), ERR_USAGE, "%s", wrong[i]);
}

Test(run_verdict, a_long_value_is_shown_where_it_differs)
{
#define LONG(end)          \
    (const char *const[]){ \
        "a 'x':'012345678901234567890123456789012345678901234567890123456789" end "'", NULL}
    run_record_t runs[] = {run_of(LONG("red")), run_of(LONG("red")), run_of(LONG("blue"))};
    run_reference_t reference;
    symptoms_t symptoms = {0};
    run_reference_init(&reference, runs, PLAIN_RUNS);
    run_verdict(&runs[0].arena, &reference, &runs[PLAIN_RUNS], 1, &symptoms);
    cr_assert_eq(symptoms.len, 1);
    cr_expect(strstr(symptoms.at->text, "9blue\"; without faults \"…"), "%s", symptoms.at->text);
    vec_done(&symptoms);
    run_reference_done(&reference);
    for (size_t i = 0; i < LENGTH_OF(runs); i++) run_record_done(&runs[i]);
}

// ---- rest ---------------------------------------------------------------------------------------
Test(rest_plan, a_step_ends_early_only_with_the_right_objects)
{
#define RUNS .fault_ms = -1, .has_requested = true, .has_watches = true
    static const rest_times_t times = {.quiet_ms = 2000, .short_ms = 100, .timeout_ms = 15000};
    static const struct {
        rest_view_t view;
        rest_action_t action;
    } rows[] = {
        {{.fault_ms = -1, .change_ms = 9000, .waited_ms = 9000}, REST_WAIT},
        {{.fault_ms = -1, .waited_ms = REST_START_MS}, REST_NO_REQUEST},
        {{RUNS, .change_ms = 1999}, REST_WAIT},
        {{RUNS, .change_ms = 2000}, REST_REACHED},
        {{RUNS, .change_ms = 2000, .has_ending_pod = true}, REST_WAIT},
        {{RUNS, .change_ms = 2000, .waited_ms = 15000, .has_ending_pod = true}, REST_REACHED},
        {{RUNS, .change_ms = 2000, .has_command = true}, REST_WAIT},
        {{RUNS, .change_ms = 100, .has_reference = true}, REST_COMPARE},
        {{RUNS, .change_ms = 1999, .has_reference = true, .is_tested_next = true}, REST_WAIT},
        {{RUNS, .change_ms = 1999, .has_reference = true, .had_fault = true}, REST_WAIT},
        {{RUNS, .change_ms = 9000, .waited_ms = 9000, .has_reference = true, .is_different = true},
         REST_WAIT},
        {{RUNS, .change_ms = 9000, .waited_ms = 15000, .has_reference = true, .is_different = true},
         REST_REACHED},
        {{RUNS, .change_ms = 10, .waited_ms = 16000}, REST_NEVER},
        {{.has_requested = true, .has_watches = true, .request_ms = 1999}, REST_WAIT},
        {{.has_requested = true, .has_watches = true, .request_ms = 2000}, REST_END_FAULT},
        {{RUNS, .change_ms = 5000, .request_ms = 5000, .has_reference = true, .had_fault = true,
          .may_retry = true},
         REST_WAIT},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(rest_plan(&times, &rows[i].view), rows[i].action, "row %zu", i);
}

Test(run_report, a_name_stays_text_in_junit)
{
    CLEANUP(text_done) text_t out = TEXT_HEAP;
    const run_result_t result = {.name = "<a \"b\">", .failure = "x & y", .details = "]]></z>"};
    run_report_junit(&out, &result, 1);
    cr_expect(strstr(out.at, "&#60;a &#34;b&#34;&#62;") && strstr(out.at, "x &#38; y") &&
                  !strstr(out.at, "</z>"),
              "%s", out.at);
}
