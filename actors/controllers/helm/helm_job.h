// helm_job - renders the Job that runs Helm for a HelmChart, and the Secret with its files. Pure.
//
// Both are in kube-system, whatever the chart's namespace: the Job's account has all rights. The
// Job runs `helm install`, `helm upgrade` or `helm uninstall`, without a shell.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/base/bytes.h"

#define HELM_NAMESPACE  "kube-system"
#define HELM_ACCOUNT    "troupe-helm"          // the name of its ClusterRoleBinding, too
#define HELM_CHART_KEY  "troupe.io/helm-chart" // a Job or a mark names its chart: "NAMESPACE/NAME"
// On the Job: a hash of what it does. On the HelmChart: that of the last Job that has succeeded, or
// HELM_IMPORTED if the release is already as the HelmChart says.
#define HELM_HASH_KEY   "troupe.io/helm-hash"
#define HELM_IMPORTED   "imported"
// On a HelmChart that has a HelmChartConfig: the UIDs of that kind's definition and of the chart.
#define HELM_CONFIG_KEY "troupe.io/helm-config"
#define HELM_NO_CONFIG  "none" // as that annotation: the user accepts an upgrade without one
// On a HelmChart with a hash: the namespace of the release that the hash is about.
#define HELM_TARGET_KEY "troupe.io/helm-target"
#define HELM_API_HOST   "KUBERNETES_SERVICE_HOST"
#define HELM_FINALIZER  "troupe.io/helm-uninstall"

typedef struct {
    const char *namespace_name, *name, *uid;
    const node_t *spec, *config; // of the HelmChart and its HelmChartConfig; may be NULL
    bool is_deleted;
    bool is_new;               // no installation of its release has succeeded
    const char *failed_inputs; // `inputs` of that release (helm_release.h)
    bool was_server_side;      // the last revision was applied on the server's side
    const char *image;
    // A master, for a chart with `bootstrap` where Troupe routes no Service. NULL: the Job uses the
    // Service `kubernetes`.
    const char *api_host;
    int32_t api_port;
    const char *const *environment; // the master's variables, which name its proxy; may be NULL
    // Returns a value of a Secret or ConfigMap beside the chart. Its `at` is NULL if there is none.
    // The key "" stands for all values of a ConfigMap.
    bytes_t (*find)(void *arg, bool is_secret, const char *name, const char *key);
    bool (*is_service)(void *arg, const char *host); // "NAME.NAMESPACE…"; may be NULL
    void *arg;
} helm_chart_t;

typedef struct {
    const char *problem;      // why no Job can be made; NULL: none
    const char *hash;         // the same for an installation and an upgrade
    const char *job_hash;     // on the Job. It differs from `hash` for a repair
    bool is_repair;           // helm_release.h
    const char *verb;         // Helm's first argument
    const char *api_host;     // that of the chart
    const char *job, *secret; // JSON
} helm_job_t;

const char *helm_job_name(arena_t *arena, const char *chart_key); // of the Secret, too
helm_job_t helm_job_render(arena_t *arena, const helm_chart_t *chart);
