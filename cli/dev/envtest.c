#include "cli/dev/envtest.h"
#include "cli/dev/dev_program.h"
#include "cli/dev/envtest_etcd.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/format/json_writer.h"
#include "runtime/io/config.h"
#include "runtime/io/config_tree.h"
#include <errno.h>
#include <gnutls/abstract.h>
#include <poll.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <unistd.h>

#define SETTINGS_FILE "troupe.yaml"

enum { PEM_MAX_BYTES = 1 << 20, KEY_ID_BYTES = 32 };

static const char *const programs[] = {"etcd", "kube-apiserver"};

static const char *name_of(const char *path) {
    return strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
}

bool envtest_is_program(const char *argv0) {
    return streq(name_of(argv0), programs[0]) || streq(name_of(argv0), programs[1]);
}

// ---- the folder ---------------------------------------------------------------------------------
static const char *find_kubectl(arena_t *arena) {
    char *rest = arena_strdup(arena, or_empty(getenv("PATH")));
    for (const char *folder; (folder = strsep(&rest, ":"));) {
        const char *path = arena_printf(arena, "%s/kubectl", folder);
        if (*folder == '/' && access(path, X_OK) == 0) return path;
    }
    return NULL;
}

// Tests that run meanwhile see the old or the new link.
static err_t replace_link(arena_t *arena, const char *target, const char *path, why_t *why) {
    const char *fresh = arena_printf(arena, "%s.%d", path, (int)getpid());
    if (symlink(target, fresh) < 0 || rename(fresh, path) < 0)
        return why_errno(why, errno, "link %s", path);
    return ERR_OK;
}

err_t envtest_make_assets(const char *folder, const dev_shape_t *shape, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *own = dev_own_program(&arena), *kubectl = find_kubectl(&arena);
    if (!own) return why_errno(why, errno, "/proc/self/exe");
    for (size_t i = 0; i < LENGTH_OF(programs); i++) {
        const char *path = arena_printf(&arena, "%s/%s", folder, programs[i]);
        struct stat st;
        if (lstat(path, &st) == 0 && !S_ISLNK(st.st_mode))
            return why_set(why, ERR_EXISTS, "%s exists; name another folder", path);
    }
    const char *settings = arena_printf(&arena, "kind: Envtest\ncontrollers: %s\nnodes: %d\n",
                                        json_bool(shape->has_controllers), (int)shape->nodes);
    err_t err = fs_make_dirs(folder, 0755, why);
    if (!err)
        err = fs_replace_unsynced(arena_printf(&arena, "%s/" SETTINGS_FILE, folder), settings,
                                  strlen(settings), 0644, why);
    for (size_t i = 0; i < LENGTH_OF(programs) && !err; i++)
        err = replace_link(&arena, own, arena_printf(&arena, "%s/%s", folder, programs[i]), why);
    if (!err && kubectl && symlink(kubectl, arena_printf(&arena, "%s/kubectl", folder)) < 0 &&
        errno != EEXIST)
        err = why_errno(why, errno, "link %s/kubectl", folder);
    return err;
}

static err_t read_settings(arena_t *arena, const char *argv0, dev_shape_t *ret, why_t *why) {
    static const config_field_t fields[] = {
        {"controllers", CONFIG_BOOL, offsetof(dev_shape_t, has_controllers), 0, 0, ""},
        {"nodes", CONFIG_INT, offsetof(dev_shape_t, nodes), 0, DEV_NODES_MAX, ""},
        {NULL}};
    const char *path =
        arena_printf(arena, "%.*s" SETTINGS_FILE, (int)(name_of(argv0) - argv0), argv0);
    CLEANUP(free_charp) char *text = NULL;
    size_t len;
    *ret = (dev_shape_t){.masters = 1, .nodes = DEV_UNSET};
    bool has_file = name_of(argv0) != argv0 && access(path, F_OK) == 0;
    err_t err = has_file ? config_load_file(path, &text, &len, why) : ERR_OK;
    if (!err && has_file) err = config_read(arena, path, text, len, "Envtest", fields, ret, why);
    return err ? err : dev_shape_complete(ret, why);
}

// ---- keys and certificates ----------------------------------------------------------------------
// The file may hold a certificate, a public key or a private key.
static err_t read_key_id(const char *path, uint8_t ret_id[static KEY_ID_BYTES], why_t *why) {
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    err_t err = fs_read(path, PEM_MAX_BYTES, &text, why);
    if (err) return err;
    const gnutls_datum_t pem = {(unsigned char *)text.at, (unsigned)text.len};
    gnutls_pubkey_t key = NULL;
    gnutls_privkey_t secret = NULL;
    size_t len = KEY_ID_BYTES;
    int code = text.len ? gnutls_pubkey_init(&key) : GNUTLS_E_NO_CERTIFICATE_FOUND;
    if (code >= 0) code = gnutls_privkey_init(&secret);
    if (code >= 0 && strstr(text.at, "PRIVATE KEY-----")) {
        code = gnutls_privkey_import_x509_raw(secret, &pem, GNUTLS_X509_FMT_PEM, NULL, 0);
        if (code >= 0) code = gnutls_pubkey_import_privkey(key, secret, 0, 0);
    } else if (code >= 0) {
        code = strstr(text.at, "CERTIFICATE-----")
                   ? gnutls_pubkey_import_x509_raw(key, &pem, GNUTLS_X509_FMT_PEM, 0)
                   : gnutls_pubkey_import(key, &pem, GNUTLS_X509_FMT_PEM);
    }
    if (code >= 0) code = gnutls_pubkey_get_key_id(key, GNUTLS_KEYID_USE_SHA256, ret_id, &len);
    if (secret) gnutls_privkey_deinit(secret);
    if (key) gnutls_pubkey_deinit(key);
    return code < 0 ? why_set(why, ERR_INVALID, "%s: %s", path, gnutls_strerror(code)) : ERR_OK;
}

