// kept_ports: how long a free port stays with the program that had it.
#include "actors/proxy/ingress/port_wait.h"
#include "actors/proxy/kept_ports.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <unistd.h>

static char dir[SCRATCH_PATH_BYTES];
static kept_ports_t ports;

static bool pass(bool is_taken, int64_t now_ms) {
    const bool is_kept = kept_ports_note(&ports, "10.0.0.1 22/TCP", is_taken, now_ms);
    kept_ports_end_pass(&ports);
    return is_kept;
}

static void restart(void) {
    kept_ports_done(&ports);
    kept_ports_init(&ports, dir, 0);
}

static void listen_long(void) {
    pass(true, 0);
    pass(true, KEPT_PORTS_AFTER_MS);
}

static void set_up(void) {
    scratch_make(dir);
    kept_ports_init(&ports, dir, 0);
}

static void tear_down(void) {
    kept_ports_done(&ports);
    scratch_remove(dir);
}
TestSuite(kept_ports, .init = set_up, .fini = tear_down);

Test(kept_ports, a_port_is_kept_for_ten_minutes_after_its_program_has_listened_for_a_while)
{
    pass(true, 0);
    cr_expect_not(pass(false, 1));
    listen_long();
    cr_expect(pass(false, KEPT_PORTS_AFTER_MS + PORT_WAIT_FREE_MS - 1));
    cr_expect_not(pass(false, KEPT_PORTS_AFTER_MS + PORT_WAIT_FREE_MS));
    restart();
    cr_expect_not(pass(false, 0));
}

Test(kept_ports, the_wait_outlasts_a_boot_and_ends_with_the_file)
{
    listen_long();
    restart();
    cr_expect(pass(false, 1));
    cr_assert_eq(unlink(ports.path), 0);
    cr_expect_not(pass(false, 2));
}

Test(kept_ports, a_port_that_no_service_wants_is_forgotten)
{
    listen_long();
    kept_ports_end_pass(&ports);
    restart();
    cr_expect_not(pass(false, 1));
}
