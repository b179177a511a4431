// dev_cluster - starts and ends a development cluster, for `troupe dev` and for envtest.
//
//     this process ──fork──► parent (parent.h) ──► masters, nodes
//
// With containers, a site (site.h) is in the place of the parent.
// Each of the two removes the folder when the other one is killed, unless it is kept
// (dev_folder.h).
#pragma once
#include "cli/dev/containers/site_access.h"
#include "cli/dev/dev_topology.h"

typedef struct {
    dev_shape_t shape;
    const char *address; // of the HTTPS API; NULL: 127.0.0.1
    int64_t port;        // 0: any that is free
    int64_t former_port; // tried first if `port` is 0
    int64_t former_host; // tried first; 0: none
    const char *name;    // NULL: it has none
    bool is_kept;        // its folder will be
    const char *folder;  // a kept one, to start again; NULL: a new one
    site_access_t access;
    // Lines for the component files of these roles; NULL: none.
    const char *apiserver_lines, *gateway_lines, *disk_lines;
    const char *store_dir;   // an existing folder for the first master's data; NULL: its own
    const char *signing_key; // a file with the key of service account tokens; NULL: a new key
    const char *cgroup;      // see site_cgroup_take
    bool logs_to_stderr;     // else into DEV_LOG
    bool has_no_network;     // but for the socket of the API
} dev_options_t;

typedef struct {
    arena_t arena;
    const char *folder; // NULL: there is none yet
    const char *socket; // for troupectl
    const char *server; // the URL of the HTTPS API
    const char *cgroup; // that is delegated to its machines; NULL: none
    int port;           // of the HTTPS API
    int host;           // with containers, its ports open on 127.0.0.HOST
    int host_fd;        // claims that address
    int lock_fd;
    int signal_fd; // has SIGINT, SIGTERM, SIGHUP and SIGQUIT, which stay blocked
    int parent_fd; // a pidfd: readable when the cluster has ended
    int status_fd; // the parent's reports
} dev_cluster_t;

// Returns when all processes have started. Call it before this process has threads, and call
// dev_cluster_stop afterwards, also after an error. ERR_CANCELLED: a signal came first.
err_t dev_cluster_start(dev_cluster_t *c, const dev_options_t *options, why_t *why) MUST_USE;
// Waits until the API answers, all nodes take pods, and pods can be made in the default namespace.
err_t dev_cluster_await(dev_cluster_t *c, const dev_shape_t *shape, why_t *why) MUST_USE;
void dev_cluster_stop(dev_cluster_t *c); // ends all processes; see dev_folder_remove
