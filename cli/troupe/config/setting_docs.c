#include "cli/troupe/config/setting_docs.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/settings/cluster_keys.h"
#include "cli/troupe/config/option_text.h"
#include "runtime/format/json_writer.h"

enum { MEANING_COLUMN = 24 };

// Returns the default as YAML, or NULL if the description has it.
static const char *default_of(arena_t *arena, const role_t *role, const config_field_t *field) {
    const void *at = role ? option_text_default(role, field) : NULL;
    text_t text = {.arena = arena};
    if (at) option_text_value(&text, field, at);
    return text.at;
}

static const char *meaning_of(arena_t *arena, const config_field_t *field) {
    text_t text = {.arena = arena};
    option_text_meaning(&text, field);
    return text_str(&text);
}

// ---- the terminal -------------------------------------------------------------------------------
static void add_line(text_t *out, const char *key, const char *meaning) {
    size_t start = out->len;
    text_addf(out, "  %s ", key);
    text_pad(out, MEANING_COLUMN, start);
    text_addf(out, "%s\n", meaning);
}

static void list_all(text_t *out) {
    text_add(out, "Settings of the cluster, for `troupe config set KEY=VALUE`:\n");
    for (size_t i = 0; cluster_key_at(i); i++)
        add_line(out, cluster_key_at(i)->key, cluster_key_at(i)->summary);
    text_add(out, "\nSettings of all masters, for that command or as those of a machine:\n");
    for (const setting_t *s = setting_table; s->key; s++)
        if (s->traits & SETTING_SHARED) add_line(out, s->key, setting_field(s)->help);
    text_add(out, "\nSettings of a machine, for /etc/troupe/config.yaml or as flags:\n");
    for (const setting_t *s = setting_table; s->key; s++)
        if (!(s->traits & SETTING_SHARED)) add_line(out, s->key, setting_field(s)->help);
}

static void explain_setting(text_t *out, const setting_t *s) {
    CLEANUP(arena_done) arena_t arena = {0};
    const config_field_t *field = setting_field(s);
    const char *initial = default_of(&arena, role_or_backup(s->role), field);
    text_addf(out, "%s: %s\n\n", s->key, meaning_of(&arena, field));
    if (initial) text_addf(out, "default  %s\n", initial);
    text_addf(out, "file     `%s: %s` in /etc/troupe/config.yaml\n", s->key,
              option_text_type(field->type));
    text_addf(out, "flag     --%s of `troupe up`, `init` and `join`\n", s->flag);
    if (s->role) text_addf(out, "option   %s in %s.yaml\n", setting_option(s), s->role);
    if (s->traits & SETTING_SHARED)
        text_addf(out,
                  "\n`troupe config set %s=VALUE` sets it for all masters. A master's own value "
                  "wins, and takes effect at its next start.\n",
                  s->key);
    else
        text_add(out, "\nIt is a setting of one machine, and takes effect at its next start.\n");
}

err_t setting_docs_explain(text_t *out, const char *key, why_t *why) {
    err_t err = key ? cluster_keys_check_any(key, why) : ERR_OK;
    if (err) return err;
    const network_option_t *of_cluster = key ? cluster_key_find(key) : NULL;
    if (!key)
        list_all(out);
    else if (!of_cluster)
        explain_setting(out, setting_find(key));
    else
        text_addf(out,
                  "%s: %s\n\nvalues   %s\ndefault  %s\n%s\nIt is a setting of the cluster. All "
                  "machines follow `troupe config set %s=VALUE` without a restart.\n",
                  key, of_cluster->summary, of_cluster->values, of_cluster->initial,
                  cluster_key_details(of_cluster), key);
    return ERR_OK;
}

// ---- the manual ---------------------------------------------------------------------------------
// Adds the last two cells of a row.
static void add_cells(text_t *out, const role_t *role, const config_field_t *field) {
    static const char *const types[] = {
        [CONFIG_STRING] = "string",        [CONFIG_INT] = "number", [CONFIG_BOOL] = "true or false",
        [CONFIG_DURATION_MS] = "duration", [CONFIG_BYTES] = "size", [CONFIG_STRINGS] = "list"};
    CLEANUP(arena_done) arena_t arena = {0};
    const char *initial = default_of(&arena, role, field);
    text_addf(out, " %s | ", initial ? arena_printf(&arena, "`%s`", initial) : types[field->type]);
    for (const char *at = meaning_of(&arena, field); *at; at++) {
        if (*at == '|') text_addc(out, '\\');
        text_addc(out, *at);
    }
    text_add(out, " |\n");
}

