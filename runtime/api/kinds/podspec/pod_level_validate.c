// pod_level_validate - checks spec.resources of pods and of pod templates.
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/podspec/podspec.h"

static void check_name(field_errors_t *e, const path_t *path, const char *name) {
    static const char *const supported[] = {"cpu", "hugepages-", "memory", NULL};
    size_t before = e->len;
    check_resource_name(e, path, name);
    if (e->len == before && !pod_level_supports(name)) tell_not_supported(e, path, name, supported);
}

// Only huge pages must fit into the pod's limit together: cpu and memory may be overcommitted.
static void check_totals(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                         bool of_limits) {
    const Core__ResourceRequirements *r = spec->resources;
    const char *field = of_limits ? "limits" : "requests";
    quantities_t own = of_limits ? quantities_read(e->arena, r->limits, r->n_limits)
                                 : quantities_read(e->arena, r->requests, r->n_requests);
    quantities_t totals = pod_containers_total(e->arena, spec, of_limits);
    for (size_t i = 0; i < own.len; i++) {
        const quantities_item_t *total = quantities_find(&totals, own.at[i].name);
        if (!total || quantity_cmp(total->q, own.at[i].q) <= 0) continue;
        if (of_limits && !has_prefix(total->name, "hugepages-")) continue;
        tell_invalid(e, PATH_KEY(PATH(path, field), total->name),
                     quantities_text(e->arena, &own.at[i]),
                     arena_printf(e->arena,
                                  "must be greater than or equal to aggregate container %s of %s",
                                  field, quantities_text(e->arena, total)));
    }
}

static void check_container_limits(field_errors_t *e, const path_t *path,
                                   const Core__PodSpec *spec) {
    quantities_t own =
        quantities_read(e->arena, spec->resources->limits, spec->resources->n_limits);
    for (size_t i = 0; i < spec->n_containers; i++) {
        const Core__ResourceRequirements *r = spec->containers[i]->resources;
        if (!r) continue;
        quantities_t limits = quantities_read(e->arena, r->limits, r->n_limits);
        for (size_t k = 0; k < limits.len; k++) {
            const quantities_item_t *max = quantities_find(&own, limits.at[k].name);
            if (!max || quantity_cmp(limits.at[k].q, max->q) <= 0) continue;
            // Kubernetes reports this path, which is not a field.
            tell_invalid(e,
                         PATH(PATH_KEY(PATH_AT(PATH(path, "containers"), i), max->name), "limits"),
                         quantities_text(e->arena, &limits.at[k]),
                         arena_printf(e->arena, "must be less than or equal to pod limits of %s",
                                      quantities_text(e->arena, max)));
        }
    }
}

void check_pod_level(field_errors_t *e, const path_t *spec_path, const Core__PodSpec *spec) {
    const path_t *path = PATH(spec_path, "resources");
    if (!spec || !spec->resources) return;
    if (spec->os && streq(or_empty(spec->os->name), "windows")) {
        tell_forbidden(e, path, "may not be set for a windows pod");
        return;
    }
    if (spec->resources->n_claims)
        tell_forbidden(e, PATH(path, "claims"), "claims may not be set for Resources at pod-level");
    check_requirements_named(e, path, spec->resources, check_name);
    check_totals(e, path, spec, false);
    check_totals(e, path, spec, true);
    check_container_limits(e, path, spec);
}

// ---- templates ----------------------------------------------------------------------------------
static bool is_kind(const ProtobufCMessage *obj, const char *name) {
    return streq(obj->descriptor->short_name, name);
}

const Core__PodSpec *template_pod_spec(const ProtobufCMessage *obj) {
    const void *holder = is_kind(obj, "PodTemplate") ? obj : field_message(obj, "spec");
    if (is_kind(obj, "CronJob"))
        holder = field_message(field_message(holder, "jobTemplate"), "spec");
    const Core__PodTemplateSpec *template = field_message(holder, "template");
    return template ? template->spec : NULL;
}

void check_template_pod_level(field_errors_t *e, const ProtobufCMessage *obj,
                              const ProtobufCMessage *old) {
    const Core__PodSpec *spec = template_pod_spec(obj),
                        *stored = old ? template_pod_spec(old) : NULL;
    if (!spec || !spec->resources) return;
    if (stored && stored->resources &&
        msg_equal(&spec->resources->base, &stored->resources->base)) {
        field_errors_t stored_errors = {.arena = e->arena};
        check_pod_level(&stored_errors, ROOT, stored);
        if (stored_errors.len) return;
    }
    const path_t *top = PATH(ROOT, "spec"), *job = PATH(PATH(top, "jobTemplate"), "spec");
    const path_t *holder = is_kind(obj, "PodTemplate") ? ROOT : is_kind(obj, "CronJob") ? job : top;
    check_pod_level(e, PATH(PATH(holder, "template"), "spec"), spec);
}
