// pressure: measurements go in; thresholds, conditions and the pod to evict come out.
#include "actors/kubelet/pod/plan/pressure.h"
#include <criterion/criterion.h>

#define MIB (1LL << 20)
#define GIB (1LL << 30)

// Measures one signal; the others are not known.
static void observe(pressure_t *p, const char *threshold, pressure_signal_t signal,
                    int64_t available, int64_t capacity, int64_t now_ms) {
    Node__HostAmount amounts[SIGNAL_COUNT] = {0}, *supplies[SIGNAL_COUNT];
    for (size_t i = 0; i < SIGNAL_COUNT; i++) supplies[i] = &amounts[i];
    amounts[signal].available = available;
    amounts[signal].capacity = capacity;
    const kubelet_args_t args = {.eviction_hard = {&threshold, threshold != NULL},
                                 .pressure_transition_ms = 30000};
    pressure_observe(p, &args,
                     &(Node__HostSupplyReply){.n_supplies = SIGNAL_COUNT, .supplies = supplies},
                     now_ms);
}

Test(pressure, thresholds_have_defaults_and_can_be_set)
{
    static const struct {
        const char *given;
        pressure_signal_t signal;
        int64_t capacity, threshold;
    } rows[] = {
        {NULL, SIGNAL_MEMORY, 8 * GIB, 100 * MIB},
        {NULL, SIGNAL_PODS_MEMORY, 8 * GIB, 100 * MIB},
        {NULL, SIGNAL_PODS_MEMORY, 400 * MIB, 20 * MIB},
        {NULL, SIGNAL_DISK, 1000 * MIB, 50 * MIB},
        {NULL, SIGNAL_DISK, 2000 * GIB, GIB},
        {NULL, SIGNAL_INODES, 50000, 500},
        {NULL, SIGNAL_PIDS, 400, 40},
        {"memory.available<1Gi", SIGNAL_MEMORY, 8 * GIB, GIB},
        {"memory.available<1Gi", SIGNAL_DISK, 1000 * MIB, 50 * MIB},
        {"nodefs.available<12.5%", SIGNAL_DISK, 800 * GIB, 100 * GIB},
        {"imagefs.inodesFree<7", SIGNAL_INODES, 50000, 7},
        {"pid.available<0", SIGNAL_PIDS, 400, 0},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        pressure_t p = {0};
        observe(&p, rows[i].given, rows[i].signal, rows[i].threshold, rows[i].capacity, 1);
        cr_expect_eq(p.levels[rows[i].signal].threshold, rows[i].threshold, "row %zu", i);
        cr_expect_eq(pressure_next(&p, 0), SIGNAL_COUNT, "row %zu", i);
        if (!rows[i].threshold) continue;
        observe(&p, rows[i].given, rows[i].signal, rows[i].threshold - 1, rows[i].capacity, 2);
        cr_expect_eq(pressure_next(&p, 0), rows[i].signal, "row %zu", i);
    }
}

Test(pressure, wrong_thresholds_are_refused)
{
    static const char *const wrong[] = {"",
                                        "memory.available",
                                        "memory.available<",
                                        "memory.available>1Gi",
                                        "memory.available<-1",
                                        "memory.available<1GB",
                                        "memory<1Gi",
                                        "pid.available<100%",
                                        "pid.available<5%%"};
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_not(pressure_threshold_is_valid(wrong[i]), "%s", wrong[i]);
    cr_expect(pressure_threshold_is_valid("nodefs.available<10%"));
}

Test(pressure, a_condition_outlasts_its_cause_and_eviction_does_not)
{
    pressure_t p = {0};
    observe(&p, NULL, SIGNAL_INODES, 0, 50000, 1000);
    cr_expect(p.has[PRESSURE_DISK] && !p.has[PRESSURE_MEMORY] && !p.has[PRESSURE_PID]);
    observe(&p, NULL, SIGNAL_INODES, 300, 50000, 2000);
    cr_expect_eq(pressure_next(&p, 0), SIGNAL_COUNT, "files are still being deleted");
    observe(&p, NULL, SIGNAL_INODES, 300, 50000, 3000);
    cr_expect_eq(pressure_next(&p, 0), SIGNAL_INODES);
    cr_expect_eq(p.levels[SIGNAL_INODES].low_since_ms, 1000);
    observe(&p, NULL, SIGNAL_INODES, 9000, 50000, 32999);
    cr_expect(p.has[PRESSURE_DISK]);
    cr_expect_eq(pressure_next(&p, 0), SIGNAL_COUNT);
    observe(&p, NULL, SIGNAL_INODES, 9000, 50000, 33000);
    cr_expect_not(p.has[PRESSURE_DISK]);
}

