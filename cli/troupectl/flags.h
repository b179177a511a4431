// flags - the flags of troupectl: what they are called, what they mean. Which verb takes which, the
// table of main.c says.
#pragma once
#include "runtime/io/options.h"

typedef struct {
    // common to every verb
    const char *socket, *config, *server, *key, *server_key;
    const char *namespace_, *request_timeout, *verbosity, *svg;
    const char *saved_namespace; // of `config set-context`; no flag
    bool trace, help;
    // chosen by verb
    const char *output, *selector, *field_selector, *container, *image, *name, *type;
    const char *from, *schedule; // create job, cronjob
    const char *restart, *tail, *since, *grace_period, *timeout, *port, *target_port, *node_port;
    const char *replicas, *current_replicas, *revision, *to_revision, *sort_by, *labels, *for_;
    const char *protocol, *image_pull_policy, *cascade, *patch, *subresource, *field_manager,
        *group, *dry_run, *address, *probability, *delay, *jitter, *offset, *message, *perfetto,
        *object,
        *to;
    const char *types, *pod_selector, *external_name, *template_, *verbs, *namespaced;
    const char *as, *role, *clusterrole, *duration;
    const char *raw, *target, *kustomize, *since_time, *cert;
    words_t as_group, user, user_group, serviceaccount, verb, resource, resource_name,
        non_resource_url, audience;
    const char *hard, *scopes, *value, *description, *preemption_policy, *min_available,
        *max_unavailable, *min, *max, *cpu, *cpu_percent, *memory;
    bool global_default;
    words_t filenames, envs, from_literals, from_files, from_env_files, tcps;
    bool containers, ignore_daemonsets, delete_emptydir_data;
    bool all_namespaces, all, watch, watch_only, no_headers, show_labels, follow, previous,
        timestamps;
    bool stdin_, tty, force, now, ignore_not_found, overwrite, list, recursive;
    bool short_, current, all_containers, prefix, one_way, command, rm, attach, quiet, client_only,
        last, show_kind, server_side, force_conflicts, show_managed_fields,
        remove_extra_permissions, remove_extra_subjects, no_browser;
} flags_t;

extern const option_t flags_common[]; // every verb takes these
extern const option_t flags_table[];
void flags_done(flags_t *flags);
