#include "actors/machine/admin/kubeconfig.h"
#include "runtime/base/fs.h"
#include "runtime/format/base64.h"

static void add_data(text_t *out, const char *key, const char *pem) {
    size_t len = strlen(pem);
    char *encoded = mem_new(base64_size(len) + 1);
    base64_print((const uint8_t *)pem, len, encoded);
    text_addf(out, "    %s: %s\n", key, encoded);
    free(encoded);
}

static void add_context(text_t *out, const char *name, const char *cluster, const char *user) {
    text_addf(out, "- name: %s\n  context:\n    cluster: %s\n    user: %s\n", name, cluster, user);
}

void kubeconfig_print(text_t *out, const kubeconfig_t *c) {
    const char *name = c->name ? c->name : "troupe", *user = c->name ? c->name : c->user;
    text_addf(out, "apiVersion: v1\nkind: Config\nclusters:\n- name: %s\n  cluster:\n", name);
    text_addf(out, "    server: %s\n", c->server);
    if (c->server_name) text_addf(out, "    tls-server-name: %s\n", c->server_name);
    add_data(out, "certificate-authority-data", c->ca);
    if (!c->user) return;
    text_addf(out, "users:\n- name: %s\n  user:\n", user);
    add_data(out, "client-certificate-data", c->cert);
    add_data(out, "client-key-data", c->key);
    text_add(out, "contexts:\n");
    add_context(out, name, name, user);
    if (c->name) add_context(out, "troupe", name, user);
    text_addf(out, "current-context: %s\n", name);
}

err_t kubeconfig_issue(text_t *out, const char *pki, const kubeconfig_t *config, const char *group,
                       why_t *why) {
    pki_ca_t *ca = NULL;
    err_t err = pki_open(pki, &ca, why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, err,
                       "%s has no certificate authority; start a cluster with the role gateway "
                       "once, or name the folder with --pki-dir",
                       pki);
    if (err) return err;
    pki_pair_t pair = {0};
    pki_subject_t subject = {.common_name = config->user,
                             .organizations = (const char *const[]){group, NULL}};
    err = pki_issue(ca, &subject, &pair, why);
    kubeconfig_t whole = *config;
    whole.ca = pki_ca_cert(ca);
    whole.cert = pair.cert;
    whole.key = pair.key;
    if (!err) kubeconfig_print(out, &whole);
    pki_pair_done(&pair);
    pki_close(&ca);
    return err;
}

err_t kubeconfig_save(const char *path, const char *pki, const kubeconfig_t *config,
                      const char *group, why_t *why) {
    text_t text = TEXT_HEAP;
    err_t err = kubeconfig_issue(&text, pki, config, group, why);
    if (err) return err;
    err = fs_replace(path, text.at, text.len, 0600, why);
    if (text.at) explicit_bzero(text.at, text.len);
    text_done(&text);
    return err;
}

static const char *find_value(const char *text, const char *key) {
    CLEANUP(free_charp) char *label = str_printf(" %s: ", key);
    const char *at = strstr(text, label);
    return at && !strstr(at + 1, label) ? at + strlen(label) : NULL;
}

const char *kubeconfig_value(arena_t *arena, const char *text, const char *key) {
    const char *at = find_value(text, key);
    return at ? arena_strndup(arena, at, strcspn(at, "\r\n")) : "";
}

const char *kubeconfig_with(arena_t *arena, const char *text, const char *key, const char *value) {
    const char *at = find_value(text, key);
    if (!at) return text;
    return arena_printf(arena, "%.*s%s%s", (int)(at - text), text, value, at + strcspn(at, "\r\n"));
}

err_t kubeconfig_replace(const char *path, const char *text, why_t *why) {
    return fs_replace(path, text, strlen(text), FS_KEEP_MODE, why);
}
