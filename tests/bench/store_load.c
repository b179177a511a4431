// Many clients of a running store, in one thread, as administrator:
//
//     store_load run --connect ipc:///run/troupe.sock[,ipc://…] [--clients 16] [--seconds 10]
//                    [--think-ms 5] [--mix register,append,txn,lease] [--watches 2]
//                    [--history FILE] [--seed N] [--name NAME] [--key FILE --server-key FILE[,…]]
//     store_load check FILE
//     store_load rate --connect … [--clients 64] [--seconds 5] [--what put|get] [--bytes 1024]
//
// run: clients and watches (tests/support/load.h), while somebody kills, stops and parts the
// members; half of the requests go to any member. All that the clients saw goes into FILE as text
// and is judged; the last line is the verdict. rate: puts or gets of one size as fast as the
// answers come; prints rate and latencies. Exit code: 0 good, 1 bad, 2 undecided or not run.
#include "runtime/process/process.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "tests/support/load.h"
#include "tests/support/load_wire.h"
#include <semaphore.h>
#include <unistd.h>

enum {
    ASK_TIMEOUT_MS = 3000,
    RETRY_MS = 50,
    RATE_KEYS = 100 * 1000,
    LEASE_TTL_MS = 1500,
};

typedef struct {
    const char *connect, *mix, *history, *what;
    const char *name, *key, *server_keys; // over tcp: who it is, its certificate, each endpoint's
    int clients, watches;
    double seconds;
    int64_t think_ms, seed, bytes;
    bool rate;
} wish_t;

static int64_t now_us(const actor_t *me) { return clock_monotonic_us(); }
static void post(void *sem) { sem_post(sem); }

// ---- as fast as the answers come ----------------------------------------------------------------
typedef struct {
    const wish_t *wish;
    const char *prefix;
    uint8_t *value; // owned
    int64_t until_us, begun_us[LOAD_CLIENTS_MAX];
    VEC(uint32_t) latencies_us;
    uint64_t refused;
    int open; // clients that have not ended
    sem_t *done;
} rate_t;
static rate_t *rate_of(actor_t *me) { return *(rate_t **)actor_state(me); }

static void ask_rate(actor_t *me, uint64_t number) {
    rate_t *rate = rate_of(me);
    arena_t *arena = actor_arena(me);
    history_op_t op = {.kind = HISTORY_OP_PUT, .value = {rate->value, (size_t)rate->wish->bytes}};
    op.key = bytes_of_str(arena_printf(arena, "%s%07llu", rate->prefix,
                                       (unsigned long long)rng_below(actor_rng(me), RATE_KEYS)));
    history_entry_t e = {.kind = HISTORY_TXN, .txn = {.then = &op, .then_len = 1}};
    if (streq(rate->wish->what, "get")) e.kind = HISTORY_GET;
    rate->begun_us[number] = clock_monotonic_us();
    actor_ask(me, "store", load_request(arena, &e), ASK_TIMEOUT_MS, number);
}

// The time counts from the first answer on.
static void rate_next(actor_t *me, uint64_t number, bool answered) {
    rate_t *rate = rate_of(me);
    int64_t now = clock_monotonic_us();
    if (answered && rate->latencies_us.len == 0)
        rate->until_us = now + (int64_t)(rate->wish->seconds * 1e6);
    if (answered)
        vec_push(&rate->latencies_us, (uint32_t)(now - rate->begun_us[number]));
    else
        rate->refused++;
    if (now >= rate->until_us) {
        if (--rate->open == 0) sem_post(rate->done);
    } else if (answered) {
        ask_rate(me, number);
    } else {
        actor_timer(me, number, RETRY_MS);
    }
}

static void on_rate_answer(actor_t *me, const message_t *msg, const void *body) {
    rate_next(me, msg->tag, true);
}
static void on_rate_failure(actor_t *me, const message_t *msg, const void *body) {
    rate_next(me, msg->tag, false);
}

static err_t rate_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    rate_t *rate = rate_of(me);
    rate->until_us = clock_monotonic_us() + LOAD_END_WAIT_MS * 1000;
    rate->open = rate->wish->clients;
    for (int i = 0; i < rate->open; i++) actor_timer(me, (uint64_t)i, 1 + i % 10);
    return ERR_OK;
}

static const handler_t rate_handlers[] = {{&store__txn_reply__descriptor, on_rate_answer, NULL},
                                          {&store__range_reply__descriptor, on_rate_answer, NULL},
                                          {&actor__failure__descriptor, on_rate_failure, NULL},
                                          {0}};
static const actor_def_t rate_actor = {.role = "admin",
                                       .state_size = sizeof(void *),
                                       .start = rate_start,
                                       .handlers = rate_handlers,
                                       .on_timer = ask_rate};

