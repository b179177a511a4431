// drbd_steps - plays tests/data/drbd_steps on the kernel's module, by Troupe's own calls. It runs
// in a virtual machine, and prints each state that differs.
//
//     drbd_steps FILE DISK-A DISK-B
//
// The disks are devices of dm-delay.
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/drbd_marks.h"
#include "actors/kubelet/replicas/drbd_status.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

enum { SIDES = 2, PORT = 23000, BLOCK = 4096, POLL_MS = 100, TRIES = 400, STEADY_TRIES = 5 };

static arena_t arena;
static Replicas__Link links[SIDES];
static drbd_t devices[SIDES] = {{.name = "a", .minor = 0}, {.name = "b", .minor = 1}};
static char **disks;
static pid_t writers[SIDES];
static off_t last_offset; // where the last write went
static bool has_slow_flush;

static bool shell(const char *command) {
    return !program_run((const char *const[]){"sh", "-c", command, NULL}, NULL, NULL, NULL);
}

static const char *read_status(void) {
    const char *status;
    return drbd_status_read(&arena, &status, NULL) ? "unreadable" : status;
}

static const char *state_of(size_t side) {
    static const char *const connections[] = {"off", "waiting", "syncing", "connected"};
    static const char *const kinds[] = {"detached", "failing", "unknown", "partial", "good"};
    const Replicas__Device *d = drbd_status_of(&arena, read_status(), (uint32_t)side);
    return !d ? "-"
              : arena_printf(&arena, "%s %s %s%s%s", d->is_primary ? "P" : "S",
                             connections[d->connection], kinds[d->disk],
                             d->is_suspended ? " held" : "", d->has_failed_flush ? " drain" : "");
}

// The states must also stay so.
static bool await_states(const char *a, const char *b) {
    for (int i = 0, steady = 0; i < TRIES; i++) {
        steady = streq(state_of(0), a) && streq(state_of(1), b) ? steady + 1 : 0;
        if (steady == STEADY_TRIES) return true;
        (void)poll(NULL, 0, POLL_MS);
    }
    return false;
}

// Each write has a block of its own, in another extent of DRBD's log than the one before.
static void begin_write(size_t side, size_t line) {
    alignas(BLOCK) static char block[BLOCK];
    last_offset = (off_t)(line % 4 << 22) + (off_t)line * BLOCK;
    if ((writers[side] = fork())) return;
    memset(block, (int)line, sizeof block);
    const int fd = open(arena_printf(&arena, "/dev/drbd%zu", side), O_WRONLY | O_DIRECT);
    _exit(pwrite(fd, block, BLOCK, last_offset) != BLOCK || (has_slow_flush && fdatasync(fd)));
}

static bool is_confirmed(size_t side, int tries) {
    int status = -1;
    while (tries-- && !waitpid(writers[side], &status, WNOHANG)) (void)poll(NULL, 0, POLL_MS);
    return !status;
}

// The last word of the table is the time of a flush. The change ends the flushes that wait.
static err_t slow_down_flush(size_t side, bool is_slow) {
    has_slow_flush = is_slow;
    return shell(arena_printf(&arena,
                              "dmsetup table %1$s | sed 's/[0-9]*$/%2$s/' | dmsetup load %1$s && "
                              "dmsetup resume --nolockfs --noudevsync %1$s",
                              disks[side], is_slow ? "600000" : "0"))
               ? ERR_OK
               : ERR_IO;
}

// A flush goes to all targets of a table. So for one write of the peer, the table has a further
// target behind the disk's end, which fails everything.
static err_t fail_flush(size_t side) {
    return shell(arena_printf(
               &arena,
               "disk=%1$s peer=/dev/drbd%2$zu; table=$(dmsetup table $disk); set -- $table; "
               "swap() { dmsetup load $disk && dmsetup resume --nolockfs --noudevsync $disk; }; "
               "printf '%%s\\n' \"$table\" \"$2 8 delay /dev/mapper/broken 0 0\" | swap && "
               "dd if=/dev/zero of=$peer bs=4k count=1 oflag=direct conv=fdatasync && sleep 1 && "
               "echo $table | swap",
               disks[side], (size_t)!side))
               ? ERR_OK
               : ERR_IO;
}

