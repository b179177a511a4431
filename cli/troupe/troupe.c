#include "actors/kubelet/kubelet.h"
#include "actors/machine/install/handover.h"
#include "actors/machine/topology/vars.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/command/dev_shell.h"
#include "actors/steps/upgrade/upgrade_step.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/canary.h"
#include "runtime/io/config_tree.h"
#include <unistd.h>

// A row without a verb is a heading. --help shows the rows before MORE, and --help-all all but the
// last group. Those are for Troupe itself, or were released and have another name now.
#define MORE "Clusters of several machines"
static const cmd_t commands[] = {
    {NULL, "Start and stop"},
    {"install", "install this file on the machine", cmd_install},
    {"up", "start a cluster on this machine", cmd_up},
    {"import", "move a cluster of k3s to Troupe, or the objects of any other", cmd_import},
    {"down", "stop Troupe here; containers continue", cmd_down},
    {"dev", "start a cluster for tests, with simulated nodes and without root", cmd_dev},
    {"uninstall", "remove the programs; the data stay", cmd_uninstall},
    {NULL, "Add machines"},
    {"token", "print the line by which a new machine joins; list or delete tokens", cmd_token},
    {"join", "make this machine a part of a cluster", cmd_join},
    {NULL, "Inspect and configure"},
    {"status", "who leads, what is missing, how much may still fail, the next step", cmd_status},
    {"check", "check this machine before a start, or the nodes of a running cluster", cmd_check},
    {"config", "show, set and explain the settings of this machine and of the cluster", cmd_config},
    {NULL, "Maintain"},
    {"backup", "write the cluster's data, keys and configuration into one file", cmd_backup},
    {"restore", "bring the cluster back from a backup, also on an empty machine", cmd_restore},
    {"upgrade", "upgrade all machines, one after the other", cmd_upgrade},

    {NULL, MORE},
    {"init", "make this machine the first master of a cluster", cmd_init},
    {"address", "show or change where this machine connects to the masters", cmd_address},
    {"member", "members of the store: list, add, promote, remove, transfer the lead", cmd_member},
    {"run", "start the processes of a topology file", cmd_run},
    {NULL, "This node"},
    {"image", "import, list or delete images of this node", cmd_image},
    {"volume", "list the volumes and the trash of this node; restore or move one", cmd_volume},
    {"node", "list or kill containers of this node, without the API", cmd_node},
    {"manifests", "apply this master's folder of manifests now", cmd_manifests},
    {"reset", "remove containers, mounts and network rules of a stopped node", cmd_reset},
    {NULL, "Users and keys"},
    {"kubeconfig", "print a configuration for kubectl and client libraries", cmd_kubeconfig},
    {"user", "add a user of troupectl on another computer", cmd_user},
    {"rotate", "replace a key while the cluster runs: ca, service-accounts, secrets, machine",
     cmd_rotate},
    {"keys", "create keys for connections between machines", cmd_keys},
    {NULL, "Repair"},
    {"undelete", "bring back an object or a namespace that was deleted", cmd_undelete},
    {"recover", "bring the cluster back from its last master", cmd_recover},
    {"accept", "go on with what is there now, when a message advises it", cmd_accept},
    {"store", "store: status, check files, rebuild a member, recover from a lost quorum",
     cmd_store},
    {"snapshot", "save, verify or restore only the data of the store", cmd_snapshot},
    {NULL, "Watch and experiment"},
    {"top", "show faults, links, actors and pods live", cmd_top},
    {"draw", "draw the processes, actors and links of a cluster as SVG", cmd_draw},
    {"metrics", "print metrics in Prometheus' text format", cmd_metrics},
    {"simulate", "simulate a cluster under random faults", cmd_simulate},
    {"version", "print the version", cmd_version},

    {"actor-process", NULL, cmd_actor_process},
    {PROXY_LOAD_VERB, NULL, cmd_load_services},
    {KUBELET_STATE_VERB, NULL, cmd_node_state},
    {KUBELET_STEP_VERB, NULL, cmd_node_step},
    {KUBELET_UPGRADE_VERB, NULL, upgrade_step_run},
};

static const cmd_t *find(const char *verb) {
    for (size_t i = 0; i < LENGTH_OF(commands); i++)
        if (commands[i].verb && streq(commands[i].verb, verb)) return &commands[i];
    return NULL;
}

