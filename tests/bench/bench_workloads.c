// bench_workloads - what controllers and scheduler do with many simulated nodes: how long until a
// DaemonSet runs on all of them, how many pods a second are bound while their priorities differ,
// and how long 1,000 important pods need to displace others. On a busy machine the processor time
// of the control plane's threads says more than the clock.
//
//     build/release/bin/bench_workloads [NODES [PODS [DISPLACED]]]    default 5000, 20000, 1000
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "tests/bench/simulated_nodes.h"
#include <dirent.h>
#include <unistd.h>

enum { NODES_DEFAULT = 5000, PODS_DEFAULT = 20 * 1000, DISPLACED_DEFAULT = 1000, CLASSES = 4 };
enum { ALIVE_MS = 30 * 1000 }; // reports are not what is measured
// The machines of a real cluster take no processor time from its control plane: these get what it
// leaves.
enum { NICENESS = 19 };

static control_plane_t cluster;
static const char *prefix; // of the pods that are counted

static bool is_counted(const ProtobufCMessage *pod) {
    return strncmp(object_meta_read(pod)->name, prefix, strlen(prefix)) == 0;
}
static bool runs(const ProtobufCMessage *pod) { return is_counted(pod) && pod_object_runs(pod); }
static bool is_bound(const ProtobufCMessage *pod) {
    const Core__PodSpec *spec = ((const Core__Pod *)pod)->spec;
    return is_counted(pod) && spec && !is_empty(spec->nodename);
}

// ---- processor time -----------------------------------------------------------------------------
static const char *const threads[] = {"control", "api", "store", "disk"};
static double spent[LENGTH_OF(threads)]; // seconds until now

// Of the thread's processor time, in seconds; 0 if it is no thread of the control plane.
static double read_thread(const char *id, size_t *ret_which) {
    char path[300], name[32] = "";
    snprintf(path, sizeof path, "/proc/self/task/%s/stat", id);
    FILE *file = fopen(path, "re");
    unsigned long user = 0, system = 0;
    int got =
        file ? fscanf(file, "%*d (%31[^)]) %*c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu",
                      name, &user, &system)
             : 0;
    if (file) fclose(file);
    for (size_t i = 0; got == 3 && i < LENGTH_OF(threads); i++)
        if (streq(name, threads[i])) {
            *ret_which = i;
            return (double)(user + system) / (double)sysconf(_SC_CLK_TCK);
        }
    return 0;
}

// What each thread has used since the last call.
static void print_times(void) {
    double now[LENGTH_OF(threads)] = {0};
    DIR *dir = opendir("/proc/self/task");
    for (const struct dirent *one; dir && (one = readdir(dir));) {
        size_t which = 0;
        double seconds = read_thread(one->d_name, &which);
        now[which] += seconds;
    }
    if (dir) closedir(dir);
    printf("    processor time:");
    for (size_t i = 0; i < LENGTH_OF(threads); i++) {
        printf("%s %s %.2f s", i ? "," : "", threads[i], now[i] - spent[i]);
        spent[i] = now[i];
    }
    printf("\n");
}

// Pods of a workload; `cpu`: what each requests.
static const char *template_of(const char *name, const char *class, const char *cpu) {
    return arena_printf(&cluster.arena,
                        "\"selector\":{\"matchLabels\":{\"app\":\"%s\"}},\"template\":{"
                        "\"metadata\":{\"labels\":{\"app\":\"%s\"}},\"spec\":{"
                        "\"terminationGracePeriodSeconds\":0,\"priorityClassName\":\"%s\","
                        "\"containers\":[{\"name\":\"c\",\"image\":\"nginx\",\"resources\":{"
                        "\"requests\":{\"cpu\":\"%s\"}}}]}}",
                        name, name, class, cpu);
}

static void create_deployment(const char *name, const char *class, const char *cpu, long replicas) {
    control_plane_create(
        &cluster,
        arena_printf(&cluster.arena,
                     "{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\","
                     "\"metadata\":{\"name\":\"%s\"},\"spec\":{\"replicas\":%ld,%s}}",
                     name, replicas, template_of(name, class, cpu)),
        "");
}

