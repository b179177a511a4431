// edit, patch: changing what is there.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/patch_diff.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/encoding.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <unistd.h>

extern char **environ;
#define EDIT_FILE "/tmp/troupectl-edit-XXXXXX.yaml"
enum { REFUSALS_MAX = 20 }; // an editor that is a script would go on for ever

// ---- edit --------------------------------------------------------------------------------------

static int run_editor(const char *file) {
    const char *editor = getenv("KUBE_EDITOR");
    if (is_empty(editor)) editor = getenv("EDITOR");
    if (is_empty(editor)) editor = "vi";
    // Through a shell, as git does it: the variable may hold arguments.
    char *command = str_printf("%s \"$1\"", editor);
    const char *const argv[] = {"sh", "-c", command, "sh", file, NULL};
    pid_t pid;
    int code = spawn_start(&(spawn_t){argv}, &pid);
    free(command);
    if (code) return refuse("cannot start the editor \"%s\": %s", editor, strerror(code));
    return spawn_wait(pid) == 0
               ? 0
               : refuse("the editor \"%s\" ended with an error: nothing was changed", editor);
}

static bool write_file(const char *file, const char *text) {
    why_t why;
    return !fs_write(file, text, strlen(text), &why) || (refuse("cannot %s", why.text), false);
}

// What follows the comments at the top: an earlier refusal does not stand there for ever.
static const char *behind_comments(const char *text) {
    while (*text == '#') {
        text += strcspn(text, "\n");
        if (*text) text++;
    }
    return text;
}

typedef struct {
    target_t target;
    ProtobufCMessage *obj; // as it was when the editor opened
    char file[sizeof EDIT_FILE];
    text_t shown; // the file as the editor opened it last
} edit_t;

static int cancelled(void) {
    printf("Edit cancelled, no changes made.\n");
    return 0;
}

// Sends the difference alone: what others changed meanwhile stays. 0: done, or nothing to do.
static err_t send_change(ctl_t *ctl, const edit_t *e, const char *saved, ProtobufCMessage **ret,
                         failure_t *failure) {
    const kind_t *k = e->target.kind;
    manifests_t manifests;
    why_t why;
    err_t err = manifests_read(&ctl->arena, kind_is_custom(k) ? ctl_scheme(ctl) : &scheme_compiled,
                               e->file, saved, strlen(saved), true, &manifests, &why);
    if (!err && (manifests.len != 1 || manifests.at[0].kind != k))
        err = why_set(&why, ERR_USAGE, "want one object of the same kind and version as before");
    if (err) {
        snprintf(failure->message, sizeof failure->message, "%s", why.text);
        return err;
    }
    const char *patch = patch_diff(&ctl->arena, k, e->obj, manifests.at[0].obj);
    *ret = NULL;
    return streq(patch, "{}")
               ? ERR_OK
               : ctl_patch(ctl, k, e->target.ns, e->target.name, API__PATCH__TYPE__STRATEGIC,
                           bytes_of_str(patch), NULL, ret, failure);
}

// The text goes back into the file with the reason on top. False: it could not be written.
static bool write_refusal(edit_t *e, failure_t *failure, const char *saved) {
    refuse("%s", failure->message);
    for (char *p = failure->message; *p; p++)
        if (*p == '\n') *p = ' ';
    const char *rest = behind_comments(saved);
    text_reset(&e->shown);
    text_addf(&e->shown, "# %s\n# Save without a change to cancel.\n%s", failure->message, rest);
    return write_file(e->file, text_str(&e->shown));
}

// One time in the editor: 0 done, > 0 failed for good, < 0 edit again.
static int edit_once(ctl_t *ctl, edit_t *e) {
    bytes_t file;
    why_t why;
    if (run_editor(e->file)) return EXIT_FAILED;
    if (ctl_read_file(ctl, e->file, &file, &why)) return refuse("%s", why.text);
    const char *saved = (const char *)file.at;
    if (streq(saved, text_str(&e->shown))) return cancelled();
    failure_t failure = {0};
    ProtobufCMessage *made;
    if (send_change(ctl, e, saved, &made, &failure))
        return write_refusal(e, &failure, saved) ? -1 : EXIT_FAILED;
    return made ? print_done(ctl, e->target.kind, made, "edited") : cancelled();
}

