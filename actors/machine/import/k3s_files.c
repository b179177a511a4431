#include "actors/machine/import/k3s_files.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/import/import_omit.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/ca_chain.h"
#include "runtime/crypto/key_copies.h"
#include "runtime/format/base64.h"
#include "runtime/io/config_tree.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { FILE_MAX_BYTES = 64 << 20, CHART_MAX_BYTES = 700 * 1000, EXPORT_MS = 6 * 3600 * 1000 };

static const char *own_path(const k3s_files_t *k3s, const char *name) {
    return arena_printf(k3s->arena, "%s/%s", k3s->data, name);
}

const char *k3s_files_find_chart(void *arg, const char *name) {
    const k3s_files_t *k3s = arg;
    text_t chart = {.arena = k3s->arena};
    const char *path = own_path(k3s, arena_printf(k3s->arena, "server/static/charts/%s", name));
    return fs_read(path, CHART_MAX_BYTES, &chart, NULL)
               ? NULL
               : base64_encode(k3s->arena, chart.at, chart.len);
}

static bool is_copy_current(const char *from, const char *to) {
    struct stat source, copy;
    return !stat(from, &source) && !stat(to, &copy) && copy.st_mtime > source.st_ctime;
}

// ---- notes --------------------------------------------------------------------------------------
static void check_registries(const k3s_files_t *k3s, import_objects_t *all) {
    registries_t r;
    why_t why;
    if (pull_settings_read(k3s->arena, k3s->registries, &r, &why))
        return import_note_about(all, "registries.yaml", IMPORT_LOST,
                                 "no image is pulled until you correct the copy: %s", why.text);
    for (char *rest = arena_strdup(k3s->arena, or_empty(r.notes)); !is_empty(rest);)
        import_note_about(all, "registries.yaml", IMPORT_CHANGES, "%s", strsep(&rest, "\n"));
    for (const node_t *host = r.configs ? r.configs->first : NULL; host; host = host->next)
        for (const node_t *n = import_first_at(host, "tls"); n; n = n->next)
            if (n->type == NODE_STRING && has_prefix(n->text, "/etc/rancher/"))
                import_note_about(all, "registries.yaml", IMPORT_CHANGES,
                                  "k3s deletes %s when you uninstall; move it, and change the copy",
                                  n->text);
}

static bool has_same_content(arena_t *arena, const char *a, const char *b) {
    text_t x = {.arena = arena}, y = x;
    return !fs_read(a, FILE_MAX_BYTES, &x, NULL) && !fs_read(b, FILE_MAX_BYTES, &y, NULL) &&
           streq(text_str(&x), text_str(&y));
}

// A copy of an earlier import may have been edited since, or its original deleted.
static void check_own_manifests(const k3s_files_t *k3s, import_objects_t *all) {
    manifest_folder_t folder = {0};
    const char *dir = arena_printf(k3s->arena, "%s/" MANIFEST_FOLDER, k3s->vars->config);
    if (manifest_folder_read(k3s->arena, dir, &folder, NULL)) return;
    for (size_t i = 0; i < folder.len; i++) {
        const char *copy = arena_printf(k3s->arena, "%s/%s", dir, folder.names[i]);
        const char *original =
            own_path(k3s, arena_printf(k3s->arena, "server/manifests/%s", folder.names[i]));
        if (fs_is_missing(original))
            import_note_about(all, copy, IMPORT_LOST,
                              "k3s does not have this file, and Troupe applies it. Delete it, "
                              "unless you want that");
        else if (is_copy_current(original, copy) && !has_same_content(k3s->arena, original, copy))
            import_note_about(all, copy, IMPORT_LOST,
                              "it is newer than k3s' file, so it stays and is applied instead. "
                              "Delete it, unless you want that");
    }
}

