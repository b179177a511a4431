// Links between processes: two in one test over ipc and tcp, and real ones that are killed.
#include "runtime/link/lane.h"
#include "runtime/link/link.h"
#include "runtime/process/process_inner.h"
#include "runtime/link/wire.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/base/text.h"
#include "support/hand.h"
#include "support/leaks.h"
#include "troupe/api.pb-c.h"
#include <arpa/inet.h>
#include <fcntl.h>
#include <ftw.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <zmq.h>

// ---- a folder of its own -----------------------------------------------------------------------
static char *make_folder(void) {
    char *folder = str_dup("/tmp/process-link-XXXXXX");
    cr_assert_not_null(mkdtemp(folder));
    return folder;
}
static int remove_entry(const char *path, const struct stat *st, int flag, struct FTW *ftw) {
    return remove(path);
}
static void remove_folder(char **folder) {
    if (!*folder) return;
    nftw(*folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
    free_charp(folder);
}

static process_t *make_process(const char *name, const process_options_t *more) {
    process_options_t o = more ? *more : (process_options_t){0};
    process_t *p;
    why_t why;
    o.name = name, o.host = "test";
    cr_assert_eq(process_new(&o, &p, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_add_dispatcher(p, "d", &why), ERR_OK, "%s", why.text);
    return p;
}
static void spawn_echo(process_t *p, const char *name) {
    why_t why;
    cr_assert_eq(process_spawn(p, "d", &echo_actor, name, NULL, NULL, &why), ERR_OK, "%s",
                 why.text);
}
static void listen_ipc(process_t *p, const char *endpoint, const char *principal) {
    why_t why;
    listen_options_t o = {.endpoint = endpoint, .socket_mode = 0600, .principal = principal};
    cr_assert_eq(process_listen(p, &o, &why), ERR_OK, "%s", why.text);
}
static void connect_ipc(process_t *p, const char *peer, const char *endpoint) {
    why_t why;
    connect_options_t o = {.peer = peer, .endpoint = endpoint};
    cr_assert_eq(process_connect(p, &o, &why), ERR_OK, "%s", why.text);
}
static void end(process_t **p) {
    process_stop(*p);
    process_destroy(p);
}
#define ASSERT_HEARD(hand, n, want_type, want_text)                      \
    do {                                                                 \
        const heard_t *heard_ = hand_heard((hand), (n));                 \
        cr_assert_not_null(heard_, "nothing was heard");                 \
        cr_assert_str_eq(heard_->type, (want_type), "%s", heard_->text); \
        cr_assert_str_eq(heard_->text, (want_text));                     \
    } while (0)

// ---- two processes in one test -----------------------------------------------------------------
// Process a listens, b connects to it, with a hand of the test in b.
typedef struct {
    char *folder, *endpoint;
    process_t *a, *b;
    hand_t hand;
} pair_t;

static void pair_open(pair_t *p) {
    p->folder = make_folder();
    p->endpoint = str_printf("ipc://%s/a.sock", p->folder);
    p->a = make_process("a", NULL), p->b = make_process("b", NULL);
    hand_init(&p->hand);
}
static void pair_link(pair_t *p, const char *principal, const char *reached) {
    listen_ipc(p->a, p->endpoint, "part");
    hand_spawn(&p->hand, p->b, "d", principal, "b");
    connect_ipc(p->b, "a", p->endpoint);
    cr_assert(hand_reaches(&p->hand, reached));
}
static void pair_close(pair_t *p) {
    if (p->b) end(&p->b);
    if (p->a) end(&p->a);
    hand_done(&p->hand);
    remove_folder(&p->folder);
    free_charp(&p->endpoint);
}

Test(link, over_ipc_each_side_asks_the_other)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/parts/a.sock", folder);
    hand_t ha, hb;
    hand_init(&ha), hand_init(&hb);
    process_t *a = make_process("a", NULL), *b = make_process("b", NULL);
    spawn_echo(a, "of-a");
    hand_spawn(&ha, a, "d", NULL, "a");
    listen_ipc(a, endpoint, "part");
    hand_spawn(&hb, b, "d", NULL, "b");
    connect_ipc(b, "a", endpoint);
    cr_assert(hand_reaches(&hb, "echo"));
    hand_ask(&hb, "echo", "hello", 7, 1);
    ASSERT_HEARD(&hb, 0, "LogChunk", "hello by of-a for part");
    cr_assert_eq(hb.heard[0].number, 7);
    cr_assert_eq(hb.heard[0].tag, 1);
    cr_assert_str_eq(hb.heard[0].principal, "part");
    hand_ask(&hb, "echo", "", 0, 3); // a message without bytes has a body, too
    ASSERT_HEARD(&hb, 1, "LogChunk", " by of-a for part");
    // What is spawned later is told, and the listening side may ask as well.
    spawn_echo(b, "of-b");
    cr_assert(hand_reaches(&ha, "echo/of-b"));
    hand_ask(&ha, "echo/of-b", "there", 0, 2);
    ASSERT_HEARD(&ha, 0, "LogChunk", "there by of-b for part");
    struct stat st;
    CLEANUP(free_charp) char *parts = str_printf("%s/parts", folder);
    cr_assert_eq(stat(parts, &st), 0);
    cr_assert_eq(st.st_mode & 0777, 0700);
    cr_assert_eq(stat(endpoint + strlen("ipc://"), &st), 0);
    cr_assert_eq(st.st_mode & 0777, 0600);
    end(&b), end(&a);
    hand_done(&ha), hand_done(&hb);
    remove_folder(&folder);
    free_charp(&parts), free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

Test(link, an_actor_may_ask_before_the_news_of_it_has_come)
{
    enum { NEWCOMERS = 8 };
    pair_t p;
    hand_t hands[NEWCOMERS];
    pair_open(&p);
    spawn_echo(p.a, "of-a");
    pair_link(&p, NULL, "echo");
    for (int i = 0; i < NEWCOMERS; i++) {
        char name[16];
        snprintf(name, sizeof name, "new-%d", i);
        hand_init(&hands[i]);
        hand_spawn(&hands[i], p.b, "d", NULL, name);
        hand_ask(&hands[i], "echo", "x", 0, 1);
    }
    for (int i = 0; i < NEWCOMERS; i++)
        ASSERT_HEARD(&hands[i], 0, "LogChunk", "x by of-a for part");
    pair_close(&p);
    for (int i = 0; i < NEWCOMERS; i++) hand_done(&hands[i]);
    ASSERT_NO_LEAKS();
}

Test(link, messages_of_a_pair_stay_in_order_and_all_arrive)
{
    enum { MESSAGES = 20000 };
    pair_t p;
    hand_t ha;
    pair_open(&p);
    hand_init(&ha);
    hand_spawn(&ha, p.a, "d", NULL, "a");
    pair_link(&p, NULL, "hand/a");
    for (int i = 0; i < MESSAGES; i++) hand_tell(&p.hand, "hand/a", "x", i);
    cr_assert_not_null(hand_heard(&ha, MESSAGES - 1));
    for (int i = 0; i < MESSAGES; i++) cr_assert_eq(ha.heard[i].number, i);
    pair_close(&p);
    hand_done(&ha);
    ASSERT_NO_LEAKS();
}

Test(link, a_stream_flows_longer_than_its_window)
{
    pair_t p;
    pair_open(&p);
    spawn_echo(p.a, "of-a");
    pair_link(&p, NULL, "echo");
    hand_open(&p.hand, "echo", 1000, 5);
    const heard_t *last = hand_heard(&p.hand, 1000);
    cr_assert_not_null(last);
    cr_assert_str_eq(last->type, "StreamEnd");
    cr_assert_eq(last->err, ERR_OK);
    for (int i = 0; i < 1000; i++) cr_assert_eq(p.hand.heard[i].number, i + 1);
    // Its server's process ends: the stream does, too, at once.
    hand_forget(&p.hand);
    hand_open(&p.hand, "echo", -1, 6);
    ASSERT_HEARD(&p.hand, 0, "LogChunk", "");
    hand_ask(&p.hand, "echo", "still there", 0, 7);
    ASSERT_HEARD(&p.hand, 1, "LogChunk", "still there by of-a for part");
    end(&p.a);
    last = hand_heard(&p.hand, 2);
    cr_assert_not_null(last);
    cr_assert_str_eq(last->type, "StreamEnd");
    cr_assert_eq(last->err, ERR_UNAVAILABLE);
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

Test(link, the_command_lines_socket_lets_in_the_command_line_only)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/troupe.sock", folder);
    hand_t cli, evil;
    hand_init(&cli), hand_init(&evil);
    process_t *a = make_process("a", NULL), *b = make_process("cli-1", NULL),
              *c = make_process("cli-2", NULL);
    why_t why;
    spawn_echo(a, "of-a");
    cr_assert_eq(process_listen(a,
                                &(listen_options_t){.endpoint = endpoint,
                                                    .socket_mode = 0660,
                                                    .socket_group = "no-such-group",
                                                    .principal = "admin"},
                                &why),
                 ERR_OK, "%s", why.text);
    hand_spawn(&cli, b, "d", "cli", "cli-1");
    connect_ipc(b, "", endpoint);
    hand_spawn(&evil, c, "d", "store", "m1");
    connect_ipc(c, "", endpoint);
    cr_assert(hand_reaches(&cli, "echo"));
    hand_ask(&cli, "echo", "x", 0, 1);
    ASSERT_HEARD(&cli, 0, "LogChunk", "x by of-a for admin");
    // One that sends as a store is refused: its ask fails at once and says why.
    cr_assert(hand_reaches(&evil, "echo"));
    hand_ask(&evil, "echo", "x", 0, 1);
    const heard_t *heard = hand_heard(&evil, 0);
    cr_assert_not_null(heard);
    cr_assert_eq(heard->err, ERR_FORBIDDEN, "%s", heard->text);
    cr_assert(strstr(heard->text, "no right to send as store/m1"), "%s", heard->text);
    hand_ask(&cli, "echo", "y", 0, 2);
    ASSERT_HEARD(&cli, 1, "LogChunk", "y by of-a for admin");
    struct stat st;
    cr_assert_eq(stat(endpoint + strlen("ipc://"), &st), 0);
    cr_assert_eq(st.st_mode & 0777, 0660);
    end(&c), end(&b), end(&a);
    hand_done(&cli), hand_done(&evil);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

// ---- tcp with keys -----------------------------------------------------------------------------
static char *free_tcp_endpoint(void) {
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t len = sizeof at;
    cr_assert_eq(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    cr_assert_eq(getsockname(fd, (struct sockaddr *)&at, &len), 0);
    close(fd);
    return str_printf("tcp://127.0.0.1:%d", ntohs(at.sin_port));
}

static void write_file(const char *path, const char *text) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0600);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
}

// FOLDER/NAME.cert_secret and FOLDER/NAME.cert; allowed: also FOLDER/allowed/NAME.cert
static void make_keys(const char *folder, const char *name, bool allowed) {
    char public_key[41], secret_key[41];
    cr_assert_eq(zmq_curve_keypair(public_key, secret_key), 0);
    CLEANUP(free_charp)
    char *secret = str_printf("curve\n    public-key = \"%s\"\n    secret-key = \"%s\"\n",
                              public_key, secret_key);
    CLEANUP(free_charp) char *public = str_printf("curve\n    public-key = \"%s\"\n", public_key);
    CLEANUP(free_charp) char *secret_path = str_printf("%s/%s.cert_secret", folder, name);
    CLEANUP(free_charp) char *public_path = str_printf("%s/%s.cert", folder, name);
    CLEANUP(free_charp) char *allowed_dir = str_printf("%s/allowed", folder);
    CLEANUP(free_charp) char *allowed_path = str_printf("%s/%s.cert", allowed_dir, name);
    write_file(secret_path, secret);
    write_file(public_path, public);
    mkdir(allowed_dir, 0700);
    if (allowed) write_file(allowed_path, public);
}

static bool nodes_are_themselves(void *arg, const char *principal, const char *address) {
    if (streq(principal, "master")) return true;
    return streq(principal, "node-1") && streq(address, "hand/node-1");
}

static err_t connect_tcp(process_t *p, const char *folder, const char *endpoint, const char *key,
                         const char *server) {
    why_t why;
    CLEANUP(free_charp) char *key_file = str_printf("%s/%s.cert_secret", folder, key);
    CLEANUP(free_charp) char *server_file = str_printf("%s/%s.cert", folder, server);
    return process_connect(p,
                           &(connect_options_t){.endpoint = endpoint,
                                                .key_file = key_file,
                                                .server_key_file = server_file},
                           &why);
}

Test(link, over_tcp_a_key_that_is_not_listed_is_refused)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = free_tcp_endpoint();
    CLEANUP(free_charp) char *allowed = str_printf("%s/allowed", folder);
    CLEANUP(free_charp) char *key = str_printf("%s/master.cert_secret", folder);
    make_keys(folder, "master", false);
    make_keys(folder, "node-1", true);
    make_keys(folder, "stranger", false);
    process_options_t rules = {.may_speak_as = nodes_are_themselves};
    process_t *a = make_process("a", &rules), *b = make_process("b", &rules),
              *c = make_process("c", &rules);
    hand_t node, stranger;
    hand_init(&node), hand_init(&stranger);
    why_t why;
    spawn_echo(a, "of-a");
    cr_assert_eq(process_listen(a,
                                &(listen_options_t){.endpoint = endpoint,
                                                    .key_file = key,
                                                    .allowed_keys_dir = allowed},
                                &why),
                 ERR_OK, "%s", why.text);
    hand_spawn(&node, b, "d", NULL, "node-1");
    hand_spawn(&stranger, c, "d", NULL, "node-1");
    cr_assert_eq(connect_tcp(c, folder, endpoint, "stranger", "master"), ERR_OK);
    cr_assert_eq(connect_tcp(b, folder, endpoint, "node-1", "master"), ERR_OK);
    cr_assert(hand_reaches(&node, "echo"));
    hand_ask(&node, "echo", "x", 0, 1);
    ASSERT_HEARD(&node, 0, "LogChunk", "x by of-a for node-1");
    hand_ask(&stranger, "echo", "x", 0, 1);
    const heard_t *heard = hand_heard(&stranger, 0);
    cr_assert_not_null(heard);
    cr_assert_eq(heard->err, ERR_UNAVAILABLE);
    // Its certificate appears in the folder: from then on it may.
    CLEANUP(free_charp) char *from = str_printf("%s/stranger.cert", folder);
    CLEANUP(free_charp) char *to = str_printf("%s/allowed/stranger.cert", folder);
    cr_assert_eq(rename(from, to), 0);
    cr_assert(hand_reaches(&stranger, "echo"));
    end(&c), end(&b), end(&a);
    hand_done(&node), hand_done(&stranger);
    remove_folder(&folder);
    free_charp(&endpoint), free_charp(&allowed), free_charp(&key), free_charp(&from),
        free_charp(&to);
    ASSERT_NO_LEAKS();
}

Test(link, over_tcp_a_key_that_is_removed_loses_its_connection)
{
    char *folder = make_folder(), *endpoint = free_tcp_endpoint();
    char *allowed = str_printf("%s/allowed", folder), *file = str_printf("%s/node-1.cert", allowed);
    char *key = str_printf("%s/master.cert_secret", folder);
    make_keys(folder, "master", false);
    make_keys(folder, "node-1", true);
    process_options_t rules = {.may_speak_as = nodes_are_themselves};
    process_t *a = make_process("a", &rules), *b = make_process("b", &rules);
    hand_t node;
    hand_init(&node);
    why_t why;
    spawn_echo(a, "of-a");
    listen_options_t options = {.endpoint = endpoint, .key_file = key, .allowed_keys_dir = allowed};
    cr_assert_eq(process_listen(a, &options, &why), ERR_OK, "%s", why.text);
    hand_spawn(&node, b, "d", NULL, "node-1");
    cr_assert_eq(connect_tcp(b, folder, endpoint, "node-1", "master"), ERR_OK);
    cr_assert(hand_reaches(&node, "echo"));
    hand_open(&node, "echo", -1, 1);
    ASSERT_HEARD(&node, 0, "LogChunk", "");
    hand_ask(&node, "echo", "x", 0, 2);
    ASSERT_HEARD(&node, 1, "LogChunk", "x by of-a for node-1");
    cr_assert_eq(unlink(file), 0);
    const heard_t *heard = hand_heard(&node, 2);
    cr_assert_not_null(heard, "the stream is still open");
    cr_assert_str_eq(heard->type, "StreamEnd");
    hand_ask(&node, "echo", "x", 0, 3);
    heard = hand_heard(&node, 3);
    cr_assert(heard && heard->err != ERR_OK);
    end(&b), end(&a);
    hand_done(&node);
    remove_folder(&folder);
    free(endpoint), free(allowed), free(file), free(key);
    ASSERT_NO_LEAKS();
}

static err_t flicker_start(actor_t *me, const void *args, why_t *why) {
    actor_settle_again(me);
    return ERR_OK;
}

static void flicker_settle(actor_t *me) {
    bool *is_ready = actor_state(me);
    actor_set_ready(me, *is_ready = !*is_ready);
    actor_settle_again(me);
}

// The directory changes in every round of the listening link, also in the round of its answer.
Test(link, a_change_of_actors_does_not_overtake_the_first_hello)
{
    enum { CONNECTIONS = 100 };
    static const handler_t none[] = {{NULL}};
    static const actor_def_t flicker = {.role = "flicker",
                                        .state_size = sizeof(bool),
                                        .start = flicker_start,
                                        .handlers = none,
                                        .settle = flicker_settle};
    pair_t p;
    why_t why;
    pair_open(&p);
    spawn_echo(p.a, "of-a");
    const listen_options_t options = {
        .endpoint = p.endpoint, .socket_mode = 0600, .principal = "part", .dispatcher = "d"};
    cr_assert_eq(process_listen(p.a, &options, &why), ERR_OK, "%s", why.text);
    hand_spawn(&p.hand, p.b, "d", "cli", "b");
    FILE *log = tmpfile(); // a refused link connects again, so only its warning shows the fault
    int own_stderr = dup(STDERR_FILENO);
    dup2(fileno(log), STDERR_FILENO);
    for (int i = 0; i < CONNECTIONS; i++) {
        cr_assert_eq(process_spawn(p.a, "d", &flicker, "a", NULL, NULL, &why), ERR_OK);
        connect_ipc(p.b, "a", p.endpoint);
        cr_assert(hand_reaches(&p.hand, "echo"));
        // libzmq 4.3 can leak 460 bytes when a socket is closed between two frames of a message.
        // So the flood ends first, and the echo comes after its last message.
        process_retire(p.a, "flicker/a", "the connection is made");
        hand_ask(&p.hand, "echo", "x", 0, 1);
        (void)hand_heard(&p.hand, (size_t)i);
        process_disconnect(p.b, p.endpoint);
    }
    dup2(own_stderr, STDERR_FILENO);
    close(own_stderr);
    rewind(log);
    for (char line[512]; fgets(line, sizeof line, log);)
        cr_expect_null(strstr(line, "is refused"), "%s", line);
    fclose(log);
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

Test(link, a_private_actor_refuses_a_peer_that_is_no_part_of_its_machine)
{
    actor_def_t private_echo = echo_actor;
    private_echo.is_private = true;
    for (int is_part = 0; is_part < 2; is_part++) {
        pair_t p;
        why_t why;
        pair_open(&p);
        cr_assert_eq(process_spawn(p.a, "d", &private_echo, "of-a", NULL, NULL, &why), ERR_OK);
        listen_ipc(p.a, p.endpoint, is_part ? "part" : "admin");
        hand_spawn(&p.hand, p.b, "d", "cli", "b");
        connect_ipc(p.b, "a", p.endpoint);
        cr_assert(hand_reaches(&p.hand, "echo"));
        hand_ask(&p.hand, "echo", "x", 0, 1);
        const heard_t *heard = hand_heard(&p.hand, 0);
        cr_assert(heard && heard->err == (is_part ? ERR_OK : ERR_FORBIDDEN));
        pair_close(&p);
    }
    ASSERT_NO_LEAKS();
}

Test(link, no_other_process_sends_with_the_role_of_tests)
{
    pair_t p;
    pair_open(&p);
    spawn_echo(p.a, "of-a");
    pair_link(&p, "test", "echo");
    hand_ask(&p.hand, "echo", "x", 0, 1);
    const heard_t *heard = hand_heard(&p.hand, 0);
    cr_assert(heard && heard->err == ERR_FORBIDDEN);
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

// What the log says from now on can be read from the answer.
static int overhear_log(void) {
    int fds[2];
    cr_assert_eq(pipe2(fds, O_CLOEXEC), 0);
    cr_assert_geq(dup2(fds[1], STDERR_FILENO), 0);
    close(fds[1]);
    return fds[0];
}
static void assert_log_says(int fd, const char *text) {
    CLEANUP(text_done) text_t heard = TEXT_HEAP;
    char part[512];
    struct pollfd more = {fd, POLLIN, 0};
    int64_t end_ms = clock_monotonic_ms() + HAND_PATIENCE_MS;
    while (!strstr(text_str(&heard), text) && clock_monotonic_ms() < end_ms) {
        ssize_t len = poll(&more, 1, 1000) == 1 ? read(fd, part, sizeof part) : 0;
        text_addn(&heard, part, (size_t)len);
    }
    cr_assert(strstr(text_str(&heard), text), "%s is not in:\n%s", text, text_str(&heard));
}

// A copied key does not push out who has it: the second one must wait until the first is gone.
Test(link, over_tcp_a_process_that_lives_keeps_its_name_from_another_machine)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = free_tcp_endpoint();
    CLEANUP(free_charp) char *allowed = str_printf("%s/allowed", folder);
    CLEANUP(free_charp) char *key = str_printf("%s/master.cert_secret", folder);
    CLEANUP(free_charp)
    char *elsewhere = str_printf("tcp://127.0.0.2:0;%s", endpoint + strlen("tcp://"));
    make_keys(folder, "master", false);
    make_keys(folder, "node-1", true);
    process_options_t rules = {.may_speak_as = nodes_are_themselves};
    process_t *a = make_process("a", &rules), *first = make_process("node-1", &rules),
              *second = make_process("node-1", &rules);
    hand_t one, two;
    hand_init(&one), hand_init(&two);
    why_t why;
    spawn_echo(a, "of-a");
    cr_assert_eq(process_listen(a,
                                &(listen_options_t){.endpoint = endpoint,
                                                    .key_file = key,
                                                    .allowed_keys_dir = allowed},
                                &why),
                 ERR_OK, "%s", why.text);
    hand_spawn(&one, first, "d", NULL, "node-1");
    hand_spawn(&two, second, "d", NULL, "node-1");
    cr_assert_eq(connect_tcp(first, folder, endpoint, "node-1", "master"), ERR_OK);
    cr_assert(hand_reaches(&one, "echo"));
    CLEANUP(close_fdp) int log = overhear_log();
    cr_assert_eq(connect_tcp(second, folder, elsewhere, "node-1", "master"), ERR_OK);
    assert_log_says(log, "refused by the other side: node-1 is linked already, from 127.0.0.1");
    hand_ask(&one, "echo", "x", 0, 1);
    ASSERT_HEARD(&one, 0, "LogChunk", "x by of-a for node-1");
    end(&first);
    cr_assert(hand_reaches(&two, "echo"));
    end(&second), end(&a);
    hand_done(&one), hand_done(&two);
    remove_folder(&folder);
    free_charp(&endpoint), free_charp(&allowed), free_charp(&key), free_charp(&elsewhere);
    ASSERT_NO_LEAKS();
}

Test(link, tcp_without_keys_and_a_missing_certificate_are_errors)
{
    process_t *a = make_process("a", NULL);
    why_t why;
    cr_assert_eq(process_listen(a, &(listen_options_t){.endpoint = "tcp://127.0.0.1:1"}, &why),
                 ERR_INVALID);
    cr_assert_str_eq(why.text,
                     "tcp://127.0.0.1:1: tcp needs the files of our key and of the server's key");
    cr_assert_eq(process_connect(a,
                                 &(connect_options_t){.endpoint = "tcp://127.0.0.1:1",
                                                      .key_file = "/nowhere",
                                                      .server_key_file = "/nowhere"},
                                 &why),
                 ERR_NOT_FOUND, "%s", why.text);
    cr_assert_eq(process_listen(a, &(listen_options_t){.endpoint = "udp://x"}, &why), ERR_INVALID);
    end(&a);
    ASSERT_NO_LEAKS();
}

// ---- garbage -----------------------------------------------------------------------------------
static void send_frames(void *socket, rng_t *r, const uint8_t *valid, size_t valid_len) {
    size_t frames = rng_below(r, 4);
    for (size_t i = 0; i <= frames; i++) {
        uint8_t frame[2048];
        size_t len = rng_below(r, rng_chance(r, 0.1) ? sizeof frame : 64);
        for (size_t k = 0; k < len; k++) frame[k] = (uint8_t)rng_next(r);
        if (rng_chance(r, 0.4)) len = rng_below(r, valid_len + 1), memcpy(frame, valid, len);
        zmq_send(socket, frame, len, (i < frames ? ZMQ_SNDMORE : 0) | ZMQ_DONTWAIT);
    }
}

Test(link, garbage_costs_its_sender_the_connection_and_nobody_else_anything)
{
    pair_t p;
    pair_open(&p);
    spawn_echo(p.a, "of-a");
    pair_link(&p, NULL, "echo");
    log_set_level(LOG_LEVEL_ERROR);
    uint8_t valid[WIRE_MAX_BYTES];
    size_t valid_len = wire_write(&(wire_t){.to = bytes_of_str("echo/of-a"),
                                            .from = bytes_of_str("hand/b"),
                                            .type = bytes_of_str("troupe.api.LogChunk"),
                                            .sequence = 1},
                                  valid);
    rng_t r;
    rng_init(&r, 3);
    void *context = zmq_ctx_new();
    for (int i = 0; i < 200; i++) {
        void *socket = zmq_socket(context, rng_chance(&r, 0.2) ? ZMQ_REQ : ZMQ_DEALER);
        int linger = 100;
        zmq_setsockopt(socket, ZMQ_LINGER, &linger, sizeof linger);
        if (rng_chance(&r, 0.2)) zmq_setsockopt(socket, ZMQ_ROUTING_ID, "chosen", 6);
        cr_assert_eq(zmq_connect(socket, p.endpoint), 0);
        for (int k = 0; k < 5; k++) send_frames(socket, &r, valid, valid_len);
        zmq_close(socket);
    }
    zmq_ctx_term(context);
    hand_ask(&p.hand, "echo", "alive", 0, 1);
    ASSERT_HEARD(&p.hand, 0, "LogChunk", "alive by of-a for part");
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

// ---- real processes
// --------------------------------------------------------------------------------- A stand of
// processes to kill: forked before the test has threads, it forks on demand.
typedef struct {
    pid_t pid;
    int fd;
} stand_t;

static const char *stand_keys; // folder of the keys, for tcp

static void serve(const char *endpoint, int ready_fd) {
    process_options_t rules = {.may_speak_as = nodes_are_themselves};
    bool tcp = has_prefix(endpoint, "tcp:");
    process_t *p = make_process("server", tcp ? &rules : NULL);
    spawn_echo(p, "of-server");
    if (tcp) {
        char *key = str_printf("%s/master.cert_secret", stand_keys);
        char *allowed = str_printf("%s/allowed", stand_keys);
        listen_options_t listen = {.endpoint = endpoint,
                                   .key_file = key,
                                   .allowed_keys_dir = allowed};
        if (process_listen(p, &listen, NULL)) _exit(1);
    } else {
        listen_ipc(p, endpoint, "part");
    }
    if (write(ready_fd, "r", 1) != 1) _exit(1);
    for (;;) pause();
}

static void stand_run(int fd, const char *endpoint) {
    char order;
    pid_t server = 0;
    while (read(fd, &order, 1) == 1) {
        if (order == 's' && (server = fork()) == 0) serve(endpoint, fd);
        if (order == 'k') {
            kill(server, SIGKILL);
            waitpid(server, NULL, 0);
        }
        if (order == 'z') {
            kill(server, SIGSTOP);
            waitpid(server, NULL, WUNTRACED); // it has stopped
        }
        if (order == 'c') kill(server, SIGCONT);
        if (order != 's' && write(fd, "d", 1) != 1) break;
    }
    if (server > 0) kill(server, SIGKILL);
    _exit(0);
}

static stand_t stand_new(const char *endpoint) {
    int fds[2];
    cr_assert_eq(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds), 0);
    pid_t pid = fork();
    if (pid == 0) {
        close(fds[0]);
        stand_run(fds[1], endpoint);
    }
    close(fds[1]);
    return (stand_t){pid, fds[0]};
}
static void stand_order(stand_t *s, char order) {
    char done = 0;
    struct pollfd answer = {s->fd, POLLIN, 0};
    cr_assert_eq(write(s->fd, &order, 1), 1);
    cr_assert_eq(poll(&answer, 1, 20000), 1);
    cr_assert_eq(read(s->fd, &done, 1), 1);
}
static void stand_done(stand_t *s) {
    close(s->fd);
    waitpid(s->pid, NULL, 0);
}

Test(link, a_killed_process_fails_its_asks_at_once_and_is_found_again)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/a.sock", folder);
    stand_t stand = stand_new(endpoint);
    hand_t hb;
    hand_init(&hb);
    process_t *b = make_process("b", NULL);
    hand_spawn(&hb, b, "d", NULL, "b");
    hand_monitor(&hb, "echo/of-server");
    stand_order(&stand, 's');
    connect_ipc(b, "server", endpoint);
    size_t n = 0;
    for (int round = 0; round < 3; round++) {
        cr_assert(hand_reaches(&hb, "echo"));
        const heard_t *heard = hand_heard(&hb, n++);
        if (round == 0 && heard && streq(heard->type, "Down")) heard = hand_heard(&hb, n++);
        cr_assert_not_null(heard);
        cr_assert_str_eq(heard->type, "Up");
        cr_assert_str_eq(heard->text, "echo/of-server");
        hand_ask(&hb, "echo", "x", 0, 1);
        ASSERT_HEARD(&hb, n, "LogChunk", "x by of-server for part");
        n++;
        stand_order(&stand, 'z'); // it hangs: this ask waits …
        hand_ask(&hb, "echo", "y", 0, 2);
        stand_order(&stand, 'k'); // … until it is dead
        bool down = false, failed = false;
        for (int i = 0; i < 2; i++) {
            heard = hand_heard(&hb, n++);
            cr_assert_not_null(heard);
            down |= streq(heard->type, "Down");
            failed |=
                streq(heard->type, "Failure") && heard->err == ERR_UNAVAILABLE && heard->tag == 2;
        }
        cr_assert(down && failed, "round %d: %s %s; %s %s", round, hb.heard[n - 2].type,
                  hb.heard[n - 2].text, hb.heard[n - 1].type, hb.heard[n - 1].text);
        stand_order(&stand, 's');
    }
    end(&b);
    stand_done(&stand);
    hand_done(&hb);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

// As behind a pulled cable: the peer says nothing, not even that it is gone.
Test(link, over_tcp_a_cut_ends_monitors_and_asks_with_its_reason_until_it_is_over)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = free_tcp_endpoint();
    make_keys(folder, "master", false);
    make_keys(folder, "node-1", true);
    stand_keys = folder;
    stand_t stand = stand_new(endpoint);
    stand_order(&stand, 's');
    process_options_t rules = {.may_speak_as = nodes_are_themselves};
    process_t *b = make_process("b", &rules);
    hand_t hb;
    hand_init(&hb);
    hand_spawn(&hb, b, "d", NULL, "node-1");
    cr_assert_eq(connect_tcp(b, folder, endpoint, "node-1", "master"), ERR_OK);
    cr_assert(hand_reaches(&hb, "echo"));
    hand_monitor(&hb, "echo/of-server");
    ASSERT_HEARD(&hb, 0, "Up", "echo/of-server");
    for (size_t n = 1; n < 7; n += 3) {
        stand_order(&stand, 'z');
        hand_ask(&hb, "echo/of-server", "anybody?", 0, 5);
        cr_assert_not_null(hand_heard(&hb, n + 1));
        const heard_t *down = &hb.heard[n], *failure = &hb.heard[n + 1];
        if (streq(failure->type, "Down")) down = failure, failure = &hb.heard[n];
        cr_assert_str_eq(down->type, "Down");
        cr_assert_str_eq(down->text, "echo/of-server");
        cr_assert_eq(failure->err, ERR_UNAVAILABLE);
        cr_assert_eq(failure->tag, 5);
        cr_assert_not_null(strstr(down->reason, "heartbeats have stopped"), "%s", down->reason);
        cr_assert_not_null(strstr(failure->text, "heartbeats have stopped"), "%s", failure->text);
        stand_order(&stand, 'c');
        ASSERT_HEARD(&hb, n + 2, "Up", "echo/of-server");
    }
    end(&b);
    stand_done(&stand);
    hand_done(&hb);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

static void do_kill(actor_t *me, void *arg) {
    Actor__KillActor order = {PROTOBUF_C_MESSAGE_INIT(&actor__kill_actor__descriptor)};
    order.address = arg;
    order.reason = (char *)"a test";
    actor_ask(me, streq(actor_name(me), "a") ? "system/a" : "system/b", &order.base, 5000, 9);
}

Test(link, a_killed_link_comes_back_and_its_peers_are_up_again)
{
    pair_t p;
    pair_open(&p);
    CLEANUP(free_charp) char *link = str_printf("link/connect:%s/a.sock", p.folder);
    spawn_echo(p.a, "of-a");
    pair_link(&p, "admin", "echo");
    hand_monitor(&p.hand, "echo/of-a");
    ASSERT_HEARD(&p.hand, 0, "Up", "echo/of-a");
    hand_do(&p.hand, do_kill, link);
    ASSERT_HEARD(&p.hand, 1, "Down", "echo/of-a");
    ASSERT_HEARD(&p.hand, 2, "Up", "echo/of-a"); // the same incarnation: it was never gone
    hand_ask(&p.hand, "echo", "x", 0, 1);
    ASSERT_HEARD(&p.hand, 3, "LogChunk", "x by of-a for part");
    pair_close(&p);
    free_charp(&link);
    ASSERT_NO_LEAKS();
}

// Speaks as soon as it lives.
static err_t herald_start(actor_t *me, const void *args, why_t *why) {
    Api__LogChunk here = {PROTOBUF_C_MESSAGE_INIT(&api__log_chunk__descriptor)};
    actor_tell(me, "hand/b", &here.base);
    return ERR_OK;
}
static const actor_def_t herald_actor = {.role = "herald", .state_size = 1, .start = herald_start};

Test(link, a_restart_elsewhere_is_down_and_up_even_if_the_new_life_is_heard_of_first)
{
    enum { HERALDS = 40 };
    pair_t p;
    hand_t ha;
    why_t why;
    pair_open(&p);
    hand_init(&ha);
    hand_spawn(&ha, p.a, "d", "admin", "a");
    spawn_echo(p.a, "of-a");
    pair_link(&p, NULL, "echo");
    for (int i = 0; i < HERALDS; i++) {
        char address[32];
        snprintf(address, sizeof address, "herald/%d", i);
        hand_forget(&p.hand);
        cr_assert_eq(process_spawn(p.a, "d", &herald_actor, strchr(address, '/') + 1, NULL, NULL,
                                   &why),
                     ERR_OK);
        cr_assert_not_null(hand_heard(&p.hand, 0));
        hand_monitor(&p.hand, address);
        ASSERT_HEARD(&p.hand, 1, "Up", address);
        hand_do(&ha, do_kill, address);
        size_t downs = 0, ups = 0;
        for (size_t n = 2; n < 5; n++) {
            const heard_t *heard = hand_heard(&p.hand, n);
            cr_assert_not_null(heard, "%s: %zu times down, %zu up", address, downs, ups);
            downs += streq(heard->type, "Down"), ups += streq(heard->type, "Up");
        }
        cr_assert_eq(downs, 1);
        cr_assert_eq(ups, 1);
    }
    pair_close(&p);
    hand_done(&ha);
    ASSERT_NO_LEAKS();
}

Test(link, a_death_elsewhere_is_heard_of_once_and_with_its_reason)
{
    pair_t p;
    pair_open(&p);
    spawn_echo(p.a, "first"), spawn_echo(p.a, "second");
    pair_link(&p, NULL, "echo/second");
    hand_monitor(&p.hand, "echo/first"), hand_monitor(&p.hand, "echo/second");
    ASSERT_HEARD(&p.hand, 0, "Up", "echo/first");
    ASSERT_HEARD(&p.hand, 1, "Up", "echo/second");
    process_retire(p.a, "echo/first", "it had its day");
    ASSERT_HEARD(&p.hand, 2, "Down", "echo/first");
    cr_assert_str_eq(hand_heard(&p.hand, 2)->reason, "it had its day");
    spawn_echo(p.a, "first");
    ASSERT_HEARD(&p.hand, 3, "Up", "echo/first");
    process_retire(p.a, "echo/first", "and again");
    ASSERT_HEARD(&p.hand, 4, "Down", "echo/first");
    end(&p.a); // and with it the link, on which the first is dead already
    ASSERT_HEARD(&p.hand, 5, "Down", "echo/second");
    hand_monitor(&p.hand, "echo/nobody"); // behind all that the end has set off
    ASSERT_HEARD(&p.hand, 6, "Down", "echo/nobody");
    cr_assert_eq(p.hand.heard_len, 7);
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

Test(link, a_peer_that_starts_again_with_lower_incarnations_is_seen_by_monitors)
{
    pair_t p;
    pair_open(&p);
    // As if the clock of the first run were far ahead.
    (void)directory_next_incarnation(process_directory(p.a), "echo/x", clock_wall_ms() * 2);
    spawn_echo(p.a, "x");
    pair_link(&p, NULL, "echo/x");
    hand_monitor(&p.hand, "echo/x");
    ASSERT_HEARD(&p.hand, 0, "Up", "echo/x");
    end(&p.a);
    ASSERT_HEARD(&p.hand, 1, "Down", "echo/x");
    p.a = make_process("a", NULL);
    spawn_echo(p.a, "x");
    listen_ipc(p.a, p.endpoint, "part");
    ASSERT_HEARD(&p.hand, 2, "Up", "echo/x");
    process_retire(p.a, "echo/x", "retired");
    ASSERT_HEARD(&p.hand, 3, "Down", "echo/x");
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

// ---- news of actors and their words ------------------------------------------------------------
enum { WORDS = 200 };

static void last_words(actor_t *me, const message_t *msg, const void *body) {
    const Api__LogChunk *chunk = body;
    actor_reply(me, msg, &chunk->base);
    if (chunk->offset == WORDS - 1) actor_exit(me, "that was the last one");
}
static const handler_t mortal_rows[] = {{&api__log_chunk__descriptor, last_words}, {0}};
static const actor_def_t mortal_actor = {.role = "mortal", .handlers = mortal_rows};

Test(link, a_death_elsewhere_is_heard_of_after_the_last_words)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/a.sock", folder);
    hand_t hb;
    hand_init(&hb);
    process_t *a = make_process("a", NULL), *b = make_process("b", NULL);
    why_t why;
    cr_assert_eq(process_spawn(a, "d", &mortal_actor, "x", NULL, NULL, &why), ERR_OK);
    listen_ipc(a, endpoint, "part");
    hand_spawn(&hb, b, "d", NULL, "b");
    connect_ipc(b, "a", endpoint);
    cr_assert(hand_reaches(&hb, "mortal/x"));
    hand_monitor(&hb, "mortal/x");
    size_t n = 0;
    for (int life = 0; life < 5; life++) {
        ASSERT_HEARD(&hb, n++, "Up", "mortal/x");
        for (int i = 0; i < WORDS; i++) hand_ask(&hb, "mortal/x", "word", i, 1);
        for (int i = 0; i < WORDS; i++) ASSERT_HEARD(&hb, n++, "LogChunk", "word");
        ASSERT_HEARD(&hb, n++, "Down", "mortal/x");
    }
    end(&b), end(&a);
    hand_done(&hb);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

// A link's other side, by hand: one frame of each message is the routing id.
typedef struct {
    uint8_t id[5], head[WIRE_MAX_BYTES], body[4096];
    int head_len, body_len;
} frames_t;

static void *open_router(void *context, const char *endpoint) {
    void *router = zmq_socket(context, ZMQ_ROUTER);
    int patience_ms = HAND_PATIENCE_MS, linger = 0;
    zmq_setsockopt(router, ZMQ_RCVTIMEO, &patience_ms, sizeof patience_ms);
    zmq_setsockopt(router, ZMQ_LINGER, &linger, sizeof linger);
    cr_assert_eq(zmq_bind(router, endpoint), 0);
    return router;
}

static const Actor__Hello *next_hello(void *router, arena_t *arena, frames_t *f) {
    cr_assert_eq(zmq_recv(router, f->id, sizeof f->id, 0), sizeof f->id);
    f->head_len = zmq_recv(router, f->head, sizeof f->head, 0);
    f->body_len = zmq_recv(router, f->body, sizeof f->body, 0);
    cr_assert_gt(f->body_len, 0);
    return msg_unpack_own(arena, &actor__hello__descriptor,
                          (bytes_t){f->body, (size_t)f->body_len});
}

static void say_hello(void *router, const frames_t *to, const Actor__Hello *theirs) {
    Actor__Hello hello = *theirs;
    hello.process = (char *)"a";
    hello.n_actors = 0;
    wire_t w = {.type = bytes_of_str("troupe.actor.Hello"), .sequence = 1};
    uint8_t head[WIRE_MAX_BYTES];
    size_t head_len = wire_write(&w, head);
    blob_t *body = msg_blob(&hello.base);
    zmq_send(router, to->id, sizeof to->id, ZMQ_SNDMORE);
    zmq_send(router, head, head_len, ZMQ_SNDMORE);
    zmq_send(router, body->at, body->len, 0);
    blob_unref(&body);
}

Test(link, who_comes_between_a_hello_and_its_answer_is_told)
{
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/a.sock", folder);
    void *context = zmq_ctx_new(), *router = open_router(context, endpoint);
    process_t *b = make_process("b", NULL);
    spawn_echo(b, "first");
    connect_ipc(b, "a", endpoint);
    arena_t arena = {0};
    frames_t frames[2], news;
    const Actor__Hello *hellos[2];
    for (int i = 0; i < 2; i++) hellos[i] = next_hello(router, &arena, &frames[i]);
    actor_def_t pod = echo_actor; // of which there are most, and who speak with their node alone
    pod.role = "pod";
    why_t why;
    cr_assert_eq(process_spawn(b, "d", &pod, "untold", NULL, NULL, &why), ERR_OK, "%s", why.text);
    spawn_echo(b, "later");
    for (int i = 0; i < 2; i++) say_hello(router, &frames[i], hellos[i]);
    const Actor__Hello *told = next_hello(router, &arena, &news);
    cr_assert_not(told->whole);
    bool is_later = false;
    for (size_t i = 0; i < told->n_actors; i++) {
        is_later |= streq(told->actors[i]->address, "echo/later");
        cr_assert_str_neq(told->actors[i]->address, "pod/untold");
    }
    cr_assert(is_later);
    arena_done(&arena);
    end(&b);
    zmq_close(router);
    zmq_ctx_term(context);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

static void assert_program_is_refused(uint32_t format, const char *version, const char *reason) {
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/a.sock", folder);
    void *context = zmq_ctx_new(), *router = open_router(context, endpoint);
    process_t *b = make_process("b", NULL);
    CLEANUP(close_fdp) int log = overhear_log();
    connect_ipc(b, "a", endpoint);
    arena_t arena = {0};
    frames_t frames[2];
    const Actor__Hello *hellos[2];
    for (int i = 0; i < 2; i++) hellos[i] = next_hello(router, &arena, &frames[i]);
    for (int i = 0; i < 2; i++) { // the bulk lane is not read before the other one
        Actor__Hello hello = *hellos[i];
        cr_assert_eq(hello.format, WIRE_FORMAT);
        hello.format = format;
        hello.version = (char *)version;
        say_hello(router, &frames[i], &hello);
    }
    assert_log_says(log, reason);
    arena_done(&arena);
    end(&b);
    zmq_close(router);
    zmq_ctx_term(context);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

Test(link, a_program_that_speaks_another_format_is_refused_by_name)
{
    assert_program_is_refused(WIRE_FORMAT + 1, "9.9", "its program (9.9) speaks format 2 of the wire");
}

Test(link, a_machine_from_before_the_previous_release_is_refused_with_the_way_to_upgrade)
{
    assert_program_is_refused(WIRE_FORMAT, "0.3.0", "upgrade through 0.4.0");
}

// Within 10 s: the two sides find it out one after the other.
static void assert_refuses(process_t *p, const char *peer, uint64_t cluster) {
    arena_t arena = {0};
    link_foreign_t *foreign;
    link_cluster_t *own = directory_cluster(process_directory(p));
    int64_t end_ms = clock_monotonic_ms() + HAND_PATIENCE_MS;
    while (!link_cluster_foreign(own, clock_monotonic_ms(), &arena, &foreign) &&
           clock_monotonic_ms() < end_ms)
        poll(NULL, 0, 1);
    cr_assert_eq(link_cluster_foreign(own, clock_monotonic_ms(), &arena, &foreign), 1);
    cr_assert_str_eq(foreign[0].process, peer);
    cr_assert_eq(foreign[0].id, cluster);
    arena_done(&arena);
}

Test(link, two_clusters_are_not_linked_and_both_logs_say_so)
{
    pair_t p;
    pair_open(&p);
    CLEANUP(close_fdp) int log = overhear_log();
    link_cluster_own(directory_cluster(process_directory(p.a)), 0xa1);
    link_cluster_own(directory_cluster(process_directory(p.b)), 0xb2);
    spawn_echo(p.a, "of-a");
    listen_ipc(p.a, p.endpoint, "part");
    connect_ipc(p.b, "a", p.endpoint);
    assert_log_says(log, "a (principal part) is refused: a belongs to cluster 00000000000000a1, b "
                         "to cluster 00000000000000b2");
    assert_refuses(p.b, "a", 0xa1);
    assert_refuses(p.a, "b", 0xb2);
    place_t place;
    cr_assert_not(directory_find(process_directory(p.b), "echo/of-a", &place));
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

static void await_cluster(process_t *p, uint64_t id) {
    link_cluster_t *own = directory_cluster(process_directory(p));
    int64_t end_ms = clock_monotonic_ms() + 60 * 1000;
    while (link_cluster_claim(own).id != id && clock_monotonic_ms() < end_ms) poll(NULL, 0, 1);
    cr_assert_eq(link_cluster_claim(own).id, id);
}

Test(link, a_peer_follows_a_member_that_changes_its_cluster)
{
    pair_t p;
    pair_open(&p);
    link_cluster_t *a = directory_cluster(process_directory(p.a));
    link_cluster_own(a, 0xa1);
    listen_ipc(p.a, p.endpoint, "part");
    connect_ipc(p.b, "a", p.endpoint);
    await_cluster(p.b, 0xa1);
    link_cluster_own(a, 0xb2);
    spawn_echo(p.a, "wakes-the-link");
    await_cluster(p.b, 0xb2);
    pair_close(&p);
    ASSERT_NO_LEAKS();
}

// Returns true if a passes b's store member on to its own store.
static bool is_member_noted(const char *principal, uint64_t a_replaces) {
    pair_t p;
    pair_open(&p);
    link_cluster_t *a = directory_cluster(process_directory(p.a)),
                   *b = directory_cluster(process_directory(p.b));
    link_member_t of_a = link_member_from("m1", 0xa1, &a_replaces, 1),
                  of_b = link_member_from("m2", 0xb2, &(uint64_t){0xa1}, 1), noted;
    link_cluster_set_member(a, &of_a);
    link_cluster_set_member(b, &of_b);
    link_cluster_own(a, 0xa1);
    link_cluster_own(b, 0xb2);
    listen_ipc(p.a, p.endpoint, principal);
    connect_ipc(p.b, "a", p.endpoint);
    assert_refuses(p.a, "b", 0xb2);
    bool is_noted = link_cluster_take_member(a, &noted);
    cr_assert(!is_noted || (streq(noted.name, "m2") && link_member_replaces(&noted, 0xa1)));
    pair_close(&p);
    return is_noted;
}

Test(link, only_a_store_member_of_a_cluster_that_is_not_older_is_reported)
{
    cr_expect(is_member_noted("part", 0x99));
    cr_expect_not(is_member_noted("admin", 0x99), "it has no right to send as store/m2");
    cr_expect_not(is_member_noted("part", 0xb2));
    ASSERT_NO_LEAKS();
}

// ---- nobody answers ----------------------------------------------------------------------------
// A socket that listens and has no room: further SYNs are dropped, as behind a pulled cable.
static int full_listener(int *ret_port, int *ret_filler) {
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t len = sizeof at;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(bind(fd, (struct sockaddr *)&at, sizeof at), 0);
    cr_assert_eq(listen(fd, 0), 0);
    cr_assert_eq(getsockname(fd, (struct sockaddr *)&at, &len), 0);
    *ret_filler = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    cr_assert_eq(connect(*ret_filler, (struct sockaddr *)&at, sizeof at), 0);
    *ret_port = ntohs(at.sin_port);
    return fd;
}

typedef enum { SYN_NONE, SYN_ONCE, SYN_REPEATED } syn_seen_t;

// Notes the attempts to reach `port` by their local ports. Returns how many have sent only one SYN.
static size_t note_attempts(int port, syn_seen_t seen[1 << 16]) {
    FILE *table = fopen("/proc/net/tcp6", "re"); // libzmq's sockets take both kinds of addresses
    char line[512];
    size_t once = 0;
    unsigned from, to, state, repeats;
    cr_assert_not_null(table);
    while (fgets(line, sizeof line, table)) {
        if (sscanf(line, " %*d: %*[0-9A-F]:%x %*[0-9A-F]:%x %x %*s %*s %x", &from, &to, &state,
                   &repeats) != 4)
            continue;
        if ((int)to != port || state != TCP_SYN_SENT) continue;
        seen[from] = repeats ? SYN_REPEATED : SYN_ONCE;
    }
    fclose(table);
    for (size_t i = 0; i < 1 << 16; i++) once += seen[i] == SYN_ONCE;
    return once;
}

Test(link, an_attempt_that_nobody_answers_gives_way_to_the_next_before_its_syn_is_repeated)
{
    enum { ATTEMPTS = 4 };
    static syn_seen_t seen[1 << 16];
    CLEANUP(remove_folder) char *folder = make_folder();
    int port, filler, fd = full_listener(&port, &filler);
    CLEANUP(free_charp) char *endpoint = str_printf("tcp://127.0.0.1:%d", port);
    make_keys(folder, "master", false);
    make_keys(folder, "node-1", true);
    process_t *b = make_process("b", NULL);
    int64_t until_ms = clock_monotonic_ms() + HAND_PATIENCE_MS;
    cr_assert_eq(connect_tcp(b, folder, endpoint, "node-1", "master"), ERR_OK);
    size_t lanes = 0;
    while (lanes < 2 * ATTEMPTS && clock_monotonic_ms() < until_ms) {
        lanes = note_attempts(port, seen);
        poll(NULL, 0, 20);
    }
    cr_assert_geq(lanes, 2 * ATTEMPTS, "%zu connections have sent only one SYN", lanes);
    end(&b);
    close(filler), close(fd);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

Test(link, a_peer_that_does_not_read_is_overload_not_memory)
{
    enum { FLOOD = LANE_WINDOW + LANE_QUEUE_MAX + 500 };
    CLEANUP(remove_folder) char *folder = make_folder();
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/a.sock", folder);
    stand_t stand = stand_new(endpoint);
    hand_t hb;
    hand_init(&hb);
    process_t *b = make_process("b", NULL);
    hand_spawn(&hb, b, "d", NULL, "b");
    stand_order(&stand, 's');
    connect_ipc(b, "server", endpoint);
    cr_assert(hand_reaches(&hb, "echo"));
    stand_order(&stand, 'z');
    for (int i = 0; i < FLOOD; i++) hand_ask(&hb, "echo", "x", i, 1);
    const heard_t *heard = hand_heard(&hb, 0);
    cr_assert_not_null(heard);
    cr_assert_eq(heard->err, ERR_OVERLOADED, "%s", heard->text);
    stand_order(&stand, 'c');
    cr_assert_not_null(hand_heard(&hb, FLOOD - 1)); // each has exactly one outcome
    size_t answers = 0, refused = 0;
    for (int i = 0; i < FLOOD; i++) {
        answers += streq(hb.heard[i].type, "LogChunk");
        refused += hb.heard[i].err == ERR_OVERLOADED;
        if (!streq(hb.heard[i].type, "LogChunk") && hb.heard[i].err != ERR_OVERLOADED)
            cr_log_warn("outcome %d: %s %s %s", i, hb.heard[i].type, err_name(hb.heard[i].err),
                        hb.heard[i].text);
    }
    cr_assert_eq(answers + refused, FLOOD);
    cr_assert_gt(refused, 0);
    end(&b);
    stand_done(&stand);
    hand_done(&hb);
    remove_folder(&folder);
    free_charp(&endpoint);
    ASSERT_NO_LEAKS();
}

Test(link, retries_slow_down_to_a_limit)
{
    static const int64_t delays[] = {0, 10, 20, 40, 80, 160, 320, 400, 400};
    for (unsigned i = 0; i < LENGTH_OF(delays); i++)
        cr_expect_eq(link_retry_delay_ms(i), delays[i]);
    cr_expect_eq(link_retry_delay_ms(4000000000u), LINK_RETRY_MAX_MS);
}