// Both devices are in one kernel, so the disk's loss of the last write is made by hand.
static err_t cut_power(size_t side, why_t *why) {
    err_t err = slow_down_flush(side, false);
    if (!err) err = drbd_down(devices[side], why);
    const char *undo =
        arena_printf(&arena, "dd if=/dev/zero of=%s bs=%d seek=%lld count=1 oflag=direct",
                     disks[side], BLOCK, (long long)last_offset / BLOCK);
    return err || shell(undo) ? err : ERR_IO;
}

static err_t rot(size_t side) {
    return shell(arena_printf(&arena, "echo rot | dd of=%s bs=4k seek=3000 conv=sync oflag=direct",
                              disks[side]))
               ? ERR_OK
               : ERR_IO;
}

static const Replicas__Device *device_of(size_t side) {
    return drbd_status_of(&arena, read_status(), (uint32_t)side);
}

static err_t compare(size_t side, bool has_marks, why_t *why) {
    const err_t err = drbd_compare(devices[side], why);
    for (int i = 0; !err && i < TRIES && device_of(side)->is_comparing; i++)
        (void)poll(NULL, 0, POLL_MS);
    const Replicas__Device *d = device_of(side);
    if (err || (!d->is_comparing && (d->behind_bytes > 0) == has_marks)) return err;
    return why_set(why, ERR_IO, "the comparison has another result");
}

static err_t check_stale(size_t side, bool is_stale, why_t *why) {
    const long long stale = drbd_marks_stale_bytes(disks[side]);
    const long long marked = device_of(side)->behind_bytes;
    return marked && (stale == marked) == is_stale
               ? ERR_OK
               : why_set(why, ERR_IO, "%lld of %lld marked bytes are stale", stale, marked);
}

static bool grow(size_t side) {
    return shell(arena_printf(&arena,
                              "dmsetup table %1$s | awk '{$2 += 2048; print}' | dmsetup load %1$s "
                              "&& dmsetup resume --nolockfs --noudevsync %1$s",
                              disks[side])) &&
           !drbd_resize(devices[side], NULL);
}

static bool run_on_pair(const char *verb) {
    if (streq(verb, "grow")) return grow(1) && grow(0);
    if (streq(verb, "equal") || streq(verb, "differ"))
        return shell(arena_printf(&arena,
                                  "blockdev --flushbufs %1$s %2$s && "
                                  "{ cmp -s -n 16M %1$s %2$s; [ $? = %3$d ]; }",
                                  disks[0], disks[1], streq(verb, "differ")));
    if (streq(verb, "mend")) return shell("nft delete table ip cut");
    if (streq(verb, "end-sync"))
        return shell("drbdsetup resume-sync 0; drbdsetup resume-sync 1; "
                     "until [ $(grep -c 'cs:Connected.*UpToDate/UpToDate' /proc/drbd) = 2 ]; "
                     "do sleep 0.1; done; drbdsetup pause-sync 0 && drbdsetup pause-sync 1");
    return shell("nft 'add table ip cut { chain c { type filter hook input priority 0; "
                 "ip daddr 127.0.0.0/8 drop; }; }'");
}

static err_t connect_for_old(size_t side, const char *secret, why_t *why) {
    links[side].can_compare = false;
    const err_t err = drbd_connect(devices[side], secret, why);
    links[side].can_compare = true;
    return err;
}

static err_t connect_as_old(size_t side, const char *secret) {
    return shell(
               arena_printf(&arena,
                            "drbdsetup connect %s ipv4:%s:%d ipv4:%s:%d --protocol=C --ping-int=3 "
                            "--ping-timeout=30 --timeout=50 --ko-count=4 --connect-int=3 "
                            "--csums-alg=sha256 --cram-hmac-alg=sha256 --shared-secret=%s",
                            devices[side].name, links[side].address, PORT, links[side].peer_address,
                            PORT, secret))
               ? ERR_OK
               : ERR_IO;
}