static uint64_t count_image_bytes(const k3s_files_t *k3s) {
    glob_t found = {0};
    struct stat blob;
    uint64_t bytes = 0;
    (void)glob(own_path(k3s, "agent/containerd/io.containerd.content.v1.content/blobs/*/*"),
               GLOB_NOSORT, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (!stat(found.gl_pathv[i], &blob)) bytes += (uint64_t)blob.st_size;
    globfree(&found);
    return bytes;
}

// Troupe stores an image in the archive, in containerd, and unpacked at about twice that size.
static void check_image_room(const k3s_files_t *k3s, import_objects_t *all) {
    enum { COPIES = 4 };
    char *folder = arena_strdup(k3s->arena, k3s->vars->data);
    uint64_t needed = COPIES * count_image_bytes(k3s);
    struct statvfs disk;
    struct stat archive;
    while (statvfs(*folder ? folder : "/", &disk)) {
        char *slash = strrchr(folder, '/');
        if (!slash) return;
        *slash = 0;
    }
    uint64_t room = (uint64_t)disk.f_bavail * disk.f_frsize;
    if (!stat(arena_printf(k3s->arena, "%s/" IMPORT_IMAGES_FILE, k3s->vars->data), &archive))
        room += (uint64_t)archive.st_size;
    if (room < needed)
        import_note_about(all, "images", IMPORT_LOST,
                          "%s needs about %llu MiB of free space and has %llu, so pods may not "
                          "start. `k3s crictl rmi --prune` deletes unused images; or name another "
                          "disk with --data",
                          k3s->vars->data, (unsigned long long)(needed >> 20),
                          (unsigned long long)(room >> 20));
}

// maxPods is taken from the Node.
static void check_kubelet_file(const k3s_files_t *k3s, const char *path, import_objects_t *all) {
    text_t keys = {.arena = k3s->arena};
    node_t *map = NULL;
    why_t why;
    if (config_tree_load_map(k3s->arena, path, &map, &why)) text_add(&keys, " those of this file");
    for (const node_t *n = map ? map->first : NULL; n; n = n->next)
        if (!import_name_is(n->key, "apiVersion kind maxPods")) text_addf(&keys, " %s", n->key);
    if (keys.len)
        import_note_about(all, path, IMPORT_LOST, "put these keys into config.yaml:%s", keys.at);
}

static void check_kubelet_files(const k3s_files_t *k3s, import_objects_t *all) {
    glob_t found = {0};
    (void)glob(own_path(k3s, "agent/etc/kubelet.conf.d/*.conf"), 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (!has_suffix(found.gl_pathv[i], "/00-k3s-defaults.conf"))
            check_kubelet_file(k3s, arena_strdup(k3s->arena, found.gl_pathv[i]), all);
    globfree(&found);
}

// k3s' install script saves the variables for a proxy in this file.
static void check_proxy(const k3s_files_t *k3s, import_objects_t *all) {
    glob_t found = {0};
    (void)glob("/etc/systemd/system/k3s*.service.env", 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        text_t text = {.arena = k3s->arena};
        if (!fs_read(found.gl_pathv[i], FILE_MAX_BYTES, &text, NULL) &&
            strcasestr(text_str(&text), "_proxy="))
            import_note_about(all, arena_strdup(k3s->arena, found.gl_pathv[i]), IMPORT_CHANGES,
                              "its proxy has no effect. For images, add the key proxy to "
                              "%s/registries.yaml; the Jobs of HelmCharts use none",
                              k3s->vars->config);
    }
    globfree(&found);
}

static bool names_reachable_server(arena_t *arena, const char *path) {
    text_t text = {.arena = arena};
    return !fs_read(path, FILE_MAX_BYTES, &text, NULL) &&
           pod_can_reach_servers(text_str(&text), arena);
}

// k3s writes a file with a public server if the machine has only a local resolver.
static void check_resolver(const k3s_files_t *k3s, import_objects_t *all) {
    const char *path = own_path(k3s, "agent/etc/resolv.conf");
    if (!fs_is_missing(path) && !names_reachable_server(k3s->arena, NODE_RESOLV_CONF) &&
        !names_reachable_server(k3s->arena, "/run/systemd/resolve/resolv.conf"))
        import_note_about(all, path, IMPORT_LOST,
                          "pods with dnsPolicy Default, such as a CoreDNS that stays, cannot reach "
                          "this machine's own resolver. Copy the file to %s, and name the copy as "
                          "resolvConf in config.yaml",
                          k3s->vars->config);
}

void k3s_files_check_node(const k3s_files_t *k3s, import_objects_t *all) {
    static const char *const templates[] = {"agent/etc/containerd/config.toml.tmpl",
                                            "agent/etc/containerd/config-v3.toml.tmpl"};
    check_registries(k3s, all);
    check_image_room(k3s, all);
    check_kubelet_files(k3s, all);
    check_proxy(k3s, all);
    check_resolver(k3s, all);
    for (size_t i = 0; i < LENGTH_OF(templates); i++)
        if (!fs_is_missing(own_path(k3s, templates[i])))
            import_note_about(all, own_path(k3s, templates[i]), IMPORT_LOST,
                              "it has no effect; put its additions into containerd-extra.toml");
    if (fs_has_content(own_path(k3s, "agent/pod-manifests")))
        import_note_about(all, own_path(k3s, "agent/pod-manifests"), IMPORT_LOST,
                          "these static pods do not start; copy them, and set staticPodPath");
}

static void check_token_keys(const k3s_files_t *k3s, import_objects_t *all) {
    const char *path = own_path(k3s, "server/tls/service.key");
    text_t keys = {.arena = k3s->arena};
    const char *first =
        fs_read(path, FILE_MAX_BYTES, &keys, NULL) ? NULL : strstr(text_str(&keys), "-----END ");
    if (first && strstr(first, "-----BEGIN "))
        import_note_about(
            all, path, IMPORT_LOST,
            "only its present key moves, so tokens from before its last rotation "
            "end. Create their Secrets again, and give the new tokens to their users");
}

// A file of k3s may have other keys behind the present one.
static err_t read_first_block(const k3s_files_t *k3s, const char *from, const char **ret,
                              why_t *why) {
    text_t pem = {.arena = k3s->arena};
    err_t err = fs_read(own_path(k3s, from), FILE_MAX_BYTES, &pem, why);
    if (err) return err;
    const char *begin = strstr(text_str(&pem), "-----END EC PARAMETERS-----\n");
    begin = begin ? strchr(begin, '\n') + 1 : text_str(&pem);
    const char *end = strstr(begin, "-----END ");
    if (!end) return why_set(why, ERR_INVALID, "%s has no PEM data", own_path(k3s, from));
    *ret = arena_printf(k3s->arena, "%.*s\n", (int)(end - begin + (long)strcspn(end, "\n")), begin);
    return ERR_OK;
}

// The CA is followed by its issuers if the user has an own root, and after `k3s certificate
// rotate-ca`.
static err_t read_ca(const k3s_files_t *k3s, const char **ret, why_t *why) {
    const char *path = own_path(k3s, "server/tls/server-ca.crt");
    text_t pem = {.arena = k3s->arena};
    const err_t err = fs_read(path, FILE_MAX_BYTES, &pem, why);
    if (err) return err;
    *ret = ca_chain_mark_issuers(k3s->arena, text_str(&pem));
    return **ret ? ERR_OK : why_set(why, ERR_INVALID, "%s has no PEM data", path);
}

typedef struct {
    const char *of_tokens, *ca_key, *ca;
} k3s_keys_t;

static err_t read_keys(const k3s_files_t *k3s, k3s_keys_t *ret, why_t *why) {
    const char *current = "server/tls/service.current.key";
    if (fs_is_missing(own_path(k3s, current))) current = "server/tls/service.key";
    *ret = (k3s_keys_t){"", "", ""};
    err_t err = read_first_block(k3s, current, &ret->of_tokens, why);
    if (!err) err = read_first_block(k3s, "server/tls/server-ca.key", &ret->ca_key, why);
    return err ? err : read_ca(k3s, &ret->ca, why);
}

err_t k3s_files_check_keys(const k3s_files_t *k3s, why_t *why) {
    k3s_keys_t keys;
    const err_t err = read_keys(k3s, &keys, why);
    if (err || key_copy_is_sound(KEY_PART_CA, (key_copy_t){.secret = keys.ca_key, .cert = keys.ca}))
        return err;
    return why_set(why, ERR_INVALID, "%s is not the key of the first certificate in server-ca.crt",
                   own_path(k3s, "server/tls/server-ca.key"));
}

void k3s_files_check(const k3s_files_t *k3s, import_objects_t *all) {
    check_token_keys(k3s, all);
    k3s_files_check_node(k3s, all);
    check_own_manifests(k3s, all);
}

// ---- copies -------------------------------------------------------------------------------------
static err_t write_copy(arena_t *arena, const char *path, const text_t *content, mode_t mode,
                        why_t *why) {
    err_t err =
        fs_make_dirs(arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path)), 0755, why);
    return err ? err : fs_replace(path, content->at, content->len, mode, why);
}

