// Words are separated by spaces; the API group "core" is "".
#include "runtime/api/helpers/flowcontrol.h"
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/base/text.h"

#define BY_USER   "ByUser"
#define BY_NS     "ByNamespace"
#define EVERYBODY "g:system:unauthenticated g:system:authenticated"
#define USE       "get create update"
#define ELECTION  {USE, "coordination.k8s.io", "leases", false}
enum { MANDATORY = 2, RULES_MAX = 2 }; // rows at the front of each table; resource rules of a row

typedef struct {
    const char *name;
    int32_t shares, lendable_percent;
    int32_t queues, hand_size; // 0: what exceeds the limit is rejected
} level_row_t;

static const level_row_t levels[] = {
    {"exempt", 0, 0, 0, 0},
    {"catch-all", 5, 0, 0, 0},
    {"global-default", 20, 50, 128, 6},
    {"leader-election", 10, 0, 16, 4},
    {"node-high", 40, 25, 64, 6},
    {"system", 30, 33, 64, 6},
    {"workload-high", 40, 50, 128, 6},
    {"workload-low", 100, 90, 128, 6},
};

typedef struct {
    const char *verbs, *groups, *resources;
    bool has_cluster_scope;
} rule_row_t;
typedef struct {
    const char *name, *level;
    int32_t precedence;
    const char *distinguisher;   // NULL: none
    const char *subjects;        // "u:USER g:GROUP s:ACCOUNT"; accounts are in kube-system
    rule_row_t rules[RULES_MAX]; // none, and no `urls`: everything
    const char *urls;            // that may be read
} schema_row_t;

static const schema_row_t schemas[] = {
    {"exempt", "exempt", 1, NULL, "g:system:masters"},
    {"catch-all", "catch-all", 10000, BY_USER, EVERYBODY},
    {"probes", "exempt", 2, NULL, EVERYBODY, .urls = "/healthz /readyz /livez"},
    {"system-leader-election",
     "leader-election",
     100,
     BY_USER,
     "u:system:kube-controller-manager u:system:kube-scheduler s:*",
     {ELECTION}},
    {"endpoint-controller",
     "workload-high",
     150,
     BY_USER,
     "u:system:kube-controller-manager s:endpoint-controller s:endpointslicemirroring-controller",
     {{USE, "core", "endpoints", false}}},
    {"workload-leader-election",
     "leader-election",
     200,
     BY_USER,
     "s:*",
     {{USE, "core", "endpoints configmaps", false}, ELECTION}},
    {"system-node-high",
     "node-high",
     400,
     BY_USER,
     "g:system:nodes",
     {{"*", "core", "nodes nodes/status", true}, {"*", "coordination.k8s.io", "leases", false}}},
    {"system-nodes", "system", 500, BY_USER, "g:system:nodes"},
    {"kube-controller-manager", "workload-high", 800, BY_NS, "u:system:kube-controller-manager"},
    {"kube-scheduler", "workload-high", 800, BY_NS, "u:system:kube-scheduler"},
    {"kube-system-service-accounts", "workload-high", 900, BY_NS, "s:*"},
    {"service-accounts", "workload-low", 9000, BY_USER, "g:system:serviceaccounts"},
    {"global-default", "global-default", 9900, BY_USER, EVERYBODY},
};

// ---- objects ------------------------------------------------------------------------------------
static const char **split(arena_t *arena, const char *words, size_t *ret_len) {
    const char **at = ARENA_ARRAY(arena, const char *, strlen(words) / 2 + 1);
    *ret_len = 0;
    for (const char *c = words; *c;) {
        size_t len = strcspn(c, " ");
        const char *word = arena_strndup(arena, c, len);
        at[(*ret_len)++] = streq(word, "core") ? "" : word;
        c += len + (c[len] == ' ');
    }
    return at;
}

static void name_object(arena_t *arena, ProtobufCMessage *obj, const char *name) {
    object_meta(arena, obj)->name = name;
    object_set_annotation(arena, obj, "apf.kubernetes.io/autoupdate-spec", "true");
}

#define SET(msg, field, value) ((msg)->has_##field = true, (msg)->field = (value))

