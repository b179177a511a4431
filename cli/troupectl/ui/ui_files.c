#include "cli/troupectl/ui/ui_files.h"
#include "runtime/base/embedded.h"

extern const embedded_file_t embedded_page[];

static const char *type_of(const char *name) {
    if (has_suffix(name, ".html")) return "text/html; charset=utf-8";
    if (has_suffix(name, ".css")) return "text/css; charset=utf-8";
    return has_suffix(name, ".svg") ? "image/svg+xml" : "text/javascript; charset=utf-8";
}

bytes_t ui_file(const char *path, const char **ret_type) {
    if (path[0] != '/') return (bytes_t){};
    const char *name = path[1] ? path + 1 : "index.html";
    *ret_type = type_of(name);
    return embedded_file(embedded_page, name);
}
