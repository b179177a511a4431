// When the descriptor of a port rings. One thread plays all ports.
#include "runtime/process/bus.h"
#include "support/leaks.h"
#include <sys/epoll.h>
#include <unistd.h>

typedef struct {
    bus_order_t order;
    size_t runs;
} counted_order_t;

static void count(bus_order_t *order, stage_t *stage) { ((counted_order_t *)order)->runs++; }

static int watch(const bus_port_t *port) {
    int epoll = epoll_create1(EPOLL_CLOEXEC);
    struct epoll_event event = {.events = EPOLLIN | EPOLLET};
    cr_assert_eq(epoll_ctl(epoll, EPOLL_CTL_ADD, bus_port_fd(port), &event), 0);
    return epoll;
}

static bool has_rung(int epoll) {
    struct epoll_event event;
    return epoll_wait(epoll, &event, 1, 0) == 1;
}

Test(bus, rings_only_for_a_port_that_sleeps)
{
    bus_t *bus = bus_new();
    bus_port_t *port = bus_port_new(bus);
    int epoll = watch(port);
    counted_order_t one = {{count}};
    for (size_t round = 1; round <= 3; round++) {
        bus_order(bus, 0, &one.order);
        cr_expect(!has_rung(epoll));
        cr_expect(!bus_may_sleep(port));
        bus_receive(port, NULL, 1);
        cr_expect(bus_may_sleep(port));
        bus_order(bus, 0, &one.order);
        cr_expect(has_rung(epoll));
        bus_order(bus, 0, &one.order);
        cr_expect(!has_rung(epoll));
        bus_receive(port, NULL, SIZE_MAX);
        cr_expect_eq(one.runs, 3 * round);
    }
    close(epoll);
    bus_destroy(&bus);
}

Test(bus, a_sender_at_its_limit_is_rung_when_it_can_go_on)
{
    bus_t *bus = bus_new();
    bus_port_t *sender = bus_port_new(bus), *receiver = bus_port_new(bus);
    int epoll = watch(sender);
    counted_order_t one = {{count}};
    bus_port_enter(sender);
    for (size_t i = 0; i < BUS_CHAINS_MAX + 5; i++) bus_order(bus, 1, &one.order);
    bus_flush(sender);
    cr_expect(!has_rung(epoll));
    bus_receive(receiver, NULL, SIZE_MAX);
    cr_expect_eq(one.runs, BUS_CHAINS_MAX);
    cr_expect(has_rung(epoll));
    bus_flush(sender);
    bus_receive(receiver, NULL, SIZE_MAX);
    cr_expect_eq(one.runs, BUS_CHAINS_MAX + 5);
    cr_expect(!has_rung(epoll));
    bus_port_enter(NULL);
    close(epoll);
    bus_destroy(&bus);
}