static err_t copy_to_config(const k3s_files_t *k3s, const char *from, const char *name, mode_t mode,
                            why_t *why) {
    CLEANUP(text_done) text_t content = TEXT_HEAP;
    const char *to = arena_printf(k3s->arena, "%s/%s", k3s->vars->config, name);
    if (fs_is_missing(from) || is_copy_current(from, to)) return ERR_OK;
    err_t err = fs_read(from, FILE_MAX_BYTES, &content, why);
    return err ? err : write_copy(k3s->arena, to, &content, mode, why);
}

static err_t copy_manifests(const k3s_files_t *k3s, why_t *why) {
    manifest_folder_t folder = {0};
    const char *dir = own_path(k3s, "server/manifests");
    err_t err = fs_is_missing(dir) ? ERR_OK : manifest_folder_read(k3s->arena, dir, &folder, why);
    for (size_t i = 0; !err && i < folder.len; i++) {
        const char *from = arena_printf(k3s->arena, "%s/%s", dir, folder.names[i]);
        const char *to = arena_printf(k3s->arena, MANIFEST_FOLDER "/%s", folder.names[i]);
        if (import_omit_is_packaged(folder.names[i])) continue;
        err = copy_to_config(k3s, arena_printf(k3s->arena, "%s.skip", from),
                             arena_printf(k3s->arena, "%s.skip", to), 0600, why);
        if (!err) err = copy_to_config(k3s, from, to, 0600, why);
    }
    return err;
}

