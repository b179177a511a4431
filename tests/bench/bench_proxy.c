// What one change of services costs: working out the rules, and iptables-restore with what differs.
//
//     sudo bench_proxy [SERVICES [ENDPOINTS [legacy|nft]]]      5000, 3 and both unless said
//
// It runs in a network namespace of its own, so the host's rules are left alone. ENDPOINTS is per
// service. Each change is made there and back again, REPEATS times; the median is printed. Times
// are CPU times, of the program and of the kernel for it, so that other load does not show.
#include "actors/proxy/rules.h"
#include "runtime/base/vec.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { REPEATS = 3, ENDPOINTS_MAX = 100 };

typedef struct {
    proxy_port_t *ports;
    size_t len, endpoints;
    arena_t arena;
} services_t;

static void fill(services_t *s) {
    s->ports = ARENA_ARRAY(&s->arena, proxy_port_t, s->len);
    for (size_t i = 0; i < s->len; i++) {
        // One more than is used, for the change.
        proxy_endpoint_t *endpoints = ARENA_ARRAY(&s->arena, proxy_endpoint_t, s->endpoints + 1);
        for (size_t k = 0; k <= s->endpoints; k++)
            endpoints[k] = (proxy_endpoint_t){arena_printf(&s->arena, "10.%zu.%zu.%zu", 128 + k,
                                                           i / 250, i % 250 + 1),
                                              8080, false, false};
        s->ports[i] = (proxy_port_t){.ns = "default",
                                     .service = arena_printf(&s->arena, "service-%05zu", i),
                                     .port_name = "",
                                     .protocol = "tcp",
                                     .cluster_ip = arena_printf(&s->arena, "10.96.%zu.%zu", i / 250,
                                                                i % 250 + 1),
                                     .port = 80,
                                     .endpoints = endpoints,
                                     .endpoints_len = s->endpoints};
    }
}

static void render(const services_t *s, size_t len, arena_t *arena, chains_t *ret_chains) {
    proxy_view_t view = {.cluster_cidr = "10.128.0.0/9",
                         .service_cidr = "10.96.0.0/16",
                         .ports = s->ports,
                         .ports_len = len};
    proxy_rules(&view, arena, ret_chains);
}

static int64_t cpu_us(int who) {
    struct rusage usage;
    getrusage(who, &usage);
    return (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * INT64_C(1000000) +
           usage.ru_utime.tv_usec + usage.ru_stime.tv_usec;
}

static int64_t restore(const char *backend, const text_t *input) {
    char program[64];
    snprintf(program, sizeof program, "iptables-%s-restore", backend);
    int fd = memfd_create("rules", 0);
    if (fd < 0 || write(fd, text_str(input), input->len) != (ssize_t)input->len) abort();
    lseek(fd, 0, SEEK_SET);
    int64_t start_us = cpu_us(RUSAGE_CHILDREN);
    pid_t pid = fork();
    if (pid == 0) {
        dup2(fd, 0);
        execlp(program, program, "--noflush", "--wait", "5", (char *)NULL);
        _exit(127);
    }
    int status;
    waitpid(pid, &status, 0);
    close(fd);
    if (status) {
        fprintf(stderr, "%s: status %d\n", program, status);
        exit(1);
    }
    return cpu_us(RUSAGE_CHILDREN) - start_us;
}

static int by_value(const void *a, const void *b) {
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

static double median_ms(int64_t *us, size_t len) {
    qsort(us, len, sizeof *us, by_value);
    int64_t median_us = us[len / 2];
    return (double)median_us / 1000;
}

typedef enum { CHANGE_ENDPOINT, CHANGE_LAST_ENDPOINT, CHANGE_SERVICE, CHANGES } change_t;
static const char *const change_names[CHANGES] = {"an endpoint is replaced",
                                                  "a service gets or loses all endpoints",
                                                  "a service comes or goes"};

// Number of services after it: the last one is left out, or not.
static size_t make_change(services_t *s, change_t change, bool there) {
    proxy_port_t *p = &s->ports[s->len / 2];
    if (change == CHANGE_ENDPOINT) p->endpoints += there ? 1 : -1;
    if (change == CHANGE_LAST_ENDPOINT) p->endpoints_len = there ? 0 : s->endpoints;
    return change == CHANGE_SERVICE && there ? s->len - 1 : s->len;
}

static void measure(const char *backend, services_t *s) {
    arena_t arenas[2] = {0};
    chains_t was, is;
    text_t input = TEXT_HEAP;
    render(s, s->len, &arenas[0], &was);
    chains_print(&was, NULL, UINT32_MAX >> (32 - proxy_jumps_len),
                 streq(backend, "nft") ? NFT_TRANSACTION_MAX : 0, &input);
    printf("%-6s everything at once: %.0f ms, %zu KiB\n", backend,
           (double)restore(backend, &input) / 1000, input.len / 1024);
    for (change_t change = 0; change < CHANGES; change++) {
        int64_t build_us[2 * REPEATS], restore_us[2 * REPEATS];
        for (size_t i = 0; i < 2 * REPEATS; i++) {
            int64_t start_us = cpu_us(RUSAGE_SELF);
            size_t len = make_change(s, change, i % 2 == 0);
            arena_clear(&arenas[(i + 1) % 2]);
            render(s, len, &arenas[(i + 1) % 2], &is);
            text_reset(&input);
            if (!chains_print_change(&was, &is, 0, &input)) abort();
            build_us[i] = cpu_us(RUSAGE_SELF) - start_us;
            restore_us[i] = restore(backend, &input);
            was = is;
        }
        printf("%-6s %s: rules %.1f ms, restore %.0f ms, %zu bytes\n", backend,
               change_names[change], median_ms(build_us, 2 * REPEATS),
               median_ms(restore_us, 2 * REPEATS), input.len);
        fflush(stdout);
    }
    text_done(&input);
    arena_done(&arenas[0]);
    arena_done(&arenas[1]);
}

int main(int argc, char **argv) {
    services_t s = {.len = argc > 1 ? strtoul(argv[1], NULL, 10) : 5000,
                    .endpoints = argc > 2 ? strtoul(argv[2], NULL, 10) : 3};
    if (s.len < 2 || s.len > PROXY_PORTS_MAX || !s.endpoints || s.endpoints > ENDPOINTS_MAX) {
        fprintf(stderr, "usage: bench_proxy [SERVICES [ENDPOINTS [legacy|nft]]]\n");
        return 2;
    }
    if (unshare(CLONE_NEWNET)) {
        fprintf(stderr, "a network namespace of its own: %s\n", strerror(errno));
        return 1;
    }
    fill(&s);
    static const char *const backends[] = {"legacy", "nft"};
    for (size_t i = 0; i < LENGTH_OF(backends); i++)
        if (argc < 4 || streq(argv[3], backends[i])) measure(backends[i], &s);
    arena_done(&s.arena);
}