static Flowcontrol__LimitResponse *response_of(arena_t *arena, const level_row_t *row) {
    enum { QUEUE_MAX = 50 };
    Flowcontrol__LimitResponse *response =
        MSG_NEW(arena, Flowcontrol__LimitResponse, flowcontrol__limit_response__descriptor);
    response->type = row->queues ? "Queue" : "Reject";
    if (!row->queues) return response;
    Flowcontrol__QueuingConfiguration *queuing = response->queuing =
        MSG_NEW(arena, Flowcontrol__QueuingConfiguration,
                flowcontrol__queuing_configuration__descriptor);
    SET(queuing, queues, row->queues);
    SET(queuing, handsize, row->hand_size);
    SET(queuing, queuelengthlimit, QUEUE_MAX);
    return response;
}

static ProtobufCMessage *make_level(arena_t *arena, const level_row_t *row) {
    Flowcontrol__PriorityLevelConfiguration *level =
        MSG_NEW(arena, Flowcontrol__PriorityLevelConfiguration,
                flowcontrol__priority_level_configuration__descriptor);
    Flowcontrol__PriorityLevelConfigurationSpec *spec = level->spec =
        MSG_NEW(arena, Flowcontrol__PriorityLevelConfigurationSpec,
                flowcontrol__priority_level_configuration_spec__descriptor);
    name_object(arena, &level->base, row->name);
    if (streq(row->name, "exempt")) {
        spec->type = "Exempt";
        spec->exempt = MSG_NEW(arena, Flowcontrol__ExemptPriorityLevelConfiguration,
                               flowcontrol__exempt_priority_level_configuration__descriptor);
        SET(spec->exempt, nominalconcurrencyshares, row->shares);
        SET(spec->exempt, lendablepercent, row->lendable_percent);
    } else {
        spec->type = "Limited";
        spec->limited = MSG_NEW(arena, Flowcontrol__LimitedPriorityLevelConfiguration,
                                flowcontrol__limited_priority_level_configuration__descriptor);
        SET(spec->limited, nominalconcurrencyshares, row->shares);
        SET(spec->limited, lendablepercent, row->lendable_percent);
        spec->limited->limitresponse = response_of(arena, row);
    }
    return &level->base;
}

static Flowcontrol__Subject *subject_of(arena_t *arena, const char *word) {
    Flowcontrol__Subject *subject =
        MSG_NEW(arena, Flowcontrol__Subject, flowcontrol__subject__descriptor);
    const char *name = word + 2;
    if (*word == 'u') {
        subject->kind = "User";
        subject->user =
            MSG_NEW(arena, Flowcontrol__UserSubject, flowcontrol__user_subject__descriptor);
        subject->user->name = name;
    } else if (*word == 'g') {
        subject->kind = "Group";
        subject->group =
            MSG_NEW(arena, Flowcontrol__GroupSubject, flowcontrol__group_subject__descriptor);
        subject->group->name = name;
    } else {
        subject->kind = "ServiceAccount";
        subject->serviceaccount = MSG_NEW(arena, Flowcontrol__ServiceAccountSubject,
                                          flowcontrol__service_account_subject__descriptor);
        subject->serviceaccount->namespace_ = "kube-system";
        subject->serviceaccount->name = name;
    }
    return subject;
}

static Flowcontrol__ResourcePolicyRule *resource_rule(arena_t *arena, const rule_row_t *row) {
    Flowcontrol__ResourcePolicyRule *rule = MSG_NEW(arena, Flowcontrol__ResourcePolicyRule,
                                                    flowcontrol__resource_policy_rule__descriptor);
    rule->verbs = split(arena, row->verbs, &rule->n_verbs);
    rule->apigroups = split(arena, row->groups, &rule->n_apigroups);
    rule->resources = split(arena, row->resources, &rule->n_resources);
    rule->namespaces = split(arena, "*", &rule->n_namespaces);
    if (row->has_cluster_scope) SET(rule, clusterscope, true);
    return rule;
}

static Flowcontrol__NonResourcePolicyRule *url_rule(arena_t *arena, const char *verbs,
                                                    const char *urls) {
    Flowcontrol__NonResourcePolicyRule *rule =
        MSG_NEW(arena, Flowcontrol__NonResourcePolicyRule,
                flowcontrol__non_resource_policy_rule__descriptor);
    rule->verbs = split(arena, verbs, &rule->n_verbs);
    rule->nonresourceurls = split(arena, urls, &rule->n_nonresourceurls);
    return rule;
}