static err_t write_key(const k3s_files_t *k3s, const char *name, const char *pem, mode_t mode,
                       why_t *why) {
    return fs_replace(arena_printf(k3s->arena, "%s/pki/%s", k3s->vars->data, name), pem,
                      strlen(pem), mode, why);
}

err_t k3s_files_copy_server(const k3s_files_t *k3s, why_t *why) {
    k3s_keys_t keys;
    err_t err = read_keys(k3s, &keys, why);
    if (!err) err = fs_make_dirs(arena_printf(k3s->arena, "%s/pki", k3s->vars->data), 0700, why);
    if (!err) err = write_key(k3s, "sa.key", keys.of_tokens, 0600, why);
    if (!err) err = write_key(k3s, "ca.key", keys.ca_key, 0600, why);
    if (!err) err = write_key(k3s, "ca.crt", keys.ca, 0644, why);
    return err ? err : copy_manifests(k3s, why);
}

// ---- images -------------------------------------------------------------------------------------
typedef VEC(const char *) ctr_words_t;

// Returns the exit code. k3s has a `ctr` of its own version.
static int run_ctr(ctr_words_t *words, text_t *output, text_t *errors) {
    CLEANUP(free_charp) char *k3s = program_find("k3s");
    const char *const start[] = {
        k3s ? k3s : "/usr/local/bin/k3s", "ctr", "-a", K3S_SOCKET, "-n", "k8s.io", "images"};
    ctr_words_t argv = {0};
    for (size_t i = access(start[0], X_OK) ? 1 : 0; i < LENGTH_OF(start); i++)
        vec_push(&argv, start[i]);
    for (size_t i = 0; i < words->len; i++) vec_push(&argv, words->at[i]);
    vec_push(&argv, NULL);
    int code = program_run_within(EXPORT_MS, argv.at, NULL, output, errors);
    vec_done(&argv);
    vec_done(words);
    return code;
}

// Images that lack a layer cannot be exported. `check` lists the others.
static err_t list_images(const k3s_files_t *k3s, ctr_words_t *names, why_t *why) {
    text_t output = {.arena = k3s->arena}, errors = output;
    ctr_words_t words = {0};
    vec_push(&words, "check");
    if (run_ctr(&words, &output, &errors))
        return why_set(why, ERR_IO, "ctr images check: %.300s", text_str(&errors));
    for (char *rest = output.at, *line; (line = strsep(&rest, "\n"));) {
        bool is_complete = strstr(line, " complete (");
        line[strcspn(line, " ")] = 0;
        if (is_complete && !has_prefix(line, "sha256:")) vec_push(names, line);
    }
    return ERR_OK;
}

// k3s still runs, and evicts its pods when less than 5 % of the disk are free.
static err_t check_room(const k3s_files_t *k3s, uint64_t bytes, why_t *why) {
    struct statvfs disk;
    if (statvfs(k3s->vars->data, &disk)) return why_errno(why, errno, "%s", k3s->vars->data);
    uint64_t needed = bytes + (uint64_t)disk.f_blocks * disk.f_frsize / 20;
    if ((uint64_t)disk.f_bavail * disk.f_frsize >= needed) return ERR_OK;
    return why_set(why, ERR_IO, "%s needs %llu MiB of free space. Free it, and type this again",
                   k3s->vars->data, (unsigned long long)(needed >> 20));
}

