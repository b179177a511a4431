#include "actors/controllers/helm/helm_job.h"
#include "actors/controllers/helm/helm_release.h"
#include "actors/shared/helm/helm_inputs.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/base64.h"
#include "runtime/format/url.h"
#include <strings.h>

#define FILES  "/files"  // where the Job mounts the Secret
#define STABLE "stable/" // without `repo`, a chart with this prefix is in Helm's former repository
enum { RETRIES = 1000, FILES_MAX_BYTES = 1000 * 1000 };

typedef struct {
    arena_t *arena;
    const helm_chart_t *chart;
    text_t args, env, files; // members of JSON lists and of a map
    text_t hashed;           // the files whose change starts a new Job
    text_t optional;         // the values with ignoreUpdates
    const char *label;       // for HELM_INPUTS_KEY; NULL: an ordinary upgrade, or an uninstall
    bool is_install;
    bool is_for_hash; // the arguments follow only the chart, not the image or the release
    size_t files_len, files_bytes;
    const char *problem;
} helm_renderer_t;

static const char *text_of(const node_t *spec, const char *key) {
    return or_empty(node_get_str(spec, key));
}

static bool is_on(const node_t *spec, const char *key) {
    const node_t *n = node_get(spec, key);
    return n && n->is_true;
}

static const node_t *first_of(const node_t *spec, const char *key) {
    const node_t *n = node_get(spec, key);
    return n && (n->type == NODE_LIST || n->type == NODE_MAP) ? n->first : NULL;
}

// The HelmChartConfig wins.
static const node_t *spec_with(const helm_chart_t *chart, const char *key) {
    return node_get(chart->config, key) ? chart->config : chart->spec;
}

static const char *json_of(arena_t *arena, const node_t *n, const char *fallback) {
    text_t out = {.arena = arena};
    if (n) node_write_json(n, &out);
    return n ? text_str(&out) : fallback;
}

// ---- arguments and files ------------------------------------------------------------------------
// The kubelet would replace $(NAME).
static void add_word(helm_renderer_t *r, const char *word) {
    text_t escaped = {.arena = r->arena};
    for (const char *c = word; *c; c++) text_addf(&escaped, *c == '$' ? "%c$" : "%c", *c);
    json_addf(&r->args, ",'%s'", text_str(&escaped));
}

static void add_flag(helm_renderer_t *r, const char *flag, const char *value) {
    if (*value) add_word(r, arena_printf(r->arena, "%s=%s", flag, value));
}

// Returns the name of the file.
static const char *add_file(helm_renderer_t *r, const char *suffix, bytes_t content,
                            bool is_hashed) {
    const char *name = arena_printf(r->arena, "%zu%s", r->files_len++, suffix);
    r->files_bytes += content.len;
    if (r->files_bytes > FILES_MAX_BYTES) {
        r->problem =
            "the chart and its values have more than 1 MB; put the chart into a repository";
        return name;
    }
    const char *encoded = base64_encode(r->arena, content.at, content.len);
    json_addf(&r->files, ",'%s':'%s'", name, encoded);
    if (is_hashed) text_addf(&r->hashed, "%s\n", encoded);
    return name;
}

static void add_file_flag(helm_renderer_t *r, const char *flag, bytes_t content, bool is_hashed) {
    add_flag(r, flag, arena_printf(r->arena, FILES "/%s", add_file(r, "", content, is_hashed)));
}

static bytes_t bytes_of_text(const char *text) {
    return (bytes_t){.at = (const uint8_t *)text, .len = strlen(text)};
}

static bytes_t need(helm_renderer_t *r, bool is_secret, const char *name, const char *key) {
    bytes_t found = r->chart->find(r->chart->arg, is_secret, name, key);
    if (found.at) return found;
    r->problem = arena_printf(r->arena, "%s %.100s has no key %.100s, or does not exist",
                              is_secret ? "Secret" : "ConfigMap", name, key);
    return bytes_of_text("");
}

