#include "runtime/api/custom_scale.h"
#include "runtime/api/patch/patch_text.h"

// The value at a path such as ".spec.replicas", or what stands in place of a map on the way there.
typedef struct {
    const node_t *value; // NULL: nothing
    const char *path;    // as far as Kubernetes' error names it
    bool is_whole_way;
} reached_t;

static reached_t reach(arena_t *arena, const node_t *object, const char *path) {
    reached_t reached = {object, path, true};
    for (const char *at = path; *at && reached.value;) {
        size_t len = strcspn(++at, ".");
        if (reached.value->type == NODE_NULL) return (reached_t){0};
        if (reached.value->type != NODE_MAP)
            return (reached_t){reached.value, arena_strndup(arena, path, (size_t)(at - path) + len),
                               false};
        reached.value = node_get(reached.value, arena_strndup(arena, at, len));
        at += len;
    }
    return reached;
}

// False: there is nothing new to check.
static bool reach_changed(arena_t *arena, const node_t *object, const node_t *old, const char *path,
                          reached_t *ret) {
    if (is_empty(path)) return false;
    *ret = reach(arena, object, path);
    reached_t before = reach(arena, old, path);
    return ret->value && !(before.value && before.is_whole_way == ret->is_whole_way &&
                           node_equal(before.value, ret->value));
}

static const char *go_type(const node_t *value) {
    int64_t number;
    switch (value->type) {
    case NODE_NULL: return "<nil>";
    case NODE_BOOL: return "bool";
    case NODE_STRING: return "string";
    case NODE_LIST: return "[]interface {}";
    case NODE_MAP: return "map[string]interface {}";
    default: return node_is_int(value, &number) ? "int64" : "float64";
    }
}

static const char *wrong_type(arena_t *arena, const reached_t *reached, const char *wanted) {
    return arena_printf(arena, "%s accessor error: %.200s is of the type %s, expected %s",
                        reached->path, patch_go_text(arena, reached->value),
                        go_type(reached->value),
                        reached->is_whole_way ? wanted : "map[string]interface{}");
}

static void check_replicas(const char *path, const node_t *object, const node_t *old,
                           field_errors_t *e) {
    reached_t reached;
    int64_t number;
    if (!reach_changed(e->arena, object, old, path, &reached)) return;
    if (!reached.is_whole_way || !node_is_int(reached.value, &number))
        field_invalid_int(e, path, 0, wrong_type(e->arena, &reached, "int64"));
    else if (number < 0)
        field_invalid_int(e, path, number, "should be a non-negative integer");
    else if (number > INT32_MAX)
        field_invalid_int(e, path, number, "should be less than or equal to 2147483647");
}

void custom_scale_validate(const scale_paths_t *paths, const node_t *object, const node_t *old,
                           field_errors_t *errors) {
    check_replicas(paths->spec_replicas, object, old, errors);
    check_replicas(paths->status_replicas, object, old, errors);
    reached_t reached;
    if (reach_changed(errors->arena, object, old, paths->label_selector, &reached) &&
        (!reached.is_whole_way || reached.value->type != NODE_STRING))
        field_invalid_str(errors, paths->label_selector, "",
                          wrong_type(errors->arena, &reached, "string"));
}
