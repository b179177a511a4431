// Which write a fault of `troupe dev explore` hits.
#include "actors/shared/chaos/write_faults.h"
#include "support/leaks.h"

static uint32_t pass_write(write_faults_t *faults, const char *name, bool is_change) {
    const Explore__Write write = {.verb = "patch",
                                  .resource = "pods",
                                  .name = name,
                                  .is_named = true,
                                  .is_change = is_change};
    const uint32_t before = write_faults_before(faults, &write);
    return before | write_faults_after(faults, &write);
}

Test(write_faults, only_changes_of_its_object_count)
{
    const Explore__Fault second = {.verb = "patch", .resource = "pods", .name = "a", .nth = 2};
    write_faults_t faults = {&(write_fault_t){&second}, 1};
    cr_expect_eq(pass_write(&faults, "a", true), 0);
    cr_expect_eq(pass_write(&faults, "b", true), 0);
    cr_expect_eq(pass_write(&faults, "a", false), 0);
    cr_expect_eq(pass_write(&faults, "a", true), FAULT_BIT(LOST));
    cr_expect_eq(pass_write(&faults, "a", true), 0);
}

Test(write_faults, a_conflict_comes_once)
{
    const Explore__Fault first = {.kind = EXPLORE__FAULT__KIND__CONFLICT,
                                  .verb = "patch",
                                  .resource = "pods",
                                  .name = "",
                                  .nth = 1};
    write_faults_t faults = {&(write_fault_t){&first}, 1};
    cr_expect_eq(pass_write(&faults, "a", false), FAULT_BIT(CONFLICT));
    cr_expect_eq(pass_write(&faults, "a", true), 0);
}