// `role` NULL: the variables of the topology.
static void add_settings(text_t *out, const role_t *role) {
    const char *head = "\n| key | flag | default, or type | meaning |\n|---|---|---|---|\n";
    for (const setting_t *s = setting_table; s->key; s++) {
        if (role_or_backup(s->role) != role) continue;
        text_addf(out, "%s| `%s`", head, s->key);
        if (s->option) text_addf(out, " (`%s`)", s->option);
        if (s->traits & SETTING_SHARED) text_add(out, ", shared");
        text_addf(out, " | `--%s` |", s->flag);
        add_cells(out, role, setting_field(s));
        head = "";
    }
}

static void add_role(text_t *out, const role_t *role) {
    text_addf(out, "\n### %s\n\nComponent file `%s.yaml`, beginning with `kind: %s`.\n", role->role,
              role->role, role->config_kind);
    add_settings(out, role);
    const char *head =
        "\n| only in the component file | default, or type | meaning |\n|---|---|---|\n";
    for (const config_field_t *field = role->config; field->key; field++) {
        if (setting_of_option(role->role, field->key)) continue;
        text_addf(out, "%s| `%s` |", head, field->key);
        add_cells(out, role, field);
        head = "";
    }
}

void setting_docs_reference(text_t *out) {
    text_add(out, "\n## Keys of the cluster\n\n| key | values | in a new cluster | meaning |\n"
                  "|---|---|---|---|\n");
    const network_option_t *option;
    for (size_t i = 0; (option = cluster_key_at(i)); i++)
        text_addf(out, "| `%s` | `%s` | `%s` | %s |\n", option->key, option->values,
                  option->initial, option->summary);
    text_add(out, "\n## Keys of a machine\n\nA name in brackets is that of the option in the "
                  "component file. `troupe config set` gives a shared key to [all "
                  "masters](../configuration.md#keys-for-masters).\n");
    add_settings(out, NULL);
    for (const role_t *role = roles; role->role; role++)
        if (role->config) add_role(out, role);
    add_role(out, &backup_role);
}

// ---- editors ------------------------------------------------------------------------------------
static void add_type(text_t *out, const setting_t *s, const config_field_t *field) {
    static const char *const types[] = {[CONFIG_STRING] = "\"string\"",
                                        [CONFIG_INT] = "\"integer\"",
                                        [CONFIG_BOOL] = "\"boolean\"",
                                        [CONFIG_DURATION_MS] = "\"string\",\"integer\"",
                                        [CONFIG_BYTES] = "\"string\",\"integer\"",
                                        [CONFIG_STRINGS] = "\"array\",\"string\""};
    json_addf(out, ",'type':[%s%s]", types[field->type],
              s->traits & SETTING_MAP ? ",\"object\"" : "");
    if (field->type == CONFIG_STRINGS) json_addf(out, ",'items':{'type':'string'}");
    if (field->type == CONFIG_INT && (field->min || field->max))
        json_addf(out, ",'minimum':%lld,'maximum':%lld", (long long)field->min,
                  (long long)field->max);
}

void setting_docs_schema(text_t *out) {
    CLEANUP(arena_done) arena_t arena = {0};
    json_addf(out, "{'$schema':'http://json-schema.org/draft-07/schema#','title':'config.yaml of "
                   "Troupe','type':'object','additionalProperties':false,'properties':{");
    for (const setting_t *s = setting_table; s->key; s++) {
        const config_field_t *field = setting_field(s);
        text_add(out, s == setting_table ? "\n" : ",\n");
        json_addf(out, "'%s':{'description':'%s'", s->key, meaning_of(&arena, field));
        add_type(out, s, field);
        text_addc(out, '}');
    }
    text_add(out, "\n}}\n");
}
