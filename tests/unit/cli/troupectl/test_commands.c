// Commands as people type them, against an API server with controllers in this process and without
// nodes. A session (tests/golden/troupectl/*.txt) is a shell transcript:
//
//     # comments and empty lines stay as they are
//     $ troupectl create namespace test
//     > the next line of the same command
//     namespace/test created
//     [1]                                   an exit code other than 0
//
// The controllers run beside the commands. `observed TYPE/NAME` waits until they have seen an
// object's last change.
//
// GOLDEN=write replaces the answers by those of today.
#include "actors/apiserver/apiserver_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/base/log.h"
#include "runtime/base/text.h"
#include "runtime/client/informers_actor.h"
#include "runtime/process/process.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

// ---- the cluster -------------------------------------------------------------------------------

static process_t *cluster_start(const char *dir) {
    static disk_args_t disk;
    static store_args_t store;
    disk = (disk_args_t){.data_dir = dir, .member = "m1"};
    store = (store_args_t){.data_dir = dir, .member = "m1"};
    const struct {
        const actor_def_t *def;
        const void *args;
    } actors[] = {{&disk_actor, &disk},
                  {&store_actor, &store},
                  {&apiserver_actor, &apiserver_args_default},
                  {&informers_actor, NULL},
                  {&controllers_actor, &controllers_args_default}};
    why_t why;
    process_t *process;
    cr_assert_not(process_new(&(process_options_t){.name = "main", .host = "m1"}, &process, &why),
                  "%s", why.text);
    for (size_t i = 0; i < LENGTH_OF(actors); i++) {
        const char *dispatcher = actors[i].def == &disk_actor ? "disk" : "main";
        if (i < 2) cr_assert_not(process_add_dispatcher(process, dispatcher, &why), "%s", why.text);
        cr_assert_not(process_spawn(process, dispatcher, actors[i].def, "m1", actors[i].args, NULL,
                                    &why),
                      "%s", why.text);
    }
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/sock", dir);
    listen_options_t listen = {.endpoint = endpoint, .socket_mode = 0600, .principal = "admin"};
    cr_assert_not(process_listen(process, &listen, &why), "%s", why.text);
    return process;
}

// Commands find this build's troupectl, the cluster, and a folder for their files.
static void set_environment(const char *dir) {
    char self[512] = "";
    cr_assert(readlink("/proc/self/exe", self, sizeof self - 1) > 0);
    *strrchr(self, '/') = 0;
    CLEANUP(free_charp) char *path = str_printf("%s/../bin:%s", self, getenv("PATH"));
    CLEANUP(free_charp) char *socket = str_printf("%s/sock", dir);
    CLEANUP(free_charp) char *files = str_printf("%s/files", dir);
    setenv("PATH", path, 1);
    setenv("TROUPE_SOCKET", socket, 1);
    setenv("HOME", files, 1);
    unsetenv("XDG_CONFIG_HOME");
    cr_assert_eq(mkdir(files, 0700), 0);
    cr_assert_eq(chdir(files), 0);
}

// ---- a session ---------------------------------------------------------------------------------

static void run_command(const char *command, text_t *out) {
    setenv("FUNCTIONS",
           "observed() { until troupectl get $1 -o "
           "jsonpath='{.metadata.generation} {.status.observedGeneration}' | "
           "grep -Eq '^([0-9]+) \\1$'; do sleep 0.1; done; };",
           1);
    setenv("COMMAND", command, 1);
    // NOLINTNEXTLINE(bugprone-command-processor): the shell is what is tested
    FILE *answer = popen("timeout 60 bash -c \"$FUNCTIONS $COMMAND\" 2>&1 < /dev/null", "r");
    char part[4096];
    for (size_t len; (len = fread(part, 1, sizeof part, answer)) > 0;) text_addn(out, part, len);
    int status = pclose(answer);
    if (out->len && out->at[out->len - 1] != '\n') text_addc(out, '\n');
    while (out->at && has_suffix(out->at, "\n\n"))
        out->at[--out->len] = 0; // empty lines are the script's
    if (WEXITSTATUS(status)) text_addf(out, "[%d]\n", WEXITSTATUS(status));
}

// Runs the commands of `script` and returns it with today's answers.
static char *run_session(const char *script) {
    text_t now = TEXT_HEAP, command = TEXT_HEAP;
    CLEANUP(free_charp) char *copy = str_printf("%s", script);
    char *rest = copy, *line;
    while ((line = strsep(&rest, "\n"))) {
        if (command.len && !has_prefix(line, "> ")) {
            run_command(text_str(&command), &now);
            text_reset(&command);
        }
        bool is_kept =
            !*line || has_prefix(line, "# ") || has_prefix(line, "$ ") || has_prefix(line, "> ");
        if (has_prefix(line, "$ ") || has_prefix(line, "> "))
            text_addf(&command, "%s%s", command.len ? "\n" : "", line + 2);
        if (is_kept && (*line || rest)) text_addf(&now, "%s\n", line);
    }
    text_done(&command);
    return text_steal(&now);
}