int cmd_edit(ctl_t *ctl) {
    edit_t e = {.file = EDIT_FILE, .shown = TEXT_HEAP};
    failure_t failure;
    if (!target_parse_one(ctl, 0, &e.target)) return EXIT_FAILED;
    ctl->writes_back = true;
    if (ctl_get(ctl, e.target.kind, e.target.ns, e.target.name, &e.obj, &failure))
        return refuse_failure(&failure);
    object_meta(&ctl->arena, e.obj)->n_managedfields = 0; // not shown, and not changed
    int fd = mkstemps(e.file, strlen(".yaml"));
    if (fd < 0) return refuse("cannot make a temporary file: %s", strerror(errno));
    close_fdp(&fd);
    text_add(&e.shown, "# Edit the object below; lines that start with '#' are ignored. An empty "
                       "change\n# cancels the edit. A refusal opens this file again.\n#\n");
    yaml_write_object(e.target.kind, e.obj, &e.shown);
    int code = write_file(e.file, text_str(&e.shown)) ? -1 : EXIT_FAILED;
    for (int times = 0; code < 0; times++)
        code = times < REFUSALS_MAX ? edit_once(ctl, &e)
                                    : refuse("refused %d times: nothing was changed", times);
    unlink(e.file);
    text_done(&e.shown);
    return code;
}

// ---- patch -------------------------------------------------------------------------------------

typedef struct {
    Api__Patch__Type type;
    bytes_t json;
} patch_args_t;

static int patch_one(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    const patch_args_t *args = arg;
    ProtobufCMessage *made;
    Api__Reply *reply;
    failure_t failure;
    if (ctl_patch(ctl, target->kind, target->ns, target->name, args->type, args->json, &reply,
                  &made, &failure))
        return refuse_failure(&failure);
    // With --subresource=scale a Scale comes back: -o shows it, the sentence names the target.
    const Api__Object *answer = reply->object;
    const kind_t *shown =
        ctl->o.output ? kind_by_api_version(answer->api_version, answer->kind) : NULL;
    return print_done(ctl, shown ? shown : target->kind, made,
                      reply->outcome == API__OUTCOME__UNCHANGED ? "patched (no change)"
                                                                : "patched");
}

// -p as JSON; people write YAML as well.
static err_t patch_to_json(arena_t *arena, const char *patch, bytes_t *ret_json, why_t *why) {
    nodes_t documents;
    text_t utf8 = {.arena = arena}, json = {.arena = arena};
    err_t err = encoding_to_utf8(patch, strlen(patch), &utf8, why);
    if (!err)
        err =
            node_parse_yaml(arena, text_str(&utf8), utf8.len, CODEC_NODES_MAX, 1, &documents, why);
    if (err) return why_wrap(why, err, "unable to parse the patch");
    if (!documents.len) return why_set(why, ERR_USAGE, "the patch is empty");
    node_write_json(documents.at[0], &json);
    *ret_json = (bytes_t){(uint8_t *)json.at, json.len};
    return ERR_OK;
}

int cmd_patch(ctl_t *ctl) {
    if (!ctl->o.patch)
        return refuse("must specify --patch, as in -p '{\"spec\":{\"replicas\":3}}'");
    patch_args_t args = {.type = API__PATCH__TYPE__STRATEGIC};
    why_t why;
    const char *wish = ctl->o.type ? ctl->o.type : "strategic";
    if (streq(wish, "json"))
        args.type = API__PATCH__TYPE__JSON;
    else if (streq(wish, "merge"))
        args.type = API__PATCH__TYPE__MERGE;
    else if (!streq(wish, "strategic"))
        return refuse("--type must be one of [json merge strategic], not \"%s\"", wish);
    if (patch_to_json(&ctl->arena, ctl->o.patch, &args.json, &why)) return refuse("%s", why.text);
    return ctl_each(ctl, 0, patch_one, &args, NULL);
}
