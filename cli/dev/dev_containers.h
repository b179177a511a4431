// dev_containers - has the steps by which a development cluster with real containers differs.
#pragma once
#include "cli/dev/dev_cluster.h"

// Checks the computer, and takes a delegated cgroup or says that there is none.
err_t dev_containers_prepare(dev_cluster_t *c, const dev_options_t *options, why_t *why) MUST_USE;
// Runs the machines in place of the parent process, until SIGTERM comes.
err_t dev_containers_run(dev_cluster_t *c, const dev_options_t *o, int status_fd,
                         why_t *why) MUST_USE;
// Creates the objects that charts expect of kind.
err_t dev_containers_complete(dev_cluster_t *c, why_t *why) MUST_USE;
