// observer - runs in the virtual machine of test_pressure.sh. It calls a web server five times a
// second, and measures the machine independently of Troupe.
//
//     observer ADDRESS DATA-FOLDER
//
// Each line begins with the time in ms: "low RESOURCE" when a resource falls below its default
// threshold of eviction, and "web ok|failed MS" for each request.
#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

enum { MEASURE_US = 50 * 1000, REQUEST_US = 200 * 1000, TIMEOUT_S = 10, MEMORY_KIB = 100 << 10 };

static long long now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

static long long number_after(const char *path, const char *key) {
    char text[256] = "";
    FILE *file = fopen(path, "re");
    if (!file) return 0;
    size_t len = fread(text, 1, sizeof text - 1, file);
    fclose(file);
    const char *at = len ? strstr(text, key) : NULL;
    return at ? strtoll(at + strlen(key), NULL, 10) : 0;
}

static void report(const char *resource, bool is_low, bool *was_low) {
    if (is_low && !*was_low) printf("%lld low %s\n", now_ms(), resource);
    *was_low = is_low;
}

static void *measure(void *data_folder) {
    long long threads_max = number_after("/proc/sys/kernel/threads-max", "");
    long long pods_max = number_after("/sys/fs/cgroup/kubepods/pids.max", "");
    bool memory = false, space = false, inodes = false, pids = false;
    for (struct statvfs disk; statvfs(data_folder, &disk) == 0; usleep(MEASURE_US)) {
        long long threads = number_after("/sys/fs/cgroup/kubepods/pids.current", "");
        fsblkcnt_t blocks = disk.f_blocks - disk.f_bfree + disk.f_bavail;
        report("memory", number_after("/proc/meminfo", "MemAvailable:") < MEMORY_KIB, &memory);
        report("ephemeral-storage", disk.f_bavail < blocks / 20, &space);
        report("inodes", disk.f_ffree < disk.f_files / 100, &inodes);
        report("pids", pods_max - threads < threads_max / 10, &pids);
    }
    return NULL;
}

static bool fetch(const struct sockaddr_in *server) {
    static const char request[] = "GET / HTTP/1.0\r\n\r\n";
    const struct timeval timeout = {.tv_sec = TIMEOUT_S};
    char page[2048] = "";
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    bool has_page = connect(fd, (const struct sockaddr *)server, sizeof *server) == 0 &&
                    send(fd, request, strlen(request), MSG_NOSIGNAL) > 0 &&
                    recv(fd, page, sizeof page - 1, MSG_WAITALL) > 0;
    close(fd);
    return has_page && strstr(page, "Welcome to nginx!");
}

int main(int argc, char **argv) {
    struct sockaddr_in server = {.sin_family = AF_INET, .sin_port = htons(80)};
    pthread_t thread;
    setlinebuf(stdout);
    if (argc != 3 || inet_pton(AF_INET, argv[1], &server.sin_addr) != 1) return 2;
    if (pthread_create(&thread, NULL, measure, argv[2])) return 1;
    for (;; usleep(REQUEST_US)) {
        long long start_ms = now_ms();
        const char *outcome = fetch(&server) ? "ok" : "failed";
        printf("%lld web %s %lld\n", start_ms, outcome, now_ms() - start_ms);
    }
}
