#include "cli/troupectl/ui/ui_files.h"

// clang-format off
#define FILES(FILE)                                                                              \
    FILE(index, html) FILE(icon, svg) FILE(style, css)                                           \
    FILE(main, js) FILE(api, js) FILE(dom, js) FILE(format, js) FILE(history, js)                \
    FILE(incidents, js) FILE(model, js) FILE(layout, js) FILE(cluster, js) FILE(inspector, js)   \
    FILE(raft, js) FILE(workloads, js) FILE(request, js) FILE(experiments, js) FILE(guides, js)  \
    FILE(strip, js) FILE(problems, js) FILE(roles, js) FILE(gaps, js)
// clang-format on

// The assembler copies each file; CMake names them as dependencies of this source.
#define EMBED(name, ending)                                                          \
    __asm__(".section .rodata\n.global page_" #name "_start, page_" #name "_end\n"   \
            "page_" #name "_start: .incbin \"" PAGE_DIR "/" #name "." #ending "\"\n" \
            "page_" #name "_end: .previous\n");                                      \
    extern const uint8_t page_##name##_start[], page_##name##_end[];
FILES(EMBED)

#define TYPE_html "text/html; charset=utf-8"
#define TYPE_css  "text/css; charset=utf-8"
#define TYPE_js   "text/javascript; charset=utf-8"
#define TYPE_svg  "image/svg+xml"
#define ROW(name, ending) \
    {"/" #name "." #ending, TYPE_##ending, page_##name##_start, page_##name##_end},

bytes_t ui_file(const char *path, const char **ret_type) {
    static const struct {
        const char *path, *type;
        const uint8_t *start, *end;
    } files[] = {FILES(ROW)};
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        if (!streq(files[i].path, streq(path, "/") ? "/index.html" : path)) continue;
        *ret_type = files[i].type;
        return (bytes_t){files[i].start, (uintptr_t)files[i].end - (uintptr_t)files[i].start};
    }
    return (bytes_t){0};
}
