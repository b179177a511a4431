#include "actors/machine/topology/builtin.h"
#include "runtime/base/embedded.h"

extern const embedded_file_t embedded_configs[];

const char *builtin_service(void) {
    return (const char *)embedded_file(embedded_configs, "troupe.service").at;
}

bytes_t builtin_topology(const char *name) {
    CLEANUP(free_charp) char *file = str_printf("%s.yaml", name);
    return embedded_file(embedded_configs, file);
}