// ---- verdict ------------------------------------------------------------------------------------
static int judge(history_t *history) {
    static const char *const words[] = {"good", "BAD", "undecided"};
    history_report_t r;
    int64_t begun = clock_monotonic_us();
    history_check(history, NULL, &r);
    printf("%zu operations (%zu reads, %zu writes, %zu of unknown outcome, %zu of those happened), "
           "%zu lease ends, %zu watch events, revisions %lld to %lld; checked in %lld ms, %llu "
           "steps\n",
           r.entries, r.reads, r.writes, r.unknown, r.unknown_applied, r.expiries, r.events,
           (long long)r.from, (long long)r.to, (long long)(clock_monotonic_us() - begun) / 1000,
           (unsigned long long)r.steps);
    printf("verdict: %s%s%s\n", words[r.verdict], r.why ? ": " : "", or_empty(r.why));
    int code = (int)r.verdict;
    history_report_done(&r);
    return code;
}

static void write_history(const history_t *history, const char *path) {
    text_t text = TEXT_HEAP;
    history_print(history, &text);
    FILE *out = fopen(path, "w");
    if (!out || fwrite(text_str(&text), 1, text.len, out) != text.len)
        fprintf(stderr, "store_load: cannot write %s\n", path);
    if (out) fclose(out);
    text_done(&text);
}

static int check_file(const char *path) {
    FILE *in = fopen(path, "r");
    if (!in) {
        fprintf(stderr, "store_load: cannot read %s\n", path);
        return 2;
    }
    text_t text = TEXT_HEAP;
    char part[1 << 16];
    for (size_t len; (len = fread(part, 1, sizeof part, in)) > 0;) text_addn(&text, part, len);
    fclose(in);
    history_t history = {0};
    why_t why;
    int code = 2;
    if (history_parse(&history, text_str(&text), &why) == ERR_OK)
        code = judge(&history);
    else
        fprintf(stderr, "store_load: %s\n", why.text);
    text_done(&text);
    history_done(&history);
    return code;
}