// ---- values -------------------------------------------------------------------------------------
static void add_secret_values(helm_renderer_t *r, const node_t *secret) {
    bool is_optional = is_on(secret, "ignoreUpdates");
    const char *name = text_of(secret, "name");
    for (const node_t *key = first_of(secret, "keys"); key; key = key->next) {
        const char *text = key->type == NODE_STRING ? key->text : "";
        bytes_t found = is_optional ? r->chart->find(r->chart->arg, true, name, text)
                                    : need(r, true, name, text);
        if (is_optional && found.at) text_addn(&r->optional, found.at, found.len);
        add_file_flag(r, "--values", found.at ? found : bytes_of_text(""), !is_optional);
    }
}

// Later files win.
static void add_values(helm_renderer_t *r, const node_t *spec) {
    if (*text_of(spec, "valuesContent"))
        add_file_flag(r, "--values", bytes_of_text(text_of(spec, "valuesContent")), true);
    if (first_of(spec, "values"))
        add_file_flag(r, "--values", bytes_of_text(json_of(r->arena, node_get(spec, "values"), "")),
                      true);
    for (const node_t *n = first_of(spec, "valuesSecrets"); n; n = n->next) add_secret_values(r, n);
}

// As in k3s, numbers and three words keep their type, and a comma is part of the value.
static void add_set(helm_renderer_t *r, const node_t *entry) {
    const char *value = or_empty(node_scalar_text(r->arena, entry));
    bool is_typed = entry->type != NODE_STRING || !strcasecmp(value, "true") ||
                    !strcasecmp(value, "false") || !strcasecmp(value, "null");
    text_t pair = {.arena = r->arena};
    bool is_escaped = false;
    text_addf(&pair, "%s=", entry->key);
    for (const char *c = value; *c; c++) {
        text_addf(&pair, *c == ',' && !is_escaped ? "\\%c" : "%c", *c);
        is_escaped = *c == '\\' && !is_escaped;
    }
    add_flag(r, is_typed ? "--set" : "--set-string", text_str(&pair));
}

// ---- the repository -----------------------------------------------------------------------------
// The Job shows only the name of the variable.
static void add_variable(helm_renderer_t *r, const char *name, bytes_t value) {
    const char *job =
        helm_job_name(r->arena,
                      arena_printf(r->arena, "%s/%s", r->chart->namespace_name, r->chart->name));
    json_addf(&r->env, ",{'name':'%s','valueFrom':{'secretKeyRef':{'name':'%s','key':'%s'}}}", name,
              job, add_file(r, "", value, false));
}

static void add_password(helm_renderer_t *r, const char *secret) {
    static const char *const keys[] = {"username", "password"};
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        add_variable(r, keys[i], need(r, true, secret, keys[i]));
        json_addf(&r->args, ",'--%s=$(%s)'", keys[i], keys[i]);
    }
}

// Like Go, it takes the name in lower case, too.
static const char *master_variable(const helm_chart_t *chart, const char *name) {
    const size_t len = strlen(name);
    for (const char *const *entry = chart->environment; entry && *entry; entry++)
        if (!strncasecmp(*entry, name, len) && (*entry)[len] == '=' && (*entry)[len + 1])
            return *entry + len + 1;
    return "";
}

// The API, other Services and private addresses are never behind the proxy. A pod cannot reach a
// proxy on the master's loopback.
static void add_proxy(helm_renderer_t *r) {
    static const char *const names[] = {"HTTP_PROXY", "HTTPS_PROXY"};
    const helm_chart_t *chart = r->chart;
    const size_t before = r->env.len;
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const char *url = master_variable(chart, names[i]);
        url_t proxy;
        if (*url && !(url_parse_assuming(r->arena, "http", url, &proxy) && url_is_loopback(&proxy)))
            add_variable(r, names[i], bytes_of_text(url));
    }
    if (r->env.len == before) return;
    const char *repo = text_of(chart->spec, "repo");
    url_t url;
    const char *source =
        url_parse(r->arena, *repo ? repo : text_of(chart->spec, "chart"), &url) ? url.host : "";
    const bool is_inside =
        !strpbrk(source, ".:") || (chart->is_service && chart->is_service(chart->arg, source));
    json_addf(&r->env,
              ",{'name':'NO_PROXY','value':'$(KUBERNETES_SERVICE_HOST),.svc,.cluster.local,"
              "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,%s,%s'}",
              is_inside ? source : "", master_variable(chart, "NO_PROXY"));
}

