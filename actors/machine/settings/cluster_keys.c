#include "actors/machine/settings/cluster_keys.h"
#include "actors/machine/settings/setting_table.h"
#include "runtime/format/json_writer.h"
#include "runtime/io/config_tree.h"

static const network_option_t others[] = {
    {.key = CLUSTER_KEY_TIMEOUTS,
     .values = "standard fixed fast patient",
     .initial = "standard",
     .summary = "how soon a machine counts as failed"},
    {.key = CLUSTER_KEY_ADDRESS,
     .values = "none ADDRESS NAME",
     .initial = "none",
     .summary = "one address of the API for kubectl, which outlives each master"},
};

const network_option_t *cluster_key_at(size_t index) {
    if (index < LENGTH_OF(others)) return &others[index];
    const network_option_t *option = network_options;
    for (index -= LENGTH_OF(others); option->key && index; index--) option++;
    return option->key ? option : NULL;
}

const network_option_t *cluster_key_find(const char *key) {
    const network_option_t *option;
    for (size_t i = 0; (option = cluster_key_at(i)) && !streq(option->key, key);) i++;
    return option;
}

const char *cluster_key_details(const network_option_t *option) {
    if (streq(option->key, CLUSTER_KEY_TIMEOUTS))
        return "\nfast      the pods of a lost node run elsewhere within 5 s\n"
               "standard  they leave their services within 1 s, and are replaced after 5 minutes;\n"
               "          a machine that has paused gets more time, up to that of patient\n"
               "fixed     the times of standard, which never grow\n"
               "patient   even the first pause of 5 s changes nothing\n\n"
               "A setting of a machine, such as nodeSilentAfter, wins over this one.\n";
    if (streq(option->key, CLUSTER_KEY_ADDRESS))
        return "\nThe leading master holds a free address of the masters' subnet. A name must lead "
               "to the\nmasters by itself. For the address of a load balancer add --external.\n";
    if (streq(option->key, "services"))
        return "\nWith off, a program such as Cilium routes them. That needs podNetwork=none,\n"
               "loadBalancer=off, ingressAddress=none, and a DNS server such as CoreDNS.\n";
    if (strstr(option->values, "RANGE"))
        return "\nA RANGE has free addresses of the nodes' network: 192.168.1.240-192.168.1.250 "
               "or\n192.168.1.64/28. Commas separate several.\n";
    return "";
}

err_t cluster_keys_check_any(const char *key, why_t *why) {
    if (cluster_key_find(key) || setting_find(key)) return ERR_OK;
    const char *near = setting_nearest(key);
    for (size_t i = 0; cluster_key_at(i); i++)
        if (config_nearest(key, &cluster_key_at(i)->key, 1)) near = cluster_key_at(i)->key;
    return near ? why_set(why, ERR_NOT_FOUND, "no setting is called \"%.80s\"; did you mean %s?",
                          key, near)
                : why_set(why, ERR_NOT_FOUND,
                          "no setting is called \"%.80s\"; `troupe config explain` lists all", key);
}

static err_t refuse_key(const char *key, why_t *why) {
    err_t err = cluster_keys_check_any(key, why);
    return err ? err
               : why_set(why, ERR_INVALID,
                         "%s is a setting of one machine. Write it into /etc/troupe/config.yaml "
                         "there, and restart Troupe",
                         key);
}

err_t cluster_change_parse(arena_t *arena, const char *const *words, size_t len,
                           cluster_change_t *ret, why_t *why) {
    network_settings_t checked = {0};
    text_t json = {.arena = arena};
    err_t err = ERR_OK;
    *ret = (cluster_change_t){0};
    for (size_t i = 0; !err && i < len; i++) {
        char *value = arena_strdup(arena, words[i]);
        const char *key = strsep(&value, "=");
        if (is_empty(value))
            return why_set(why, ERR_USAGE, "\"%.80s\": want KEY=VALUE, such as policies=on", key);
        if (!cluster_key_find(key)) return refuse_key(key, why);
        if (streq(key, CLUSTER_KEY_TIMEOUTS)) {
            err = timeouts_find(value, &ret->timeouts, why);
        } else if (streq(key, CLUSTER_KEY_ADDRESS)) {
            ret->address = streq(value, "none") ? "" : value;
        } else {
            err = network_settings_set(&checked, key, value, why);
            text_add(&json, json.len ? "," : "{");
            json_addf(&json, "'%s':'%s'", key, value);
        }
    }
    if (json.len) ret->network = arena_printf(arena, "%s}", text_str(&json));
    return err;
}
