// Go templates of any text, over one object.
#include "cli/troupectl/gotemplate/gotemplate.h"

static const char object[] =
    "{\"kind\":\"List\",\"items\":[{\"metadata\":{\"name\":\"a\"},\"data\":{\"k\":\"dGV4dA==\"},"
    "\"spec\":{\"ports\":[80,1.5,-1],\"on\":true,\"none\":null}},{\"metadata\":{\"name\":\"b\"}}]}";

int LLVMFuzzerTestOneInput(const uint8_t *at, size_t len) {
    arena_t arena CLEANUP(arena_done) = {0};
    text_t out = {.arena = &arena};
    node_t *root;
    why_t why = {0};
    if (node_parse_json(&arena, object, strlen(object), 100, &root, &why)) abort();
    const char *text = arena_strndup(&arena, (const char *)at, len);
    if (gotemplate_print(&arena, text, root, &out, &why)) assert(*why.text);
    return 0;
}
