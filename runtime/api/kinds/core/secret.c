// secret - Secret.
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/tree/node.h"

// ---- defaults -----------------------------------------------------------------------------------
// stringData is for writing only: its values become data, over what stands there.
static void merge_string_data(arena_t *arena, Core__Secret *secret) {
    size_t most = secret->n_data + secret->n_stringdata;
    Core__Secret__DataEntry **data = ARENA_ARRAY(arena, Core__Secret__DataEntry *, most + 1);
    size_t len = 0, next = 0; // both maps are sorted; so is the merged one
    for (size_t i = 0; i < secret->n_stringdata; i++) {
        const char *key = or_empty(secret->stringdata[i]->key);
        const char *value = or_empty(secret->stringdata[i]->value);
        Core__Secret__DataEntry *entry =
            MSG_NEW(arena, Core__Secret__DataEntry, core__secret__data_entry__descriptor);
        entry->key = key;
        entry->has_value = true;
        entry->value = (ProtobufCBinaryData){strlen(value), (uint8_t *)arena_strdup(arena, value)};
        for (; next < secret->n_data; next++) {
            int order = strcmp(or_empty(secret->data[next]->key), key);
            if (order > 0) break;
            if (order < 0) data[len++] = secret->data[next];
        }
        data[len++] = entry;
    }
    while (next < secret->n_data) data[len++] = secret->data[next++];
    secret->data = data;
    secret->n_data = len;
    secret->n_stringdata = 0;
}

static void secret_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    FILL_STR(((Core__Secret *)obj)->type, "Opaque");
    if (((Core__Secret *)obj)->n_stringdata) merge_string_data(arena, (Core__Secret *)obj);
}

// ---- preparation --------------------------------------------------------------------------------
static void secret_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                  const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    Core__Secret *secret = (Core__Secret *)obj;
    if (is_empty(secret->type)) secret->type = ((const Core__Secret *)old)->type;
}

// ---- validation ---------------------------------------------------------------------------------
static const ProtobufCBinaryData *value_of(const Core__Secret *secret, const char *key) {
    for (size_t i = 0; i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), key)) return &secret->data[i]->value;
    return NULL;
}

static void check_json(field_errors_t *e, const path_t *path, const ProtobufCBinaryData *value) {
    node_t *tree;
    why_t why = {{0}};
    if (node_parse_json(e->arena, (const char *)value->data, value->len, CODEC_NODES_MAX, &tree,
                        &why))
        tell_invalid(e, path, "<secret contents redacted>", node_error_text(why.text));
}

// What each type of secret must hold.
static void check_by_type(field_errors_t *e, const path_t *data, const Core__Secret *secret) {
    static const struct {
        const char *type, *key;
        bool json;
    } needs[] = {
        {"kubernetes.io/dockercfg", ".dockercfg", true},
        {"kubernetes.io/dockerconfigjson", ".dockerconfigjson", true},
        {"kubernetes.io/ssh-auth", "ssh-privatekey", false},
        {"kubernetes.io/tls", "tls.crt", false},
        {"kubernetes.io/tls", "tls.key", false},
    };
    const char *type = or_empty(secret->type);
    for (size_t i = 0; i < LENGTH_OF(needs); i++) {
        if (!streq(type, needs[i].type)) continue;
        const ProtobufCBinaryData *value = value_of(secret, needs[i].key);
        if (!value)
            tell_required(e, PATH_KEY(data, needs[i].key), NULL);
        else if (needs[i].json)
            check_json(e, PATH_KEY(data, needs[i].key), value);
    }
    if (streq(type, "kubernetes.io/basic-auth") && !value_of(secret, "username") &&
        !value_of(secret, "password")) {
        tell_required(e, PATH_KEY(data, "username"), NULL);
        tell_required(e, PATH_KEY(data, "password"), NULL);
    }
    static const char account[] = "kubernetes.io/service-account.name";
    if (streq(type, "kubernetes.io/service-account-token") &&
        is_empty(object_annotation(&secret->base, account)))
        tell_required(e, PATH_KEY(PATH(PATH(ROOT, "metadata"), "annotations"), account), NULL);
}

static void check_secret_update(field_errors_t *e, const Core__Secret *secret,
                                const Core__Secret *old) {
    if (!streq(or_empty(secret->type), or_empty(old->type)))
        tell_invalid(e, PATH(ROOT, "type"), secret->type, TEXT_IMMUTABLE);
    if (!old->immutable) return;
    if (!secret->immutable) tell_forbidden(e, PATH(ROOT, "immutable"), TEXT_FROZEN);
    if (!REPEATED_EQUAL(secret, old, data)) tell_forbidden(e, PATH(ROOT, "data"), TEXT_FROZEN);
}

static void secret_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    const Core__Secret *secret = (const Core__Secret *)obj;
    const path_t *data = PATH(ROOT, "data");
    size_t bytes = 0;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (old) check_secret_update(e, secret, (const Core__Secret *)old);
    for (size_t i = 0; i < secret->n_data; i++) {
        const char *key = or_empty(secret->data[i]->key);
        check_rule(e, PATH_KEY(data, key), key, rule_config_key);
        bytes += secret->data[i]->value.len;
    }
    if (bytes > DATA_MAX_BYTES) tell_too_long(e, data, DATA_MAX_BYTES);
    check_by_type(e, data, secret);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(secret_type, Core__Secret) { return o->type; }
CELL(secret_data, Core__Secret) { return cell_number(a, (int64_t)o->n_data); }
static const column_t secret_columns[] = {
    COLUMN_NAME,
    {"Type", "What the secret is for.", 0, secret_type},
    {"Data", "The number of keys.", 0, secret_data, COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_secret(page_t *page, const ProtobufCMessage *obj) {
    const Core__Secret *secret = (const Core__Secret *)obj;
    page_meta(page, obj);
    page_add(page, 0, "\nType:\t%s\n", or_empty(secret->type));
    page_add(page, 0, "\nData\n====\n");
    // A secret's values are counted, never shown.
    for (size_t i = 0; i < secret->n_data; i++)
        page_add(page, 0, "%s:\t%zu bytes\n", or_empty(secret->data[i]->key),
                 secret->data[i]->value.len);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t secret_kind = {
    .group = "",
    .version = "v1",
    .name = "Secret",
    .plural = "secrets",
    .singular = "secret",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN,
    .type = &core__secret__descriptor,
    .list_type = &core__secret_list__descriptor,
    .storage_prefix = "secrets",
    .defaults = secret_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = secret_prepare_update,
    .selectable_fields = "type",
    .columns = secret_columns,
    .validate = secret_validate,
    .describe = describe_secret,
};