// Returns true if ctr has written the images to `path`.
static bool export_to(const char *path, const char *const *names, size_t len, text_t *errors) {
    ctr_words_t words = {0};
    vec_push(&words, "export");
    vec_push(&words, path);
    for (size_t i = 0; i < len; i++) vec_push(&words, names[i]);
    text_reset(errors);
    return !run_ctr(&words, NULL, errors);
}

// One image, such as one with an invalid name, fails the export of all. Returns true if some of the
// images are removed from `names`, and some remain.
static bool remove_failing(ctr_words_t *names, text_t *errors) {
    const size_t len = names->len;
    for (size_t i = len; i-- > 0;) {
        if (export_to("/dev/null", &names->at[i], 1, errors)) continue;
        printf("The image %s is not copied: %.*s\n", names->at[i],
               (int)strcspn(text_str(errors), "\n"), text_str(errors));
        vec_remove(names, i);
    }
    return names->len && names->len < len;
}

// It replaces the archive of an earlier import, unless k3s has stopped.
static err_t export_images(const k3s_files_t *k3s, const char *path, why_t *why) {
    const char *part =
        arena_printf(k3s->arena, "%s/" IMPORT_FOLDER "/images.part", k3s->vars->data);
    text_t errors = {.arena = k3s->arena};
    uint64_t bytes = count_image_bytes(k3s);
    if (!bytes) return why_set(why, ERR_NOT_FOUND, "%s has none", k3s->data);
    ctr_words_t names = {0};
    err_t err = fs_make_dirs(arena_printf(k3s->arena, "%s/images", k3s->vars->data), 0755, why);
    if (!err) err = list_images(k3s, &names, why);
    if (!err) (void)unlink(path);
    if (!err) err = check_room(k3s, bytes, why);
    if (err || !names.len) {
        vec_done(&names);
        return err;
    }
    printf("Copying %zu images to %s.\n", names.len, path);
    fflush(stdout);
    if (!export_to(part, names.at, names.len, &errors)) {
        err = why_set(why, ERR_IO, "ctr images export: %.300s", text_str(&errors));
        if (remove_failing(&names, &errors) && export_to(part, names.at, names.len, &errors))
            err = ERR_OK;
    }
    vec_done(&names);
    CLEANUP(close_fdp) int fd = err ? -1 : open(part, O_RDONLY | O_CLOEXEC);
    if (!err && fsync(fd)) err = why_errno(why, errno, "%s", part);
    if (!err && rename(part, path)) err = why_errno(why, errno, "%s", path);
    (void)unlink(part);
    return err;
}

// The CA of clients ends with that of the API, which `troupe rotate ca` replaces.
static err_t copy_client_ca(const k3s_files_t *k3s, why_t *why) {
    const char *from = own_path(k3s, "server/tls/client-ca.crt"), *ca;
    const char *to = arena_printf(k3s->arena, "%s/" IMPORT_CLIENT_CA, k3s->vars->config);
    text_t clients = {.arena = k3s->arena}, tied = {.arena = k3s->arena};
    if (fs_is_missing(from)) return ERR_OK;
    err_t err = fs_read(from, FILE_MAX_BYTES, &clients, why);
    if (!err) err = read_ca(k3s, &ca, why);
    if (err) return err;
    text_add(&tied, ca_chain_tie(k3s->arena, text_str(&clients), ca));
    return write_copy(k3s->arena, to, &tied, 0644, why);
}

err_t k3s_files_copy_settings(const k3s_files_t *k3s, why_t *why) {
    const err_t err = copy_to_config(k3s, k3s->registries, "registries.yaml", 0600, why);
    return err ? err : copy_client_ca(k3s, why);
}

err_t k3s_files_copy_node(const k3s_files_t *k3s, why_t *why) {
    const char *images = arena_printf(k3s->arena, "%s/" IMPORT_IMAGES_FILE, k3s->vars->data);
    why_t failure;
    const err_t err = k3s_files_copy_settings(k3s, why);
    if (!err && export_images(k3s, images, &failure) && fs_is_missing(images))
        printf("The images are not copied, so this machine will pull them again: %s\n",
               failure.text);
    return err;
}