static void add_access(helm_renderer_t *r) {
    const node_t *spec = r->chart->spec;
    const char *password = text_of(node_get(spec, "authSecret"), "name");
    const char *registry = text_of(node_get(spec, "dockerRegistrySecret"), "name");
    const char *more_cas = text_of(node_get(spec, "repoCAConfigMap"), "name");
    text_t cas = {.arena = r->arena};
    text_add(&cas, text_of(spec, "repoCA"));
    if (*more_cas) {
        bytes_t found = need(r, false, more_cas, "");
        text_addf(&cas, "\n%.*s", (int)found.len, (const char *)found.at);
    }
    if (cas.len) add_file_flag(r, "--ca-file", bytes_of_text(cas.at), false);
    const helm_chart_t *chart = r->chart;
    if (*password && !chart->find(chart->arg, true, password, "username").at &&
        chart->find(chart->arg, true, password, "tls.crt").at) {
        add_file_flag(r, "--cert-file", need(r, true, password, "tls.crt"), false);
        add_file_flag(r, "--key-file", need(r, true, password, "tls.key"), false);
    } else if (*password) {
        add_password(r, password);
    }
    if (*registry)
        add_file_flag(r, "--registry-config", need(r, true, registry, ".dockerconfigjson"), false);
}

// Returns Helm's argument for the chart.
static const char *add_source(helm_renderer_t *r) {
    const node_t *spec = r->chart->spec;
    const char *content = text_of(spec, "chartContent"), *chart = text_of(spec, "chart");
    if (*content) {
        size_t len = 0;
        const char *archive = base64_decode(r->arena, content, strlen(content), &len);
        if (!archive) r->problem = "chartContent is not base64";
        const bytes_t bytes = {.at = (const uint8_t *)or_empty(archive), .len = archive ? len : 0};
        return arena_printf(r->arena, FILES "/%s", add_file(r, ".tgz", bytes, true));
    }
    if (!*chart) r->problem = "it has neither chart nor chartContent";
    if (strstr(chart, "%{KUBERNETES_API}%"))
        r->problem = "Troupe serves no charts; put the archive into chartContent";
    const char *repo = text_of(spec, "repo");
    if (!*repo && has_prefix(chart, STABLE) && !r->is_for_hash) {
        repo = "https://charts.helm.sh/stable";
        chart += strlen(STABLE);
    }
    add_flag(r, "--repo", repo);
    add_flag(r, "--version", text_of(spec, "version"));
    add_access(r);
    return chart;
}

// ---- the Job ------------------------------------------------------------------------------------
static const char *image_of(const helm_chart_t *chart) {
    const char *own = text_of(chart->spec, "jobImage");
    return *own ? own : chart->image;
}

// Only the image's tag can tell. Any other counts as Helm 4.
static bool has_helm_3(const helm_chart_t *chart) {
    const char *image = image_of(chart), *name = strrchr(image, '/');
    const char *tag = strchr(name ? name : image, ':');
    if (!tag || (tag - image >= 7 && has_prefix(tag - 7, "@sha256"))) return false;
    tag += 1 + (tag[1] == 'v');
    return *tag == '3' && strchr(".-@", tag[1]);
}

// Helm 3 has neither flag. Helm 4 refuses --force-conflicts if it applies on the client's side, and
// only an upgrade has the value "auto".
static void add_apply_method(helm_renderer_t *r) {
    const helm_chart_t *chart = r->chart;
    const char *wanted = text_of(spec_with(chart, "serverSide"), "serverSide");
    const bool is_auto = !*wanted || streq(wanted, "auto");
    const bool is_server_side =
        is_auto ? r->is_install || chart->was_server_side : streq(wanted, "true");
    if (has_helm_3(chart) && !r->is_for_hash) {
        if (streq(wanted, "true"))
            r->problem = "serverSide needs Helm 4; set jobImage, or the setting helmImage";
        return;
    }
    if (is_on(spec_with(chart, "forceConflicts"), "forceConflicts") &&
        (is_server_side || r->is_for_hash))
        add_word(r, "--force-conflicts");
    if (!is_auto || r->is_for_hash) add_flag(r, "--server-side", wanted);
}

