#include "cli/dev/dev_rehearsal.h"
#include "actors/machine/admin/snapshot_ops.h"
#include "actors/machine/backup/backup_age.h"
#include "actors/machine/backup/backup_secrets.h"
#include "actors/shared/store_keys/keys.h"
#include "actors/store/disk_actor.h"
#include "k8s/apiextensions_v1.pb-c.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <seccomp.h>
#include <sys/socket.h>

// ---- objects ------------------------------------------------------------------------------------
static quantity_t capacity_of(const Core__NodeStatus *status, const char *name) {
    const char *text =
        status ? quantity_entry_find(status->capacity, status->n_capacity, name) : NULL;
    quantity_t amount;
    return text && !quantity_parse(text, &amount) ? amount : (quantity_t){0};
}

static dev_node_t node_of(const Core__Node *node) {
    return (dev_node_t){.name = node->metadata->name,
                        .cpu_milli = quantity_milli(capacity_of(node->status, "cpu")),
                        .memory_bytes = quantity_value(capacity_of(node->status, "memory")),
                        .pods = quantity_value(capacity_of(node->status, "pods"))};
}

static bool needs_server(const kind_t *kind, const ProtobufCMessage *object) {
    if (kind != &apiservice_kind) return has_suffix(kind->name, "WebhookConfiguration");
    const Apiregistration__APIServiceSpec *spec =
        ((const Apiregistration__APIService *)object)->spec;
    return spec && spec->service;
}

// Returns false if the definition has no webhook.
static bool drop_conversion(Apiextensions__CustomResourceDefinition *definition) {
    Apiextensions__CustomResourceConversion *conversion = definition->spec->conversion;
    if (!conversion || !conversion->webhook) return false;
    conversion->webhook = NULL;
    conversion->strategy = "None";
    return true;
}

// Returns the value that the simulated cluster gets; at NULL: none.
static bytes_t adapt(dev_rehearsal_t *r, arena_t *arena, const kind_t *kind, bytes_t value) {
    bool is_read = kind && (kind == &node_kind || kind == &apiservice_kind ||
                            kind == &customresourcedefinition_kind ||
                            has_suffix(kind->name, "WebhookConfiguration"));
    ProtobufCMessage *object = is_read ? object_decode_stored(arena, kind, value) : NULL;
    if (kind == &machine_kind) return (bytes_t){0};
    if (!object) return value;
    const char *name = object_meta_read(object)->name;
    if (kind == &node_kind) vec_push(&r->nodes, node_of((const Core__Node *)object));
    if (needs_server(kind, object)) {
        text_addf(&r->notes, "%s %s is left out, since its server does not run here.\n", kind->name,
                  name);
        return (bytes_t){0};
    }
    if (kind != &customresourcedefinition_kind ||
        !drop_conversion((Apiextensions__CustomResourceDefinition *)object))
        return value;
    text_addf(&r->notes, "The versions of %s are not converted, since no webhook runs here.\n",
              name);
    blob_t *changed CLEANUP(blob_unref) = object_encode_stored(kind, object);
    return (bytes_t){arena_dup(arena, changed->at, changed->len), changed->len};
}

static err_t add_key(dev_rehearsal_t *r, arena_t *arena, const sealed_keys_t *keys,
                     Store__KeyValue *kv, why_t *why) {
    const bytes_t key = {kv->key.data, kv->key.len}, stored = {kv->value.data, kv->value.len};
    bytes_t path, value = stored;
    const kind_t *kind = keys_kind(&scheme_compiled, key, &path);
    if (kind == &secret_kind) {
        const char *problem = sealed_problem(arena, keys, key, stored);
        r->lacks_secrets |= problem && r->is_snapshot;
        if (problem && !r->is_snapshot)
            return why_set(why, ERR_CORRUPT, "the Secret %.*s %s", (int)path.len, path.at, problem);
        value = sealed_open(arena, keys, key, stored);
    }
    if (value.at) value = adapt(r, arena, kind, value);
    kv->value = (ProtobufCBinaryData){.len = value.len, .data = (uint8_t *)value.at};
    if (value.at) vec_push(&r->keys, kv);
    return ERR_OK;
}

// ---- the file -----------------------------------------------------------------------------------
static err_t read_keys(dev_rehearsal_t *r, arena_t *arena, const char *path,
                       const Store__SnapshotChunk *machine, why_t *why) {
    CLEANUP(snapshot_reader_destroy) snapshot_reader_t *reader = NULL;
    sealed_keys_t *keys = backup_secrets_keys(arena, machine);
    Store__SnapshotChunk *chunk = NULL;
    err_t err = snapshot_open(files_real(), path, &reader, why);
    while (!err && !(err = snapshot_next(reader, arena, &chunk, why)) && chunk)
        for (size_t i = 0; !err && i < chunk->n_kvs; i++)
            err = add_key(r, arena, keys, msg_dup(arena, &chunk->kvs[i]->base), why);
    sealed_keys_destroy(&keys);
    if (r->lacks_secrets)
        text_add(&r->notes, "Encrypted Secrets are left out, since a snapshot has no keys. A file "
                            "of `troupe backup` has them.\n");
    return err;
}

err_t dev_rehearsal_init(dev_rehearsal_t *r, arena_t *arena, const char *file, const char *identity,
                         why_t *why) {
    CLEANUP(close_fdp) int plain = -1;
    snapshot_content_t content;
    *r = (dev_rehearsal_t){.notes.arena = arena};
    if (backup_is_encrypted(file)) {
        if (!identity)
            return why_set(why, ERR_USAGE, "%s is encrypted; name its key with --identity", file);
        err_t err = backup_decrypt(file, identity, &plain, why);
        if (err) return err;
        file = arena_printf(arena, "/proc/self/fd/%d", plain);
    }
    err_t err = snapshot_verify(arena, file, &content, why);
    r->is_snapshot = !err && !content.machine.origin;
    r->is_real = !err && (content.machine.origin ||
                          content.header.cluster_id != store_cluster_id(DEV_CLUSTER_WORD));
    return r->is_real ? read_keys(r, arena, file, &content.machine, why) : err;
}

void dev_rehearsal_done(dev_rehearsal_t *r) {
    vec_done(&r->keys);
    vec_done(&r->nodes);
}

err_t dev_rehearsal_close_network(why_t *why) {
    static const int families[] = {AF_INET, AF_INET6};
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
    int code = filter ? 0 : -ENOSYS;
    if (filter) (void)seccomp_attr_set(filter, SCMP_FLTATR_CTL_SSB, 1); // as in restrict_calls.c
    for (size_t i = 0; !code && i < LENGTH_OF(families); i++)
        code = seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), SCMP_SYS(socket), 1,
                                SCMP_A0(SCMP_CMP_EQ, (scmp_datum_t)families[i]));
    if (!code) code = seccomp_load(filter);
    seccomp_release(filter);
    return code ? why_errno(why, -code, "close the network with a seccomp filter") : ERR_OK;
}