static void print_overview(FILE *to, bool has_all) {
    fputs("Troupe is a small Kubernetes-compatible cluster manager.\n\nusage: troupe VERB "
          "[OPTIONS]\n",
          to);
    for (const cmd_t *c = commands; c->summary && (has_all || !streq(c->summary, MORE)); c++)
        if (c->verb)
            fprintf(to, "  %-11s %s\n", c->verb, c->summary);
        else
            fprintf(to, "\n%s:\n", c->summary);
    fprintf(to,
            "\n`troupe VERB --help` shows the options%s.\n"
            "Use `troupectl` or kubectl to work with the cluster.\n",
            has_all ? "" : ", and `troupe --help-all` the other verbs");
}

err_t cmd_help(const char *usage, const char *text, const option_t *options) {
    text_t out = TEXT_HEAP;
    text_addf(&out, "usage: %s\n\n%s\n\n", usage, text);
    options_help(&out, options);
    fputs(text_str(&out), stdout);
    text_done(&out);
    return ERR_OK;
}

static int unknown_verb(const char *verb) {
    const char *known[LENGTH_OF(commands)];
    size_t len = 0;
    for (const cmd_t *c = commands; c->summary; c++)
        if (c->verb) known[len++] = c->verb;
    const char *near = config_nearest(verb, known, len);
    fprintf(stderr, "troupe: no verb is called \"%s\"; ", verb);
    if (streq(verb, "server"))
        fputs("in place of `k3s server`, type `troupe up`, or `troupe import` to move a cluster\n",
              stderr);
    else if (streq(verb, "agent"))
        fputs("in place of `k3s agent`, type the line that `troupe token create` prints\n", stderr);
    else if (near)
        fprintf(stderr, "did you mean %s?\n", near);
    else
        fputs("see troupe --help\n", stderr);
    return err_exit_code(ERR_USAGE);
}

static bool names_its_cluster(int argc, char **argv) {
    for (int i = 2; i < argc; i++)
        if (has_prefix(argv[i], "--data") || has_prefix(argv[i], "--run-dir") ||
            has_prefix(argv[i], "--socket") || streq(argv[i], "--help") || streq(argv[i], "-h") ||
            streq(argv[i], "verify"))
            return true;
    return false;
}

// In a shell of `troupe dev`, a verb acts on that cluster, or is refused (dev_shell.h).
static err_t check_not_in_dev(int argc, char **argv, why_t *why) {
    static const char need_none[] = " --version actor-process dev keys simulate version " PROXY_LOAD_VERB
                                    " " KUBELET_STATE_VERB " " KUBELET_UPGRADE_VERB " "
                                    KUBELET_STEP_VERB " ";
    static const char follow_socket[] = " config draw metrics status top ";
    CLEANUP(arena_done) arena_t arena = {0};
    const char *verb = arena_printf(&arena, " %s ", argv[1]), *socket = getenv("TROUPE_SOCKET");
    if (strstr(need_none, verb) || names_its_cluster(argc, argv)) return ERR_OK;
    if (!is_empty(socket) && strstr(follow_socket, verb)) return ERR_OK;
    if (is_empty(socket) || !dev_shell_is_socket(socket)) return dev_shell_refuse(why);
    return why_set(why, ERR_CONFLICT,
                   "TROUPE_SOCKET names a cluster of `troupe dev`, but this verb would act on the "
                   "real cluster of this machine. To do that, use another shell");
}

int troupe_main(int argc, char **argv) {
    bundle_activate(argc < 2 || !streq(argv[1], "dev")); // it runs the user's own tests
    if (argc > 0 && envtest_is_program(argv[0])) return envtest_main(argc, argv);
    if (argc < 2) {
        print_overview(stderr, false);
        return err_exit_code(ERR_USAGE);
    }
#ifdef CANARY_EXISTS
    if (getenv("TROUPE_CANARY") && !canary_plant_named(getenv("TROUPE_CANARY"))) abort();
#endif
    const char *verb = argv[1];
    if (streq(verb, "up") || streq(verb, "run")) bundle_apply_tunables(argv);
    bool wants_all = streq(verb, "--help-all");
    if (wants_all || streq(verb, "--help") || streq(verb, "-h") || streq(verb, "help")) {
        print_overview(stdout, wants_all);
        return 0;
    }
    const cmd_t *cmd = find(streq(verb, "--version") ? "version" : verb);
    if (!cmd) return unknown_verb(verb);
    why_t why = {0};
    err_t e = check_not_in_dev(argc, argv, &why);
    if (!e) e = cmd->run(argc - 1, argv + 1, &why);
    if (!e) e = handover_finish(&why);
    if (e) fprintf(stderr, "troupe %s: %s\n", verb, *why.text ? why.text : err_text(e));
    if (e == ERR_USAGE) fprintf(stderr, "see troupe %s --help\n", verb);
    fflush(stdout);
    return err_exit_code(e);
}
