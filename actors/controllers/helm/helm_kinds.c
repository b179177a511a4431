#include "actors/controllers/helm/helm_kinds.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/format/json_writer.h"

const char *const helm_plurals[HELM_KINDS] = {"helmcharts", "helmchartconfigs"};

#define STRING    "{'type':'string'}"
#define BOOLEAN   "{'type':'boolean'}"
#define ANY_MAP   "{'type':'object','x-kubernetes-preserve-unknown-fields':true}"
#define REFERENCE "{'type':'object','properties':{'name':" STRING "}}"

static void add_common_fields(text_t *out) {
    json_addf(out, "'values':" ANY_MAP ",'valuesContent':" STRING ",'failurePolicy':" STRING
                   ",'serverSide':" STRING ",'forceConflicts':" BOOLEAN
                   ",'valuesSecrets':{'type':'array','items':{'type':'object','properties':{"
                   "'name':" STRING ",'keys':{'type':'array','items':" STRING "},"
                   "'ignoreUpdates':" BOOLEAN "}}}");
}

static void add_chart_fields(text_t *out) {
    static const char *const strings[] = {
        "targetNamespace", "chart",        "version",  "repo",    "repoCA",
        "helmVersion",     "chartContent", "jobImage", "timeout", "driver"};
    static const char *const booleans[] = {"createNamespace",     "bootstrap",
                                           "takeOwnership",       "plainHTTP",
                                           "authPassCredentials", "insecureSkipTLSVerify"};
    for (size_t i = 0; i < LENGTH_OF(strings); i++) json_addf(out, ",'%s':" STRING, strings[i]);
    for (size_t i = 0; i < LENGTH_OF(booleans); i++) json_addf(out, ",'%s':" BOOLEAN, booleans[i]);
    json_addf(out, ",'repoCAConfigMap':" REFERENCE ",'authSecret':" REFERENCE
                   ",'dockerRegistrySecret':" REFERENCE ",'podSecurityContext':" ANY_MAP
                   ",'securityContext':" ANY_MAP ",'backOffLimit':{'type':'integer','minimum':0}"
                   ",'set':{'type':'object','additionalProperties':"
                   "{'x-kubernetes-int-or-string':true}}");
}

const char *helm_kinds_definition(arena_t *arena, helm_kind_t kind) {
    text_t out = {.arena = arena};
    json_addf(&out,
              "{'metadata':{'name':'%s." HELM_GROUP "'},'spec':{'group':'" HELM_GROUP "',"
              "'scope':'Namespaced','names':{'plural':'%s','kind':'%s'},'versions':[{'name':'v1',"
              "'served':true,'storage':true,'schema':{'openAPIV3Schema':{'type':'object',"
              "'properties':{'spec':{'type':'object','properties':{",
              helm_plurals[kind], helm_plurals[kind],
              kind == HELM_CHARTS ? "HelmChart" : "HelmChartConfig");
    add_common_fields(&out);
    if (kind == HELM_CHARTS) add_chart_fields(&out);
    json_addf(&out, "}}}}}}]}}");
    return text_str(&out);
}
