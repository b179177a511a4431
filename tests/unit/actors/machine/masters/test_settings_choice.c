#include "actors/machine/masters/settings_choice.h"
#include <criterion/criterion.h>

static arena_t arena;
static void free_arena(void) { arena_done(&arena); }
TestSuite(settings_choice, .fini = free_arena);

// The port 80 is taken, a policy "bad" is wrong, and the issuer "own" needs its audience.
static const char *find_obstacles(void *arg, const node_t *values) {
    const bool lacks_audience =
        streq(or_empty(node_get_str(values, "serviceAccountIssuer")), "own") &&
        !node_get(values, "apiAudiences");
    return arena_printf(&arena, "%s%s%s",
                        streq(or_empty(node_get_str(values, "auditPolicy")), "bad") ? "policy\n"
                                                                                    : "",
                        lacks_audience ? "audience\n" : "",
                        streq(or_empty(node_get_str(values, "apiPort")), "80") ? "port" : "");
}

static const node_t *parse(const char *json) {
    node_t *values;
    cr_assert_eq(node_parse_json(&arena, json, strlen(json), SIZE_MAX, &values, NULL), ERR_OK);
    return values;
}

static void expect_choice(const char *former, const char *wanted, const char *taken,
                          const char *refusal) {
    const settings_choice_t choice =
        settings_choose(&arena, parse(former), parse(wanted), find_obstacles, NULL);
    text_t json = {.arena = &arena};
    node_write_json(choice.values, &json);
    cr_expect_str_eq(text_str(&json), taken);
    cr_expect_str_eq(or_empty(choice.refusal), refusal);
}

Test(settings_choice, values_that_need_each_other_are_taken_together)
{
    const char *wanted = "{\"serviceAccountIssuer\":\"own\",\"apiAudiences\":\"a\"}";
    expect_choice("{}", wanted, wanted, "");
}

Test(settings_choice, a_refused_key_keeps_its_former_value)
{
    expect_choice("{\"apiPort\":\"7443\"}", "{\"apiPort\":\"80\"}", "{\"apiPort\":\"7443\"}",
                  "port");
    expect_choice("{}", "{\"apiPort\":\"80\"}", "{}", "port");
}

Test(settings_choice, a_refused_key_does_not_keep_old_logins)
{
    expect_choice("{\"clientCAFile\":\"old\",\"tokenFile\":\"old\"}",
                  "{\"apiPort\":\"80\",\"tokenFile\":\"new\"}", "{\"tokenFile\":\"new\"}", "port");
}

Test(settings_choice, an_obstacle_that_exists_already_refuses_nothing)
{
    const char *wanted = "{\"tokenFile\":\"new\",\"auditPolicy\":\"bad\"}";
    expect_choice("{\"auditPolicy\":\"bad\"}", wanted, wanted, "");
    expect_choice("{\"auditPolicy\":\"bad\"}", "{\"apiPort\":\"80\"}", "{}", "port");
}
