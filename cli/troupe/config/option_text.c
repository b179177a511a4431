#include "cli/troupe/config/option_text.h"

static void print_duration(text_t *out, int64_t ms) {
    static const struct {
        const char *unit;
        int64_t ms;
    } units[] = {{"h", 3600000}, {"m", 60000}, {"s", 1000}, {"ms", 1}};
    if (ms == 0) text_add(out, "0s");
    for (size_t i = 0; i < LENGTH_OF(units); i++) {
        if (ms / units[i].ms)
            text_addf(out, "%lld%s", (long long)(ms / units[i].ms), units[i].unit);
        ms %= units[i].ms;
    }
}

static void print_bytes(text_t *out, int64_t bytes) {
    static const struct {
        const char *unit;
        int64_t bytes;
    } units[] = {{"Gi", 1 << 30}, {"Mi", 1 << 20}, {"Ki", 1 << 10}};
    for (size_t i = 0; i < LENGTH_OF(units); i++)
        if (bytes && bytes % units[i].bytes == 0) {
            text_addf(out, "%lld%s", (long long)(bytes / units[i].bytes), units[i].unit);
            return;
        }
    text_addf(out, "%lld", (long long)bytes);
}

static void print_number(text_t *out, config_type_t type, int64_t value) {
    if (type == CONFIG_DURATION_MS)
        print_duration(out, value);
    else if (type == CONFIG_BYTES)
        print_bytes(out, value);
    else
        text_addf(out, "%lld", (long long)value);
}

void option_text_value(text_t *out, const config_field_t *field, const void *at) {
    const config_strings_t *strings = at;
    switch (field->type) {
    case CONFIG_STRING: text_addf(out, "\"%s\"", or_empty(*(const char *const *)at)); return;
    case CONFIG_BOOL: text_add(out, *(const bool *)at ? "true" : "false"); return;
    case CONFIG_STRINGS:
        text_addc(out, '[');
        for (size_t i = 0; i < strings->len; i++)
            text_addf(out, "%s\"%s\"", i ? ", " : "", strings->at[i]);
        text_addc(out, ']');
        return;
    case CONFIG_INT:
    case CONFIG_DURATION_MS:
    case CONFIG_BYTES: print_number(out, field->type, *(const int64_t *)at); return;
    }
    abort();
}

const char *option_text_type(config_type_t type) {
    static const char *const texts[] = {
        [CONFIG_STRING] = "STRING",   [CONFIG_INT] = "NUMBER",
        [CONFIG_BOOL] = "true|false", [CONFIG_DURATION_MS] = "DURATION",
        [CONFIG_BYTES] = "SIZE",      [CONFIG_STRINGS] = "[STRING, ...]"};
    return texts[type];
}

const int64_t *option_text_timeout(const timeouts_t *timeouts, const char *key) {
    if (streq(key, "defaultTolerationSeconds")) return &timeouts->toleration_s;
    if (streq(key, "nodeSilentAfter")) return &timeouts->node_silent_ms;
    if (streq(key, "nodeUnheardAfter")) return &timeouts->node_unheard_ms;
    if (streq(key, "nodeRestartWait")) return &timeouts->node_restart_ms;
    return streq(key, "electionTimeout") && timeouts->leader_pause_ms ? &timeouts->leader_pause_ms
                                                                      : NULL;
}

// Options that follow the cluster's timeouts are shown with the standard ones.
const void *option_text_default(const role_t *role, const config_field_t *field) {
    if (!role->defaults) return NULL;
    const void *timeout = option_text_timeout(&timeouts_standard, field->key);
    return timeout ? timeout : (const char *)role->defaults + field->offset;
}

void option_text_meaning(text_t *out, const config_field_t *field) {
    text_add(out, or_empty(field->help));
    if (field->max && field->max < INT32_MAX) {
        text_add(out, " (");
        print_number(out, field->type, field->min);
        text_add(out, " to ");
        print_number(out, field->type, field->max);
        text_add(out, ")");
    }
}

static void print_field(text_t *out, const role_t *role, const config_field_t *field) {
    text_add(out, "\n# ");
    option_text_meaning(out, field);
    text_addf(out, "\n#%s: ", field->key);
    if (role->defaults)
        option_text_value(out, field, option_text_default(role, field));
    else
        text_add(out, option_text_type(field->type)); // the actor itself knows its default
    text_addc(out, '\n');
}

void option_text_file(text_t *out, const role_t *role) {
    text_addf(out,
              "# Configuration file of the role %s. It is read from %s.yaml in the config folder "
              "(/etc/troupe);\n",
              role->role, role->role);
    text_addf(out, "# what is not set keeps its default. A wrong key, type or range is refused at "
                   "the start.\n");
    text_addf(out, "kind: %s\n", role->config_kind);
    for (const config_field_t *field = role->config; field->key; field++)
        print_field(out, role, field);
}
