// ui - serves the live page of a cluster, or the page of a recorded simulation, until a signal.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/actor/trace.h"
#include "runtime/base/fs.h"
#include "runtime/base/rng.h"
#include "runtime/format/number.h"
#include "runtime/linux/spawn.h"
#include "runtime/process/process.h"
#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

enum { RECORDING_MAX_BYTES = 256 << 20, CLEAN_UP_MS = 1000 };

static void open_browser(const char *url) {
    const char *browser = getenv("BROWSER");
    if (is_empty(browser) && is_empty(getenv("DISPLAY")) && is_empty(getenv("WAYLAND_DISPLAY")))
        return;
    const char *argv[] = {is_empty(browser) ? "xdg-open" : browser, url, NULL};
    pid_t pid;
    int code =
        spawn_start(&(spawn_t){argv, NULL, SPAWN_OWN_SESSION, "/dev/null", .closes_from = 3}, &pid);
    if (code) fprintf(stderr, "%s: %s; open the address yourself\n", argv[0], strerror(code));
}

// Call it before the server runs.
static void announce(ctl_t *ctl, ui_server_t *server) {
    printf("The page is at %s\n", ui_server_url(server, &ctl->arena, false));
    fflush(stdout);
    if (!ctl->o.no_browser) open_browser(ui_server_url(server, &ctl->arena, true));
}

// ---- a recording --------------------------------------------------------------------------------
static void send_recording(void *recording, text_t *first_lines) {
    text_addn(first_lines, ((text_t *)recording)->at, ((text_t *)recording)->len);
}

static void refuse_call(void *recording, ui_call_t *call, const char *name) {
    ui_call_fail(call, 409, "this is a recording, not a live cluster");
}

static int serve_recording(ctl_t *ctl, ui_server_t *server, int signal_fd) {
    const char *file = ctl->o.filenames.at[0];
    text_t recording = {.arena = &ctl->arena};
    why_t why;
    if (fs_read(file, RECORDING_MAX_BYTES, &recording, &why)) return refuse("%s", why.text);
    const char *table = strchr(text_str(&recording), ',');
    if (!table || !has_prefix(table, ",\"recording\","))
        return refuse("%s is no recording; `troupe simulate --record FILE` writes one", file);
    ui_server_set_handler(server, (ui_handler_t){&recording, send_recording, refuse_call});
    announce(ctl, server);
    struct pollfd fds[] = {{signal_fd, POLLIN, 0}, {ui_server_fd(server), POLLIN, 0}};
    while (!fds[0].revents) poll(fds, LENGTH_OF(fds), (int)ui_server_run(server));
    return 0;
}

// ---- a cluster ----------------------------------------------------------------------------------
static void delete_probe_object(ctl_t *ctl) {
    Api__Resource resource;
    Api__Delete request = API__DELETE__INIT;
    resource_fill(&resource, &configmap_kind, UI_PROBE_NAMESPACE, UI_PROBE_NAME);
    request.resource = &resource;
    void *reply;
    failure_t failure;
    client_set_timeout(ctl->client, CLEAN_UP_MS);
    if (ctl_ask(ctl, &request.base, &api__reply__descriptor, &reply, &failure) &&
        failure.err != ERR_NOT_FOUND && failure.err != ERR_UNAVAILABLE)
        fprintf(stderr, "ConfigMap %s/%s was not deleted: %s\n", UI_PROBE_NAMESPACE, UI_PROBE_NAME,
                failure.message);
}

static int serve_cluster(ctl_t *ctl, ui_server_t *server, const sigset_t *signals) {
    atomic_bool has_written = false;
    const ui_args_t args = {.server = server,
                            .has_written = &has_written,
                            .socket =
                                ctl->o.server || ctl_config_file(ctl) ? NULL : ctl_socket(ctl)};
    const char *name = arena_printf(&ctl->arena, TRACE_PAGE_NAME "%016llx",
                                    (unsigned long long)rng_seed_from_kernel());
    why_t why;
    if (!ctl_client(ctl)) return EXIT_FAILED;
    announce(ctl, server);
    process_t *process = client_process(ctl->client);
    if (process_add_dispatcher(process, "ui", &why) ||
        process_spawn(process, "ui", &ui_actor, name, &args, NULL, &why))
        return refuse("%s", why.text);
    while (sigwaitinfo(signals, NULL) < 0) continue;
    process_retire(process, arena_printf(&ctl->arena, "cli/%s", name), "the command ends");
    if (atomic_load(&has_written)) delete_probe_object(ctl);
    return 0;
}

int cmd_ui(ctl_t *ctl) {
    int64_t port = 0;
    if (ctl->words.len) return refuse("ui takes no arguments; see ui --help");
    if (ctl->o.filenames.len > 1) return refuse("-f: want one recording");
    if (ctl->o.port && !number_parse(ctl->o.port, 0, UINT16_MAX, &port))
        return refuse("invalid --port \"%s\": want a number up to 65535", ctl->o.port);
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGINT), sigaddset(&signals, SIGTERM), sigaddset(&signals, SIGHUP);
    sigprocmask(SIG_BLOCK, &signals, NULL); // before any thread exists
    CLEANUP(close_fdp) int signal_fd = signalfd(-1, &signals, SFD_CLOEXEC);
    ui_server_t *server;
    why_t why;
    if (ui_server_new((uint16_t)port, &server, &why)) return refuse("%s", why.text);
    int code = ctl->o.filenames.len ? serve_recording(ctl, server, signal_fd)
                                    : serve_cluster(ctl, server, &signals);
    ui_server_destroy(&server);
    return code;
}
