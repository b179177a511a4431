// pod_warn - what a client should know about a pod, or a template of pods, that is taken as it is.
// The texts are Kubernetes'.
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/values/quantity.h"

typedef struct {
    warnings_t *out;
    field_errors_t quoting;
    const char *at; // what stands before "spec" and "metadata": "" or "spec.template."
    const Core__PodSpec *spec;
} pod_warning_t;

// ---- old names ----------------------------------------------------------------------------------
static const char *label_fault(const char *label) {
    static const struct {
        const char *label, *fault;
    } old[] = {
        {"beta.kubernetes.io/arch", "deprecated since v1.14; use \"kubernetes.io/arch\" instead"},
        {"beta.kubernetes.io/os", "deprecated since v1.14; use \"kubernetes.io/os\" instead"},
        {"beta.kubernetes.io/instance-type",
         "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead"},
        {"failure-domain.beta.kubernetes.io/region",
         "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead"},
        {"failure-domain.beta.kubernetes.io/zone",
         "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead"},
    };
    for (size_t i = 0; i < LENGTH_OF(old); i++)
        if (streq(or_empty(label), old[i].label)) return old[i].fault;
    return NULL;
}

static void warn_of_term(pod_warning_t *p, const char *path, const Core__NodeSelectorTerm *term) {
    for (size_t i = 0; term && i < term->n_matchexpressions; i++) {
        const char *key = term->matchexpressions[i]->key, *fault = label_fault(key);
        if (fault)
            warnings_add(p->out,
                         "%sspec.affinity.nodeAffinity.%s.matchExpressions[%zu].key: %s is %s",
                         p->at, path, i, key, fault);
        for (size_t k = 0; k < term->matchexpressions[i]->n_values; k++) {
            const char *value = term->matchexpressions[i]->values[k];
            rule_errors_t faults = rule_label_value(p->quoting.arena, value);
            for (size_t f = 0; f < faults.len; f++)
                warnings_add(p->out,
                             "%sspec.affinity.nodeAffinity.%s.matchExpressions[%zu].values[%zu]: "
                             "%s is invalid, %s",
                             p->at, path, i, k, value, faults.at[f]);
        }
    }
}

static void warn_of_node_affinity(pod_warning_t *p, const Core__NodeAffinity *a) {
    const Core__NodeSelector *required = a->requiredduringschedulingignoredduringexecution;
    arena_t *arena = p->quoting.arena;
    for (size_t i = 0; required && i < required->n_nodeselectorterms; i++)
        warn_of_term(p,
                     arena_printf(arena,
                                  "requiredDuringSchedulingIgnoredDuringExecution."
                                  "nodeSelectorTerms[%zu]",
                                  i),
                     required->nodeselectorterms[i]);
    for (size_t i = 0; i < a->n_preferredduringschedulingignoredduringexecution; i++)
        warn_of_term(p,
                     arena_printf(arena,
                                  "preferredDuringSchedulingIgnoredDuringExecution[%zu].preference",
                                  i),
                     a->preferredduringschedulingignoredduringexecution[i]->preference);
}

static void warn_of_labels(pod_warning_t *p) {
    const Core__PodSpec *spec = p->spec;
    for (size_t i = 0; i < spec->n_nodeselector; i++) {
        const char *fault = label_fault(spec->nodeselector[i]->key);
        if (fault)
            warnings_add(p->out, "%sspec.nodeSelector[%s]: %s", p->at, spec->nodeselector[i]->key,
                         fault);
    }
    if (spec->affinity && spec->affinity->nodeaffinity)
        warn_of_node_affinity(p, spec->affinity->nodeaffinity);
    for (size_t i = 0; i < spec->n_topologyspreadconstraints; i++) {
        const Core__TopologySpreadConstraint *c = spec->topologyspreadconstraints[i];
        const char *fault = label_fault(c->topologykey);
        if (fault)
            warnings_add(p->out, "%sspec.topologySpreadConstraints[%zu].topologyKey: %s is %s",
                         p->at, i, c->topologykey, fault);
    }
}

// ---- selectors that match nothing ---------------------------------------------------------------
static void warn_of_no_selector(pod_warning_t *p, const char *path, size_t i, const char *inside,
                                const Meta__LabelSelector *selector) {
    if (!selector)
        warnings_add(p->out,
                     "%sspec.%s[%zu].%slabelSelector: a null labelSelector results in matching "
                     "no pod",
                     p->at, path, i, inside);
}

static void warn_of_terms(pod_warning_t *p, const char *which, Core__PodAffinityTerm *const *must,
                          size_t must_len, Core__WeightedPodAffinityTerm *const *should,
                          size_t should_len) {
    arena_t *arena = p->quoting.arena;
    if (!must_len && !should_len) return;
    const char *required =
        arena_printf(arena, "affinity.%s.requiredDuringSchedulingIgnoredDuringExecution", which);
    const char *preferred =
        arena_printf(arena, "affinity.%s.preferredDuringSchedulingIgnoredDuringExecution", which);
    for (size_t i = 0; i < must_len; i++)
        warn_of_no_selector(p, required, i, "", must[i]->labelselector);
    for (size_t i = 0; i < should_len; i++)
        warn_of_no_selector(p, preferred, i, "podAffinityTerm.",
                            should[i]->podaffinityterm ? should[i]->podaffinityterm->labelselector
                                                       : NULL);
}

