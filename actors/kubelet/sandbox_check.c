#include "actors/kubelet/sandbox_check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/utf8.h"

#define DIGITS "0123456789"

enum { ID_LEN = 64, ERROR_MAX_BYTES = 1000 };

static const void *find_nothing(void *arg, object_kind_t kind, const char *name) { return NULL; }

pod_scene_t sandbox_check_scene(const kubelet_args_t *args, bool uses_host_network,
                                arena_t *arena) {
    Core__Pod *pod = msg_new(arena, &core__pod__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &pod->base);
    meta->namespace_ = SANDBOX_CHECK_NAMESPACE;
    meta->name = SANDBOX_CHECK_NAME;
    meta->uid = SANDBOX_CHECK_UID;
    pod->spec = msg_new(arena, &core__pod_spec__descriptor);
    pod->spec->hostnetwork = uses_host_network;
    pod->spec->dnspolicy = "Default";
    // Without a resolver of its own, the sandbox would need the machine's /etc/resolv.conf.
    return (pod_scene_t){.args = args,
                         .pod = pod,
                         .resolv_conf = "nameserver 127.0.0.1\n",
                         .has_other_resolv_conf = true,
                         .find = find_nothing};
}

bool sandbox_check_lacks_address(const char *error) {
    return strstr(error, "no IP addresses available in range set");
}

static const char *without_ids(const char *error, arena_t *arena) {
    text_t mended = {.arena = arena}, out = {.arena = arena};
    utf8_add_mended(&mended, error, strlen(error));
    for (const char *at = text_str(&mended); *at;) {
        size_t hex_len = strspn(at, DIGITS "abcdef"), len = hex_len ? hex_len : 1;
        if (hex_len == ID_LEN)
            text_add(&out, "ID");
        else
            text_addn(&out, *at == '\n' ? " " : at, len);
        at += len;
    }
    size_t len = out.len > ERROR_MAX_BYTES ? utf8_cut(out.at, ERROR_MAX_BYTES) : out.len;
    return arena_strndup(arena, text_str(&out), len);
}

const char *sandbox_check_failure_text(const kubelet_args_t *args, const char *error,
                                       arena_t *arena) {
    const char *cure =
        strstr(error, "blob not found") || strstr(error, "content digest sha256:")
            ? "an image has lost its archive; type `sudo troupe image repair --force` there, and "
              "reboot"
        : strstr(error, "failed to get sandbox image")
            ? arena_printf(arena,
                           "let the node reach the registry of %s, or import that image with "
                           "`sudo troupe image import FILE`",
                           args->sandbox_image)
        : strstr(error, "failed to stat parent")
            ? "an image has lost its files; type `sudo troupe image repair` there, and reboot"
            : "remove this cause; the node then repeats the test by itself";
    return arena_printf(arena, "pods cannot start: the test sandbox has failed: %s. To fix it: %s",
                        without_ids(error, arena), cure);
}

bool sandbox_check_is_same_failure(const char *a, const char *b) {
    for (;; a++, b++) {
        a += strspn(a, DIGITS);
        b += strspn(b, DIGITS);
        if (*a != *b || !*a) return *a == *b;
    }
}