// `install --replace` adopts the objects of a failed installation.
static void add_release(helm_renderer_t *r) {
    static const char *const switches[][2] = {{"createNamespace", "--create-namespace"},
                                              {"takeOwnership", "--take-ownership"},
                                              {"plainHTTP", "--plain-http"},
                                              {"insecureSkipTLSVerify",
                                               "--insecure-skip-tls-verify"},
                                              {"authPassCredentials", "--pass-credentials"}};
    const helm_chart_t *chart = r->chart;
    add_word(r, r->is_install ? "--replace" : "--install");
    // Without any values, an upgrade would keep the former ones.
    if (!r->is_install) add_word(r, "--reset-values");
    if (r->label && !r->is_install) add_word(r, "--no-hooks");
    add_flag(r, "--labels=" HELM_INPUTS_KEY, or_empty(r->label));
    for (size_t i = 0; i < LENGTH_OF(switches); i++)
        if (is_on(spec_with(chart, switches[i][0]), switches[i][0])) add_word(r, switches[i][1]);
    add_apply_method(r);
    add_values(r, chart->spec);
    add_values(r, chart->config);
    for (const node_t *n = first_of(chart->spec, "set"); n; n = n->next) add_set(r, n);
    const char *source = add_source(r);
    json_addf(&r->args, ",'--'");
    add_word(r, chart->name);
    add_word(r, source);
    if (streq(text_of(chart->spec, "helmVersion"), "v2")) r->problem = "Helm 2 is not supported";
}

static int64_t count_retries(const helm_chart_t *chart) {
    int64_t limit;
    const node_t *n = node_get(chart->spec, "backOffLimit");
    if (n && node_is_int(n, &limit)) return limit < INT32_MAX ? limit : INT32_MAX;
    bool aborts = streq(text_of(spec_with(chart, "failurePolicy"), "failurePolicy"), "abort");
    return aborts && !chart->is_deleted ? 0 : RETRIES;
}

// A chart for the network or the cloud must be installed before nodes and pod network are ready.
static const char *pod_spec(const helm_renderer_t *r, const char *name) {
    const node_t *spec = r->chart->spec;
    const char *driver = text_of(spec, "driver");
    bool is_early = is_on(spec, "bootstrap");
    return json_printf(
        r->arena,
        "{'restartPolicy':'OnFailure','serviceAccountName':'" HELM_ACCOUNT "','hostNetwork':%s,"
        "'tolerations':[%s],'securityContext':%s,'containers':[{'name':'helm','image':'%s',"
        "'imagePullPolicy':'IfNotPresent','command':['helm'],'args':[%s],"
        "'terminationMessagePolicy':'FallbackToLogsOnError','securityContext':%s,"
        "'env':[{'name':'HOME','value':'/tmp'},{'name':'HELM_DRIVER','value':'%s'}%s%s],"
        "'volumeMounts':[{'name':'tmp','mountPath':'/tmp'},{'name':'files','mountPath':'" FILES
        "'}]}],'volumes':[{'name':'tmp','emptyDir':{}},"
        "{'name':'files','secret':{'secretName':'%s'}}]}",
        json_bool(is_early), is_early ? "{\"operator\":\"Exists\"}" : "",
        json_of(r->arena, node_get(spec, "podSecurityContext"),
                json_printf(r->arena,
                            "{'runAsUser':1000,'seccompProfile':{'type':'RuntimeDefault'}}")),
        image_of(r->chart), text_str(&r->args),
        json_of(r->arena, node_get(spec, "securityContext"),
                json_printf(r->arena,
                            "{'allowPrivilegeEscalation':false,'capabilities':{'drop':['ALL']}}")),
        *driver ? driver : "secret", r->env.len ? "," : "", text_str(&r->env), name);
}

