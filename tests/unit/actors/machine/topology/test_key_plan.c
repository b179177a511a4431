// The plan for lost and damaged key files: named cases, and its rules for all views.
#include "actors/machine/topology/key_plan.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static bool is_start(const key_view_t *v) { return v->occasion <= KEY_OCCASION_START_WITH_PEERS; }
static bool has_ring(const key_view_t *v) { return v->ring >= KEY_RING_INTERIM; }
static bool is_sound(const key_view_t *v, key_part_t part) {
    return v->parts[part].files == KEY_FILES_SOUND;
}
static bool makes_ring(const key_plan_t *plan) { return plan->keyring >= KEY_WRITE_NEWEST_KEYRING; }

// ---- named cases --------------------------------------------------------------------------------
// Each text has a letter for each part. Files: + sound, - absent, x broken; a capital A or X is
// also recorded, as is +, and s is sound without a record. Backup: = same, o other, - none.
static key_view_t view_of(key_occasion_t occasion, key_ring_state_t ring, const char *files,
                          key_age_t age, const char *saved) {
    key_view_t view = {.occasion = occasion, .ring = ring, .saved_ring = age};
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        if (strchr("+s", files[part])) view.parts[part].files = KEY_FILES_SOUND;
        if (strchr("xX", files[part])) view.parts[part].files = KEY_FILES_BROKEN;
        view.parts[part].is_recorded = strchr("+AX", files[part]);
        view.parts[part].saved = (key_saved_t)strcspn("-o=", (char[]){saved[part], 0});
    }
    return view;
}

static const char *print_plan(arena_t *arena, const key_plan_t *plan) {
    static const char *const parts[] = {"ca", "front", "accounts", "secrets"};
    static const char *const rings[] = {"", " own", " saved", " newest", " interim"};
    if (plan->is_refused) return arena_printf(arena, "lacks %s", parts[plan->lacking]);
    text_t text = {.arena = arena};
    text_add(&text, plan->goes_back ? "ask" : "go");
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (plan->takes[part]) text_addf(&text, " +%s", parts[part]);
    text_addf(&text, "%s%s%s", rings[plan->keyring], plan->encrypts ? " encrypts" : "",
              plan->ignores_secrets ? " ignores" : "");
    return text_str(&text);
}