static char *read_file(const char *path) {
    FILE *in = fopen(path, "re");
    if (!in) return NULL;
    text_t t = TEXT_HEAP;
    char part[4096];
    for (size_t len; (len = fread(part, 1, sizeof part, in)) > 0;) text_addn(&t, part, len);
    fclose(in);
    return text_steal(&t);
}

static void session(const char *name) {
    CLEANUP(free_charp)
    char *path = str_printf("%s/tests/golden/troupectl/%s.txt", SOURCE_DIR, name);
    CLEANUP(free_charp) char *script = read_file(path);
    cr_assert_not_null(script, "%s is missing", path);
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    set_environment(dir);
    log_set_level(LOG_LEVEL_ERROR);
    process_t *cluster = cluster_start(dir);
    CLEANUP(free_charp) char *now = run_session(script);
    process_stop(cluster);
    process_destroy(&cluster);
    scratch_remove(dir);
    const char *mode = getenv("GOLDEN");
    if (mode && streq(mode, "write")) {
        FILE *out = fopen(path, "we");
        fputs(now, out);
        fclose(out);
        return;
    }
    cr_assert_str_eq(now, script, "%s\n--- now:\n%s", path, now);
}

#define SESSION(name, file) \
    Test(commands, name)    \
    { session(file); }
SESSION(set_image_changes_containers_by_name, "set_image")
SESSION(files_are_read_as_far_as_possible, "files")
SESSION(a_dry_run_makes_a_template, "dry_run")
SESSION(edit_sends_the_difference, "edit")
SESSION(expose_keeps_ports_and_protocols, "expose")
SESSION(rollout_restores_releases, "rollout")
SESSION(wait_takes_every_condition, "wait")
SESSION(kustomize_and_rights_and_paths, "kustomize")
SESSION(the_first_container_is_the_default, "containers")
SESSION(nodes_are_cordoned_tainted_and_drained, "nodes")
SESSION(short_forms_create_objects, "create")
SESSION(a_cluster_tells_about_itself, "about")
SESSION(patches_are_yaml_or_json, "patch")
SESSION(objects_are_printed_as_kubectl_does, "output")

// ---- a server that warns -------------------------------------------------------------------------

static void create_with_warning(actor_t *me, const message_t *msg, const void *body) {
    const Api__Create *create = body;
    static const char *const warnings[] = {"metadata.name: this is used in host names"};
    Api__Object object = API__OBJECT__INIT;
    object.api_version = "v1";
    object.kind = "Namespace";
    object.raw = create->object;
    Api__Reply reply = API__REPLY__INIT;
    reply.object = &object;
    reply.warnings = (const char **)(void *)warnings;
    reply.n_warnings = 1;
    actor_reply(me, msg, &reply.base);
}

Test(commands, each_warning_of_the_server_is_printed_once)
{
    static const handler_t handlers[] = {
        {&api__create__descriptor, create_with_warning, NULL, false}, {NULL, NULL, NULL, false}};
    static const actor_def_t server = {.role = "apiserver", .handlers = handlers};
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    set_environment(dir);
    log_set_level(LOG_LEVEL_ERROR);
    why_t why;
    process_t *process;
    cr_assert_not(process_new(&(process_options_t){.name = "main", .host = "m1"}, &process, &why));
    cr_assert_not(process_add_dispatcher(process, "main", &why));
    cr_assert_not(process_spawn(process, "main", &server, "m1", NULL, NULL, &why));
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/sock", dir);
    listen_options_t listen = {.endpoint = endpoint, .socket_mode = 0600, .principal = "admin"};
    cr_assert_not(process_listen(process, &listen, &why), "%s", why.text);
    text_t out = TEXT_HEAP;
    run_command("printf 'apiVersion: v1\\nkind: Namespace\\nmetadata: {name: %s}\\n---\\n' a b | "
                "troupectl create -f -",
                &out);
    cr_expect_str_eq(text_str(&out),
                     "Warning: metadata.name: this is used in host names\n"
                     "namespace/a created\nnamespace/b created\n",
                     "%s", text_str(&out));
    text_done(&out);
    process_stop(process);
    process_destroy(&process);
    scratch_remove(dir);
}
