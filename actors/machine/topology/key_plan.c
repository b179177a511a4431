#include "actors/machine/topology/key_plan.h"

static bool is_sound(const key_view_t *view, key_part_t part) {
    return view->parts[part].files == KEY_FILES_SOUND;
}

static bool has_lost_keyring(const key_view_t *view) {
    return view->ring == KEY_RING_LOST || view->ring == KEY_RING_GARBLED;
}

// A part that was never used is made by the start, or is left to the actor that reads it.
static bool is_needed(const key_view_t *view, key_part_t part, bool makes_keyring) {
    if (view->parts[part].is_recorded) return true;
    if (!makes_keyring) return false;
    if (part == KEY_PART_CA || part == KEY_PART_FRONT) return true;
    if (part == KEY_PART_SECRETS && view->ring != KEY_RING_GARBLED) return false;
    return view->parts[part].files != KEY_FILES_ABSENT;
}

static key_plan_t refuse(key_part_t lacking) {
    return (key_plan_t){.is_refused = true, .lacking = lacking};
}

static key_plan_t plan_start(const key_view_t *view) {
    if (view->ring == KEY_RING_SOUND || view->ring == KEY_RING_INTERIM) return (key_plan_t){0};
    bool is_lost = has_lost_keyring(view);
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (!is_sound(view, part) && is_needed(view, part, is_lost)) return refuse(part);
    if (!is_lost) return (key_plan_t){.ignores_secrets = is_sound(view, KEY_PART_SECRETS)};
    bool is_undated = view->occasion == KEY_OCCASION_START_ALONE && view->ring == KEY_RING_GARBLED;
    return (key_plan_t){.keyring =
                            is_undated ? KEY_WRITE_NEWEST_KEYRING : KEY_WRITE_INTERIM_KEYRING,
                        .encrypts = is_needed(view, KEY_PART_SECRETS, true)};
}

// With an equal generation a part can still differ: a user may have replaced the CA by hand.
static bool is_saved_keyring_current(const key_view_t *view) {
    if (view->saved_ring != KEY_AGE_EQUAL) return view->saved_ring == KEY_AGE_NEWER;
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if ((view->parts[part].is_recorded || is_sound(view, part)) &&
            view->parts[part].saved != KEY_SAVED_SAME)
            return false;
    return true;
}

// With --keys the next start makes the keyring.
static key_plan_t plan_parts(const key_view_t *view) {
    bool keeps_store = view->occasion == KEY_OCCASION_RESTORE_KEYS;
    bool makes_keyring =
        view->ring != KEY_RING_NONE || (!keeps_store && view->saved_ring != KEY_AGE_NO_KEYRING);
    key_plan_t plan = {0};
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        if (is_sound(view, part)) continue;
        key_saved_t saved = view->parts[part].saved;
        bool needs = is_needed(view, part, makes_keyring);
        bool is_unfit = part == KEY_PART_SECRETS ? keeps_store && saved != KEY_SAVED_SAME
                                                 : saved == KEY_SAVED_NONE;
        if (needs && is_unfit) return refuse(part);
        plan.takes[part] = saved != KEY_SAVED_NONE &&
                           (needs || !keeps_store || view->parts[part].files == KEY_FILES_BROKEN);
        plan.goes_back |= needs && saved != KEY_SAVED_SAME;
    }
    bool gives_up = !is_sound(view, KEY_PART_SECRETS) && !plan.takes[KEY_PART_SECRETS];
    if (keeps_store || !makes_keyring) return plan;
    plan.keyring = KEY_WRITE_INTERIM_KEYRING;
    plan.encrypts = !gives_up && (is_needed(view, KEY_PART_SECRETS, true) ||
                                  (view->saved_ring != KEY_AGE_NO_KEYRING &&
                                   view->parts[KEY_PART_SECRETS].saved != KEY_SAVED_NONE));
    return plan;
}

key_plan_t key_plan(const key_view_t *view) {
    if (view->occasion == KEY_OCCASION_START_ALONE ||
        view->occasion == KEY_OCCASION_START_WITH_PEERS)
        return plan_start(view);
    if (view->ring == KEY_RING_SOUND && view->saved_ring != KEY_AGE_NEWER)
        return (key_plan_t){.keyring = KEY_WRITE_OWN_KEYRING};
    if (is_saved_keyring_current(view)) return (key_plan_t){.keyring = KEY_WRITE_SAVED_KEYRING};
    if (view->ring == KEY_RING_INTERIM) return (key_plan_t){.keyring = KEY_WRITE_OWN_KEYRING};
    return plan_parts(view);
}