static void warn_of_selectors(pod_warning_t *p) {
    const Core__Affinity *affinity = p->spec->affinity;
    for (size_t i = 0; i < p->spec->n_topologyspreadconstraints; i++)
        warn_of_no_selector(p, "topologySpreadConstraints", i, "",
                            p->spec->topologyspreadconstraints[i]->labelselector);
    const Core__PodAffinity *with = affinity ? affinity->podaffinity : NULL;
    const Core__PodAntiAffinity *apart = affinity ? affinity->podantiaffinity : NULL;
    if (with)
        warn_of_terms(p, "podAffinity", with->requiredduringschedulingignoredduringexecution,
                      with->n_requiredduringschedulingignoredduringexecution,
                      with->preferredduringschedulingignoredduringexecution,
                      with->n_preferredduringschedulingignoredduringexecution);
    if (apart)
        warn_of_terms(p, "podAntiAffinity", apart->requiredduringschedulingignoredduringexecution,
                      apart->n_requiredduringschedulingignoredduringexecution,
                      apart->preferredduringschedulingignoredduringexecution,
                      apart->n_preferredduringschedulingignoredduringexecution);
}

// ---- lists --------------------------------------------------------------------------------------
static void warn_of_lists(pod_warning_t *p) {
    const Core__PodSpec *spec = p->spec;
    arena_t *arena = p->quoting.arena;
    names_t ips = NAMES(arena, spec->hostaliases, spec->n_hostaliases, Core__HostAlias, ip);
    for (size_t i = 0; i < spec->n_hostaliases; i++)
        if (names_repeat(&ips, i))
            warnings_add(p->out, "%sspec.hostAliases[%zu].ip: duplicate ip %s", p->at, i,
                         field_quoted(&p->quoting, spec->hostaliases[i]->ip));
    names_t secrets = NAMES(arena, spec->imagepullsecrets, spec->n_imagepullsecrets,
                            Core__LocalObjectReference, name);
    for (size_t i = 0; i < spec->n_imagepullsecrets; i++) {
        const char *name = spec->imagepullsecrets[i]->name;
        bool repeats = names_repeat(&secrets, i);
        if (repeats || is_empty(name))
            warnings_add(p->out, "%sspec.imagePullSecrets[%zu].name: %s name %s", p->at, i,
                         repeats ? "duplicate" : "invalid empty", field_quoted(&p->quoting, name));
    }
    if (spec->has_terminationgraceperiodseconds && spec->terminationgraceperiodseconds < 0)
        warnings_add(p->out,
                     "%sspec.terminationGracePeriodSeconds: must be >= 0; negative values are "
                     "invalid and will be treated as 1",
                     p->at);
}

// ---- containers ---------------------------------------------------------------------------------
typedef struct {
    const char *path; // "containers[0]"
    const Core__Container *container;
} placed_t;

static void warn_of_fractions(pod_warning_t *p, const char *path, const void *amounts, size_t len) {
    static const char *const bytes[] = {"memory", "ephemeral-storage"};
    for (size_t i = 0; i < LENGTH_OF(bytes); i++) {
        const char *text = quantity_entry_find(amounts, len, bytes[i]);
        quantity_t q;
        if (is_empty(text) || quantity_parse(text, &q) || quantity_milli(q) % 1000 == 0) continue;
        warnings_add(p->out,
                     "%sspec.%s[%s]: fractional byte value \"%s\" is invalid, must be an integer",
                     p->at, path, bytes[i], text);
    }
}

// A variable that is given again is fine only if it goes on with the earlier value.
static void warn_of_variables(pod_warning_t *p, const placed_t *at) {
    const Core__Container *c = at->container;
    names_t names = NAMES(p->quoting.arena, c->env, c->n_env, Core__EnvVar, name);
    for (size_t i = 0; i < c->n_env; i++) {
        if (!names_repeat(&names, i)) continue;
        const char *value = or_empty(c->env[i]->value), *name = or_empty(c->env[i]->name);
        const char *earlier = arena_printf(p->quoting.arena, "$(%s)", name);
        if (!c->env[i]->valuefrom && !streq(value, earlier) && strstr(value, earlier)) continue;
        warnings_add(p->out,
                     "%sspec.%s.env[%zu]: hides previous definition of %s, which may be dropped "
                     "when using apply",
                     p->at, at->path, i, field_quoted(&p->quoting, name));
    }
}

typedef struct {
    const char *path; // "spec.containers[0].ports[1]"
    const Core__ContainerPort *port;
    const char *number, *name; // "80/TCP"
} placed_port_t;

