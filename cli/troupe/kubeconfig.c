#include "cli/troupe/kubeconfig.h"
#include "runtime/api/special.h"
#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

static void add_data(text_t *out, const char *key, const char *pem) {
    size_t len = strlen(pem);
    char *encoded = mem_new(special_base64_size(len) + 1);
    special_base64_print((const uint8_t *)pem, len, encoded);
    text_addf(out, "    %s: %s\n", key, encoded);
    free(encoded);
}

void kubeconfig_print(text_t *out, const kubeconfig_t *c) {
    text_add(out, "apiVersion: v1\nkind: Config\nclusters:\n- name: troupe\n  cluster:\n");
    text_addf(out, "    server: %s\n", c->server);
    if (c->server_name) text_addf(out, "    tls-server-name: %s\n", c->server_name);
    add_data(out, "certificate-authority-data", c->ca);
    if (!c->user) return;
    text_addf(out, "users:\n- name: %s\n  user:\n", c->user);
    add_data(out, "client-certificate-data", c->cert);
    add_data(out, "client-key-data", c->key);
    text_addf(out, "contexts:\n- name: troupe\n  context:\n    cluster: troupe\n    user: %s\n",
              c->user);
    text_add(out, "current-context: troupe\n");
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
    unlink(path);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0 || write(fd, text.at, text.len) != (ssize_t)text.len) {
        err = why_errno(why, errno, "write %s", path);
        if (fd >= 0) unlink(path);
    }
    if (text.at) explicit_bzero(text.at, text.len);
    text_done(&text);
    return err;
}
