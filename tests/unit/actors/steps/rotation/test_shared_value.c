// Which masters keep a value of the keyring from being set.
#include "actors/steps/rotation/shared_value.h"
#include <criterion/criterion.h>

Test(shared_value, each_master_must_report_the_same_keyring)
{
    CLEANUP(arena_done) arena_t arena = {0};
    Keys__Keyring ring = KEYS__KEYRING__INIT, other = {.generation = 2};
    Keys__MasterState m1 = {.name = "m1", .problem = "", .keyring = &ring};
    Keys__MasterState m2 = m1;
    const Keys__MasterStates states = {.n_masters = 2,
                                       .masters = (Keys__MasterState *[]){&m1, &m2}};
    const char *const two[] = {"m1", "m2", NULL}, *const three[] = {"m1", "m2", "m3", NULL};
    m2.name = "m2";
    cr_expect_null(shared_value_find_obstacle(&arena, &states, two));
    cr_expect(strstr(shared_value_find_obstacle(&arena, &states, three), "m3 is not reachable"));
    m2.keyring = &other;
    cr_expect(strstr(shared_value_find_obstacle(&arena, &states, two), "m2 has another keyring"));
}