static const char *class_name(int i) { return arena_printf(&cluster.arena, "class-%d", i); }

static void create_classes(void) {
    for (int i = 0; i <= CLASSES; i++)
        control_plane_create(&cluster,
                             arena_printf(&cluster.arena,
                                          "{\"apiVersion\":\"scheduling.k8s.io/v1\",\"kind\":"
                                          "\"PriorityClass\",\"metadata\":{\"name\":\"%s\"},"
                                          "\"value\":%d}",
                                          class_name(i), i * 1000),
                             "");
}

static void measure_daemonset(client_stream_t *watch, long nodes) {
    int64_t begun = clock_monotonic_us();
    control_plane_create(&cluster,
                         arena_printf(&cluster.arena,
                                      "{\"apiVersion\":\"apps/v1\",\"kind\":\"DaemonSet\","
                                      "\"metadata\":{\"name\":\"agent\"},\"spec\":{%s}}",
                                      template_of("agent", class_name(CLASSES), "10m")),
                         "");
    prefix = "agent-";
    watch_until(watch, &core__pod__descriptor, nodes, runs);
    printf("a DaemonSet runs on %ld nodes after %.2f s\n", nodes, seconds_since(begun));
}

static void measure_priorities(client_stream_t *watch, long pods) {
    int64_t begun = clock_monotonic_us();
    for (int i = 0; i < CLASSES; i++)
        create_deployment(arena_printf(&cluster.arena, "web-%d", i), class_name(i), "10m",
                          pods / CLASSES);
    prefix = "web-";
    watch_until(watch, &core__pod__descriptor, pods / CLASSES * CLASSES, is_bound);
    double seconds = seconds_since(begun);
    printf("%ld pods of %d priorities made and bound in %.2f s, %.0f pods/s\n",
           pods / CLASSES * CLASSES, CLASSES, seconds, (double)pods / seconds);
}

// Each node has room for one such pod: 64 CPUs.
static void measure_preemption(client_stream_t *watch, long nodes, long displaced) {
    create_deployment("filler", class_name(0), "40", nodes);
    prefix = "filler-";
    watch_until(watch, &core__pod__descriptor, nodes, runs);
    int64_t begun = clock_monotonic_us();
    create_deployment("urgent", class_name(CLASSES), "40", displaced);
    prefix = "urgent-";
    watch_until(watch, &core__pod__descriptor, displaced, is_bound);
    printf("%ld pods displaced as many others and were bound after %.2f s\n", displaced,
           seconds_since(begun));
}

int main(int argc, char **argv) {
    long nodes = argc > 1 ? strtol(argv[1], NULL, 10) : NODES_DEFAULT,
         pods = argc > 2 ? strtol(argv[2], NULL, 10) : PODS_DEFAULT,
         displaced = argc > 3 ? strtol(argv[3], NULL, 10) : DISPLACED_DEFAULT;
    if (nodes < 1 || nodes > 10000 || pods < CLASSES || displaced < 1 || displaced > nodes)
        bench_die("usage", "bench_workloads [NODES [PODS [DISPLACED]]]");
    log_set_level(LOG_LEVEL_ERROR);
    control_plane_start(&cluster, false);
    client_stream_t *watch = control_plane_watch(&cluster, "nodes", "");
    simulated_nodes_start(&cluster, nodes, ALIVE_MS, NICENESS);
    watch_until(watch, &core__node__descriptor, nodes, node_object_is_ready);
    client_close(&watch);
    create_classes();
    print_times();
    watch = control_plane_watch(&cluster, "pods", "default");
    measure_daemonset(watch, nodes);
    print_times();
    measure_priorities(watch, pods);
    print_times();
    measure_preemption(watch, nodes, displaced);
    print_times();
    client_close(&watch);
    control_plane_end(&cluster);
}
