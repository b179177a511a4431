// Links that follow the folder of machines: the plan, and three processes over tcp in one test.
#include "runtime/link/machine_links.h"
#include "support/hand.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zmq.h>

#define KEY "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"

Test(machine_links, the_plan_follows_from_role_and_name)
{
    static const machine_entry_t machines[] = {
        {"a", "10.0.0.1", MACHINE_MASTER, KEY},  {"b", "b.example", MACHINE_MASTER, KEY},
        {"c", "fd00::3", MACHINE_MASTER, KEY},   {"node", "10.0.0.9", MACHINE_WORKER, KEY},
        {"v", "10.0.0.4", MACHINE_WITNESS, KEY}, {"z", "", MACHINE_CLIENT, KEY}};
    static const struct {
        machine_links_kind_t kind;
        const char *self, *links;
    } cases[] = {
        {MACHINE_LINKS_NONE, "b", ""},
        {MACHINE_LINKS_MESH, "a", ""},
        {MACHINE_LINKS_MESH, "b", "a=tcp://10.0.0.1:6441 "},
        {MACHINE_LINKS_MESH, "v",
         "a=tcp://10.0.0.1:6441 b=tcp://b.example:6441 c=tcp://[fd00::3]:6441 "},
        {MACHINE_LINKS_MEMBERS, "b",
         "a=tcp://10.0.0.1:6441 b=tcp://b.example:6441 c=tcp://[fd00::3]:6441 "
         "v=tcp://10.0.0.4:6441 "},
        {MACHINE_LINKS_MASTERS, "node",
         "a=tcp://10.0.0.1:6440 b=tcp://b.example:6440 c=tcp://[fd00::3]:6440 "},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        connect_options_t *links;
        text_t text = {.arena = &arena};
        machine_links_options_t o = {.kind = cases[i].kind, .self = cases[i].self};
        size_t len = machine_links_plan(&arena, &o, machines, LENGTH_OF(machines), &links);
        for (size_t k = 0; k < len; k++)
            text_addf(&text, "%s=%s ", links[k].peer, links[k].endpoint);
        cr_assert_str_eq(text_str(&text), cases[i].links);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- three machines, each on an address of its own ----------------------------------------------
typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    char *machines; // the folder, the same for all
} cluster_folder_t;

typedef struct {
    const char *name;
    char address[32], public_key[MACHINE_KEY_SIZE];
    char *key_file;
    process_t *process;
    machine_folder_t *folder;
    machine_links_t *links;
    hand_t hand;
} linked_machine_t;

static bool anybody(void *arg, const char *principal, const char *address) { return true; }

static void write_file(const char *path, const char *text) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
}

static void make_keys(const cluster_folder_t *c, linked_machine_t *m) {
    char secret_key[MACHINE_KEY_SIZE];
    cr_assert_eq(zmq_curve_keypair(m->public_key, secret_key), 0);
    m->key_file = str_printf("%s/%s.cert_secret", c->dir, m->name);
    CLEANUP(free_charp)
    char *text = str_printf("curve\n    public-key = \"%s\"\n    secret-key = \"%s\"\n",
                            m->public_key, secret_key);
    write_file(m->key_file, text);
}

static void publish(const cluster_folder_t *c, const linked_machine_t *m) {
    machine_entry_t entry = {.name = m->name, .address = m->address, .role = MACHINE_MASTER};
    text_t text = TEXT_HEAP;
    memcpy(entry.public_key, m->public_key, sizeof entry.public_key);
    machine_print(&text, &entry);
    CLEANUP(free_charp) char *file = str_printf("%s/%s.cert", c->machines, m->name);
    write_file(file, text.at);
    text_done(&text);
}

static void withdraw(const cluster_folder_t *c, const linked_machine_t *m) {
    CLEANUP(free_charp) char *file = str_printf("%s/%s.cert", c->machines, m->name);
    cr_assert_eq(unlink(file), 0);
}