Test(pressure, the_machine_is_measured_more_often_near_a_threshold)
{
    static const struct {
        pressure_signal_t signal;
        int64_t available, capacity, period_ms;
    } rows[] = {
        {SIGNAL_MEMORY, 16 * GIB, 16 * GIB, 10000}, {SIGNAL_MEMORY, 3 * GIB, 16 * GIB, 5000},
        {SIGNAL_MEMORY, 2 * GIB, 16 * GIB, 2000},   {SIGNAL_MEMORY, GIB, 16 * GIB, 1000},
        {SIGNAL_MEMORY, 0, 16 * GIB, 1000},         {SIGNAL_INODES, 900000, 1000000, 10000},
        {SIGNAL_INODES, 20000, 1000000, 1000},      {SIGNAL_PIDS, 90000, 120000, 10000},
        {SIGNAL_PIDS, 15000, 120000, 1000},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        pressure_t p = {0};
        observe(&p, NULL, rows[i].signal, rows[i].available, rows[i].capacity, 1);
        cr_expect_eq(pressure_period_ms(&p), rows[i].period_ms, "row %zu", i);
    }
}

Test(pressure, a_class_is_throttled_where_the_machine_can_still_evict)
{
    static const struct {
        const char *threshold;
        int64_t available, held, high, wanted; // MiB
    } rows[] = {
        {NULL, 700, 10, 0, 635},
        {NULL, 700, 10, 20, 635},  // another class has freed memory
        {NULL, 60, 650, 635, 639}, // the class is throttled
        {NULL, 20, 100, 635, 104}, // another program has taken the memory
        {NULL, 20, 0, 0, 4},
        {"memory.available<400Mi", 700, 10, 0, 410},
        {"memory.available<0", 700, 10, 635, 0},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *threshold = rows[i].threshold;
        const kubelet_args_t args = {.eviction_hard = {&threshold, threshold != NULL}};
        const pressure_class_t memory = {rows[i].available * MIB, GIB, rows[i].held * MIB,
                                         rows[i].high * MIB};
        cr_expect_eq(pressure_memory_high(&args, &memory), rows[i].wanted * MIB, "row %zu", i);
    }
}

// Evicts one after the other, and returns their uids.
static const char *order_of(pressure_signal_t signal, const pressure_pod_t *pods, size_t len) {
    static char order[16];
    pressure_pod_t left[8];
    pressure_t p = {0};
    size_t evicted = 0;
    memcpy(left, pods, len * sizeof *pods);
    observe(&p, NULL, signal, 0, 8 * GIB, 1);
    for (const pressure_pod_t *victim; (victim = pressure_victim(&p, signal, left, len));) {
        order[evicted++] = victim->uid[0];
        left[victim - left].usage = 0;
    }
    order[evicted] = 0;
    return order;
}

Test(pressure, pods_are_evicted_by_excess_and_priority_and_only_if_that_helps)
{
    static const pressure_pod_t pods[] = {
        {"within its request", -5, GIB, 2 * GIB},  {"high priority", 10, 4 * GIB, 0},
        {"small excess", 0, 3 * GIB + 1, 3 * GIB}, {"large excess", 0, GIB, 0},
        {"negligible", -10, MIB / 2, 0},           {"ended", 99, 50 * MIB, GIB, true},
    };
    cr_expect_str_eq(order_of(SIGNAL_DISK, pods, 6), "elshw");
    cr_expect_str_eq(order_of(SIGNAL_MEMORY, pods, 5), "lshw");
    cr_expect_str_eq(order_of(SIGNAL_PODS_MEMORY, pods, 5), "lsh");
}

static bool is_low_at(pressure_t *p, const kubelet_args_t *args, int64_t available_mib,
                      int64_t now_ms) {
    Node__HostAmount memory = {.available = available_mib * MIB, .capacity = 8 * GIB};
    Node__HostAmount *supplies[] = {&memory};
    pressure_observe(p, args, &(Node__HostSupplyReply){.n_supplies = 1, .supplies = supplies},
                     now_ms);
    return p->levels[SIGNAL_MEMORY].is_low;
}

