#include "runtime/io/machine_file.h"
#include <ctype.h>
#include <zmq.h>

static const char *const role_texts[] = {[MACHINE_MASTER] = "master",
                                         [MACHINE_WITNESS] = "witness",
                                         [MACHINE_WORKER] = "worker",
                                         [MACHINE_CLIENT] = "client"};

const char *machine_role_text(machine_role_t role) { return role_texts[role]; }

bool machine_role_parse(const char *text, machine_role_t *ret) {
    for (size_t i = 0; i < LENGTH_OF(role_texts); i++)
        if (streq(role_texts[i], text)) {
            *ret = (machine_role_t)i;
            return true;
        }
    return false;
}

// ---- checks -------------------------------------------------------------------------------------
static bool has_only(const char *text, const char *also) {
    enum { TEXT_LEN_MAX = 253 };
    if (strlen(text) > TEXT_LEN_MAX) return false;
    for (; *text; text++)
        if (!isalnum((unsigned char)*text) && !strchr(also, *text)) return false;
    return true;
}

static bool is_name(const char *text) {
    return isalnum((unsigned char)*text) && has_only(text, "-._");
}

// IPv6 addresses have two colons or more; a single one would be that of a port.
static bool is_address(const char *text) {
    const char *colon = strchr(text, ':');
    return has_only(text, "-.:") && (!colon || strchr(colon + 1, ':'));
}

static bool is_key(const char *text) {
    uint8_t raw[32];
    return strlen(text) == MACHINE_KEY_SIZE - 1 && zmq_z85_decode(raw, text);
}

err_t machine_check(const machine_entry_t *m, why_t *why) {
    bool is_peer = m->role == MACHINE_MASTER || m->role == MACHINE_WITNESS;
    if (!is_name(m->name))
        return why_set(why, ERR_INVALID, "name \"%s\": letters, digits, '-', '.' and '_' only",
                       m->name);
    // These two are the principals of this machine's own sockets (topology_may_speak_as).
    if (streq(m->name, "part") || (streq(m->name, "admin") && m->role != MACHINE_CLIENT))
        return why_set(why, ERR_INVALID, "name \"%s\" is reserved: give the machine another one",
                       m->name);
    if (!is_key(m->public_key))
        return why_set(why, ERR_INVALID, "public-key: must be a CURVE key of 40 characters (Z85)");
    if (*m->second_key && !is_key(m->second_key))
        return why_set(why, ERR_INVALID, "second-key: must be a CURVE key of 40 characters (Z85)");
    if (is_empty(m->address) && is_peer)
        return why_set(why, ERR_INVALID, "address is missing: other machines connect to a %s",
                       machine_role_text(m->role));
    if (!is_empty(m->address) && !is_address(m->address))
        return why_set(why, ERR_INVALID,
                       "address \"%s\": must be an IP address or a host name, without port",
                       m->address);
    return ERR_OK;
}

// ---- text ---------------------------------------------------------------------------------------
typedef struct {
    const char *name, *role, *address, *moved_from, *public_key, *second_key; // NULL: not there
} machine_fields_t;

static const char **field_of(machine_fields_t *f, const char *section, const char *key) {
    const struct {
        const char *section, *key;
        const char **field;
    } known[] = {{"metadata", "name", &f->name},
                 {"metadata", "role", &f->role},
                 {"metadata", "address", &f->address},
                 {"metadata", "moved-from", &f->moved_from},
                 {"metadata", "second-key", &f->second_key},
                 {"curve", "public-key", &f->public_key}};
    for (size_t i = 0; i < LENGTH_OF(known); i++)
        if (streq(known[i].section, section) && streq(known[i].key, key)) return known[i].field;
    return NULL; // CZMQ's certificates may have more: an e-mail address, a date
}

// `    key = "value"`
static void read_field(arena_t *arena, const char *line, const char *section, machine_fields_t *f) {
    line += strspn(line, " \t");
    const char *key = arena_strndup(arena, line, strcspn(line, " \t="));
    line += strlen(key);
    line += strspn(line, " \t=");
    const char **field = field_of(f, section, key);
    const char *end = *line == '"' ? strchr(line + 1, '"') : NULL;
    if (field && end) *field = arena_strndup(arena, line + 1, (size_t)(end - line - 1));
}

static void read_fields(arena_t *arena, const char *text, machine_fields_t *f) {
    const char *section = "";
    for (const char *at = text; *at; at += strcspn(at, "\n"), at += *at == '\n') {
        const char *line = arena_strndup(arena, at, strcspn(at, "\r\n"));
        if (*line == ' ' || *line == '\t')
            read_field(arena, line, section, f);
        else if (*line && *line != '#')
            section = arena_strndup(arena, line, strcspn(line, " \t"));
    }
}

static err_t read_entry(const char *name, const machine_fields_t *f, machine_entry_t *ret,
                        why_t *why) {
    *ret = (machine_entry_t){.name = name,
                             .address = or_empty(f->address),
                             .moved_from = or_empty(f->moved_from)};
    if (!f->public_key) return why_set(why, ERR_INVALID, "it has no public-key");
    if (!f->role) return why_set(why, ERR_INVALID, "it has no role");
    if (!machine_role_parse(f->role, &ret->role))
        return why_set(why, ERR_INVALID, "role \"%s\": must be master, witness, worker or client",
                       f->role);
    if (f->name && !streq(f->name, name))
        return why_set(why, ERR_INVALID, "it is the certificate of %s: it must be called %s.cert",
                       f->name, f->name);
    snprintf(ret->public_key, sizeof ret->public_key, "%s", f->public_key);
    if (strlen(f->public_key) >= sizeof ret->public_key) *ret->public_key = 0; // is_key refuses it
    snprintf(ret->second_key, sizeof ret->second_key, "%s", or_empty(f->second_key));
    return machine_check(ret, why);
}

err_t machine_parse(arena_t *arena, const char *file, const char *text, machine_entry_t *ret,
                    why_t *why) {
    const char *slash = strrchr(file, '/'), *base = slash ? slash + 1 : file;
    size_t len = strlen(base) - (has_suffix(base, ".cert") ? strlen(".cert") : 0);
    machine_fields_t fields = {0};
    read_fields(arena, text, &fields);
    err_t e = read_entry(arena_strndup(arena, base, len), &fields, ret, why);
    return e ? why_wrap(why, e, "%s", file) : ERR_OK;
}

void machine_print(text_t *out, const machine_entry_t *m) {
    text_addf(
        out,
        "#  A machine of this troupe cluster\nmetadata\n    name = \"%s\"\n    role = \"%s\"\n",
        m->name, machine_role_text(m->role));
    if (!is_empty(m->address)) text_addf(out, "    address = \"%s\"\n", m->address);
    if (!is_empty(m->moved_from)) text_addf(out, "    moved-from = \"%s\"\n", m->moved_from);
    if (*m->second_key) text_addf(out, "    second-key = \"%s\"\n", m->second_key);
    text_addf(out, "curve\n    public-key = \"%s\"\n", m->public_key);
}