static err_t check_pair(const char *public_file, const char *private_file, const char *rule,
                        why_t *why) {
    uint8_t one[KEY_ID_BYTES] = {0}, other[KEY_ID_BYTES] = {0};
    if (!public_file) return ERR_OK;
    err_t err = read_key_id(public_file, one, why);
    if (!err && private_file) err = read_key_id(private_file, other, why);
    if (!err && memcmp(one, other, sizeof one) != 0)
        err = why_set(why, ERR_USAGE, "%s: %s", public_file, rule);
    return err;
}

// A gateway would only log a wrong file and try again, so the files are checked here.
static err_t use_certificates(arena_t *arena, envtest_apiserver_flags_t *f, why_t *why) {
    if (!f->cert_file && f->cert_dir) {
        f->cert_file = arena_printf(arena, "%s/apiserver.crt", f->cert_dir);
        f->key_file = arena_printf(arena, "%s/apiserver.key", f->cert_dir);
    }
    text_t lines = {.arena = arena};
    text_add(&lines, f->cluster.gateway_lines);
    json_addf(&lines, "certFile: '%s'\nkeyFile: '%s'\nclientCAFile: '%s'\n", or_empty(f->cert_file),
              or_empty(f->key_file), or_empty(f->client_ca_file));
    f->cluster.gateway_lines = text_str(&lines);
    err_t err = check_pair(f->cert_file, f->key_file, "the private key is another one", why);
    if (!err) err = check_pair(f->client_ca_file, f->client_ca_file, "", why);
    if (err) return err;
    return check_pair(f->verifying_key, f->cluster.signing_key,
                      "Troupe verifies tokens only with --service-account-signing-key-file", why);
}

// ---- the two programs ---------------------------------------------------------------------------
static err_t print_help(const char *name, void (*add_flags)(text_t *out)) {
    CLEANUP(text_done) text_t out = TEXT_HEAP;
    text_addf(&out, "Troupe, in place of %s for envtest. It refuses other flags than these:\n",
              name);
    add_flags(&out);
    fputs(text_str(&out), stdout);
    return ERR_OK;
}

static err_t run_etcd(arena_t *arena, int argc, const char *const *argv, int starter_fd,
                      why_t *why) {
    envtest_etcd_flags_t flags;
    err_t err = envtest_etcd_flags(arena, argc - 1, argv + 1, &flags, why);
    if (err) return err;
    return flags.help ? print_help("etcd", envtest_etcd_help)
                      : envtest_etcd_serve(&flags, starter_fd, why);
}

static err_t await_end(const dev_cluster_t *c, int starter_fd, why_t *why) {
    struct pollfd fds[] = {{c->parent_fd, POLLIN, 0},
                           {c->signal_fd, POLLIN, 0},
                           {starter_fd, POLLIN, 0}};
    while (poll(fds, LENGTH_OF(fds), -1) <= 0) continue;
    return fds[0].revents ? why_set(why, ERR_UNAVAILABLE, "the cluster was stopped") : ERR_OK;
}

static err_t run_apiserver(arena_t *arena, int argc, const char *const *argv, int starter_fd,
                           why_t *why) {
    envtest_apiserver_flags_t flags;
    err_t err = envtest_apiserver_flags(arena, argc - 1, argv + 1, &flags, why);
    if (!err && flags.help) return print_help("kube-apiserver", envtest_apiserver_help);
    if (!err) fputs(flags.warnings, stderr);
    if (!err) err = read_settings(arena, argv[0], &flags.cluster.shape, why);
    if (!err) err = use_certificates(arena, &flags, why);
    if (!err) err = envtest_etcd_ask(arena, flags.etcd, &flags.cluster, why);
    if (err) return err;
    dev_cluster_t cluster;
    flags.cluster.logs_to_stderr = true;
    err = dev_cluster_start(&cluster, &flags.cluster, why);
    if (!err) err = await_end(&cluster, starter_fd, why);
    dev_cluster_stop(&cluster);
    return err == ERR_CANCELLED ? ERR_OK : err;
}

// A test that is killed cannot stop its servers, so they end with the process that started them.
int envtest_main(int argc, char **argv) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(close_fdp) int starter_fd = pidfd_open(getppid(), 0);
    const char *name = name_of(argv[0]);
    why_t why = {0};
    err_t err =
        (streq(name, "etcd") ? run_etcd : run_apiserver)(&arena, argc, (const char *const *)argv,
                                                         starter_fd, &why);
    if (err) fprintf(stderr, "%s (Troupe): %s\n", name, why.text);
    return err_exit_code(err);
}