const char *helm_job_name(arena_t *arena, const char *chart_key) {
    const char *name = strchr(chart_key, '/') + 1;
    return arena_printf(arena, "helm-%.40s-%.10s", arena_strndup(arena, name, strcspn(name, ".")),
                        csi_hash(arena, chart_key));
}

static const char *verb_of(const helm_renderer_t *r) {
    return r->chart->is_deleted ? "uninstall" : r->is_install ? "install" : "upgrade";
}

static helm_renderer_t render_command(arena_t *arena, const helm_chart_t *chart, const char *label,
                                      bool is_for_hash) {
    const text_t empty = {.arena = arena};
    helm_renderer_t r = {.arena = arena,
                         .chart = chart,
                         .args = empty,
                         .env = empty,
                         .files = empty,
                         .hashed = empty,
                         .optional = empty,
                         .label = label,
                         .is_for_hash = is_for_hash,
                         .is_install = label && !has_prefix(label, HELM_DUE)};
    if (chart->api_host)
        json_addf(&r.env,
                  ",{'name':'" HELM_API_HOST "','value':'%s'},"
                  "{'name':'KUBERNETES_SERVICE_PORT','value':'%d'}",
                  chart->api_host, chart->api_port);
    add_word(&r, verb_of(&r));
    add_flag(&r, "--namespace", helm_inputs_target(chart->spec, chart->namespace_name));
    add_flag(&r, "--timeout", text_of(chart->spec, "timeout"));
    if (chart->is_deleted) {
        json_addf(&r.args, ",'--ignore-not-found','--'");
        add_word(&r, chart->name);
    } else {
        add_release(&r);
        if (!is_for_hash) add_proxy(&r);
    }
    return r;
}

// The hash is always that of the upgrade, so that no Job follows a successful installation.
static const char *hash_of(const helm_renderer_t *r) {
    return csi_hash(r->arena, arena_printf(r->arena, "%s %s %s", r->chart->uid, r->args.at,
                                           text_str(&r->hashed)));
}

// Returns the label for the next revision of a new release.
static const char *label_of(const helm_renderer_t *r, const char *hash) {
    const char *all = arena_printf(r->arena, "%s %s", hash, text_str(&r->optional));
    const char *inputs = arena_printf(r->arena, "%.32s", csi_hash(r->arena, all));
    const char *failed = r->chart->failed_inputs;
    return !failed || streq(failed, inputs) ? inputs
                                            : arena_printf(r->arena, HELM_DUE "%s", inputs);
}

helm_job_t helm_job_render(arena_t *arena, const helm_chart_t *chart) {
    helm_renderer_t r = render_command(arena, chart, NULL, true);
    if (r.problem) return (helm_job_t){.problem = r.problem};
    const char *hash = hash_of(&r);
    const char *label = chart->is_new && !chart->is_deleted ? label_of(&r, hash) : NULL;
    r = render_command(arena, chart, label, false);
    if (r.problem) return (helm_job_t){.problem = r.problem};
    const bool is_repair = r.label && !r.is_install;
    const char *job_hash = is_repair ? arena_printf(arena, HELM_DUE "%s", hash) : hash;
    const char *key = arena_printf(arena, "%s/%s", chart->namespace_name, chart->name);
    const char *name = helm_job_name(arena, key);
    const char *meta = json_printf(arena,
                                   "{'namespace':'" HELM_NAMESPACE "','name':'%s','annotations':"
                                   "{'" HELM_CHART_KEY "':'%s','" HELM_HASH_KEY "':'%s'}}",
                                   name, key, job_hash);
    return (helm_job_t){
        .hash = hash,
        .job_hash = job_hash,
        .is_repair = is_repair,
        .verb = verb_of(&r),
        .api_host = chart->api_host,
        .job = json_printf(arena,
                           "{'metadata':%s,'spec':{'backoffLimit':%lld,'template':{'spec':%s}}}",
                           meta, (long long)count_retries(chart), pod_spec(&r, name)),
        .secret = json_printf(arena, "{'metadata':%s,'data':{%s}}", meta, text_str(&r.files))};
}