// An address of this test's own: the ports are those of every cluster.
static void start(const cluster_folder_t *c, linked_machine_t *m, const char *name, int number) {
    why_t why;
    *m = (linked_machine_t){.name = name};
    snprintf(m->address, sizeof m->address, "127.%d.%d.%d", getpid() >> 8 & 127, getpid() & 255,
             number);
    make_keys(c, m);
    hand_init(&m->hand);
    cr_assert_eq(machine_folder_open(c->machines, &m->folder, &why), ERR_OK, "%s", why.text);
    process_options_t options = {.name = name, .may_speak_as = anybody, .machines = m->folder};
    cr_assert_eq(process_new(&options, &m->process, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_add_dispatcher(m->process, "d", &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_spawn(m->process, "d", &echo_actor, name, NULL, NULL, &why), ERR_OK);
    hand_spawn(&m->hand, m->process, "d", NULL, name);
    CLEANUP(free_charp) char *endpoint = str_printf("tcp://%s:%d", m->address, MASTERS_PORT);
    listen_options_t listen = {.endpoint = endpoint,
                               .key_file = m->key_file,
                               .allowed_keys_dir = c->machines};
    cr_assert_eq(process_listen(m->process, &listen, &why), ERR_OK, "%s", why.text);
    machine_links_options_t o = {MACHINE_LINKS_MESH, name, m->key_file};
    m->links = machine_links_new(m->process, m->folder, &o);
    cr_assert(machine_links_follow(m->links));
}

static void monitor(linked_machine_t *m, const char *address) {
    hand_forget(&m->hand);
    hand_monitor(&m->hand, address);
    const heard_t *up = hand_heard(&m->hand, 0);
    cr_assert(up && streq(up->type, "Up"));
}

static const char *reason_of_end(linked_machine_t *m) {
    const heard_t *down = hand_heard(&m->hand, 1);
    cr_assert(down && streq(down->type, "Down"));
    return down->reason;
}

static int log_into_pipe(void) {
    int fds[2];
    cr_assert_eq(pipe2(fds, O_CLOEXEC), 0);
    cr_assert_geq(dup2(fds[1], STDERR_FILENO), 0);
    close(fds[1]);
    return fds[0];
}

static void assert_log_says(int fd, const char *text) {
    char log[8192] = "";
    size_t len = 0;
    struct pollfd more = {fd, POLLIN, 0};
    while (!strstr(log, text) && len < sizeof log - 1 && poll(&more, 1, 10 * 1000) == 1)
        len += (size_t)read(fd, log + len, sizeof log - 1 - len);
    cr_assert(strstr(log, text), "%s is not in:\n%s", text, log);
}

static void look(linked_machine_t *m) {
    machine_folder_look(m->folder);
    cr_assert(machine_links_follow(m->links));
}

static void end(linked_machine_t *m) {
    process_stop(m->process);
    machine_links_destroy(&m->links);
    process_destroy(&m->process);
    machine_folder_close(&m->folder);
    hand_done(&m->hand);
    free(m->key_file);
}

Test(machine_links, a_machine_is_linked_when_its_file_comes_and_let_go_when_it_goes)
{
    cluster_folder_t c;
    linked_machine_t a, b, joins;
    scratch_make(c.dir);
    c.machines = str_printf("%s/machines", c.dir);
    cr_assert_eq(mkdir(c.machines, 0755), 0);
    start(&c, &a, "a", 1), start(&c, &b, "b", 2), start(&c, &joins, "c", 3);
    publish(&c, &a), publish(&c, &b);
    look(&a), look(&b), look(&joins);
    cr_assert(hand_reaches(&b.hand, "echo/a"), "b connects to a");
    cr_assert(hand_reaches(&a.hand, "echo/b"));
    monitor(&b, "echo/a");
    // The third machine's file comes: nothing is restarted.
    publish(&c, &joins);
    look(&a), look(&b), look(&joins);
    cr_assert(hand_reaches(&a.hand, "echo/c"));
    cr_assert(hand_reaches(&b.hand, "echo/c"));
    cr_assert(hand_reaches(&joins.hand, "echo/a"));
    monitor(&joins, "echo/a");
    // It goes: the machine has not read that yet and must be let go by the others.
    withdraw(&c, &joins);
    look(&a), look(&b);
    cr_assert(has_prefix(reason_of_end(&joins), "machine c was removed from the cluster"));
    // The link between the two others was never interrupted.
    hand_ask(&b.hand, "echo/a", "still", 0, 1);
    const heard_t *next = hand_heard(&b.hand, 1);
    cr_assert_not_null(next);
    cr_assert_str_eq(next->text, "still by a for b", "%s %s", next->type, next->text);
    end(&joins), end(&b), end(&a);
    scratch_remove(c.dir);
    free(c.machines);
    ASSERT_NO_LEAKS();
}

Test(machine_links, a_machine_cannot_take_the_process_name_of_another)
{
    cluster_folder_t c;
    linked_machine_t a, b, absent = {.name = "absent", .address = "10.0.0.1"};
    scratch_make(c.dir);
    c.machines = str_printf("%s/machines", c.dir);
    cr_assert_eq(mkdir(c.machines, 0755), 0);
    make_keys(&c, &absent);
    start(&c, &a, "a", 6), start(&c, &b, "b", 7);
    publish(&c, &a), publish(&c, &b), publish(&c, &absent);
    look(&a), look(&b);
    cr_assert(hand_reaches(&b.hand, "echo/a"));
    process_t *impostor;
    hand_t hand;
    why_t why;
    hand_init(&hand);
    process_options_t options = {.name = "absent", .may_speak_as = anybody};
    cr_assert_eq(process_new(&options, &impostor, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(process_add_dispatcher(impostor, "d", &why), ERR_OK, "%s", why.text);
    hand_spawn(&hand, impostor, "d", NULL, "absent");
    CLEANUP(free_charp) char *endpoint = str_printf("tcp://%s:%d", a.address, MASTERS_PORT);
    connect_options_t o = {
        .peer = "a", .endpoint = endpoint, .key_file = b.key_file, .server_key = a.public_key};
    CLEANUP(close_fdp) int log = log_into_pipe();
    cr_assert_eq(process_connect(impostor, &o, &why), ERR_OK, "%s", why.text);
    assert_log_says(log, "machine b has no right to the process name absent");
    process_stop(impostor);
    process_destroy(&impostor);
    hand_done(&hand);
    end(&b), end(&a);
    free(absent.key_file), free_charp(&endpoint);
    scratch_remove(c.dir);
    free(c.machines);
    ASSERT_NO_LEAKS();
}

Test(machine_links, a_removed_master_is_disconnected_and_a_new_key_connects_anew)
{
    cluster_folder_t c;
    linked_machine_t a, b;
    scratch_make(c.dir);
    c.machines = str_printf("%s/machines", c.dir);
    cr_assert_eq(mkdir(c.machines, 0755), 0);
    start(&c, &a, "a", 4), start(&c, &b, "b", 5);
    publish(&c, &a), publish(&c, &b);
    look(&a), look(&b);
    cr_assert(hand_reaches(&b.hand, "echo/a"));
    monitor(&b, "echo/a");
    withdraw(&c, &a);
    look(&b);
    cr_assert_str_eq(reason_of_end(&b), "the link has ended");
    publish(&c, &a);
    look(&b);
    cr_assert(hand_reaches(&b.hand, "echo/a"));
    end(&b), end(&a);
    scratch_remove(c.dir);
    free(c.machines);
    ASSERT_NO_LEAKS();
}
