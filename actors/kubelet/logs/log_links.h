// log_links - keeps the links by which log collectors find the logs of containers. May block.
//
//     /var/log/containers/POD_NAMESPACE_CONTAINER-ID.log ─► /var/log/pods/…/CONTAINER/ATTEMPT.log
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

const char *log_links_default_dir(arena_t *arena, const char *pod_log_dir);
// Returns the name that Kubernetes gives the link, cut to the length of a file name.
const char *log_links_name(arena_t *arena, const char *pod, const char *ns, const char *container,
                           const char *id);
// Makes the folder, and the missing links whose log exists. Returns the first failure.
err_t log_links_make(const char *dir, const Node__HostLinkLogs *wanted, why_t *why) MUST_USE;
// Removes the links to logs below `pod_log_dir` that are gone. Other files stay.
void log_links_remove_broken(const char *dir, const char *pod_log_dir);
