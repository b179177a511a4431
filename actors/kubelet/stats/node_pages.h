// node_pages - what the kubelet tells a monitoring system: the pages /metrics/cadvisor,
// /metrics/resource and /stats/summary.
//
// Pure. Names, types and labels are those of cAdvisor and of Kubernetes' kubelet, so that existing
// dashboards and alerts work.
#pragma once
#include "actors/kubelet/node.h"
#include "runtime/base/text.h"
#include "troupe/node.pb-c.h"

typedef enum {
    PART_MACHINE,
    PART_POD,
    PART_SANDBOX,
    PART_CONTAINER,
    PART_ALL_PODS, // only the summary has this and the next, before the pods
    PART_TROUPE,
} node_part_kind_t;

// A cgroup of the node. Texts that do not apply are "".
typedef struct {
    node_part_kind_t kind;
    const char *cgroup;            // cAdvisor's "id"
    const char *id, *image;        // of a container or sandbox
    const char *container;         // its name in the pod
    const char *ns, *pod, *uid;    // of the pod
    int64_t started_ms;            // wall; 0: not known
    const Node__CgroupCounts *use; // NULL: not measured
    bool has_rate;                 // an earlier count is known
    int64_t nano_cores;            // processor time in each second since then
} node_part_t;

// A claim that a pod uses. Several pods may use one.
typedef struct {
    const char *ns, *name;
    const char *uid, *volume;      // of the pod; the name of the volume in it
    const Node__VolumeCounts *use; // NULL: not measured
} node_claim_t;

// What a part of a pod uses of a disk. At most one of the three names is not "".
typedef struct {
    const char *uid;
    const char *layer;  // the id of the container that writes to it
    const char *logs;   // the name of their container
    const char *volume; // the name of an emptyDir
    int64_t bytes, inodes;
} node_disk_item_t;

typedef struct {
    int64_t at_ms;                           // wall
    const Node__VolumeCounts *images, *logs; // their file systems; NULL: not measured
    int64_t image_bytes, image_inodes;       // used by images and layers
    bool has_folders;                        // false: the items are only layers
    const node_disk_item_t *items;
    size_t items_len;
} node_disks_t;

typedef struct {
    const char *node;
    const node_facts_t *facts;
    int64_t now_ms;                                     // wall
    int64_t disk_used, disk_bytes, inodes_free, inodes; // of the file system with the data folder
    int64_t disk_available;                             // as df shows it
    const node_part_t *parts; // those of a pod follow each other: PART_POD first
    size_t parts_len;
    const node_claim_t *claims;
    size_t claims_len;
    node_disks_t disks; // this and the next are only for the summary
    int64_t pids_max, pids_used;
    bool runs_containerd; // it is in Troupe's cgroup
} node_counts_t;

void page_claims(const node_counts_t *counts, text_t *out); // kubelet_volume_stats_*
void page_cadvisor(const node_counts_t *counts, text_t *out);
void page_resource(const node_counts_t *counts, text_t *out);
void page_summary(const node_counts_t *counts, text_t *out);      // JSON
void page_running_pods(const node_counts_t *counts, text_t *out); // a PodList with names and images
