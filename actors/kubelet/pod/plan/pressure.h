// pressure - decides when a node lacks memory, disk space, inodes or process ids, and which pod is
// evicted for that.
//
// Pure. The order of pods and the messages are those of Kubernetes' node-pressure eviction. One
// rule differs: a pod that uses almost none of the resource is not evicted, since that would not
// help.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "troupe/node.pb-c.h"

// In the order in which they are relieved. HostSupplyReply has the same order.
typedef enum {
    SIGNAL_MEMORY,      // of the machine
    SIGNAL_PODS_MEMORY, // below the limit of the cgroup of all pods
    SIGNAL_DISK,
    SIGNAL_INODES,
    SIGNAL_IMAGE_DISK, // these two have a capacity only if containerd has a disk of its own
    SIGNAL_IMAGE_INODES,
    SIGNAL_PIDS,
    SIGNAL_COUNT,
} pressure_signal_t;

typedef enum { PRESSURE_MEMORY, PRESSURE_DISK, PRESSURE_PID, PRESSURE_COUNT } pressure_condition_t;

typedef struct {
    int64_t available, capacity, threshold; // capacity 0: not known
    int64_t low_since_ms;                   // valid while `is_low`
    int64_t soft_since_ms;                  // valid while `is_below_soft`
    bool is_low, is_recovering;
    bool is_below_soft;
    bool is_soft; // it is low only by its soft threshold, which is in `threshold` then
} pressure_level_t;

typedef struct {
    pressure_level_t levels[SIGNAL_COUNT];
    int64_t until_ms[PRESSURE_COUNT]; // the condition holds until then
    bool has[PRESSURE_COUNT];
    bool is_known; // the machine has been measured
} pressure_t;

static inline bool pressure_is_of_disk(pressure_signal_t signal) {
    return signal >= SIGNAL_DISK && signal <= SIGNAL_IMAGE_INODES;
}
static inline bool pressure_is_of_inodes(pressure_signal_t signal) {
    return signal == SIGNAL_INODES || signal == SIGNAL_IMAGE_INODES;
}
// Returns whether the signal is of the disk with the data folder: folders of pods, and the trash.
static inline bool pressure_is_of_data(pressure_signal_t signal) {
    return signal == SIGNAL_DISK || signal == SIGNAL_INODES;
}
// Returns the signal for the bytes of the disk with images and writable layers.
pressure_signal_t pressure_image_disk(const pressure_t *p);
// Returns whether the signal is of that disk.
bool pressure_is_of_images(const pressure_t *p, pressure_signal_t signal);

// Is this an entry of the option evictionHard, such as "memory.available<100Mi"?
bool pressure_threshold_is_valid(const char *text);
// The same for evictionMinimumReclaim: "memory.available=100Mi".
bool pressure_reclaim_is_valid(const char *text);
// Returns the free bytes of the data disk below which pods are evicted, at once or after a while.
int64_t pressure_disk_threshold(const kubelet_args_t *args, int64_t capacity);
// Returns how much of SIGNAL_DISK or SIGNAL_INODES temporary files may take. It becomes negative
// well before a threshold, so that they can be deleted in time. `capacity` 0: there is no limit.
int64_t pressure_spare(const kubelet_args_t *args, pressure_signal_t signal, int64_t available,
                       int64_t capacity);
// Takes a new measurement. `args` are filled.
void pressure_observe(pressure_t *p, const kubelet_args_t *args, const Node__HostSupplyReply *reply,
                      int64_t now_ms);
// Returns the first signal from `first` on that is low and does not recover; else SIGNAL_COUNT.
pressure_signal_t pressure_next(const pressure_t *p, pressure_signal_t first);
// Returns the time between measurements: 1 s near a threshold, 10 s far from all.
int64_t pressure_period_ms(const pressure_t *p);

// The memory of the machine, and of the cgroup of one QoS class. All are bytes.
typedef struct {
    int64_t available, capacity; // the machine's memory
    int64_t held;                // what the class uses, without its page cache
    int64_t high;                // its memory.high so far; 0: none
} pressure_class_t;

// Returns the memory.high for the class; 0: none. There the machine is below its threshold and
// still has room to evict a pod. Below that room the value rises in small steps, so that a pod that
// is never evicted does not stall its class for ever.
int64_t pressure_memory_high(const kubelet_args_t *args, const pressure_class_t *memory);
// Returns Kubernetes' name: "memory", "ephemeral-storage", "inodes" or "pids".
const char *pressure_resource(pressure_signal_t signal);
const char *pressure_signal_name(pressure_signal_t signal); // "memory.available"

typedef struct {
    const char *uid;
    int32_t priority;
    int64_t usage, request; // amounts of the resource that is low
    bool has_ended;         // only its files are left; they go first
} pressure_pod_t;

// Returns the pod to evict: those above their request first, then by priority, then by how far they
// are above. NULL: no eviction would help.
const pressure_pod_t *pressure_victim(const pressure_t *p, pressure_signal_t signal,
                                      const pressure_pod_t *pods, size_t len);
// Returns the message for the status of an evicted pod.
const char *pressure_message(const pressure_t *p, pressure_signal_t signal,
                             const pressure_pod_t *victim, arena_t *arena);
