// diff: what apply would change, as the program diff shows it.
#include "cli/troupectl/ctl.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <unistd.h>

extern char **environ;
enum { EXIT_DIFFERENT = 1, EXIT_BROKEN = 2 }; // as diff has it

typedef struct {
    char live[32], merged[32]; // folders: one file for each object
} folders_t;

static int write_object(ctl_t *ctl, const char *folder, const wanted_t *w, ProtobufCMessage *obj) {
    const kind_t *k = w->kind;
    const char *path =
        arena_printf(&ctl->arena, "%s/%s%s%s.%s.%s.%s", folder, k->group, k->group[0] ? "." : "",
                     k->version, k->name, w->ns, or_empty(object_meta_read(w->obj)->name));
    text_t yaml = {.arena = &ctl->arena};
    yaml_write_object(k, obj, &yaml);
    why_t why;
    return fs_write(path, yaml.at, yaml.len, &why) ? refuse("cannot %s", why.text) : 0;
}

// Both sides without what every change moves.
static void drop_noise(ctl_t *ctl, ProtobufCMessage *obj) {
    object_set_annotation(&ctl->arena, obj, "kubectl.kubernetes.io/last-applied-configuration",
                          NULL);
    object_meta(&ctl->arena, obj)->resourceversion = "";
    object_meta(&ctl->arena, obj)->n_managedfields = 0;
}

static int add_object(ctl_t *ctl, const folders_t *folders, const wanted_t *w) {
    const char *name = or_empty(object_meta_read(w->obj)->name);
    ProtobufCMessage *live = NULL, *merged;
    failure_t failure;
    err_t err = ctl_get(ctl, w->kind, w->ns, name, &live, &failure);
    if (err && err != ERR_NOT_FOUND) return refuse_failure(&failure);
    if (ctl_patch(ctl, w->kind, w->ns, name, API__PATCH__TYPE__APPLY, w->json, NULL, &merged,
                  &failure))
        return refuse_file_failure(w->file, &failure);
    drop_noise(ctl, merged);
    if (live) drop_noise(ctl, live);
    int code = live ? write_object(ctl, folders->live, w, live) : 0;
    return code ? code : write_object(ctl, folders->merged, w, merged);
}

static int run(const char *program, const char *const argv[]) {
    pid_t pid;
    int code = spawn_start(&(spawn_t){argv, program}, &pid);
    if (code) return refuse("cannot start %s: %s", program, strerror(code)), EXIT_BROKEN;
    code = spawn_wait(pid);
    return code < 0 ? EXIT_BROKEN : code;
}

int cmd_diff(ctl_t *ctl) {
    folders_t folders = {"/tmp/LIVE-XXXXXX", "/tmp/MERGED-XXXXXX"};
    wanteds_t wanteds = {0};
    int worst = manifests_load(ctl, &wanteds) ? 0 : EXIT_BROKEN;
    ctl->o.dry_run = "server";
    if (!mkdtemp(folders.live) || !mkdtemp(folders.merged)) {
        vec_done(&wanteds);
        return refuse("cannot make a folder in /tmp: %s", strerror(errno)), EXIT_BROKEN;
    }
    for (size_t i = 0; i < wanteds.len; i++)
        if (add_object(ctl, &folders, &wanteds.at[i])) worst = EXIT_BROKEN;
    vec_done(&wanteds);
    int code = run("diff", (const char *const[]){"diff", "-u", "-N", "-r", folders.live,
                                                 folders.merged, NULL});
    (void)!tree_remove(folders.live, TREE_MOUNTS_STAY, NULL);
    (void)!tree_remove(folders.merged, TREE_MOUNTS_STAY, NULL);
    return worst ? worst : code;
}
