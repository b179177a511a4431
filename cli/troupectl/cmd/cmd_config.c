// config: the namespace to work in when no command names one. There is one context: the cluster of
// this machine, or that of --server.
#include "cli/troupectl/ctl.h"
#include "runtime/base/fs.h"

#define CONTEXT "troupe"

// The folder of the user's settings; NULL: the user has no home.
static const char *folder(arena_t *arena) {
    const char *config = getenv("XDG_CONFIG_HOME"), *home = getenv("HOME");
    if (!is_empty(config)) return arena_printf(arena, "%s/troupe", config);
    return is_empty(home) ? NULL : arena_printf(arena, "%s/.config/troupe", home);
}

const char *config_namespace(arena_t *arena) {
    const char *in = folder(arena);
    char line[256] = "";
    if (in) fs_read_start(arena_printf(arena, "%s/namespace", in), line, sizeof line);
    line[strcspn(line, "\r\n")] = 0;
    return line[0] ? arena_strdup(arena, line) : NULL;
}

static int save_namespace(ctl_t *ctl, const char *name) {
    const char *in = folder(&ctl->arena);
    if (!in) return refuse("HOME is not set: there is no place for settings");
    const char *parent = arena_strndup(&ctl->arena, in, (size_t)(strrchr(in, '/') - in));
    const char *line = arena_printf(&ctl->arena, "%s\n", name);
    why_t why;
    if (fs_make_dirs(parent, 0700, &why) || fs_make_dirs(in, 0700, &why) ||
        fs_write(arena_printf(&ctl->arena, "%s/namespace", in), line, strlen(line), &why))
        return refuse("cannot %s", why.text);
    printf("Context \"%s\" modified.\n", CONTEXT);
    return 0;
}

int cmd_config(ctl_t *ctl) {
    const char *what = ctl->words.len ? ctl->words.at[0] : "";
    const char *server = ctl->o.server ? ctl->o.server : ctl_socket(ctl);
    if (streq(what, "set-context")) {
        bool is_ours = ctl->o.current || (ctl->words.len == 2 && streq(ctl->words.at[1], CONTEXT));
        return is_ours && ctl->o.namespace_
                   ? save_namespace(ctl, ctl->o.namespace_)
                   : refuse("want: troupectl config set-context --current --namespace=NAME");
    }
    if (streq(what, "current-context")) return puts(CONTEXT) < 0;
    if (streq(what, "view"))
        return printf("server: %s\nnamespace: %s\n", server, ctl_namespace(ctl)) < 0;
    if (streq(what, "get-contexts"))
        return printf("CURRENT   NAME     CLUSTER   NAMESPACE\n*         %-8s %-9s %s\n", CONTEXT,
                      CONTEXT, ctl_namespace(ctl)) < 0;
    return refuse("want one of: view, current-context, get-contexts, set-context");
}
