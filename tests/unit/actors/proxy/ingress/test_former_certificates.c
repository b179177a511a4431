// A slot keeps its certificate for a limited time while its next Secret is missing.
#include "actors/proxy/ingress/former_certificates.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>
#include <string.h>

// `arg` has a letter for each Secret that the node has.
static const char *secret_problem(void *arg, const char *key) {
    return strstr(arg, key) ? NULL : "no copy";
}

// Makes a plan with one slot.
static const char *plan(former_certificates_t *self, const char *copies, const char *slot,
                        const char *key) {
    self->secret_problem = secret_problem;
    self->arg = (void *)copies;
    const char *chosen = former_certificates_choose(self, slot, key);
    former_certificates_sweep(self);
    return chosen ? chosen : "none";
}

Test(former_certificates, the_former_secret_is_used_until_the_next_one_arrives)
{
    former_certificates_t self = {};
    cr_expect_str_eq(plan(&self, "", "s", "a"), "none");
    cr_expect_str_eq(plan(&self, "a", "s", "a"), "a");
    cr_expect_not(self.is_waiting);
    cr_expect_str_eq(plan(&self, "a", "s", "b"), "a");
    cr_expect(self.is_waiting);
    cr_expect_str_eq(plan(&self, "ab", "s", "b"), "b");
    cr_expect_not(self.is_waiting);
    cr_expect_str_eq(plan(&self, "a", "s", "b"), "none", "a lost Secret has no stand-in");
    former_certificates_done(&self);
    ASSERT_NO_LEAKS();
}

Test(former_certificates, the_wait_ends_also_if_the_slot_names_further_secrets)
{
    former_certificates_t self = {};
    plan(&self, "a", "s", "a");
    for (int s = 1; s <= FORMER_CERTIFICATES_WAIT_S; s++) {
        cr_expect_str_eq(plan(&self, "a", "s", s % 2 ? "b" : "c"), "a");
        cr_expect_eq(former_certificates_tick(&self), s == FORMER_CERTIFICATES_WAIT_S);
    }
    cr_expect_str_eq(plan(&self, "a", "s", "b"), "none");
    cr_expect_not(self.is_waiting);
    former_certificates_done(&self);
    ASSERT_NO_LEAKS();
}

Test(former_certificates, a_slot_that_has_gone_is_forgotten)
{
    former_certificates_t self = {};
    plan(&self, "a", "s", "a");
    cr_expect_str_eq(plan(&self, "a", "t", "b"), "none");
    cr_expect_str_eq(plan(&self, "a", "s", "b"), "none");
    former_certificates_done(&self);
    ASSERT_NO_LEAKS();
}
