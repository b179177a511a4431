#include "cli/troupectl/node_page.h"
#include "actors/shared/command/client_page.h"

// The page behind "/proxy" with its slash; NULL: the path is about something else.
static const char *page_of(arena_t *arena, const char *path, const char **ret_node) {
    static const char nodes[] = "/api/v1/nodes/", proxy[] = "/proxy";
    const char *name = has_prefix(path, nodes) ? path + strlen(nodes) : "";
    const char *slash = strchr(name, '/');
    if (!slash || slash == name || !has_prefix(slash, proxy)) return NULL;
    const char *page = slash + strlen(proxy);
    if (*page && *page != '/') return NULL;
    *ret_node = arena_strndup(arena, name, (size_t)(slash - name));
    return *page ? page : "/";
}

int read_node_page(ctl_t *ctl, const char *node, const char *page, text_t *ret_body) {
    client_t *client = ctl_client(ctl);
    failure_t failure;
    if (!client) return EXIT_FAILED;
    if (client_page_read(client, node, page, ret_body, &failure) == 200) return 0;
    return failure.err ? refuse_failure(&failure) : refuse("%s", failure.message);
}

bool print_node_page(ctl_t *ctl, const char *path, int *ret_code) {
    const char *node, *page = page_of(&ctl->arena, path, &node);
    if (!page) return false;
    text_t body = {.arena = &ctl->arena};
    *ret_code = read_node_page(ctl, node, page, &body);
    fwrite(text_str(&body), 1, body.len, stdout);
    return true;
}