static err_t run_on_side(size_t side, const char *verb, const char *word, why_t *why) {
    const drbd_t d = devices[side];
    if (has_prefix(verb, "format")) return drbd_format(d, disks[side], !streq(verb, "format"), why);
    if (streq(verb, "promote")) (void)!drbd_promote(d, why); // the state shows a refusal
    if (streq(verb, "connect")) return drbd_connect(d, word, why);
    if (streq(verb, "connect-for-old")) return connect_for_old(side, word, why);
    if (streq(verb, "use-ipv6")) links[side].address = "::1", links[side].peer_address = "fd00::2";
    if (streq(verb, "connect-old")) return connect_as_old(side, word);
    if (streq(verb, "compare")) return compare(side, streq(word, "marks"), why);
    if (streq(verb, "rot")) return rot(side);
    if (streq(verb, "marks-are")) return check_stale(side, streq(word, "stale"), why);
    if (streq(verb, "disconnect")) return drbd_disconnect(d, why);
    if (streq(verb, "suspend")) return drbd_suspend(d, why);
    if (streq(verb, "resume")) return drbd_resume(d, why);
    if (streq(verb, "detach")) return drbd_detach(d, why);
    if (streq(verb, "down")) return drbd_down(d, why);
    if (streq(verb, "slow-flush")) return slow_down_flush(side, true);
    if (streq(verb, "fail-flush")) return fail_flush(side);
    if (streq(verb, "cut-power")) return cut_power(side, why);
    if (!streq(verb, "up")) return ERR_OK;
    const err_t err = drbd_up(d, disks[side], *word != 0, why);
    return err || shell(arena_printf(&arena, "drbdsetup pause-sync %zu", side)) ? err : ERR_IO;
}

static char *trimmed(char *text) {
    for (size_t len = strlen(text); len && text[len - 1] == ' ';) text[--len] = 0;
    return text + strspn(text, " ");
}

static bool play(char *line, size_t number) {
    char *step = trimmed(strsep(&line, "|"));
    const char *a = trimmed(strsep(&line, "|")), *b = trimmed(line);
    const char *name = strsep(&step, " "), *verb = strsep(&step, " "), *word = or_empty(step);
    const size_t side = *name == 'b';
    why_t why = {0};
    bool is_done = *name == '-' ? run_on_pair(verb) : !run_on_side(side, verb, word, &why);
    if (streq(verb, "write")) begin_write(side, number);
    if (streq(verb, "write") || streq(verb, "wait"))
        is_done = streq(word, "confirmed") ? is_confirmed(side, TRIES)
                                           : !is_confirmed(side, STEADY_TRIES);
    if (is_done && await_states(a, b)) return true;
    printf("line %zu: %s; \"%s\" and \"%s\"\n%s", number, is_done ? "other states" : why.text,
           state_of(0), state_of(1), read_status());
    return false;
}

int main(int argc, char **argv) {
    static const char *const addresses[SIDES] = {"127.0.0.1", "127.0.0.2"};
    text_t steps = {.arena = &arena};
    why_t why = {0};
    if (argc != 2 + SIDES || fs_read(argv[1], SIZE_MAX, &steps, &why) || drbd_load(0, &why))
        return printf("%s\n", why.text), 1;
    disks = argv + 2;
    for (size_t i = 0; i < SIDES; i++) {
        links[i] =
            (Replicas__Link){.address = addresses[i], .peer_address = addresses[!i], .port = PORT};
        links[i].can_compare = true;
        devices[i].link = &links[i];
    }
    size_t number = 0;
    for (char *rest = steps.at, *line; (line = strsep(&rest, "\n"));)
        if (++number && *line && *line != '#' && !play(line, number)) return 1;
    printf("%zu lines agree\n", number);
    return 0;
}