Test(pressure, a_soft_threshold_sets_the_condition_at_once_and_evicts_after_its_period)
{
    const char *soft = "memory.available<500Mi";
    const kubelet_args_t args = {.eviction_soft = {&soft, 1},
                                 .eviction_soft_ms = 5000,
                                 .pressure_transition_ms = 1000};
    pressure_t p = {0};
    cr_expect_not(is_low_at(&p, &args, 400, 1000));
    cr_expect(p.has[PRESSURE_MEMORY]);
    cr_expect_not(is_low_at(&p, &args, 500, 5000));
    cr_expect_not(is_low_at(&p, &args, 400, 6000), "the period begins again");
    cr_expect_not(is_low_at(&p, &args, 400, 10999));
    cr_expect(is_low_at(&p, &args, 400, 11000) && p.levels[SIGNAL_MEMORY].is_soft);
    cr_expect_eq(p.levels[SIGNAL_MEMORY].threshold, 500 * MIB);
    cr_expect(is_low_at(&p, &args, 99, 12000) && !p.levels[SIGNAL_MEMORY].is_soft);
}

Test(pressure, eviction_goes_on_until_the_minimum_is_reclaimed)
{
    const char *reclaim = "memory.available=50Mi";
    const kubelet_args_t args = {.eviction_reclaim = {&reclaim, 1}};
    pressure_t p = {0};
    cr_expect(pressure_reclaim_is_valid(reclaim) && !pressure_threshold_is_valid(reclaim));
    cr_expect_not(is_low_at(&p, &args, 120, 1000));
    cr_expect(is_low_at(&p, &args, 99, 2000));
    cr_expect(is_low_at(&p, &args, 149, 3000));
    cr_expect_not(is_low_at(&p, &args, 150, 4000));
}

Test(pressure, a_disk_for_images_has_its_own_signals)
{
    Node__HostAmount amounts[SIGNAL_COUNT] = {0}, *supplies[SIGNAL_COUNT];
    for (size_t i = 0; i < SIGNAL_COUNT; i++) supplies[i] = &amounts[i];
    const Node__HostSupplyReply reply = {.n_supplies = SIGNAL_COUNT, .supplies = supplies};
    const kubelet_args_t args = {.eviction_hard = {(const char *[]){"imagefs.available<5Gi"}, 1},
                                 .pressure_transition_ms = 1};
    pressure_t p = {0};
    amounts[SIGNAL_DISK] = (Node__HostAmount){.available = 4 * GIB, .capacity = 100 * GIB};
    pressure_observe(&p, &args, &reply, 1);
    cr_expect_eq(pressure_next(&p, 0), SIGNAL_DISK);
    cr_expect(pressure_image_disk(&p) == SIGNAL_DISK && pressure_is_of_images(&p, SIGNAL_INODES));
    amounts[SIGNAL_IMAGE_DISK] = amounts[SIGNAL_DISK];
    pressure_observe(&p, &args, &reply, 2);
    cr_expect_eq(pressure_next(&p, 0), SIGNAL_IMAGE_DISK);
    cr_expect(p.has[PRESSURE_DISK] && pressure_image_disk(&p) == SIGNAL_IMAGE_DISK);
    cr_expect(pressure_is_of_images(&p, SIGNAL_IMAGE_INODES));
    cr_expect_not(pressure_is_of_images(&p, SIGNAL_DISK) || pressure_is_of_images(&p, SIGNAL_PIDS));
}

Test(pressure, temporary_files_stay_away_from_the_first_threshold)
{
    const char *soft[] = {"nodefs.available<30%", "nodefs.inodesFree<500"};
    const kubelet_args_t args = {.eviction_soft = {soft, 2}};
    cr_expect_eq(pressure_spare(&(kubelet_args_t){0}, SIGNAL_DISK, 9 * GIB, 20 * GIB), 7 * GIB);
    cr_expect_eq(pressure_spare(&args, SIGNAL_DISK, 6 * GIB, 20 * GIB), -GIB);
    cr_expect_eq(pressure_spare(&args, SIGNAL_DISK, 300 * GIB, 1000 * GIB), -2000 * MIB);
    cr_expect_eq(pressure_spare(&args, SIGNAL_INODES, 1000, 2000), 400);
    cr_expect_eq(pressure_spare(&args, SIGNAL_INODES, 0, 0), INT64_MAX);
}
