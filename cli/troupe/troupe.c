#include "actors/kubelet/kubelet.h"
#include "actors/proxy/nftables/nft_load.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/canary.h"
#include "runtime/io/config_tree.h"

static const cmd_t commands[] = {
    {"init", "make this machine the first master of a cluster", cmd_init},
    {"join", "make this machine a part of a cluster", cmd_join},
    {"token", "tokens by which new machines join: create, list, delete", cmd_token},
    {"address", "show or change where this machine connects to the masters", cmd_address},
    {"api-address", "show or set one address for kubectl that outlives each master",
     cmd_api_address},
    {"rotate", "replace a key while the cluster runs: ca, service-accounts, secrets, machine",
     cmd_rotate},
    {"timeouts", "show or set how soon a machine counts as failed", cmd_timeouts},
    {"network", "show or set load balancers, ingress, policies and the pod network", cmd_network},
    {"up", "start a cluster on this machine", cmd_up},
    {"dev", "start a cluster for tests, with simulated nodes and without root", cmd_dev},
    {"run", "start the processes of a topology file", cmd_run},
    {"down", "stop what `up` or `run` started; containers continue", cmd_down},
    {"reset", "remove containers, mounts and network rules of a stopped node", cmd_reset},
    {"node", "list or kill containers of this node, without the API", cmd_node},
    {"image", "import, list or delete images of this node", cmd_image},
    {"volume", "list the volumes and the trash of this node, or restore one", cmd_volume},
    {"member", "members of the store: list, add, promote, remove, transfer the lead", cmd_member},
    {"manifests", "apply this master's folder of manifests now", cmd_manifests},
    {"backup", "write the cluster's data, keys and configuration into one file", cmd_backup},
    {"restore", "bring the cluster back from a backup, also on an empty machine", cmd_restore},
    {"recover", "bring the cluster back from its last master", cmd_recover},
    {"snapshot", "save, verify or restore only the data of the store", cmd_snapshot},
    {"store", "store: status, check files, rebuild a member, recover from a lost quorum",
     cmd_store},
    {"config", "print the configuration file of a role, with all options", cmd_config},
    {"simulate", "simulate a cluster under random faults", cmd_simulate},
    {"status", "who leads, what is missing, how much may still fail, the next step", cmd_status},
    {"check", "check this machine before a start, or the nodes of a running cluster", cmd_check},
    {"upgrade", "with --check: may this machine be restarted with this version?", cmd_upgrade},
    {"top", "show faults, links, actors and pods live", cmd_top},
    {"draw", "draw the processes, actors and links of a cluster as SVG", cmd_draw},
    {"metrics", "print metrics in Prometheus' text format", cmd_metrics},
    {"keys", "create keys for connections between machines", cmd_keys},
    {"user", "add a user of troupectl on another computer", cmd_user},
    {"kubeconfig", "print a configuration for kubectl and client libraries", cmd_kubeconfig},
    {"version", "print the version", cmd_version},
    {"actor-process", NULL, cmd_actor_process},
    {NFT_LOAD_VERB, NULL, cmd_load_services},
    {KUBELET_STATE_VERB, NULL, cmd_node_state},
};

static const cmd_t *find(const char *verb) {
    for (size_t i = 0; i < LENGTH_OF(commands); i++)
        if (streq(commands[i].verb, verb)) return &commands[i];
    return NULL;
}

static void print_overview(FILE *to) {
    fputs("Troupe is a small Kubernetes-compatible cluster manager.\n\nusage: troupe VERB "
          "[OPTIONS]\n\n",
          to);
    for (size_t i = 0; i < LENGTH_OF(commands); i++)
        if (commands[i].summary) fprintf(to, "  %-11s %s\n", commands[i].verb, commands[i].summary);
    fputs("\n`troupe VERB --help` shows the options. Use `troupectl` to work with the cluster.\n",
          to);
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
    for (size_t i = 0; i < LENGTH_OF(commands); i++) known[i] = commands[i].verb;
    const char *near = config_nearest(verb, known, LENGTH_OF(commands));
    fprintf(stderr, "troupe: no verb is called \"%s\"; ", verb);
    if (near)
        fprintf(stderr, "did you mean %s?\n", near);
    else
        fputs("see troupe --help\n", stderr);
    return err_exit_code(ERR_USAGE);
}

int troupe_main(int argc, char **argv) {
    if (argc > 0 && envtest_is_program(argv[0])) return envtest_main(argc, argv);
    if (argc < 2) {
        print_overview(stderr);
        return err_exit_code(ERR_USAGE);
    }
#ifdef CANARY_EXISTS
    if (getenv("TROUPE_CANARY") && !canary_plant_named(getenv("TROUPE_CANARY"))) abort();
#endif
    const char *verb = argv[1];
    if (streq(verb, "--help") || streq(verb, "-h") || streq(verb, "help")) {
        print_overview(stdout);
        return 0;
    }
    const cmd_t *cmd = find(streq(verb, "--version") ? "version" : verb);
    if (!cmd) return unknown_verb(verb);
    why_t why = {0};
    err_t e = cmd->run(argc - 1, argv + 1, &why);
    if (e) fprintf(stderr, "troupe %s: %s\n", verb, *why.text ? why.text : err_text(e));
    if (e == ERR_USAGE) fprintf(stderr, "see troupe %s --help\n", verb);
    fflush(stdout);
    return err_exit_code(e);
}
