// cmd - one row per verb of `troupe`; each verb in a file of its own (cmd_VERB.c).
#pragma once
#include "runtime/io/options.h"

typedef struct {
    const char *verb;                                // NULL: the row is a heading
    const char *summary;                             // NULL: internal, not listed
    err_t (*run)(int argc, char **argv, why_t *why); // argv[0] is the verb; argv[-1] the program
} cmd_t;

err_t cmd_up(int argc, char **argv, why_t *why);
err_t cmd_dev(int argc, char **argv, why_t *why);
err_t cmd_dev_explore(int argc, char **argv, why_t *why);
err_t cmd_run(int argc, char **argv, why_t *why);
err_t cmd_down(int argc, char **argv, why_t *why);
err_t cmd_reset(int argc, char **argv, why_t *why);
err_t cmd_node(int argc, char **argv, why_t *why);
err_t cmd_image(int argc, char **argv, why_t *why);
err_t cmd_volume(int argc, char **argv, why_t *why);
err_t cmd_config(int argc, char **argv, why_t *why);
err_t cmd_member(int argc, char **argv, why_t *why);
err_t cmd_snapshot(int argc, char **argv, why_t *why);
err_t cmd_manifests(int argc, char **argv, why_t *why);
err_t cmd_backup(int argc, char **argv, why_t *why);
err_t cmd_restore(int argc, char **argv, why_t *why);
err_t cmd_accept(int argc, char **argv, why_t *why);
err_t cmd_recover(int argc, char **argv, why_t *why);
err_t cmd_store(int argc, char **argv, why_t *why);
err_t cmd_simulate(int argc, char **argv, why_t *why);
err_t cmd_metrics(int argc, char **argv, why_t *why);
err_t cmd_check(int argc, char **argv, why_t *why);
err_t cmd_status(int argc, char **argv, why_t *why);
err_t cmd_top(int argc, char **argv, why_t *why);
err_t cmd_draw(int argc, char **argv, why_t *why);
err_t cmd_keys(int argc, char **argv, why_t *why);
err_t cmd_init(int argc, char **argv, why_t *why);
err_t cmd_import(int argc, char **argv, why_t *why);
err_t cmd_join(int argc, char **argv, why_t *why);
err_t cmd_token(int argc, char **argv, why_t *why);
err_t cmd_address(int argc, char **argv, why_t *why);
err_t cmd_rotate(int argc, char **argv, why_t *why);
err_t cmd_upgrade(int argc, char **argv, why_t *why);
err_t cmd_node_step(int argc, char **argv, why_t *why);
err_t cmd_undelete(int argc, char **argv, why_t *why);
err_t cmd_install(int argc, char **argv, why_t *why);
err_t cmd_uninstall(int argc, char **argv, why_t *why);
err_t cmd_user(int argc, char **argv, why_t *why);
err_t cmd_kubeconfig(int argc, char **argv, why_t *why);
err_t cmd_version(int argc, char **argv, why_t *why);
err_t cmd_actor_process(int argc, char **argv, why_t *why);
err_t cmd_load_services(int argc, char **argv, why_t *why);
err_t cmd_node_state(int argc, char **argv, why_t *why);

// Prints "usage: …", the text and the options; ERR_OK.
err_t cmd_help(const char *usage, const char *text, const option_t *options);
int troupe_main(int argc, char **argv);

// Under the names etcd and kube-apiserver this program stands in for them (dev/envtest.h).
bool envtest_is_program(const char *argv0);
int envtest_main(int argc, char **argv); // returns the exit code
