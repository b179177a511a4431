// requirements - what a machine needs before it can belong to a cluster. Pure: what is there is
// asked of the caller, so that the list can be read and tested.
#pragma once
#include "runtime/base/text.h"

typedef enum {
    REQUIREMENT_ROOT,
    REQUIREMENT_PROGRAM,
    REQUIREMENT_FILE,
    REQUIREMENT_PORT
} requirement_type_t;

typedef struct {
    const char *name;    // program, file or TCP port; several with spaces: one of them is enough
    const char *package; // Debian's, that has it; NULL: none
    requirement_type_t type;
    unsigned roles; // that need it
} host_requirement_t;

enum { NEEDED_BY_MASTER = 1, NEEDED_BY_WORKER = 2, NEEDED_BY_WITNESS = 4 };
enum { REQUIREMENTS_OWN_CNI = 256 }; // added to a role: the CNI plugins are in a folder of the user
enum {
    REQUIREMENTS_OTHER_API_PORT = 512
}; // the same: the cluster's API is not at the default port
#define REQUIREMENTS_API_PORT "6443"
extern const host_requirement_t requirements[]; // ends with an empty row

// Is it there? Of a port: is it free?
typedef bool requirement_has_fn(void *arg, requirement_type_t type, const char *name);

// What is missing, with the next step, a line each: the packages in one command. "": all is there.
void requirements_missing(text_t *out, unsigned role, requirement_has_fn *has, void *arg);
// The same of this machine.
void requirements_missing_here(text_t *out, unsigned role);
// Adds such a line if this TCP port of this machine is in use.
void requirements_port_here(text_t *out, const char *port);
// Adds a space and the name of each package that is missing.
void requirements_packages_here(text_t *out, unsigned role);
