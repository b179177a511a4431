#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/api/kinds.h"

#define WHITE_SPACE " \t\r\n"

static const char *trimmed(arena_t *arena, const char *text) {
    text += strspn(text, WHITE_SPACE);
    size_t len = strlen(text);
    while (len && strchr(WHITE_SPACE, text[len - 1])) len--;
    return arena_strndup(arena, text, len);
}

static service_ranges_t split_annotation(arena_t *arena, const char *text) {
    if (!text[strspn(text, WHITE_SPACE)]) return (service_ranges_t){0};
    size_t len = 1;
    for (const char *c = text; *c; c++) len += *c == ',';
    const char **ranges = ARENA_ARRAY(arena, const char *, len);
    char *rest = arena_strdup(arena, text);
    for (size_t i = 0; i < len; i++) ranges[i] = trimmed(arena, strsep(&rest, ","));
    return (service_ranges_t){.at = ranges, .len = len};
}

service_ranges_t service_ranges_of(arena_t *arena, const Core__Service *service) {
    const Core__ServiceSpec *spec = service->spec;
    if (!spec || !streq(or_empty(spec->type), "LoadBalancer")) return (service_ranges_t){0};
    size_t len = spec->n_loadbalancersourceranges;
    const char *annotation = object_annotation(&service->base, SERVICE_RANGES_ANNOTATION);
    if (!len) return split_annotation(arena, or_empty(annotation));
    const char **ranges = ARENA_ARRAY(arena, const char *, len);
    for (size_t i = 0; i < len; i++)
        ranges[i] = trimmed(arena, or_empty(spec->loadbalancersourceranges[i]));
    return (service_ranges_t){.at = ranges, .len = len};
}
