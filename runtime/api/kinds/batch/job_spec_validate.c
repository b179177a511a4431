// job_spec_validate - what is wrong with the spec of a Job, or with that of a CronJob's Jobs.
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/batch/job.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/selector.h"
#include "runtime/api/values/index_set.h"

enum {
    FAILURE_RULES_MAX = 20,
    FAILURE_CONDITIONS_MAX = 20,
    EXIT_CODES_MAX = 255,
    SUCCESS_RULES_MAX = 20,
    SUCCESS_INDEXES_BYTES_MAX = 64 * 1024,
    MANAGED_BY_BYTES_MAX = 63,
    INDEXED_MAX = 100000,      // pods at a time, failed indexes; completions without further limits
    INDEXED_LARGE_MAX = 10000, // of those where there are more completions
};

// ---- values in texts ----------------------------------------------------------------------------
const char *go_message(field_errors_t *e, const ProtobufCMessage *msg) {
    if (!msg) return "null";
    text_t out = {.arena = e->arena};
    json_write_msg(msg, &out);
    return text_str(&out);
}

static const char *go_numbers(field_errors_t *e, const int32_t *at, size_t len) {
    if (!len) return "null";
    text_t out = {.arena = e->arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%c%d", i ? ',' : '[', at[i]);
    text_addc(&out, ']');
    return text_str(&out);
}

// ["A" "B"], as Go prints a list.
static const char *go_choice(field_errors_t *e, const char *const *values) {
    text_t out = {.arena = e->arena};
    text_add(&out, "valid values: [");
    for (size_t i = 0; values[i]; i++) text_addf(&out, "%s\"%s\"", i ? " " : "", values[i]);
    text_addc(&out, ']');
    return text_str(&out);
}

static void tell_without_value(field_errors_t *e, const path_t *path, const char *detail) {
    tell_invalid_raw(e, path, detail, NULL);
}

void check_immutable(field_errors_t *e, const path_t *path, const ProtobufCMessage *now,
                     const ProtobufCMessage *old) {
    if (!msg_equal(now, old)) tell_invalid_raw(e, path, go_message(e, now), TEXT_IMMUTABLE);
}

// ---- pod failure policy -------------------------------------------------------------------------
static void check_choice(field_errors_t *e, const path_t *path, const char *value,
                         const char *const *supported) {
    if (is_empty(value))
        tell_required(e, path, go_choice(e, supported));
    else if (!is_one_of(value, supported))
        tell_not_supported(e, path, value, supported);
}

static bool has_container(const Core__PodSpec *spec, const char *name) {
    return spec &&
           (REPEATED_NAMED(spec, containers, name) || REPEATED_NAMED(spec, initcontainers, name));
}

static void check_exit_codes(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                             const Batch__PodFailurePolicyOnExitCodesRequirement *codes) {
    static const char *const operators[] = {"In", "NotIn", NULL};
    const path_t *values = PATH(path, "values");
    check_choice(e, PATH(path, "operator"), codes->operator_, operators);
    if (codes->containername && !has_container(spec, codes->containername))
        tell_invalid(e, PATH(path, "containerName"), codes->containername,
                     "must be one of the container or initContainer names in the pod template");
    if (!codes->n_values)
        tell_invalid_raw(e, values, go_numbers(e, codes->values, 0),
                         "at least one value is required");
    else if (codes->n_values > EXIT_CODES_MAX)
        tell_too_many(e, values, codes->n_values, EXIT_CODES_MAX);
    bool is_ordered = true;
    for (size_t i = 0; i < codes->n_values; i++) {
        int32_t code = codes->values[i];
        bool repeats = false;
        for (size_t k = 0; k < i && k < EXIT_CODES_MAX; k++) repeats |= codes->values[k] == code;
        if (!code && streq(or_empty(codes->operator_), "In"))
            tell_invalid_int(e, PATH_AT(values, i), code, "must not be 0 for the In operator");
        if (repeats)
            field_duplicate_raw(e, path_text(e, PATH_AT(values, i)),
                                arena_printf(e->arena, "%d", code));
        is_ordered &= !i || codes->values[i - 1] <= code;
    }
    if (!is_ordered)
        tell_invalid_raw(e, values, go_numbers(e, codes->values, codes->n_values),
                         "must be ordered");
}

static void check_pod_conditions(field_errors_t *e, const path_t *path,
                                 const Batch__PodFailurePolicyRule *rule) {
    static const char *const statuses[] = {"False", "True", "Unknown", NULL};
    if (rule->n_onpodconditions > FAILURE_CONDITIONS_MAX)
        tell_too_many(e, path, rule->n_onpodconditions, FAILURE_CONDITIONS_MAX);
    for (size_t i = 0; i < rule->n_onpodconditions; i++) {
        const Batch__PodFailurePolicyOnPodConditionsPattern *one = rule->onpodconditions[i];
        check_rule(e, PATH(PATH_AT(path, i), "type"), or_empty(one->type), rule_qualified_name);
        check_choice(e, PATH(PATH_AT(path, i), "status"), one->status, statuses);
    }
}

static void check_failure_rule(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec,
                               const Batch__PodFailurePolicyRule *rule) {
    static const char *const actions[] = {"Count", "FailIndex", "FailJob", "Ignore", NULL};
    check_choice(e, PATH(path, "action"), rule->action, actions);
    if (streq(or_empty(rule->action), "FailIndex") && !spec->has_backofflimitperindex)
        tell_invalid(e, PATH(path, "action"), rule->action,
                     "requires the backoffLimitPerIndex to be set");
    if (rule->onexitcodes)
        check_exit_codes(e, PATH(path, "onExitCodes"),
                         spec->template_ ? spec->template_->spec : NULL, rule->onexitcodes);
    if (rule->n_onpodconditions) check_pod_conditions(e, PATH(path, "onPodConditions"), rule);
    if (rule->onexitcodes && rule->n_onpodconditions)
        tell_without_value(e, path,
                           "specifying both OnExitCodes and OnPodConditions is not supported");
    if (!rule->onexitcodes && !rule->n_onpodconditions)
        tell_without_value(e, path,
                           "specifying one of OnExitCodes and OnPodConditions is required");
}

static void check_failure_policy(field_errors_t *e, const path_t *path,
                                 const Batch__JobSpec *spec) {
    const Batch__PodFailurePolicy *policy = spec->podfailurepolicy;
    const path_t *rules = PATH(path, "rules");
    if (policy->n_rules > FAILURE_RULES_MAX)
        tell_too_many(e, rules, policy->n_rules, FAILURE_RULES_MAX);
    for (size_t i = 0; i < policy->n_rules; i++)
        check_failure_rule(e, PATH_AT(rules, i), spec, policy->rules[i]);
}

// ---- success policy -----------------------------------------------------------------------------
static void check_success_rule(field_errors_t *e, const path_t *path,
                               const Batch__SuccessPolicyRule *rule, int32_t completions) {
    int32_t listed = 0;
    why_t why;
    if (!rule->succeededindexes && !rule->has_succeededcount)
        tell_required(e, path,
                      "at least one of succeededCount or succeededIndexes must be specified");
    if (rule->succeededindexes) {
        const path_t *indexes = PATH(path, "succeededIndexes");
        if (strlen(rule->succeededindexes) > SUCCESS_INDEXES_BYTES_MAX)
            tell_too_long(e, indexes, SUCCESS_INDEXES_BYTES_MAX);
        if (index_set_check(rule->succeededindexes, completions, &listed, &why))
            tell_invalid(e, indexes, rule->succeededindexes,
                         arena_printf(e->arena, "error parsing succeededIndexes: %s", why.text));
    }
    if (!rule->has_succeededcount) return;
    const path_t *count = PATH(path, "succeededCount");
    check_not_negative(e, count, rule->succeededcount);
    if (rule->succeededcount > completions)
        tell_invalid_int(e, count, rule->succeededcount,
                         arena_printf(e->arena,
                                      "must be less than or equal to %d (the number of specified "
                                      "completions)",
                                      completions));
    if (rule->succeededindexes && rule->succeededcount > listed)
        tell_invalid_int(e, count, rule->succeededcount,
                         arena_printf(e->arena,
                                      "must be less than or equal to %d (the number of indexes in "
                                      "the specified succeededIndexes field)",
                                      listed));
}

static void check_success_policy(field_errors_t *e, const path_t *path,
                                 const Batch__JobSpec *spec) {
    const Batch__SuccessPolicy *policy = spec->successpolicy;
    const path_t *rules = PATH(path, "rules");
    if (!job_is_indexed(spec)) {
        tell_invalid_raw(e, path, go_message(e, &policy->base), "requires indexed completion mode");
        return;
    }
    if (!policy->n_rules)
        tell_required(e, rules,
                      "at least one rules must be specified when the successPolicy is specified");
    if (policy->n_rules > SUCCESS_RULES_MAX)
        tell_too_many(e, rules, policy->n_rules, SUCCESS_RULES_MAX);
    for (size_t i = 0; i < policy->n_rules; i++)
        check_success_rule(e, PATH_AT(rules, i), policy->rules[i], spec->completions);
}

// ---- numbers and the completion mode ------------------------------------------------------------
static void check_numbers(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec) {
    const struct {
        const char *name;
        bool is_set;
        int64_t value;
    } numbers[] = {
        {"parallelism", spec->has_parallelism, spec->parallelism},
        {"completions", spec->has_completions, spec->completions},
        {"activeDeadlineSeconds", spec->has_activedeadlineseconds, spec->activedeadlineseconds},
        {"backoffLimit", spec->has_backofflimit, spec->backofflimit},
        {"ttlSecondsAfterFinished", spec->has_ttlsecondsafterfinished,
         spec->ttlsecondsafterfinished},
        {"backoffLimitPerIndex", spec->has_backofflimitperindex, spec->backofflimitperindex},
        {"maxFailedIndexes", spec->has_maxfailedindexes, spec->maxfailedindexes},
    };
    for (size_t i = 0; i < LENGTH_OF(numbers); i++)
        if (numbers[i].is_set) check_not_negative(e, PATH(path, numbers[i].name), numbers[i].value);
    if (spec->has_maxfailedindexes && !spec->has_backofflimitperindex)
        tell_required(e, PATH(path, "backoffLimitPerIndex"), "when maxFailedIndexes is specified");
}

// "acme.io/foo"
static void check_managed_by(field_errors_t *e, const path_t *path, const char *name) {
    const char *slash = strchr(name, '/');
    if (!*name) {
        tell_required(e, path, NULL);
    } else if (!slash || slash == name || !slash[1]) {
        tell_invalid(e, path, name, "must be a domain-prefixed path (such as \"acme.io/foo\")");
    } else {
        static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                      "0123456789/%-._~!$&'()*+,;=:";
        check_rule(e, path, arena_strndup(e->arena, name, (size_t)(slash - name)),
                   rule_dns_subdomain);
        if (slash[1 + strspn(slash + 1, letters)])
            tell_invalid(e, path, slash + 1,
                         "Invalid path (regex used for validation is "
                         "'[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')");
    }
    if (strlen(name) > MANAGED_BY_BYTES_MAX) tell_too_long(e, path, MANAGED_BY_BYTES_MAX);
}

static void check_at_most(field_errors_t *e, const path_t *path, bool is_set, int32_t value,
                          int32_t max, const char *when) {
    if (is_set && value > max)
        tell_invalid_int(e, path, value,
                         arena_printf(e->arena, "must be less than or equal to %d%s", max, when));
}

static void check_indexed(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec) {
    const path_t *failed = PATH(path, "maxFailedIndexes"), *parallel = PATH(path, "parallelism");
    if (!spec->has_completions)
        tell_required(e, PATH(path, "completions"), "when completion mode is Indexed");
    check_at_most(e, parallel, spec->has_parallelism, spec->parallelism, INDEXED_MAX,
                  " when completion mode is Indexed");
    if (spec->has_completions && spec->has_maxfailedindexes &&
        spec->maxfailedindexes > spec->completions)
        tell_invalid_int(e, failed, spec->maxfailedindexes,
                         "must be less than or equal to completions");
    check_at_most(e, failed, spec->has_maxfailedindexes, spec->maxfailedindexes, INDEXED_MAX, "");
    if (!spec->has_completions || spec->completions <= INDEXED_MAX ||
        !spec->has_backofflimitperindex)
        return;
    static const char large[] =
        " when completions are above 100000 and used with backoff limit per index";
    if (!spec->has_maxfailedindexes)
        tell_required(e, failed, "must be specified when completions is above 100000");
    check_at_most(e, parallel, spec->has_parallelism, spec->parallelism, INDEXED_LARGE_MAX, large);
    check_at_most(e, failed, spec->has_maxfailedindexes, spec->maxfailedindexes, INDEXED_LARGE_MAX,
                  large);
}

static void check_completion_mode(field_errors_t *e, const path_t *path,
                                  const Batch__JobSpec *spec) {
    static const char *const modes[] = {"NonIndexed", "Indexed", NULL};
    const char *mode = spec->completionmode;
    if (mode && !is_one_of(mode, modes))
        tell_not_supported(e, PATH(path, "completionMode"), mode, modes);
    if (job_is_indexed(spec)) check_indexed(e, path, spec);
    if (mode && !streq(mode, "NonIndexed")) return;
    if (spec->has_backofflimitperindex)
        tell_invalid_int(e, PATH(path, "backoffLimitPerIndex"), spec->backofflimitperindex,
                         "requires indexed completion mode");
    if (spec->has_maxfailedindexes)
        tell_invalid_int(e, PATH(path, "maxFailedIndexes"), spec->maxfailedindexes,
                         "requires indexed completion mode");
}

// ---- the spec -----------------------------------------------------------------------------------
static void check_replacement(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec) {
    static const char *const policies[] = {"Failed", "TerminatingOrFailed", NULL};
    static const char *const with_failure_policy[] = {"Failed", NULL};
    const char *const *supported = spec->podfailurepolicy ? with_failure_policy : policies;
    if (spec->podreplacementpolicy && !is_one_of(spec->podreplacementpolicy, supported))
        tell_not_supported(e, path, spec->podreplacementpolicy, supported);
}

static void check_restart_policy(field_errors_t *e, const path_t *path,
                                 const Batch__JobSpec *spec) {
    static const char *const policies[] = {"OnFailure", "Never", NULL};
    const Core__PodTemplateSpec *template = spec->template_;
    const char *policy = template && template->spec ? or_empty(template->spec->restartpolicy) : "";
    if (!*policy || streq(policy, "Always"))
        tell_required(e, path, "valid values: \"OnFailure\", \"Never\"");
    else if (!is_one_of(policy, policies))
        tell_not_supported(e, path, policy, policies);
    else if (spec->podfailurepolicy && !streq(policy, "Never"))
        tell_invalid(e, path, policy,
                     "only \"Never\" is supported when podFailurePolicy is specified");
}

void check_job_spec(field_errors_t *e, const path_t *path, const Batch__JobSpec *spec) {
    static const Core__PodTemplateSpec no_template = {.base.descriptor =
                                                          &core__pod_template_spec__descriptor};
    const path_t *template = PATH(path, "template");
    check_numbers(e, path, spec);
    if (spec->managedby) check_managed_by(e, PATH(path, "managedBy"), spec->managedby);
    check_completion_mode(e, path, spec);
    if (spec->podfailurepolicy) check_failure_policy(e, PATH(path, "podFailurePolicy"), spec);
    if (spec->successpolicy) check_success_policy(e, PATH(path, "successPolicy"), spec);
    check_replacement(e, PATH(path, "podReplacementPolicy"), spec);
    check_template(e, template, spec->template_ ? spec->template_ : &no_template);
    check_restart_policy(e, PATH(PATH(template, "spec"), "restartPolicy"), spec);
}
