#include "actors/shared/routing/ingress_fence.h"
#include "runtime/api/kinds.h"

#define PATTERN_CHARACTERS "*+?(){}[]|^$\\"

bool ingress_fence_is_pattern(const char *path) {
    return strpbrk(path, PATTERN_CHARACTERS) || has_prefix(path, "/~/");
}

// Returns true for "/a|/b". With escapes or classes, parentheses are not counted reliably.
static bool may_have_alternatives(const char *pattern) {
    int depth = 0;
    bool is_quoted = false, is_unsure = false;
    for (const char *c = pattern; *c; c++) {
        if (*c == '|' && (depth <= 0 || is_unsure)) return true;
        is_quoted |= *c == '\\' || *c == '[';
        is_unsure |= is_quoted && *c == '(';
        depth += (*c == '(') - (*c == ')');
    }
    return false;
}

const char *ingress_fence_start(arena_t *arena, const char *path) {
    size_t len = strlen(path);
    if (ingress_fence_is_pattern(path)) {
        len = strcspn(path, "." PATTERN_CHARACTERS);
        if (len && path[len] && strchr("*?{", path[len])) len--; // the character is optional
        if (may_have_alternatives(path) || has_prefix(path, "/~/")) len = 0; // "/~" is Kong's mark
    }
    return len ? arena_strndup(arena, path, len) : "/";
}

// ---- routes behind fences -----------------------------------------------------------------------

typedef struct {
    const char *key;        // "SCHEME NAMESPACE HOST PATH"
    ingress_route_t *route; // NULL: a fence
    size_t pattern_len;
    int64_t priority;
} ingress_fence_entry_t;

// Traefik's default is the length of the rule.
static int64_t priority_of(int64_t given, const char *host, size_t path_len) {
    return given ? given
                 : (int64_t)(strlen("Host(``) && PathPrefix(``)") + strlen(host) + path_len);
}

// A fence stands directly before all keys that begin with its own.
static int entry_order(const void *left, const void *right) {
    const ingress_fence_entry_t *a = left, *b = right;
    int order = strcasecmp(a->key, b->key);
    return order ? order : (a->route != NULL) - (b->route != NULL);
}

static const char *entry_key(arena_t *arena, const char *scheme, const Networking__Ingress *ingress,
                             const char *host, const char *path, const char *end) {
    return arena_printf(arena, "%s %s %s %s%s", or_empty(scheme),
                        or_empty(object_meta_read(&ingress->base)->namespace_), host, path, end);
}

static bool is_behind(const ingress_fence_entry_t *entry, const ingress_fence_entry_t *fence) {
    return strncasecmp(entry->key, fence->key, strlen(fence->key)) == 0;
}

void ingress_fence_mark_routes(arena_t *arena, ingress_plan_t *plan) {
    if (!plan->fences.len) return;
    size_t len = 0, depth = 0;
    ingress_fence_entry_t *entries =
        ARENA_ARRAY(arena, ingress_fence_entry_t, plan->fences.len + plan->routes.len);
    for (size_t i = 0; i < plan->fences.len; i++) {
        const ingress_fence_t *fence = &plan->fences.at[i];
        const char *key =
            entry_key(arena, fence->scheme, fence->ingress, fence->host, fence->start, "");
        entries[len++] =
            (ingress_fence_entry_t){.key = key,
                                    .pattern_len = fence->pattern_len,
                                    .priority = priority_of(fence->priority, fence->host,
                                                            strlen(fence->start))};
    }
    for (size_t i = 0; i < plan->routes.len; i++) {
        ingress_route_t *route = &plan->routes.at[i];
        if (!route->backend || route->match == INGRESS_DEFAULT) continue;
        const char *key =
            entry_key(arena, route->scheme, route->ingress, route->host, route->path, "/");
        entries[len++] =
            (ingress_fence_entry_t){.key = key,
                                    .route = route,
                                    .priority = priority_of(route->priority, route->host,
                                                            strlen(route->path) + 1)};
    }
    qsort(entries, len, sizeof *entries, entry_order);
    // The stack has the fences before the present entry, each with the longest pattern and the
    // highest priority so far.
    ingress_fence_entry_t *stack = ARENA_ARRAY(arena, ingress_fence_entry_t, plan->fences.len);
    for (size_t i = 0; i < len; i++) {
        ingress_fence_entry_t entry = entries[i];
        while (depth && !is_behind(&entry, &stack[depth - 1])) depth--;
        size_t longest = depth ? stack[depth - 1].pattern_len : 0;
        if (entry.pattern_len < longest) entry.pattern_len = longest;
        bool is_outranked = depth && entry.priority < stack[depth - 1].priority;
        if (!entry.route) {
            if (is_outranked) entry.priority = stack[depth - 1].priority;
            stack[depth++] = entry;
            continue;
        }
        // The prefix /a takes the place of the protected /a/, which other controllers prefer.
        bool is_twin = depth && entry.route->match == INGRESS_PREFIX && *entry.route->path &&
                       strlen(entry.key) == strlen(stack[depth - 1].key);
        entry.route->is_fenced =
            is_twin || is_outranked || (longest && strlen(entry.route->path) <= longest);
    }
}
