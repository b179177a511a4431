// -f: manifests from files, folders, addresses and standard input.
#include "cli/troupectl/ctl.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

extern char **environ;

static bool read_stream(int fd, const char *file, text_t *out) {
    why_t why;
    err_t err = fs_read_fd(fd, file, MANIFESTS_TEXT_MAX_BYTES, out, &why);
    if (err == ERR_TOO_LARGE)
        refuse("%s is larger than %d MiB", file, MANIFESTS_TEXT_MAX_BYTES >> 20);
    else if (err)
        refuse("cannot read %s", why.text);
    return !err;
}

// The namespace that the object goes to; NULL: it names another one than --namespace.
static const char *namespace_for(ctl_t *ctl, const manifest_t *m) {
    const char *own = object_meta_read(m->obj)->namespace_;
    if (!m->kind->namespaced) return "";
    if (is_empty(own)) return ctl_namespace(ctl);
    if (!ctl->o.namespace_ || streq(own, ctl->o.namespace_)) return own;
    refuse("the namespace from the provided object \"%s\" does not match the namespace \"%s\". You "
           "must pass '--namespace=%s' to perform this operation.",
           own, ctl->o.namespace_, own);
    return NULL;
}

static err_t read_text(ctl_t *ctl, const scheme_t *scheme, const char *file, const text_t *text,
                       manifests_t *ret_manifests, why_t *why) {
    return manifests_read(&ctl->arena, scheme, file, text->at ? text->at : "", text->len, true,
                          ret_manifests, why);
}

static bool add_text(ctl_t *ctl, const char *file, const text_t *text, wanteds_t *wanteds) {
    manifests_t manifests;
    why_t why;
    err_t err = read_text(ctl, &scheme_compiled, file, text, &manifests, &why);
    // A kind that is not compiled in may be a custom one.
    if (manifests.lacks_kind && ctl_scheme(ctl) != &scheme_compiled)
        err = read_text(ctl, ctl_scheme(ctl), file, text, &manifests, &why);
    bool ok = !err || (refuse("%s", why.text), false);
    for (size_t i = 0; i < manifests.len; i++) {
        manifest_t *m = &manifests.at[i];
        const char *ns = namespace_for(ctl, m);
        ok &= ns != NULL;
        if (!ns) continue;
        wanted_t wanted = {m->kind, m->obj, ns, arena_strdup(&ctl->arena, file), m->json, m->line};
        vec_push(wanteds, wanted);
    }
    return ok;
}

// ---- addresses ---------------------------------------------------------------------------------

static bool is_address(const char *path) {
    return has_prefix(path, "http://") || has_prefix(path, "https://");
}

// curl does the work: a client of HTTP, TLS and proxies would be larger than the rest of this
// program.
static bool load_address(ctl_t *ctl, const char *url, wanteds_t *wanteds) {
    const char *const argv[] = {"curl", "-fsSL", "--proto", "=http,https", "--max-time",
                                "60",   "--",    url,       NULL};
    int fds[2];
    if (pipe2(fds, O_CLOEXEC)) return refuse("cannot make a pipe: %s", strerror(errno)), false;
    pid_t pid;
    int code = spawn_start(&(spawn_t){argv, .fds = {{fds[1], STDOUT_FILENO}}}, &pid);
    close_fdp(&fds[1]);
    text_t text = TEXT_HEAP;
    bool ok = !code && read_stream(fds[0], url, &text);
    close(fds[0]); // curl ends when it cannot write any more
    int status = code ? -1 : spawn_wait(pid);
    if (code)
        refuse("cannot read %s: the program curl cannot be started: %s", url, strerror(code));
    else if (ok && status)
        ok = !refuse("unable to read URL \"%s\"", url);
    ok = ok && add_text(ctl, url, &text, wanteds);
    text_done(&text);
    return ok;
}

// ---- files and folders -------------------------------------------------------------------------

static bool load_file(ctl_t *ctl, const char *file, wanteds_t *wanteds) {
    bool is_stdin = streq(file, "-");
    int in = is_stdin ? STDIN_FILENO : open(file, O_RDONLY | O_CLOEXEC);
    if (in < 0) {
        if (errno == ENOENT)
            refuse("the path \"%s\" does not exist", file);
        else
            refuse("cannot open %s: %s", file, strerror(errno));
        return false;
    }
    text_t text = TEXT_HEAP;
    bool ok = read_stream(in, is_stdin ? "standard input" : file, &text) &&
              add_text(ctl, is_stdin ? "STDIN" : file, &text, wanteds);
    if (!is_stdin) close(in);
    text_done(&text);
    return ok;
}

static int is_manifest(const struct dirent *e) {
    return e->d_name[0] != '.' && (e->d_type == DT_DIR || has_suffix(e->d_name, ".yaml") ||
                                   has_suffix(e->d_name, ".yml") || has_suffix(e->d_name, ".json"));
}

static bool load_path(ctl_t *ctl, const char *path, wanteds_t *wanteds);

static bool load_folder(ctl_t *ctl, const char *path, wanteds_t *wanteds) {
    struct dirent **entries;
    struct stat about;
    int len = scandir(path, &entries, is_manifest, alphasort);
    if (len < 0) return refuse("cannot read folder %s: %s", path, strerror(errno)), false;
    bool ok = true;
    for (int i = 0; i < len; i++) {
        const char *inside = arena_printf(&ctl->arena, "%s/%s", path, entries[i]->d_name);
        bool is_dir = stat(inside, &about) == 0 && S_ISDIR(about.st_mode);
        if (!is_dir || ctl->o.recursive) ok &= load_path(ctl, inside, wanteds);
        free(entries[i]);
    }
    free(entries);
    return ok;
}

static bool load_path(ctl_t *ctl, const char *path, wanteds_t *wanteds) {
    struct stat about;
    if (is_address(path)) return load_address(ctl, path, wanteds);
    bool is_dir = !streq(path, "-") && stat(path, &about) == 0 && S_ISDIR(about.st_mode);
    return is_dir ? load_folder(ctl, path, wanteds) : load_file(ctl, path, wanteds);
}

static bool load_kustomization(ctl_t *ctl, wanteds_t *wanteds) {
    text_t yaml = TEXT_HEAP;
    bool ok = kustomize_text(ctl, ctl->o.kustomize, &yaml) &&
              add_text(ctl, ctl->o.kustomize, &yaml, wanteds);
    text_done(&yaml);
    return ok;
}

// One -f: a path, or several with commas. A comma may also be part of a file's name.
static bool load_option(ctl_t *ctl, const char *option, wanteds_t *wanteds) {
    if (option == ctl->o.kustomize) return load_kustomization(ctl, wanteds);
    if (access(option, F_OK) == 0) return load_path(ctl, option, wanteds);
    char *rest = arena_strdup(&ctl->arena, option), *one;
    bool ok = true;
    while ((one = strsep(&rest, ","))) ok &= load_path(ctl, one, wanteds);
    return ok;
}

bool manifests_load(ctl_t *ctl, wanteds_t *ret_wanteds) {
    if (ctl->o.filenames.len == 0)
        return refuse("must specify -f: a manifest, a folder, an address, or - for standard input"),
               false;
    bool ok = true;
    for (size_t i = 0; i < ctl->o.filenames.len; i++)
        ok &= load_option(ctl, ctl->o.filenames.at[i], ret_wanteds);
    if (ok && ret_wanteds->len == 0) return refuse("no objects passed to %s", ctl->verb), false;
    return ok;
}