static const char *port_clash(const Core__ContainerPort *a, const Core__ContainerPort *b) {
    bool same_ip = streq(or_empty(a->hostip), or_empty(b->hostip));
    if (same_ip && a->hostport == b->hostport) return "duplicate";
    if (!a->hostport || !b->hostport) return "overlapping";
    bool is_any = is_empty(a->hostip) || is_empty(b->hostip);
    return a->hostport == b->hostport && is_any ? "dangerously ambiguous" : NULL;
}

static void warn_of_port(pod_warning_t *p, const placed_port_t *at,
                         const placed_port_t *same_number, const placed_port_t *same_name) {
    const Core__ContainerPort *port = at->port;
    if (!is_empty(port->hostip) && !port->hostport)
        warnings_add(p->out,
                     "%s: hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%d "
                     "Protocol:%s HostIP:%s}",
                     at->path, or_empty(port->name), port->containerport, or_empty(port->protocol),
                     port->hostip);
    const char *clash = same_number != at ? port_clash(port, same_number->port) : NULL;
    if (clash)
        warnings_add(p->out, "%s: %s port definition with %s", at->path, clash, same_number->path);
    if (same_name != at && !is_empty(port->name))
        warnings_add(p->out,
                     "%s: duplicate port name %s with %s, services and probes that select ports by "
                     "name will use %s",
                     at->path, field_quoted(&p->quoting, port->name), same_name->path,
                     same_name->path);
}

// Each is compared with the first of its kind, in whichever container that is.
static void warn_of_ports(pod_warning_t *p, const placed_t *containers, size_t len) {
    arena_t *arena = p->quoting.arena;
    size_t ports_len = 0, at = 0;
    for (size_t i = 0; i < len; i++) ports_len += containers[i].container->n_ports;
    if (!ports_len) return;
    placed_port_t *all = ARENA_ARRAY(arena, placed_port_t, ports_len),
                  **list = ARENA_ARRAY(arena, placed_port_t *, ports_len);
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < containers[i].container->n_ports; k++, at++) {
            const Core__ContainerPort *port = containers[i].container->ports[k];
            all[at] = (placed_port_t){
                arena_printf(arena, "%sspec.%s.ports[%zu]", p->at, containers[i].path, k), port,
                arena_printf(arena, "%d/%s", port->containerport, or_empty(port->protocol)),
                or_empty(port->name)};
            list[at] = &all[at];
        }
    names_t numbers = NAMES(arena, list, ports_len, placed_port_t, number),
            names = NAMES(arena, list, ports_len, placed_port_t, name);
    for (size_t i = 0; i < ports_len; i++)
        warn_of_port(p, &all[i], &all[names_find(&numbers, all[i].number)],
                     &all[names_find(&names, all[i].name)]);
}

static void warn_of_containers(pod_warning_t *p) {
    const Core__PodSpec *spec = p->spec;
    arena_t *arena = p->quoting.arena;
    size_t len = 0;
    placed_t *all = ARENA_ARRAY(arena, placed_t, spec->n_initcontainers + spec->n_containers + 1);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        all[len++] =
            (placed_t){arena_printf(arena, "initContainers[%zu]", i), spec->initcontainers[i]};
    for (size_t i = 0; i < spec->n_containers; i++)
        all[len++] = (placed_t){arena_printf(arena, "containers[%zu]", i), spec->containers[i]};
    for (size_t i = 0; i < len; i++) {
        const Core__ResourceRequirements *r = all[i].container->resources;
        if (r && r->n_limits)
            warn_of_fractions(p, arena_printf(arena, "%s.resources.limits", all[i].path), r->limits,
                              r->n_limits);
        if (r && r->n_requests)
            warn_of_fractions(p, arena_printf(arena, "%s.resources.requests", all[i].path),
                              r->requests, r->n_requests);
        if (all[i].container->n_env > 1) warn_of_variables(p, &all[i]);
    }
    warn_of_ports(p, all, len);
}

// ---- pods and templates -------------------------------------------------------------------------
static void warn_of_spec(warnings_t *w, const char *at, const Core__PodSpec *spec) {
    if (!spec) return;
    pod_warning_t p = {.out = w, .quoting = {.arena = w->arena}, .at = at, .spec = spec};
    warn_of_labels(&p);
    warn_of_volumes(w, at, spec);
    warn_of_lists(&p);
    if (spec->n_overhead) warn_of_fractions(&p, "overhead", spec->overhead, spec->n_overhead);
    warn_of_containers(&p);
    warn_of_selectors(&p);
}

// Not on updates: people write templates, not pods.
void pod_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    if (!old) warn_of_spec(w, "", ((const Core__Pod *)obj)->spec);
}

void template_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    if (old && object_meta_read(obj)->generation == object_meta_read(old)->generation) return;
    bool is_bare = streq(obj->descriptor->short_name, "PodTemplate"),
         makes_jobs = streq(obj->descriptor->short_name, "CronJob");
    const char *at = is_bare      ? "template."
                     : makes_jobs ? "spec.jobTemplate.spec.template."
                                  : "spec.template.";
    warn_of_spec(w, at, template_pod_spec(obj));
}
