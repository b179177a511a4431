// machine - Machine: a computer that belongs to the cluster, with its role and its public key.
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/api/kinds/kind.h"

// ---- defaults and preparation -------------------------------------------------------------------
static void machine_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Machines__Machine *m = (Machines__Machine *)obj;
    meta_defaults(arena, obj);
    if (!m->spec)
        m->spec = MSG_NEW(arena, Machines__MachineSpec, machines__machine_spec__descriptor);
}

// The finalizers are there from the first moment, so no deletion is missed.
static void machine_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    Machines__Machine *m = (Machines__Machine *)obj;
    plain_prepare_create(arena, obj);
    m->status = NULL;
    run_once_stamp(arena, obj, NULL);
    if (machine_role_stores(machine_role(m))) add_finalizer(arena, obj, MACHINE_FINALIZER_MEMBER);
    if (machine_role_is_node(machine_role(m))) add_finalizer(arena, obj, MACHINE_FINALIZER_NODE);
}

// ---- validation ---------------------------------------------------------------------------------
// "10.0.0.300" is a wrong address, not a name.
static bool is_host_name(const char *text) {
    const char *last = strrchr(text, '.');
    last = last ? last + 1 : text;
    return rule_holds(rule_dns_subdomain, text) && strspn(last, "0123456789") != strlen(last);
}

bool machine_address_is_valid(const char *address) {
    static const char *const nowhere[] = {"0.0.0.0", "::", NULL};
    return !is_one_of(address, nowhere) &&
           (ip_parse_sloppy(address).family != IP_NONE || is_host_name(address));
}

static void check_address(field_errors_t *e, const path_t *path,
                          const Machines__MachineSpec *spec) {
    if (is_empty(spec->address)) {
        if (machine_role_stores(spec->role))
            tell_required(e, path, "other machines connect to masters and witnesses there");
    } else if (!machine_address_is_valid(spec->address)) {
        tell_invalid(e, path, spec->address,
                     "must be an IP address or a DNS name, without a port (e.g. 10.0.0.11 or "
                     "master-1.example.org)");
    }
}

static void check_key(field_errors_t *e, const path_t *path, const char *key) {
    if (is_empty(key))
        tell_required(e, path, "public-key in the machine's file keys/NAME.cert");
    else if (!machine_key_is_valid(key))
        tell_invalid(e, path, key,
                     "must be 40 characters of Z85: public-key in the machine's file "
                     "keys/NAME.cert");
}

static void check_same(field_errors_t *e, const path_t *path, const char *is, const char *was) {
    if (!streq(or_empty(is), or_empty(was)))
        tell_invalid(e, path, or_empty(is),
                     TEXT_IMMUTABLE "; delete the machine and let it join again");
}

// These two are the names of a machine's own connections.
static void check_name(field_errors_t *e, const Machines__Machine *m) {
    const char *name = or_empty(m->metadata->name);
    if (streq(name, "part") ||
        (streq(name, "admin") && !streq(machine_role(m), MACHINE_ROLE_CLIENT)))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     "is reserved; give the machine another name");
}

static void machine_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    static const char *const roles[] = {MACHINE_ROLE_CLIENT, MACHINE_ROLE_MASTER,
                                        MACHINE_ROLE_WITNESS, MACHINE_ROLE_WORKER, NULL};
    const Machines__MachineSpec *spec = ((const Machines__Machine *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_name(e, (const Machines__Machine *)obj);
    check_enum(e, PATH(path, "role"), spec->role, roles);
    check_key(e, PATH(path, "publicKey"), spec->publickey);
    if (!is_empty(spec->secondpublickey))
        check_key(e, PATH(path, "secondPublicKey"), spec->secondpublickey);
    check_address(e, PATH(path, "address"), spec);
    const Machines__MachineSpec *was = old ? ((const Machines__Machine *)old)->spec : NULL;
    if (!was) return;
    check_same(e, PATH(path, "role"), spec->role, was->role);
    if (!streq(or_empty(spec->publickey), or_empty(was->secondpublickey)))
        check_same(e, PATH(path, "publicKey"), spec->publickey, was->publickey);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(machine_role_cell, Machines__Machine) { return machine_role(o); }
CELL(machine_address, Machines__Machine) { return or_none(o->spec ? o->spec->address : NULL); }
CELL(machine_key, Machines__Machine) { return o->spec ? o->spec->publickey : NULL; }
static const column_t machine_columns[] = {
    COLUMN_NAME,
    {"Role", "master, witness, worker or client.", 0, machine_role_cell},
    {"Address", "Where other machines connect to it.", 0, machine_address},
    COLUMN_AGE,
    {"Public Key", "By which the machine proves who it is.", 1, machine_key},
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t machine_kind = {
    .group = "cluster.troupe.io",
    .version = "v1",
    .name = "Machine",
    .plural = "machines",
    .singular = "machine",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS,
    .type = &machines__machine__descriptor,
    .list_type = &machines__machine_list__descriptor,
    .storage_prefix = "cluster.troupe.io/machines",
    .subresources = with_status,
    .defaults = machine_defaults,
    .prepare_create = machine_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .columns = machine_columns,
    .validate = machine_validate,
};
