#include "actors/kubelet/pod/pull_secrets.h"
#include "actors/kubelet/images/registry.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/vec.h"
#include "runtime/format/base64.h"
#include "runtime/format/url.h"
#include <fnmatch.h>

enum { NODES_MAX = 100 * 1000, PARTS_MAX = 32 };
// The time of fnmatch is the product of the lengths of pattern and text. A longer label is no name
// of DNS.
enum { LABEL_MAX_BYTES = 63 };
#define DOCKER_HUB "index.docker.io"

typedef struct {
    const char *registry; // host[:port][/path]
    pull_credential_t credential;
    size_t order; // as found
} pull_secret_entry_t;

typedef struct {
    arena_t *arena;
    VEC(pull_secret_entry_t) all;
    size_t read_bytes;
} keyring_t;

// ---- reading ------------------------------------------------------------------------------------
// "https://index.docker.io/v1/" is how Docker names its registry: the version is no part of a path.
// Returns NULL for an invalid name.
static const char *registry_of(arena_t *arena, const char *name) {
    url_t url;
    if (!url_parse_assuming(arena, "https", name, &url)) return NULL;
    const char *path = url.path;
    if (has_prefix(path, "/v1/") || has_prefix(path, "/v2/")) path += 3;
    return arena_printf(arena, "%s%s", url.authority, streq(path, "/") ? "" : path);
}

// base64 of "user:password", with or without padding.
static bool read_auth(arena_t *arena, const char *text, Cri__AuthConfig *auth) {
    static const char *const padding[] = {"", "", "==", "="};
    size_t len = strcspn(text, "=");
    const char *padded = arena_printf(arena, "%.*s%s", (int)len, text, padding[len % 4]);
    char *plain = base64_decode(arena, padded, strlen(padded), &len);
    char *colon = plain ? strchr(plain, ':') : NULL;
    if (!colon) return false;
    *colon = 0;
    auth->username = plain;
    auth->password = colon + 1;
    return true;
}

static void add_registries(keyring_t *k, const node_t *registries, const char *secret_uid) {
    if (!registries || registries->type != NODE_MAP) return;
    for (const node_t *n = registries->first; n; n = n->next) {
        Cri__AuthConfig login = {.base.descriptor = &cri__auth_config__descriptor,
                                 .username = or_empty(node_get_str(n, "username")),
                                 .password = or_empty(node_get_str(n, "password"))};
        const char *auth = node_get_str(n, "auth");
        if (!is_empty(auth) && !read_auth(k->arena, auth, &login)) continue;
        const pull_secret_entry_t e = {.registry = registry_of(k->arena, n->key),
                                       .credential = {.auth = login, .secret_uid = secret_uid},
                                       .order = k->all.len};
        if (e.registry) vec_push(&k->all, e);
    }
}

static void add_secret(keyring_t *k, const Core__Secret *secret) {
    bool is_new = streq(or_empty(secret->type), "kubernetes.io/dockerconfigjson");
    if (!is_new && !streq(or_empty(secret->type), "kubernetes.io/dockercfg")) return;
    for (size_t i = 0; i < secret->n_data; i++) {
        const ProtobufCBinaryData *data = &secret->data[i]->value;
        node_t *root;
        why_t why;
        if (!streq(or_empty(secret->data[i]->key), is_new ? ".dockerconfigjson" : ".dockercfg"))
            continue;
        k->read_bytes += data->len;
        if (k->read_bytes > PULL_SECRETS_MAX_BYTES ||
            node_parse_json(k->arena, (const char *)data->data, data->len, NODES_MAX, &root, &why))
            continue;
        add_registries(k, is_new ? node_get(root, "auths") : root,
                       secret->metadata ? or_empty(secret->metadata->uid) : "");
    }
}

// ---- matching -----------------------------------------------------------------------------------
typedef struct {
    const char *parts[PARTS_MAX]; // of the host name, between dots
    size_t parts_len;
    const char *port, *path;
} image_pattern_t;

static image_pattern_t location_of(arena_t *arena, const char *text) {
    size_t host_len = strcspn(text, "/");
    char *host = arena_strndup(arena, text, host_len), *colon = strrchr(host, ':');
    image_pattern_t l = {.port = colon ? colon + 1 : "", .path = text + host_len};
    if (colon) *colon = 0;
    for (char *rest = host, *part; (part = strsep(&rest, ".")) && l.parts_len < PARTS_MAX;)
        l.parts[l.parts_len++] = part;
    return l;
}

static bool fits(arena_t *arena, const char *registry, const image_pattern_t *image) {
    image_pattern_t wanted = location_of(arena, registry);
    if (wanted.parts_len != image->parts_len || !streq(wanted.port, image->port) ||
        !has_prefix(image->path, wanted.path))
        return false;
    for (size_t i = 0; i < image->parts_len; i++)
        if (strnlen(image->parts[i], LABEL_MAX_BYTES + 1) > LABEL_MAX_BYTES ||
            fnmatch(wanted.parts[i], image->parts[i], 0))
            return false;
    return true;
}

static int by_registry(const void *a, const void *b) {
    const pull_secret_entry_t *x = a, *y = b;
    int order = strcmp(y->registry, x->registry);
    return order ? order : (x->order > y->order) - (x->order < y->order);
}

static size_t take(keyring_t *k, const char *image, bool of_hub, pull_credential_t *out) {
    const image_pattern_t location = location_of(k->arena, image);
    size_t len = 0;
    for (size_t i = 0; i < k->all.len && len < PULL_CREDENTIALS_MAX; i++) {
        const pull_secret_entry_t *e = &k->all.at[i];
        if (of_hub ? streq(e->registry, DOCKER_HUB) : fits(k->arena, e->registry, &location))
            out[len++] = e->credential;
    }
    return len;
}

size_t pull_credentials(arena_t *arena, const Core__Secret *const *secrets, size_t secrets_len,
                        const char *image, pull_credential_t **ret_credentials) {
    char *whole CLEANUP(free_charp) = image_whole_name(image);
    keyring_t k = {.arena = arena};
    *ret_credentials = NULL;
    if (!whole) return 0;
    for (size_t i = 0; i < secrets_len; i++) add_secret(&k, secrets[i]);
    if (k.all.len > 1) qsort(k.all.at, k.all.len, sizeof *k.all.at, by_registry);
    *ret_credentials = ARENA_ARRAY(arena, pull_credential_t, PULL_CREDENTIALS_MAX);
    size_t len = take(&k, whole, false, *ret_credentials);
    if (!len && has_prefix(whole, "docker.io/")) len = take(&k, whole, true, *ret_credentials);
    vec_done(&k.all);
    return len;
}

pull_failure_t pull_failure_of(err_t err, const char *why) {
    if (strstr(why, "failed to copy")) return PULL_OTHER; // a registry has resolved the name
    // A registry that names a token server has answered, also if that server is not reachable.
    if (strstr(why, "failed to authorize")) return PULL_OTHER;
    if (strstr(why, "failed to do request")) return PULL_NO_ANSWER;
    return err == ERR_NOT_FOUND ? PULL_UNKNOWN_NAME : PULL_OTHER;
}