static Flowcontrol__PolicyRulesWithSubjects *rules_of(arena_t *arena, const schema_row_t *row) {
    static const rule_row_t everything = {"*", "*", "*", true};
    Flowcontrol__PolicyRulesWithSubjects *rules =
        MSG_NEW(arena, Flowcontrol__PolicyRulesWithSubjects,
                flowcontrol__policy_rules_with_subjects__descriptor);
    const char **words = split(arena, row->subjects, &rules->n_subjects);
    rules->subjects = ARENA_ARRAY(arena, Flowcontrol__Subject *, rules->n_subjects);
    for (size_t i = 0; i < rules->n_subjects; i++) rules->subjects[i] = subject_of(arena, words[i]);
    bool is_all = !row->urls && !row->rules[0].verbs;
    rules->resourcerules = ARENA_ARRAY(arena, Flowcontrol__ResourcePolicyRule *, RULES_MAX);
    for (size_t i = 0; i < RULES_MAX && row->rules[i].verbs; i++)
        rules->resourcerules[rules->n_resourcerules++] = resource_rule(arena, &row->rules[i]);
    if (is_all) rules->resourcerules[rules->n_resourcerules++] = resource_rule(arena, &everything);
    if (!is_all && !row->urls) return rules;
    rules->nonresourcerules = ARENA_ARRAY(arena, Flowcontrol__NonResourcePolicyRule *, 1);
    rules->nonresourcerules[rules->n_nonresourcerules++] =
        is_all ? url_rule(arena, "*", "*") : url_rule(arena, "get", row->urls);
    return rules;
}

static ProtobufCMessage *make_schema(arena_t *arena, const schema_row_t *row) {
    Flowcontrol__FlowSchema *schema =
        MSG_NEW(arena, Flowcontrol__FlowSchema, flowcontrol__flow_schema__descriptor);
    Flowcontrol__FlowSchemaSpec *spec = schema->spec =
        MSG_NEW(arena, Flowcontrol__FlowSchemaSpec, flowcontrol__flow_schema_spec__descriptor);
    name_object(arena, &schema->base, row->name);
    spec->prioritylevelconfiguration =
        MSG_NEW(arena, Flowcontrol__PriorityLevelConfigurationReference,
                flowcontrol__priority_level_configuration_reference__descriptor);
    spec->prioritylevelconfiguration->name = row->level;
    SET(spec, matchingprecedence, row->precedence);
    if (row->distinguisher) {
        spec->distinguishermethod = MSG_NEW(arena, Flowcontrol__FlowDistinguisherMethod,
                                            flowcontrol__flow_distinguisher_method__descriptor);
        spec->distinguishermethod->type = row->distinguisher;
    }
    spec->rules = ARENA_ARRAY(arena, Flowcontrol__PolicyRulesWithSubjects *, 1);
    spec->rules[spec->n_rules++] = rules_of(arena, row);
    return &schema->base;
}

// ---- questions ----------------------------------------------------------------------------------
const char *flowcontrol_name(const kind_t *k, size_t i) {
    if (k == &flowschema_kind) return i < LENGTH_OF(schemas) ? schemas[i].name : NULL;
    return i < LENGTH_OF(levels) ? levels[i].name : NULL;
}

ProtobufCMessage *flowcontrol_default(arena_t *arena, const kind_t *k, size_t i) {
    if (!flowcontrol_name(k, i)) return NULL;
    return k == &flowschema_kind ? make_schema(arena, &schemas[i]) : make_level(arena, &levels[i]);
}

const ProtobufCMessage *flowcontrol_mandatory(arena_t *arena, const kind_t *k, const char *name) {
    for (size_t i = 0; i < MANDATORY; i++)
        if (streq(flowcontrol_name(k, i), name)) return flowcontrol_default(arena, k, i);
    return NULL;
}

Flowcontrol__FlowSchemaCondition *flowcontrol_dangling(arena_t *arena, const char *level,
                                                       bool exists) {
    Flowcontrol__FlowSchemaCondition *dangling =
        MSG_NEW(arena, Flowcontrol__FlowSchemaCondition,
                flowcontrol__flow_schema_condition__descriptor);
    dangling->type = "Dangling";
    dangling->status = exists ? "False" : "True";
    dangling->reason = exists ? "Found" : "NotFound";
    dangling->message =
        arena_printf(arena,
                     "This FlowSchema references the PriorityLevelConfiguration "
                     "object named \"%s\" %s",
                     level, exists ? "and it exists" : "but there is no such object");
    return dangling;
}
