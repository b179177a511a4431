#include "cli/troupe/topology/builtin.h"

// The assembler copies the file; CMake names it as a dependency of this source.
#define EMBED(symbol, path)                                                         \
    __asm__(".section .rodata\n"                                                    \
            ".global " #symbol "_start\n" #symbol "_start:\n.incbin \"" path "\"\n" \
            ".global " #symbol "_end\n" #symbol "_end:\n.byte 0\n.previous\n");     \
    extern const uint8_t symbol##_start[], symbol##_end[]

EMBED(builtin_all_in_one, CONFIGS_DIR "/all-in-one.yaml");
EMBED(builtin_closed_master, CONFIGS_DIR "/all-in-one-master.yaml");
EMBED(builtin_processes, CONFIGS_DIR "/all-in-one-processes.yaml");
EMBED(builtin_master, CONFIGS_DIR "/cluster-master.yaml");
EMBED(builtin_worker, CONFIGS_DIR "/cluster-worker.yaml");
EMBED(builtin_witness, CONFIGS_DIR "/cluster-witness.yaml");

EMBED(builtin_unit, CONFIGS_DIR "/troupe.service");

const char *builtin_service(void) { return (const char *)builtin_unit_start; }

bytes_t builtin_topology(const char *name) {
    static const struct {
        const char *name;
        const uint8_t *start, *end;
    } topologies[] = {
        {"all-in-one", builtin_all_in_one_start, builtin_all_in_one_end},
        {"all-in-one-master", builtin_closed_master_start, builtin_closed_master_end},
        {"all-in-one-processes", builtin_processes_start, builtin_processes_end},
        {"cluster-master", builtin_master_start, builtin_master_end},
        {"cluster-worker", builtin_worker_start, builtin_worker_end},
        {"cluster-witness", builtin_witness_start, builtin_witness_end},
    };
    for (size_t i = 0; i < LENGTH_OF(topologies); i++)
        if (streq(topologies[i].name, name))
            return (bytes_t){topologies[i].start,
                             (size_t)(topologies[i].end - topologies[i].start)};
    return (bytes_t){0};
}