static int by_size(const void *a, const void *b) {
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

static int print_rate(const rate_t *rate) {
    size_t len = rate->latencies_us.len;
    uint32_t *us = rate->latencies_us.at;
    if (len == 0) return 2;
    qsort(us, len, sizeof *us, by_size);
    printf("%s, %d clients: %.0f/s, p50 %.2f ms, p99 %.2f ms, worst %.2f ms, %llu refused\n",
           rate->wish->what, rate->wish->clients, (double)len / rate->wish->seconds,
           us[len / 2] / 1e3, us[len * 99 / 100] / 1e3, us[len - 1] / 1e3,
           (unsigned long long)rate->refused);
    return 0;
}

static int print_verdict(load_t *load, const char *history_path) {
    printf("answered %llu, refused %llu, no such lease %llu, unknown %llu\n",
           (unsigned long long)load->counts[HISTORY_OK],
           (unsigned long long)load->counts[HISTORY_FAILED],
           (unsigned long long)load->counts[HISTORY_MISSING],
           (unsigned long long)load->counts[HISTORY_UNKNOWN]);
    if (history_path) write_history(&load->history, history_path);
    int code = judge(&load->history);
    const char *complaint = load_complaint(load);
    if (complaint) printf("%s within %d ms\n", complaint, LOAD_END_WAIT_MS);
    return complaint && !code ? (load->last < 0 ? 2 : 1) : code;
}

// ---- life ---------------------------------------------------------------------------------------
// The next of a list with commas; NULL at its end. The caller frees it.
static char *next_of(const char **list) {
    if (!*list || !**list) return NULL;
    const char *end = strchrnul(*list, ',');
    char *item = str_dup_n(*list, (size_t)(end - *list));
    *list = *end ? end + 1 : end;
    return item;
}

// Whoever holds the keys that were named is who we want to hear.
static bool may_speak(void *arg, const char *principal, const char *address) { return true; }

static err_t connect_all(process_t *p, const wish_t *wish, why_t *why) {
    const char *endpoints = wish->connect, *server_keys = wish->server_keys;
    err_t err = ERR_OK;
    for (char *endpoint; err == ERR_OK && (endpoint = next_of(&endpoints));) {
        CLEANUP(free_charp) char *server_key = next_of(&server_keys);
        connect_options_t options = {
            .peer = "", .endpoint = endpoint, .key_file = wish->key, .server_key_file = server_key};
        err = process_connect(p, &options, why);
        free(endpoint);
    }
    return err;
}

// Runs the actor until it posts `done`.
static err_t play(const wish_t *wish, const actor_def_t *def, const void *args, sem_t *done,
                  why_t *why) {
    char name[64];
    if (wish->name)
        snprintf(name, sizeof name, "%s", wish->name);
    else
        snprintf(name, sizeof name, "load-%d", (int)getpid());
    process_options_t options = {.name = name, .host = "load", .may_speak_as = may_speak};
    process_t *process = NULL;
    err_t err = process_new(&options, &process, why);
    if (err == ERR_OK) err = process_add_dispatcher(process, "load", why);
    if (err == ERR_OK) err = connect_all(process, wish, why);
    if (err == ERR_OK) err = process_spawn(process, "load", def, name, args, NULL, why);
    while (err == ERR_OK && sem_wait(done) != 0) {}
    if (err == ERR_OK) process_stop(process);
    if (process) process_destroy(&process);
    return err;
}

static int run_rate(const wish_t *wish, const char *prefix) {
    sem_t done;
    sem_init(&done, 0, 0);
    rate_t *rate = NEW(rate_t);
    *rate = (rate_t){.wish = wish, .prefix = prefix, .done = &done};
    rate->value = mem_new((size_t)wish->bytes);
    memset(rate->value, 'v', (size_t)wish->bytes);
    why_t why;
    err_t err = play(wish, &rate_actor, rate, &done, &why);
    int code = err == ERR_OK ? print_rate(rate) : 2;
    if (err != ERR_OK) fprintf(stderr, "store_load: %s\n", why.text);
    vec_done(&rate->latencies_us);
    free(rate->value);
    free(rate);
    return code;
}

static size_t kinds_of(const char *mix, mix_kind_t kinds[static MIX_KINDS]) {
    size_t len = 0;
    for (char *name; len < MIX_KINDS && (name = next_of(&mix)); free(name))
        len += mix_kind_from(name, &kinds[len]);
    return len;
}

static int run_load(const wish_t *wish, const char *prefix) {
    sem_t done;
    sem_init(&done, 0, 0);
    mix_kind_t kinds[MIX_KINDS];
    load_options_t options = {.prefix = prefix,
                              .kinds = kinds,
                              .kinds_len = kinds_of(wish->mix, kinds),
                              .clients = (size_t)wish->clients,
                              .watches = (size_t)wish->watches,
                              .length_us = (int64_t)(wish->seconds * 1e6),
                              .think_ms = wish->think_ms,
                              .lease_ttl_ms = LEASE_TTL_MS,
                              .ask_timeout_ms = ASK_TIMEOUT_MS,
                              .seed = (uint64_t)wish->seed,
                              .any = 0.5,
                              .now_us = now_us,
                              .ended = post,
                              .arg = &done};
    if (options.kinds_len == 0) {
        fprintf(stderr, "store_load: --mix %s: register, append, txn, lease\n", wish->mix);
        return 2;
    }
    load_t load;
    load_init(&load, &options);
    why_t why;
    err_t err = play(wish, &load_actor, &load, &done, &why);
    int code = err == ERR_OK ? print_verdict(&load, wish->history) : 2;
    if (err != ERR_OK) fprintf(stderr, "store_load: %s\n", why.text);
    load_done(&load);
    return code;
}

static bool read_wish(int argc, char **argv, wish_t *w) {
    for (int i = 0; i + 1 < argc; i += 2) {
        const char *name = argv[i], *text = argv[i + 1];
        if (streq(name, "--connect"))
            w->connect = text;
        else if (streq(name, "--mix"))
            w->mix = text;
        else if (streq(name, "--history"))
            w->history = text;
        else if (streq(name, "--name"))
            w->name = text;
        else if (streq(name, "--key"))
            w->key = text;
        else if (streq(name, "--server-key"))
            w->server_keys = text;
        else if (streq(name, "--what"))
            w->what = text;
        else if (streq(name, "--clients"))
            w->clients = (int)strtol(text, NULL, 10);
        else if (streq(name, "--watches"))
            w->watches = (int)strtol(text, NULL, 10);
        else if (streq(name, "--seconds"))
            w->seconds = strtod(text, NULL);
        else if (streq(name, "--think-ms"))
            w->think_ms = strtoll(text, NULL, 10);
        else if (streq(name, "--seed"))
            w->seed = strtoll(text, NULL, 10);
        else if (streq(name, "--bytes"))
            w->bytes = strtoll(text, NULL, 10);
        else
            return false;
    }
    return argc % 2 == 0 && w->connect && w->clients > 0 && w->clients <= LOAD_CLIENTS_MAX &&
           w->watches >= 0 && w->watches <= LOAD_WATCHES_MAX && w->think_ms > 0 && w->bytes > 0 &&
           w->bytes <= 1 << 20;
}

int main(int argc, char **argv) {
    log_set_level(LOG_LEVEL_ERROR);
    wish_t wish = {.mix = "register,append,txn,lease",
                   .what = "put",
                   .clients = 16,
                   .watches = 2,
                   .seconds = 10,
                   .think_ms = 5,
                   .seed = 1,
                   .bytes = 1024};
    if (argc == 3 && streq(argv[1], "check")) return check_file(argv[2]);
    bool runs = argc > 1 && (streq(argv[1], "run") || streq(argv[1], "rate"));
    wish.rate = runs && streq(argv[1], "rate");
    char prefix[64];
    snprintf(prefix, sizeof prefix, "/load/%d/", (int)getpid());
    if (runs && read_wish(argc - 2, argv + 2, &wish))
        return wish.rate ? run_rate(&wish, prefix) : run_load(&wish, prefix);
    fprintf(stderr, "usage: store_load run|rate --connect ENDPOINT[,ENDPOINT…] [--clients N] "
                    "[--seconds S] …\n       store_load check FILE\n");
    return 2;
}
