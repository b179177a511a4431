#include "actors/controllers/scaling/autoscaler_sources.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/selector.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/percent.h"
#include <ctype.h>

#define CUSTOM_GROUP   "custom.metrics.k8s.io"
#define EXTERNAL_GROUP "external.metrics.k8s.io"
enum { NODES_MAX = 400 * 1000 };

// ---- requests -----------------------------------------------------------------------------------
// Returns false for a name that would lead to another path.
static bool add_segment(text_t *path, const char *name) {
    if (is_empty(name) || streq(name, ".") || streq(name, "..") || strpbrk(name, "/%"))
        return false;
    text_addc(path, '/');
    percent_encode(path, name, strlen(name), "-._~:*");
    return true;
}

static void add_query(text_t *path, const char *key, const char *value) {
    if (is_empty(value)) return;
    text_addf(path, "%c%s=", strchr(text_str(path), '?') ? '&' : '?', key);
    percent_encode(path, value, strlen(value), "-._~");
}

// Returns why the object cannot be named, or NULL.
static const char *add_object(arena_t *arena, const scheme_t *scheme,
                              const AutoscalingV2__CrossVersionObjectReference *ref, text_t *path) {
    if (!ref) return "the metric names no object";
    const char *version = is_empty(ref->apiversion) ? "v1" : ref->apiversion;
    const kind_t *kind = scheme_by_reference(scheme, version, or_empty(ref->kind));
    if (!kind)
        return arena_printf(arena, "no matches for kind \"%s\" in version \"%s\"",
                            or_empty(ref->kind), version);
    // An autoscaler reads only the metrics of its own namespace, whichever it names.
    if (kind == &namespace_kind) {
        text_add(path, "/metrics");
        return NULL;
    }
    return add_segment(path, kind_qualified_plural(arena, kind_stored(kind))) &&
                   add_segment(path, ref->name)
               ? NULL
               : "the name of the described object is invalid";
}

// The API does not validate this selector. As text, an invalid one would select other series.
static const char *selector_failure(arena_t *arena, const Meta__LabelSelector *given) {
    const selector_t *selector;
    why_t why;
    if (!selector_from_message(arena, given, &selector, &why)) return NULL;
    return arena_printf(arena, "the metric's selector is invalid: %s", why.text);
}

metric_source_t metric_source_of(arena_t *arena, const scheme_t *scheme, const char *ns,
                                 const char *pod_selector,
                                 const AutoscalingV2__MetricSpec *metric) {
    const char *type = or_empty(metric->type), *failure = NULL;
    const AutoscalingV2__MetricIdentifier *id;
    bool is_external = streq(type, "External"), is_of_pods = streq(type, "Pods");
    text_t path = {.arena = arena};
    text_addf(&path, "/namespaces/%s", ns);
    if (is_external && metric->external) {
        id = metric->external->metric;
    } else if (is_of_pods && metric->pods) {
        id = metric->pods->metric;
        text_add(&path, "/pods/*");
    } else if (streq(type, "Object") && metric->object) {
        id = metric->object->metric;
        failure = add_object(arena, scheme, metric->object->describedobject, &path);
    } else {
        return (metric_source_t){0};
    }
    char *name = arena_strdup(arena, id ? or_empty(id->name) : "");
    // Kubernetes asks for an external metric as for a resource: in lower case.
    for (char *c = name; is_external && *c; c++) *c = (char)tolower((unsigned char)*c);
    if (!failure && !(id && add_segment(&path, name))) failure = "the metric's name is invalid";
    if (!failure) failure = selector_failure(arena, id->selector);
    if (failure) return (metric_source_t){.failure = failure};
    if (is_of_pods) add_query(&path, "labelSelector", pod_selector);
    add_query(&path, is_external ? "labelSelector" : "metricLabelSelector",
              selector_text_at(arena, &id->base, "selector"));
    return (metric_source_t){.group = is_external ? EXTERNAL_GROUP : CUSTOM_GROUP,
                             .path = text_str(&path)};
}

// ---- answers ------------------------------------------------------------------------------------
static int compare_values(const void *a, const void *b) {
    return strcmp(((const metric_value_t *)a)->name, ((const metric_value_t *)b)->name);
}

static metric_values_t fail(const char *why) { return (metric_values_t){.failure = why}; }

metric_values_t metric_values_parse(arena_t *arena, arena_t *scratch, int code, bytes_t body) {
    node_t *root = NULL;
    why_t why;
    bool is_json =
        !node_parse_json(scratch, (const char *)body.at, body.len, NODES_MAX, &root, &why);
    const char *message = is_json ? node_get_str(root, "message") : NULL;
    if (code != 200) {
        why_set(&why, ERR_UNAVAILABLE, "the server answers with code %d%s%s", code,
                message ? ": " : "", or_empty(message));
        return fail(arena_strdup(arena, why.text));
    }
    if (!is_json) return fail("the server's answer is no JSON");
    const node_t *items = node_get(root, "items");
    const node_t *first = items && items->type == NODE_LIST ? items->first : NULL;
    size_t len = 0;
    for (const node_t *item = first; item; item = item->next) len++;
    if (!len) return fail("no metrics returned");
    metric_value_t *values = ARENA_ARRAY(arena, metric_value_t, len), *value = values;
    for (const node_t *item = first; item; item = item->next, value++) {
        const node_t *number = node_get(item, "value");
        quantity_t amount;
        if (!number || (number->type != NODE_STRING && number->type != NODE_NUMBER) ||
            quantity_parse(arena_strndup(scratch, number->text, number->text_len), &amount))
            return fail("a value in the server's answer is no quantity");
        const char *name = node_get_str(node_get(item, "describedObject"), "name");
        *value = (metric_value_t){arena_strdup(arena, or_empty(name)), quantity_milli(amount)};
    }
    qsort(values, len, sizeof *values, compare_values);
    return (metric_values_t){.at = values, .len = len};
}

const metric_value_t *metric_values_find(const metric_values_t *values, const char *name) {
    return bsearch(&(metric_value_t){.name = name}, values->at, values->len, sizeof *values->at,
                   compare_values);
}
