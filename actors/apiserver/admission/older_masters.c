// older_masters - refuses fields and kinds while a master has a release that lacks them.
//
// A master of 0.1.0 drops the fields that it does not know when it rewrites an object, and it does
// not apply mutating policies. Later releases keep unknown fields (unknown_fields.h), but ignore
// them. So they would let an Experiment pass that misses its demands.
#include "actors/apiserver/admission/plugins.h"
#include "k8s/resource_v1.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "troupe/experiments.pb-c.h"
#include "troupe/machines.pb-c.h"

#define RELEASE_MARK "+troupe-"

// The fields of these messages are new from this number on. Statuses are left out: the controller
// or the node that wrote one writes it again.
static const struct {
    const ProtobufCMessageDescriptor *type;
    uint32_t first;
    const char *release;
} additions[] = {
    {&core__pod_spec__descriptor, 41, "0.2.0"},
    {&core__container__descriptor, 25, "0.2.0"},
    {&core__env_var_source__descriptor, 5, "0.2.0"},
    {&storage__csidriver_spec__descriptor, 10, "0.2.0"},
    {&resource__device__descriptor, 4, "0.2.0"},
    {&resource__device_capacity__descriptor, 2, "0.2.0"},
    {&resource__device_class_spec__descriptor, 4, "0.2.0"},
    {&resource__device_constraint__descriptor, 3, "0.2.0"},
    {&resource__device_sub_request__descriptor, 6, "0.2.0"},
    {&resource__exact_device_request__descriptor, 7, "0.2.0"},
    {&resource__resource_slice_spec__descriptor, 7, "0.2.0"},
    {&experiments__experiment_check__descriptor, 5, "0.4.0"},
};

typedef struct {
    const char *name, *release; // NULL: nothing is new
} api_addition_t;

static uint32_t first_new_number(const ProtobufCMessageDescriptor *type, const char **ret_release) {
    for (size_t i = 0; i < LENGTH_OF(additions); i++) {
        *ret_release = additions[i].release;
        if (additions[i].type == type) return additions[i].first;
    }
    return UINT32_MAX;
}

static size_t values_in(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f) {
    const char *base = (const char *)m;
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return *(const size_t *)(base + f->quantifier_offset);
    if (f->type == PROTOBUF_C_TYPE_MESSAGE || f->type == PROTOBUF_C_TYPE_STRING)
        return *(const void *const *)(base + f->offset) != NULL;
    return f->quantifier_offset && *(const protobuf_c_boolean *)(base + f->quantifier_offset);
}

// Returns a new field that is set in the message or below it.
static api_addition_t find_new_field(const ProtobufCMessage *m) {
    const char *release;
    uint32_t first = first_new_number(m->descriptor, &release);
    for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
        if (f->id < first && f->type != PROTOBUF_C_TYPE_MESSAGE) continue;
        size_t len = values_in(m, f);
        if (len && f->id >= first) return (api_addition_t){f->name, release};
        const void *at = (const char *)m + f->offset;
        const ProtobufCMessage *const *parts = f->label == PROTOBUF_C_LABEL_REPEATED
                                                   ? *(const ProtobufCMessage *const *const *)at
                                                   : at;
        for (size_t k = 0; k < len; k++) {
            const api_addition_t found = find_new_field(parts[k]);
            if (found.name) return found;
        }
    }
    return (api_addition_t){0};
}

static const char *find_older_master(const deciding_t *d, const char *release) {
    found_t machines = decide_list(d, &machine_kind, "");
    for (size_t i = 0; i < machines.len; i++) {
        const Machines__Machine *machine = (const Machines__Machine *)machines.at[i];
        if (!machine->spec || !streq(or_empty(machine->spec->role), "master")) continue;
        const Core__Node *node = decide_find(d, &node_kind, "", machine->metadata->name);
        const Core__NodeSystemInfo *info = node && node->status ? node->status->nodeinfo : NULL;
        const char *mark = info ? strstr(or_empty(info->kubeletversion), RELEASE_MARK) : NULL;
        if (mark && strverscmp(mark + strlen(RELEASE_MARK), release) < 0)
            return machine->metadata->name;
    }
    return NULL;
}

bool older_masters_validate(deciding_t *d) {
    const kind_t *k = d->r->stored;
    if (d->change != CHANGE_CREATE && d->change != CHANGE_UPDATE) return true;
    ProtobufCMessage **spec =
        k == &customresourcedefinition_kind ? NULL : object_slot(d->obj, "spec");
    bool is_new_kind =
        k == &mutatingadmissionpolicy_kind || k == &mutatingadmissionpolicybinding_kind;
    const api_addition_t what = is_new_kind     ? (api_addition_t){k->name, "0.2.0"}
                                : spec && *spec ? find_new_field(*spec)
                                                : (api_addition_t){0};
    // An object that has such fields already must stay updatable, for example to remove a
    // finalizer.
    if (!what.name || (d->old && (is_new_kind || find_new_field(d->old).name))) return true;
    const char *master = find_older_master(d, what.release);
    return !master || plugin_forbid(d, arena_printf(d->arena,
                                                    "%s needs Troupe %s on all masters, and "
                                                    "master %s has an earlier release; upgrade it",
                                                    what.name, what.release, master));
}
