// pod_ephemeral - containers that are added to a running pod, to debug it.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"

// All that this subresource changes: containers come to a pod that runs.
void ephemeral_prepare(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Core__Pod *pod = (Core__Pod *)obj;
    const Core__PodSpec *wanted = pod->spec, *before = ((const Core__Pod *)old)->spec;
    Core__PodSpec *spec = arena_dup(arena, before, sizeof *before);
    spec->ephemeralcontainers = wanted ? wanted->ephemeralcontainers : NULL;
    spec->n_ephemeralcontainers = wanted ? wanted->n_ephemeralcontainers : 0;
    pod->metadata = arena_dup(arena, object_meta_read(old), sizeof *pod->metadata);
    pod->spec = spec;
    workload_prepare_update(arena, obj, old);
}

void ephemeral_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                        field_errors_t *e) {
    const Core__PodSpec *spec = ((const Core__Pod *)obj)->spec;
    const Core__PodSpec *before = ((const Core__Pod *)old)->spec;
    const path_t *path = PATH(PATH(ROOT, "spec"), "ephemeralContainers");
    const char **all = ARENA_ARRAY(e->arena, const char *, spec->n_ephemeralcontainers + 1);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++) {
        const Core__Container *c = ephemeral_as_container(spec->ephemeralcontainers[i]);
        all[i] = c ? or_empty(c->name) : "";
    }
    names_t names = names_of(e->arena, all, spec->n_ephemeralcontainers, NAMES_ARE_ITEMS);
    check_podspec(e, PATH(ROOT, "spec"), spec, true);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        if (*all[i] && names_repeat(&names, i))
            tell_duplicate(e, PATH(PATH_AT(path, i), "name"), all[i]);
    if (object_annotation(obj, "kubernetes.io/config.mirror"))
        tell_forbidden(e, ROOT, "static pods do not support ephemeral containers");
    for (size_t i = 0; i < before->n_ephemeralcontainers; i++) {
        const char *name = or_empty(ephemeral_as_container(before->ephemeralcontainers[i])->name);
        size_t at = names_find(&names, name);
        bool is_there = at < spec->n_ephemeralcontainers;
        if (is_there &&
            msg_equal(&spec->ephemeralcontainers[at]->base, &before->ephemeralcontainers[i]->base))
            continue;
        tell_forbidden(e, path,
                       arena_printf(e->arena,
                                    "existing ephemeral containers \"%s\" may not be %s\n", name,
                                    is_there ? "changed" : "removed"));
    }
}
