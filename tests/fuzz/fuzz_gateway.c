// An HTTP request to the gateway: "METHOD PATH\nCONTENT-TYPE\nACCEPT\nBODY". Queries give the rest
// of the path to every parameter.
#include "actors/apiserver/http/rest/translate.h"

static const char *query_of(const void *arg, const char *name) {
    return strchr(arg, '?') ? strchr(arg, '?') + 1 : NULL;
}

static size_t query_all_of(const void *arg, const char *name, const char **ret_values, size_t max) {
    ret_values[0] = query_of(arg, name);
    return ret_values[0] != NULL;
}

// Cuts the text before `end` off the front of *at.
static char *take(arena_t *arena, const char **at, char end) {
    const char *stop = strchrnul(*at, end);
    char *word = arena_strndup(arena, *at, (size_t)(stop - *at));
    *at = stop + (*stop != 0);
    return word;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    arena_t arena = {0};
    const char *at = arena_strndup(&arena, (const char *)data, len);
    rest_call_t call = {.method = take(&arena, &at, ' '),
                        .query = query_of,
                        .query_all = query_all_of};
    char *path = take(&arena, &at, '\n');
    call.arg = path;
    call.content_type = take(&arena, &at, '\n');
    media_t media;
    if (!media_negotiate(take(&arena, &at, '\n'), MEDIA_SHAPES_OF_OBJECTS, &media))
        assert(media.type == MEDIA_JSON);
    call.body = bytes_of_str(at);
    rest_route_t route = route_parse(&arena, arena_strndup(&arena, path, strcspn(path, "?")));
    translated_t out;
    if (route.kind == ROUTE_OBJECTS) {
        const Meta__Status *status = translate(&arena, &route, &call, &out);
        assert(status ? status->code >= 400 : out.message != NULL);
    }
    arena_done(&arena);
    return 0;
}
