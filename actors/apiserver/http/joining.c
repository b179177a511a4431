#include "actors/apiserver/http/joining.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"

enum { NODES_MAX = 32 };

Machines__Machine *joining_read(arena_t *arena, const char *role, bytes_t body,
                                const char **ret_why) {
    node_t *tree;
    why_t why;
    if (node_parse_json(arena, (const char *)body.at, body.len, NODES_MAX, &tree, &why)) {
        *ret_why = arena_printf(arena, "the request to join is no JSON: %s", why.text);
        return NULL;
    }
    const char *name = node_get_str(tree, "name"), *key = node_get_str(tree, "publicKey");
    if (is_empty(name) || is_empty(key)) {
        *ret_why = "the request to join needs \"name\" and \"publicKey\"";
        return NULL;
    }
    Machines__Machine *m = MSG_NEW(arena, Machines__Machine, machines__machine__descriptor);
    object_meta(arena, &m->base)->name = name;
    m->spec = MSG_NEW(arena, Machines__MachineSpec, machines__machine_spec__descriptor);
    m->spec->role = role;
    m->spec->publickey = key;
    if (machine_role_stores(role)) m->spec->address = node_get_str(tree, "address");
    return m;
}

// ---- may it join? -------------------------------------------------------------------------------
static const char *key_of(const Machines__Machine *m) {
    return or_empty(m->spec ? m->spec->publickey : NULL);
}

static const char *address_of(const Machines__Machine *m) {
    return or_empty(m->spec ? m->spec->address : NULL);
}

joining_step_t joining_plan(arena_t *arena, const machines_t *all, const Machines__Machine *wanted,
                            const char **ret_why) {
    const char *name = wanted->metadata->name;
    const Machines__Machine *is = NULL;
    for (size_t i = 0; i < all->len; i++)
        if (streq(or_empty(all->at[i]->metadata->name), name)) is = all->at[i];
    if (!is) return JOINING_CREATE;
    if (is->metadata->deletiontimestamp)
        *ret_why =
            arena_printf(arena, "machine %s is being removed from the cluster; try again", name);
    else if (!streq(key_of(is), key_of(wanted)))
        *ret_why = arena_printf(arena,
                                "another machine is called %s. Give this one a name with --node; "
                                "or, if it replaces the other one or has lost its key, type on a "
                                "master: sudo troupe token create --replace %s",
                                name, name);
    else if (!streq(machine_role(is), machine_role(wanted)))
        *ret_why = arena_printf(arena,
                                "machine %s is a %s already. To change that, first type on a "
                                "master: troupectl delete machine %s",
                                name, machine_role(is), name);
    else
        return is_empty(address_of(wanted)) || streq(address_of(is), address_of(wanted))
                   ? JOINING_DONE
                   : JOINING_UPDATE;
    return JOINING_REFUSE;
}

static void add_machine(text_t *out, const Machines__Machine *m) {
    if (!machine_role_stores(machine_role(m)) || m->metadata->deletiontimestamp) return;
    json_addf(out, ",{'name':'%s','role':'%s','address':'%s','publicKey':'%s'}", m->metadata->name,
              machine_role(m), address_of(m), key_of(m));
}

void joining_answer(text_t *out, const machines_t *all, const Machines__Machine *joined,
                    uint64_t cluster_id, const joining_file_t *files, size_t files_len,
                    const char *settings) {
    json_addf(out, "{'cluster':'%016llx','machines':[", (unsigned long long)cluster_id);
    for (size_t i = 0; i < all->len; i++)
        if (!streq(or_empty(all->at[i]->metadata->name), joined->metadata->name))
            add_machine(out, all->at[i]);
    add_machine(out, joined);
    json_addf(out, "],'files':{");
    for (size_t i = 0; i < files_len; i++)
        json_addf(out, ",'%s':'%s'", files[i].name, files[i].text);
    text_addc(out, '}');
    if (settings) json_addf(out, ",'settings':'%s'", settings);
    text_add(out, "}\n");
}
