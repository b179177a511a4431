// Plays tests/data/drbd_steps on the model. tests/vm/test_drbd_steps.sh does so on the real module.
#include "runtime/base/fs.h"
#include "tests/support/drbd/drbd_model.h"
#include "tests/support/leaks.h"

typedef struct {
    drbd_model_t sides[2];
    model_writes_t confirmed;
    size_t writes, last_write[2];
    bool is_cut;
} model_pair_t;

static const char *print_state(arena_t *arena, const drbd_model_t *d) {
    static const char *const connections[] = {"off", "waiting", "syncing", "connected"};
    static const char *const disks[] = {"detached", "failing", "unknown", "partial", "good"};
    const Replicas__Device s = drbd_model_state(d);
    return !d->exists
               ? "-"
               : arena_printf(arena, "%s %s %s%s%s", s.is_primary ? "P" : "S",
                              connections[s.connection], disks[s.disk],
                              s.is_suspended ? " held" : "", s.has_failed_flush ? " drain" : "");
}

static void run_on_pair(model_pair_t *p, const char *verb) {
    drbd_model_t *a = &p->sides[0], *b = &p->sides[1];
    if (streq(verb, "grow")) { // each disk keeps its former metadata
        model_writes_add(&a->disk.rotten, ++p->writes);
    } else if (streq(verb, "equal") || streq(verb, "differ"))
        cr_expect_eq(model_writes_has_all(&a->disk.writes, &b->disk.writes) &&
                         model_writes_has_all(&b->disk.writes, &a->disk.writes) &&
                         !memcmp(&a->disk.rotten, &b->disk.rotten, sizeof a->disk.rotten),
                     streq(verb, "equal"));
    else if (!streq(verb, "end-sync"))
        p->is_cut = !streq(verb, "mend");
    for (size_t i = 0; i < LENGTH_OF(p->sides); i++) {
        if (streq(verb, "cut")) drbd_model_time_out(&p->sides[i]);
        if (streq(verb, "end-sync")) drbd_model_end_sync(&p->sides[i]);
    }
}

static void run_on_side(model_pair_t *p, size_t side, const char *verb, const char *word) {
    drbd_model_t *d = &p->sides[side];
    if (has_prefix(verb, "format")) drbd_model_format(d, streq(verb, "format-complete"));
    if (streq(verb, "up")) drbd_model_up(d, *word != 0);
    if (streq(verb, "promote")) (void)drbd_model_promote(d);
    if (has_prefix(verb, "connect")) drbd_model_connect(d, *word, streq(verb, "connect"));
    if (streq(verb, "rot")) model_writes_add(&d->disk.rotten, ++p->writes);
    if (streq(verb, "compare")) {
        cr_expect(drbd_model_compare(d));
        drbd_model_advance_comparison(d, true);
        cr_expect_eq(drbd_model_state(d).behind_bytes > 0, streq(word, "marks"));
    }
    if (streq(verb, "disconnect")) drbd_model_disconnect(d);
    if (streq(verb, "suspend")) drbd_model_suspend(d);
    if (streq(verb, "resume")) drbd_model_resume(d, &p->confirmed);
    if (streq(verb, "detach")) drbd_model_detach(d);
    if (streq(verb, "down")) drbd_model_down(d);
    if (streq(verb, "slow-flush")) drbd_model_flush(d); // the last one that ends
    if (streq(verb, "fail-flush")) drbd_model_fail_flush(d);
    if (streq(verb, "cut-power")) drbd_model_cut_power(d);
    if (streq(verb, "write")) {
        p->last_write[side] = ++p->writes;
        if (d->is_suspended && d->is_attached) { // it reaches the disk when the device goes on
            model_writes_add(&d->disk.writes, p->writes);
            model_writes_add(&d->held, p->writes);
            model_writes_add(&d->logged, p->writes);
        }
        drbd_model_write(d, p->writes, p->is_cut, &p->confirmed);
    }
    if (!streq(verb, "write") && !streq(verb, "wait")) return;
    model_writes_t last = {0};
    model_writes_add(&last, p->last_write[side]);
    cr_expect_eq(model_writes_has_all(&p->confirmed, &last), streq(word, "confirmed"), "write %zu",
                 p->last_write[side]);
}

static char *trimmed(char *text) {
    for (size_t len = strlen(text); len && text[len - 1] == ' ';) text[--len] = 0;
    return text + strspn(text, " ");
}

Test(drbd_model, it_has_the_states_of_the_real_module)
{
    arena_t arena = {0};
    text_t steps = {.arena = &arena};
    model_pair_t pair = {0};
    size_t number = 0, played = 0;
    cr_assert_not(fs_read(SOURCE_DIR "/tests/data/drbd_steps", SIZE_MAX, &steps, NULL));
    for (char *rest = steps.at, *line; (line = strsep(&rest, "\n"));) {
        number++;
        if (!*line || *line == '#') continue;
        char *step = trimmed(strsep(&line, "|"));
        const char *side = strsep(&step, " "), *verb = strsep(&step, " ");
        if (*side == '-')
            run_on_pair(&pair, verb);
        else
            run_on_side(&pair, *side == 'b', verb, or_empty(step));
        for (size_t i = 0; i < LENGTH_OF(pair.sides); i++)
            if (!drbd_model_has_peer(&pair.sides[i])) drbd_model_time_out(&pair.sides[i]);
        if (!pair.is_cut) drbd_model_meet(&pair.sides[0], &pair.sides[1], &pair.confirmed);
        for (size_t i = 0; i < LENGTH_OF(pair.sides); i++) {
            const char *wanted = trimmed(strsep(&line, "|"));
            const char *state = print_state(&arena, &pair.sides[i]);
            cr_expect(streq(state, wanted), "line %zu: \"%s\", not \"%s\"", number, state, wanted);
        }
        played++;
    }
    cr_expect_gt(played, 80);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