Test(key_plan, names_what_is_written_or_lacking)
{
    const key_occasion_t alone = KEY_OCCASION_START_ALONE, peers = KEY_OCCASION_START_WITH_PEERS,
                         keys = KEY_OCCASION_RESTORE_KEYS, all = KEY_OCCASION_RESTORE;
    const key_age_t none = KEY_AGE_NO_KEYRING, older = KEY_AGE_OLDER, equal = KEY_AGE_EQUAL;
    const struct {
        key_view_t view;
        const char *plan;
    } cases[] = {
        {view_of(alone, KEY_RING_NONE, "----", none, "----"), "go"},
        {view_of(alone, KEY_RING_NONE, "X++-", none, "----"), "lacks ca"},
        {view_of(alone, KEY_RING_NONE, "+++s", none, "----"), "go ignores"},
        {view_of(alone, KEY_RING_LOST, "++++", none, "----"), "go interim encrypts"},
        {view_of(alone, KEY_RING_LOST, "+++s", none, "----"), "go interim"},
        {view_of(peers, KEY_RING_LOST, "++++", none, "----"), "go interim encrypts"},
        {view_of(peers, KEY_RING_LOST, "+++A", none, "----"), "lacks secrets"},
        {view_of(alone, KEY_RING_GARBLED, "ssss", none, "----"), "go newest encrypts"},
        {view_of(alone, KEY_RING_GARBLED, "sssx", none, "----"), "lacks secrets"},
        {view_of(keys, KEY_RING_NONE, "AAA-", none, "===-"), "go +ca +front +accounts"},
        {view_of(keys, KEY_RING_LOST, "AAAA", equal, "===="), "go saved"},
        {view_of(keys, KEY_RING_LOST, "AAAA", equal, "o==="), "ask +ca +front +accounts +secrets"},
        {view_of(keys, KEY_RING_LOST, "+++A", older, "oo=="), "go +secrets"},
        {view_of(keys, KEY_RING_LOST, "+++A", older, "===o"), "lacks secrets"},
        {view_of(keys, KEY_RING_LOST, "X+++", older, "oo=="), "ask +ca"},
        {view_of(keys, KEY_RING_SOUND, "++++", older, "oooo"), "go own"},
        {view_of(keys, KEY_RING_SOUND, "++++", KEY_AGE_NEWER, "oooo"), "go saved"},
        {view_of(keys, KEY_RING_INTERIM, "++++", equal, "===="), "go saved"},
        {view_of(keys, KEY_RING_INTERIM, "++++", older, "oooo"), "go own"},
        {view_of(all, KEY_RING_NONE, "----", KEY_AGE_NEWER, "===="), "go saved"},
        {view_of(all, KEY_RING_INTERIM, "++++", older, "oooo"), "go own"},
        {view_of(all, KEY_RING_LOST, "+++A", older, "===o"), "ask +secrets interim encrypts"},
        {view_of(all, KEY_RING_LOST, "+++A", none, "===-"), "ask interim"},
        {view_of(all, KEY_RING_NONE, "++A-", none, "----"), "lacks accounts"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        const key_plan_t plan = key_plan(&cases[i].view);
        const char *text = print_plan(&arena, &plan);
        cr_expect_str_eq(text, cases[i].plan, "case %zu: %s", i, text);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- all views ----------------------------------------------------------------------------------
// A keyring has all parts that sign, and only a keyring gets the key of Secrets recorded.
static bool can_occur(const key_view_t *v) {
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        bool signs = part != KEY_PART_SECRETS;
        if (has_ring(v) && !is_sound(v, part) && (signs || v->parts[part].files)) return false;
        if (v->saved_ring >= KEY_AGE_EQUAL && signs && !v->parts[part].saved) return false;
        if (is_start(v) && v->parts[part].saved) return false;
    }
    return !v->parts[KEY_PART_SECRETS].is_recorded ||
           (v->ring != KEY_RING_NONE && v->ring != KEY_RING_GARBLED);
}

static const char *check_part(const key_view_t *v, const key_plan_t *plan, key_part_t part) {
    bool is_lost = v->parts[part].is_recorded && !is_sound(v, part) && !has_ring(v);
    bool differs = v->parts[part].saved != KEY_SAVED_SAME;
    bool takes_ring = plan->keyring == KEY_WRITE_SAVED_KEYRING;
    bool gets_newer = takes_ring && v->saved_ring == KEY_AGE_NEWER;
    if (plan->takes[part] && !v->parts[part].saved) return "it takes what the backup lacks";
    if (is_sound(v, part) && (plan->takes[part] || (takes_ring && differs && !gets_newer)))
        return "a sound key is replaced";
    if (makes_ring(plan) && part <= KEY_PART_FRONT && !is_sound(v, part) && !plan->takes[part])
        return "a keyring is made without a CA";
    if (!is_lost || gets_newer) return NULL;
    if (is_start(v)) return "it starts without a key";
    if (differs && !plan->goes_back) return "an outdated key comes back without a question";
    bool is_secrets = part == KEY_PART_SECRETS;
    if (is_secrets && differs && v->occasion == KEY_OCCASION_RESTORE_KEYS)
        return "the store stays without the key of its Secrets";
    if (!plan->takes[part] && !takes_ring && (!is_secrets || v->parts[part].saved))
        return "a lost key is left out";
    return NULL;
}

static const char *check_encryption(const key_view_t *v, const key_plan_t *plan) {
    bool has_key = is_sound(v, KEY_PART_SECRETS) || plan->takes[KEY_PART_SECRETS];
    bool was_on = v->parts[KEY_PART_SECRETS].is_recorded;
    if (plan->encrypts && !has_key) return "it encrypts without a key";
    if (makes_ring(plan) && was_on && has_key && !plan->encrypts) return "encryption ends";
    if (plan->encrypts && !was_on && v->ring != KEY_RING_GARBLED && !v->saved_ring)
        return "a stale file turns encryption on";
    return NULL;
}

static bool starts_afterwards(const key_view_t *v, const key_plan_t *plan) {
    key_view_t next = *v;
    next.occasion = KEY_OCCASION_START_ALONE;
    if (plan->keyring) next.ring = KEY_RING_SOUND;
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (plan->takes[part]) next.parts[part].files = KEY_FILES_SOUND;
    return !key_plan(&next).is_refused;
}

// Returns the rule that the plan breaks, or NULL.
static const char *check_rules(const key_view_t *v) {
    const key_plan_t plan = key_plan(v);
    if (plan.is_refused) {
        if (has_ring(v) || is_sound(v, plan.lacking)) return "it refuses for a sound key";
        return v->parts[plan.lacking].saved == KEY_SAVED_SAME ? "the backup has the key" : NULL;
    }
    if (is_start(v) && has_ring(v) && plan.keyring) return "a start rewrites a sound keyring";
    if (is_start(v) && !has_ring(v) && !plan.keyring != (v->ring == KEY_RING_NONE))
        return "a start makes a keyring that was not lost, or none for a lost one";
    if (plan.keyring == KEY_WRITE_NEWEST_KEYRING &&
        (v->occasion != KEY_OCCASION_START_ALONE || v->ring != KEY_RING_GARBLED))
        return "a keyring from copies would replace those of peers and later backups";
    if (plan.keyring == KEY_WRITE_OWN_KEYRING && !has_ring(v)) return "there is no own keyring";
    if (plan.keyring == KEY_WRITE_SAVED_KEYRING && v->saved_ring < KEY_AGE_EQUAL)
        return "an older keyring comes back";
    if (v->saved_ring == KEY_AGE_NEWER && plan.keyring != KEY_WRITE_SAVED_KEYRING)
        return "a restore leaves older keys in use";
    const char *broken = check_encryption(v, &plan);
    for (key_part_t part = 0; !broken && part < KEY_PART_COUNT; part++)
        broken = check_part(v, &plan, part);
    return broken || starts_afterwards(v, &plan) ? broken : "the next start is refused";
}

static unsigned take_digit(unsigned *number, unsigned base) {
    unsigned digit = *number % base;
    *number /= base;
    return digit;
}

Test(key_plan, keeps_its_rules_in_all_views)
{
    size_t checked = 0;
    for (unsigned number = 0;; number++) {
        unsigned rest = number;
        key_view_t v = {0};
        v.occasion = take_digit(&rest, KEY_OCCASION_RESTORE + 1);
        v.ring = take_digit(&rest, KEY_RING_SOUND + 1);
        v.saved_ring = take_digit(&rest, KEY_AGE_NEWER + 1);
        for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
            v.parts[part].files = take_digit(&rest, KEY_FILES_SOUND + 1);
            v.parts[part].is_recorded = take_digit(&rest, 2);
            v.parts[part].saved = take_digit(&rest, KEY_SAVED_SAME + 1);
        }
        if (rest) break;
        if (!can_occur(&v) || (is_start(&v) && v.saved_ring)) continue;
        checked++;
        const char *broken = check_rules(&v);
        if (broken) cr_assert_fail("view %u: %s", number, broken);
    }
    cr_expect_gt(checked, 1000 * 1000);
}
