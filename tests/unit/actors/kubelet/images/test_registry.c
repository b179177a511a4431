// The registry on loopback: a folder in, OCI's answers out.
#include "actors/kubelet/images/registry.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define DIGEST "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"

static void put(const char *dir, const char *name, const char *text) {
    char *path = str_printf("%s/%s", dir, name);
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    cr_assert(fd >= 0);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    close(fd);
    free(path);
}
static void folder(const char *dir, const char *name) {
    char *path = str_printf("%s/%s", dir, name);
    cr_assert_eq(mkdir(path, 0700), 0);
    free(path);
}
static void gone(const char *dir, const char *name) {
    char *path = str_printf("%s/%s", dir, name);
    cr_assert_eq(remove(path), 0);
    free(path);
}

// One request in the test's own loop; the answer, head and body.
static char *get_as(registry_t *r, const char *authorization, const char *method,
                    const char *path) {
    struct sockaddr_in to = {.sin_family = AF_INET,
                             .sin_port = htons(registry_port(r)),
                             .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(connect(fd, (const struct sockaddr *)&to, sizeof to), 0);
    char *request =
        str_printf("%s %s HTTP/1.1\r\nHost: x\r\n%s%s\r\nConnection: close\r\n\r\n", method, path,
                   authorization ? "Authorization: " : "Accept: */*", or_empty(authorization));
    cr_assert_eq(write(fd, request, strlen(request)), (ssize_t)strlen(request));
    free(request);
    text_t answer = TEXT_HEAP;
    fcntl(fd, F_SETFL, O_NONBLOCK);
    for (int i = 0; i < 1000; i++) {
        struct pollfd fds[] = {{.fd = registry_fd(r), .events = POLLIN},
                               {.fd = fd, .events = POLLIN}};
        poll(fds, 2, 10);
        registry_serve(r);
        char buf[4096];
        ssize_t got = read(fd, buf, sizeof buf);
        if (got > 0) text_addn(&answer, buf, (size_t)got);
        if (got == 0) break;
    }
    close(fd);
    return text_steal(&answer);
}
static char *get(registry_t *r, const char *method, const char *path) {
    return get_as(r, registry_authorization(r), method, path);
}
static void expect(registry_t *r, const char *method, const char *path, const char *status,
                   const char *has) {
    char *answer = get(r, method, path);
    cr_expect(strstr(answer, status), "%s %s: %s", method, path, answer);
    cr_expect(strstr(answer, has), "%s %s lacks %s: %s", method, path, has, answer);
    free(answer);
}

static const char index_json[] =
    "{\"manifests\":[{\"mediaType\":\"application/"
    "vnd.oci.image.manifest.v1+json\",\"digest\":\"sha256:" DIGEST "\",\"size\":4,"
    "\"annotations\":{\"io.containerd.image.name\":\"docker.io/library/web:1\"}}]}";

typedef struct {
    char dir[64];
    registry_t *r;
} bench_t;
static void open_bench(bench_t *b) {
    *b = (bench_t){.dir = "/tmp/kubelet-registry-XXXXXX"};
    cr_assert_not_null(mkdtemp(b->dir));
    folder(b->dir, "web");
    folder(b->dir, "web/blobs");
    folder(b->dir, "web/blobs/sha256");
    put(b->dir, "web/index.json", index_json);
    put(b->dir, "web/blobs/sha256/" DIGEST, "test");
    why_t why;
    cr_assert_eq(registry_new(b->dir, NULL, 0, &b->r, &why), ERR_OK);
}
static void close_bench(bench_t *b) {
    registry_destroy(&b->r);
    gone(b->dir, "web/blobs/sha256/" DIGEST);
    gone(b->dir, "web/blobs/sha256");
    gone(b->dir, "web/blobs");
    gone(b->dir, "web/index.json");
    gone(b->dir, "web");
    rmdir(b->dir);
    ASSERT_NO_LEAKS();
}

Test(registry, serves_manifests_by_tag_and_digest_and_blobs)
{
    bench_t b;
    open_bench(&b);
    expect(b.r, "GET", "/v2/", "200 OK", "{}");
    expect(b.r, "GET", "/v2/library/web/manifests/1", "200 OK", "test");
    expect(b.r, "GET", "/v2/library/web/manifests/1?ns=docker.io", "200 OK",
           "Docker-Content-Digest: sha256:" DIGEST);
    expect(b.r, "HEAD", "/v2/library/web/manifests/1?ns=docker.io", "200 OK", "Content-Length: 4");
    expect(b.r, "GET", "/v2/library/web/manifests/sha256:" DIGEST, "200 OK",
           "vnd.oci.image.manifest");
    expect(b.r, "GET", "/v2/library/web/blobs/sha256:" DIGEST, "200 OK", "test");
    close_bench(&b);
}

Test(registry, what_is_not_in_the_folder_is_404)
{
    bench_t b;
    open_bench(&b);
    expect(b.r, "GET", "/v2/library/web/manifests/2?ns=docker.io", "404 Not Found",
           "MANIFEST_UNKNOWN");
    expect(b.r, "GET", "/v2/library/web/manifests/1?ns=quay.io", "404 Not Found",
           "MANIFEST_UNKNOWN");
    expect(b.r, "GET", "/v2/library/web/blobs/sha256:00", "404 Not Found", "BLOB_UNKNOWN");
    expect(b.r, "GET", "/v2/library/web/blobs/../../../../etc/passwd", "404 Not Found",
           "BLOB_UNKNOWN");
    expect(b.r, "GET", "/elsewhere", "404 Not Found", "BLOB_UNKNOWN");
    expect(b.r, "PUT", "/v2/library/web/manifests/1", "405 Method Not Allowed", "{}");
    close_bench(&b);
}

Test(registry, an_image_that_comes_later_is_found)
{
    bench_t b;
    open_bench(&b);
    cr_assert_not(registry_has(b.r, "late:2"));
    cr_assert(registry_has(b.r, "web:1"));
    folder(b.dir, "late");
    put(b.dir, "late/index.json",
        "{\"manifests\":[{\"digest\":\"sha256:" DIGEST
        "\",\"annotations\":{\"io.containerd.image.name\":\"late:2\"}}]}");
    cr_assert(registry_has(b.r, "docker.io/library/late:2"));
    gone(b.dir, "late/index.json");
    gone(b.dir, "late");
    close_bench(&b);
}

Test(registry, an_installed_image_of_docker_hub_is_only_a_stand_in)
{
    bench_t b;
    open_bench(&b);
    why_t why;
    registry_t *both;
    bench_t own = {.dir = "/tmp/kubelet-registry-XXXXXX"};
    cr_assert_not_null(mkdtemp(own.dir));
    cr_assert_eq(registry_new(own.dir, b.dir, 0, &both, &why), ERR_OK);
    expect(both, "GET", "/v2/library/web/manifests/1", "404 Not Found", "MANIFEST_UNKNOWN");
    expect(both, "GET", "/v2/library/web/manifests/1?ns=stand-in.troupe.invalid", "200 OK", "test");
#define OWN "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"
    folder(own.dir, "web");
    folder(own.dir, "web/blobs");
    folder(own.dir, "web/blobs/sha256");
    put(own.dir, "web/blobs/sha256/" OWN, "own");
    put(own.dir, "web/index.json",
        "{\"manifests\":[{\"digest\":\"sha256:" OWN
        "\",\"annotations\":{\"io.containerd.image.name\":\"web:1\"}}]}");
    expect(both, "GET", "/v2/library/web/manifests/1", "200 OK", "own");
    expect(both, "GET", "/v2/library/web/blobs/sha256:" DIGEST, "200 OK", "test");
    registry_destroy(&both);
    gone(own.dir, "web/blobs/sha256/" OWN);
    gone(own.dir, "web/blobs/sha256");
    gone(own.dir, "web/blobs");
    gone(own.dir, "web/index.json");
    gone(own.dir, "web");
    rmdir(own.dir);
    close_bench(&b);
}

Test(registry, installed_images_lie_beside_the_program)
{
    char program[4096];
    ssize_t len = readlink("/proc/self/exe", program, sizeof program - 1);
    cr_assert(len > 0);
    program[len] = 0;
    char *dir = registry_installed_dir();
    char *prefix = str_dup_n(dir, strlen(dir) - strlen("/share/troupe/images"));
    cr_expect(has_prefix(program, prefix), "%s is not above %s", prefix, program);
    char *rest = program + strlen(prefix);
    cr_expect(rest[0] == '/' && strchr(rest + 1, '/') == strrchr(rest, '/'), "%s", rest);
    free(prefix);
    free(dir);
}

// FOLDER/web as FOLDER.tar
static void pack(const char *folder) {
    CLEANUP(free_charp) char *from = str_printf("%s/web", folder);
    CLEANUP(free_charp) char *to = str_printf("%s.tar", folder);
    const char *const argv[] = {"tar", "-C", from, "-cf", to, "index.json", "blobs", NULL};
    pid_t pid;
    int status = -1;
    cr_assert_eq(posix_spawnp(&pid, "tar", NULL, NULL, (char *const *)argv, environ), 0);
    cr_assert_eq(waitpid(pid, &status, 0), pid);
    cr_assert_eq(status, 0, "tar ended with status %d", status);
}

Test(registry, an_archive_is_known_once_it_is_copied_whole)
{
    bench_t b;
    open_bench(&b);
    gone(b.dir, "web/index.json");
    put(b.dir, "web/index.json",
        "{\"manifests\":[{\"digest\":\"sha256:" DIGEST
        "\",\"annotations\":{\"org.opencontainers.image.ref.name\":\"3\"}}]}");
    pack(b.dir);
    CLEANUP(free_charp) char *from = str_printf("%s.tar", b.dir);
    CLEANUP(free_charp) char *to = str_printf("%s/tool.tar", b.dir);
    int in = open(from, O_RDONLY | O_CLOEXEC), out = open(to, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    char block[512];
    for (ssize_t len, blocks = 0; (len = read(in, block, sizeof block)) > 0; blocks++) {
        cr_assert_eq(write(out, block, (size_t)len), len);
        // Its index, not yet its blob: headers of folders and of the file come between them.
        if (blocks == 4) cr_expect_not(registry_has(b.r, "tool:3"), "half of the archive");
    }
    close(in);
    close(out);
    cr_expect(registry_has(b.r, "tool:3"));
    expect(b.r, "GET", "/v2/library/tool/manifests/3?ns=docker.io", "200 OK", "test");
    remove(from);
    gone(b.dir, "tool.tar");
    close_bench(&b);
}

// Writes an entry of a tar file at `at`. `size` has the 12 bytes of the header's field.
static void put_entry(int fd, off_t at, const char *name, char type, const char *size,
                      const char *content) {
    char blocks[1024] = "";
    snprintf(blocks, 100, "%s", name);
    memcpy(blocks + 124, size, 12);
    blocks[156] = type;
    snprintf(blocks + 512, 512, "%s", content);
    cr_assert_eq(pwrite(fd, blocks, sizeof blocks, at), (ssize_t)sizeof blocks);
}

Test(registry, an_entry_of_8_gib_is_read_in_the_formats_of_gnu_and_pax)
{
    for (int is_pax = 0; is_pax < 2; is_pax++) {
        bench_t b;
        open_bench(&b);
        CLEANUP(free_charp) char *path = str_printf("%s/large.tar", b.dir);
        CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
        char size[12];
        off_t at = is_pax ? 1024 : 0;
        if (is_pax) put_entry(fd, 0, "x", 'x', "00000000036", "11 mtime=0\n19 size=8589934592\n");
        put_entry(fd, at, "blobs/sha256/" OWN, '0',
                  is_pax ? "00000000000" : "\x80\0\0\0\0\0\0\x02\0\0\0\0", "");
        const char *index = "{\"manifests\":[{\"digest\":\"sha256:" OWN
                            "\",\"annotations\":{\"io.containerd.image.name\":\"large:1\"}}]}";
        snprintf(size, sizeof size, "%011o", (unsigned)strlen(index));
        put_entry(fd, at + 512 + ((off_t)8 << 30), "index.json", '0', size, index); // after a hole
        cr_expect(registry_has(b.r, "docker.io/large:1"));
        expect(b.r, "HEAD", "/v2/library/large/blobs/sha256:" OWN, "200 OK", ": 8589934592\r");
        gone(b.dir, "large.tar");
        close_bench(&b);
    }
}

Test(registry, broken_files_are_passed_over)
{
    bench_t b;
    open_bench(&b);
    put(b.dir, "cut.tar", "not a tar");
    char *block = mem_new(600);
    memset(block, 'x', 599);
    put(b.dir, "long.tar", block);
    free(block);
    cr_assert(registry_has(b.r, "web:1"));
    gone(b.dir, "cut.tar");
    gone(b.dir, "long.tar");
    close_bench(&b);
}

Test(registry, names_become_whole)
{
    struct {
        const char *ref, *whole;
    } table[] = {
        {"nginx", "docker.io/library/nginx:latest"},
        {"nginx:1.2", "docker.io/library/nginx:1.2"},
        {"docker.io/app:1", "docker.io/library/app:1"},
        {"index.docker.io/app", "docker.io/library/app:latest"},
        {"index.docker.io/me/app", "docker.io/me/app:latest"},
        {"docker.io/a.b/c", "docker.io/a.b/c:latest"},
        {"me/app", "docker.io/me/app:latest"},
        {"quay.io/a/b", "quay.io/a/b:latest"},
        {"localhost/a", "localhost/a:latest"},
        {"host:5000/a", "host:5000/a:latest"},
        {"a@sha256:12", "docker.io/library/a@sha256:12"},
        {"", NULL},
        {"a b", NULL},
        {":x", NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(table); i++) {
        char *whole = image_whole_name(table[i].ref);
        if (table[i].whole)
            cr_expect_str_eq(whole, table[i].whole);
        else
            cr_expect_null(whole);
        free(whole);
    }
    ASSERT_NO_LEAKS();
}

Test(registry, another_node_reads_parts_within_a_blob)
{
    bench_t b;
    open_bench(&b);
    arena_t arena = {0};
    Node__ReadImage ask = {.name = "docker.io/library/web:1", .is_manifest = true};
    const Node__ImagePart *part = registry_read(b.r, &arena, &ask);
    cr_assert(part && part->size == 4 && !part->data.len && streq(part->digest, "sha256:" DIGEST));
    ask = (Node__ReadImage){.name = "sha256:" DIGEST, .offset = 1, .length = 100};
    part = registry_read(b.r, &arena, &ask);
    cr_assert(part && part->data.len == 3 && !memcmp(part->data.data, "est", 3));
    const Node__ReadImage wrong[] = {
        {.name = ask.name, .offset = -1, .length = 1},
        {.name = ask.name, .offset = 5, .length = 1},
        {.name = ask.name, .length = REGISTRY_PART_MAX_BYTES + 1},
        {.name = "docker.io/library/web:2", .is_manifest = true},
        {.name = "web/index.json"},
    };
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_null(registry_read(b.r, &arena, &wrong[i]), "request %zu", i);
    arena_done(&arena);
    close_bench(&b);
}

Test(registry, a_request_without_the_token_gets_no_image)
{
    static const char *const paths[] = {"/v2/library/web/manifests/1",
                                        "/v2/library/web/blobs/sha256:" DIGEST};
    static const char *const wrong[] = {NULL, "Bearer 00000000000000000000000000000000"};
    bench_t b;
    open_bench(&b);
    for (size_t i = 0; i < LENGTH_OF(paths); i++) {
        expect(b.r, "GET", paths[i], "200 OK", "test");
        for (size_t k = 0; k < LENGTH_OF(wrong); k++) {
            char *answer = get_as(b.r, wrong[k], "GET", paths[i]);
            cr_expect(strstr(answer, "403 Forbidden") && !strstr(answer, "test"), "%s", answer);
            free(answer);
        }
    }
    close_bench(&b);
}
