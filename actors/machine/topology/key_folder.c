#include "actors/machine/topology/key_folder.h"
#include "actors/machine/topology/first_keyring.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/keyring_lineage.h"
#include "runtime/crypto/pki.h"
#include <errno.h>
#include <unistd.h>

static const char *path_of(const key_folder_t *f, const char *name) {
    return arena_printf(f->arena, "%s/%s", f->dir, name);
}

// ---- reading ------------------------------------------------------------------------------------
static Keys__Keyring *parse_sound(arena_t *arena, bytes_t packed) {
    Keys__Keyring *ring = NULL;
    if (!packed.len || keyring_parse(arena, packed, &ring, NULL)) return NULL;
    return key_copies_keyring_is_sound(ring) ? ring : NULL;
}

static bool has_unfit_keyring(const key_folder_t *f) {
    return f->fit == KEY_FIT_OUTDATED || f->fit == KEY_FIT_FOREIGN;
}

err_t key_folder_read(arena_t *arena, const char *dir, const key_record_t *record,
                      key_folder_t *ret_folder, why_t *why) {
    key_folder_t f = {.arena = arena, .dir = dir, .record = *record};
    text_t packed = {.arena = arena};
    err_t err = fs_read(path_of(&f, KEYRING_FILE), KEYRING_FILE_MAX_BYTES, &packed, why);
    if (err && err != ERR_NOT_FOUND) return err;
    f.own.has_keyring_file = !err;
    f.own.ring = parse_sound(arena, (bytes_t){(const uint8_t *)packed.at, packed.len});
    if (f.own.ring) f.fit = key_record_fit(record, f.own.ring);
    if (has_unfit_keyring(&f)) f.own.ring = NULL;
    if (f.own.ring) f.own.copies = key_copies_from_keyring(arena, f.own.ring);
    err = f.own.ring ? ERR_OK : keyring_read_copies(arena, dir, &f.own.copies, why);
    if (!err) *ret_folder = f;
    return err;
}

void key_folder_set_backup(key_folder_t *f, const key_copies_t *copies, bytes_t keyring) {
    Keys__Keyring *ring = parse_sound(f->arena, keyring);
    f->saved = (key_set_t){.copies = ring ? key_copies_from_keyring(f->arena, ring) : *copies,
                           .has_keyring_file = keyring.at,
                           .ring = ring};
}

// Returns NULL unless the part is sound. A part of the master must also fit the record.
static const char *sound_id(const key_folder_t *f, const key_set_t *set, key_part_t part) {
    const key_copy_t copy = set->copies.of[part];
    bool is_sound = set->ring ? copy.secret != NULL : key_copy_is_sound(part, copy);
    if (is_sound && set == &f->own && !set->ring)
        is_sound = key_record_accepts(&f->record, part, copy);
    return is_sound ? key_copy_id(f->arena, part, copy) : NULL;
}

key_record_t key_folder_record(const key_folder_t *f) {
    key_record_t record = f->record;
    if (f->own.ring) {
        key_record_set_keyring(f->arena, &record, f->own.ring);
        return record;
    }
    key_copies_t used = {0};
    bool is_whole = true;
    // Only a keyring says whether secrets.keys is in use.
    for (key_part_t part = 0; part < KEY_PART_SECRETS; part++) {
        if (sound_id(f, &f->own, part)) used.of[part] = f->own.copies.of[part];
        if (used.of[part].secret)
            key_record_set_part(f->arena, &record, part, used.of[part]);
        else if (part != KEY_PART_ACCOUNTS || record.ids[part])
            is_whole = false;
    }
    if (is_whole && !record.generation)
        record.lineage = keyring_lineage(f->arena, key_copies_to_keyring(f->arena, &used, false));
    return record;
}

// ---- the view -----------------------------------------------------------------------------------
static key_ring_state_t ring_state(const key_folder_t *f) {
    if (f->own.ring) return f->fit == KEY_FIT_INTERIM ? KEY_RING_INTERIM : KEY_RING_SOUND;
    if (f->record.generation || f->record.ids[KEY_PART_SECRETS]) return KEY_RING_LOST;
    return f->own.has_keyring_file && !has_unfit_keyring(f) ? KEY_RING_GARBLED : KEY_RING_NONE;
}

static key_age_t saved_age(const key_folder_t *f) {
    if (!f->saved.ring) return f->saved.has_keyring_file ? KEY_AGE_OLDER : KEY_AGE_NO_KEYRING;
    // The generation of a garbled keyring without a record is not known.
    if (ring_state(f) == KEY_RING_GARBLED) return KEY_AGE_EQUAL;
    uint64_t own = key_folder_record(f).generation, saved = f->saved.ring->generation;
    if (saved == own) return KEY_AGE_EQUAL;
    return saved < own ? KEY_AGE_OLDER : KEY_AGE_NEWER;
}

key_plan_t key_folder_plan(const key_folder_t *f, key_occasion_t occasion) {
    key_view_t view = {.occasion = occasion, .ring = ring_state(f), .saved_ring = saved_age(f)};
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        const char *own = sound_id(f, &f->own, part), *saved = sound_id(f, &f->saved, part);
        const char *last = own ? own : f->record.ids[part];
        const key_copy_t copy = f->own.copies.of[part];
        if (copy.cert || copy.secret)
            view.parts[part].files = own ? KEY_FILES_SOUND : KEY_FILES_BROKEN;
        view.parts[part].is_recorded = f->record.ids[part];
        if (saved)
            view.parts[part].saved = !last || streq(last, saved) ? KEY_SAVED_SAME : KEY_SAVED_OTHER;
    }
    key_plan_t plan = key_plan(&view);
    // The backup is newer than the keys of an earlier restore, but older than those before it.
    plan.goes_back |= plan.keyring == KEY_WRITE_SAVED_KEYRING &&
                      f->saved.ring->generation < f->record.loss.generation;
    return plan;
}

// ---- advice -------------------------------------------------------------------------------------
static const char *describe_fault(const key_folder_t *f, key_part_t part) {
    const key_copy_t names = key_copies_names.of[part], copy = f->own.copies.of[part];
    if (key_copy_is_sound(part, copy))
        return arena_printf(f->arena,
                            "%s is not the key that this master has used last: it is outdated, or "
                            "from another cluster",
                            path_of(f, names.secret));
    bool lacks_cert = names.cert && is_empty(copy.cert);
    if (lacks_cert || is_empty(copy.secret))
        return arena_printf(f->arena, "%s is missing or empty",
                            path_of(f, lacks_cert ? names.cert : names.secret));
    if (!names.cert) return arena_printf(f->arena, "%s is damaged", path_of(f, names.secret));
    return arena_printf(f->arena, "%s or %s is damaged, or they are no pair",
                        path_of(f, names.cert), path_of(f, names.secret));
}

static const char *advise_last_way(const key_folder_t *f, key_occasion_t occasion,
                                   key_part_t part) {
    if (occasion == KEY_OCCASION_START_ALONE && key_copy_is_sound(part, f->own.copies.of[part]))
        return ". If you have replaced it on purpose, or the whole data folder went back to before "
               "a rotation: `sudo troupe accept keys`. Repeat that rotation afterwards";
    if (part == KEY_PART_SECRETS)
        return ". No Secret can be read without it. If all backups are older than the last `troupe "
               "rotate secrets`, restore one without --keys. Without any, the only master can give "
               "up its Secrets: `sudo troupe accept keys`";
    if (key_copy_is_sound(part, f->own.copies.of[part]))
        return ". If you have replaced it on purpose: `sudo troupe accept keys`";
    // With a new key a master would refuse the tokens and certificates of its peers.
    if (occasion != KEY_OCCASION_START_ALONE) return "";
    return ". To make a new one, which locks out all who trust the old one: `sudo troupe accept "
           "keys`";
}

err_t key_folder_check(const key_folder_t *f, key_occasion_t occasion, why_t *why) {
    const key_plan_t plan = key_folder_plan(f, occasion);
    if (!plan.is_refused) return ERR_OK;
    bool has_backup = occasion == KEY_OCCASION_RESTORE_KEYS || occasion == KEY_OCCASION_RESTORE;
    const bool may_have_peers =
        occasion == KEY_OCCASION_START_WITH_PEERS || occasion == KEY_OCCASION_RESTORE_KEYS;
    return why_set(why, ERR_NOT_FOUND, "%s%s%s%s", describe_fault(f, plan.lacking),
                   has_backup ? ", and this backup lacks it, too. Use a newer backup"
                              : ". Take it from a backup that this master has made: `sudo troupe "
                                "restore FILE --keys`",
                   may_have_peers
                       ? ". Or type `sudo troupe token create --replace NAME` on another "
                         "master, and its line here. In a cluster made by hand, copy it from there"
                       : "",
                   advise_last_way(f, occasion, plan.lacking));
}

err_t key_folder_check_running(const key_folder_t *f, why_t *why) {
    err_t err = key_folder_check(f, KEY_OCCASION_START_WITH_PEERS, why);
    if (err || !(has_unfit_keyring(f) || key_folder_plan(f, KEY_OCCASION_START_WITH_PEERS).keyring))
        return err;
    return why_set(why, ERR_NOT_FOUND,
                   "%s is %s. A start repairs that: `sudo troupe down; sudo troupe up -d`",
                   path_of(f, KEYRING_FILE),
                   has_unfit_keyring(f) ? "outdated or from another cluster"
                                        : "missing or damaged");
}

// ---- writing ------------------------------------------------------------------------------------
static Keys__Keyring *make_keyring(const key_folder_t *f, const key_plan_t *plan) {
    key_copies_t copies = {0};
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (plan->takes[part])
            copies.of[part] = f->saved.copies.of[part];
        else if (sound_id(f, &f->own, part))
            copies.of[part] = f->own.copies.of[part];
    Keys__Keyring *ring = key_copies_to_keyring(f->arena, &copies, plan->encrypts);
    if (f->record.lineage && keyring_is_of_lineage(ring, f->record.lineage))
        ring->lost_lineage = f->record.lineage;
    int64_t now_ms = clock_wall_ms();
    // An overlap begins anew. The age of the other keys is not known.
    for (size_t i = 0; i < ring->n_keys; i++)
        if (ring->keys[i]->stage == KEYS__STAGE__FORMER) ring->keys[i]->since_wall_ms = now_ms;
    if (plan->keyring == KEY_WRITE_NEWEST_KEYRING) ring->generation = (uint64_t)now_ms;
    return ring;
}

// A peer's keyring of the recorded generation replaces an interim one. An outdated one does not.
static const Keys__Keyring *as_interim(const key_folder_t *f, const Keys__Keyring *ring) {
    Keys__Keyring *interim = arena_dup(f->arena, ring, sizeof *ring);
    interim->generation = f->record.generation > 1 ? f->record.generation - 1 : 1;
    return interim;
}

// Snapshots and the store's history may need any key of Secrets.
static const Keys__Keyring *with_secrets_of(const key_folder_t *f, const Keys__Keyring *ring,
                                            const key_set_t *set) {
    if (set->ring) return keyring_with_secrets(f->arena, ring, set->ring);
    if (!sound_id(f, set, KEY_PART_SECRETS)) return ring;
    const char *text = set->copies.of[KEY_PART_SECRETS].secret;
    return keyring_with_secrets(f->arena, ring, key_copies_parse_secrets(f->arena, text));
}

static err_t write_keyring(key_folder_t *f, const key_plan_t *plan, why_t *why) {
    const Keys__Keyring *ring = f->own.ring;
    if (plan->keyring == KEY_WRITE_SAVED_KEYRING)
        ring = f->saved.ring;
    else if (plan->keyring != KEY_WRITE_OWN_KEYRING)
        ring = make_keyring(f, plan);
    ring = with_secrets_of(f, ring, &f->own);
    ring = with_secrets_of(f, ring, &f->saved);
    if (plan->keyring == KEY_WRITE_INTERIM_KEYRING ||
        (plan->keyring == KEY_WRITE_OWN_KEYRING && f->fit == KEY_FIT_INTERIM))
        ring = as_interim(f, ring);
    err_t err = keyring_write(f->dir, ring, why);
    if (!err) key_record_set_keyring(f->arena, &f->record, ring);
    return err;
}

static err_t set_aside(const key_folder_t *f, const char *name, why_t *why) {
    const char *path = path_of(f, name);
    err_t err = keyring_keep_file(f->dir, name, why);
    return err || !unlink(path) ? err : why_errno(why, errno, "remove %s", path);
}

// The actors would read an unfit keyring, since they do not have the record.
static err_t write_copies(key_folder_t *f, const key_plan_t *plan, why_t *why) {
    err_t err = has_unfit_keyring(f) ? set_aside(f, KEYRING_FILE, why) : ERR_OK;
    key_record_t record = key_folder_record(f);
    key_copies_t taken = {0};
    bool takes_any = false;
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        if (!plan->takes[part]) continue;
        taken.of[part] = f->saved.copies.of[part];
        takes_any = true;
        if (part != KEY_PART_SECRETS) key_record_set_part(f->arena, &record, part, taken.of[part]);
    }
    if (!err && takes_any) err = keyring_write_copies(f->dir, &taken, why);
    if (!err) f->record = record;
    return err;
}

err_t key_folder_mend(key_folder_t *f, key_occasion_t occasion, why_t *why) {
    const key_plan_t plan = key_folder_plan(f, occasion);
    if (plan.is_refused) return key_folder_check(f, occasion, why);
    const key_record_t before = key_folder_record(f);
    // Keys from a backup are as old as that backup. Without a record no other age is known.
    if (before.generation ? plan.goes_back : plan.keyring && f->saved.ring)
        f->record.generation = f->saved.ring ? f->saved.ring->generation : 1;
    err_t err = plan.keyring ? write_keyring(f, &plan, why) : write_copies(f, &plan, why);
    if (!err && plan.goes_back) key_record_note_loss(&f->record, &before, clock_wall_ms());
    return err;
}

// ---- the user's choice --------------------------------------------------------------------------
static bool has_same_keys(arena_t *arena, const Keys__Keyring *ring, const key_copies_t *files) {
    const key_copies_t own = key_copies_from_keyring(arena, ring);
    for (key_part_t part = 0; part < KEY_PART_SECRETS; part++)
        if (key_copy_is_sound(part, files->of[part]) &&
            !streq(key_copy_id(arena, part, files->of[part]),
                   key_copy_id(arena, part, own.of[part])))
            return false;
    return true;
}

static err_t set_file_aside(const key_folder_t *f, const char *name, why_t *why) {
    return name && !fs_is_missing(path_of(f, name)) ? set_aside(f, name, why) : ERR_OK;
}

// The next start makes a key of tokens by itself, but makes no keyring without both CAs.
static err_t replace_part(const key_folder_t *f, key_part_t part, why_t *why) {
    const key_copy_t names = key_copies_names.of[part];
    pki_ca_t *ca = NULL;
    err_t err = set_file_aside(f, names.secret, why);
    if (!err) err = set_file_aside(f, names.cert, why);
    if (err || !names.cert) return err;
    const char *path = path_of(f, names.cert);
    err = pki_open_or_create(arena_strndup(f->arena, path, (size_t)(strrchr(path, '/') - path)),
                             &ca, why);
    pki_close(&ca);
    return err;
}

// The stored Secrets stay as they are. The API does not serve until their key is back, or the user
// has declared it lost (sealed.h).
static err_t replace_secrets(key_folder_t *f, why_t *why) {
    key_folder_t made;
    err_t err = set_file_aside(f, key_copies_names.of[KEY_PART_SECRETS].secret, why);
    if (!err) err = first_keyring_make(f->dir, why);
    if (!err) err = key_folder_read(f->arena, f->dir, &(key_record_t){0}, &made, why);
    if (!err) f->record = key_folder_record(&made);
    return err;
}

err_t key_folder_accept(key_folder_t *f, bool may_make_keys, why_t *why) {
    key_folder_t present;
    key_copies_t files;
    err_t err = key_folder_read(f->arena, f->dir, &(key_record_t){0}, &present, why);
    if (!err) err = keyring_read_copies(f->arena, f->dir, &files, why);
    if (err) return err;
    if (present.own.ring && has_same_keys(f->arena, present.own.ring, &files)) {
        f->record = key_folder_record(&present);
        return ERR_OK;
    }
    present.own.copies = files;
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (f->record.ids[part] && !key_copy_is_sound(part, files.of[part]) && !may_make_keys)
            return why_set(why, ERR_NOT_FOUND, "%s, and no new one can take its place",
                           describe_fault(&present, part));
    err = set_file_aside(f, KEYRING_FILE, why);
    for (key_part_t part = 0; !err && may_make_keys && part < KEY_PART_SECRETS; part++)
        if (!key_copy_is_sound(part, files.of[part])) err = replace_part(f, part, why);
    if (!err && f->record.ids[KEY_PART_SECRETS] &&
        !key_copy_is_sound(KEY_PART_SECRETS, files.of[KEY_PART_SECRETS]))
        return replace_secrets(f, why);
    if (!err) err = keyring_read_copies(f->arena, f->dir, &files, why);
    for (key_part_t part = 0; !err && part < KEY_PART_COUNT; part++)
        if (part != KEY_PART_SECRETS || f->record.ids[part])
            key_record_set_part(f->arena, &f->record, part,
                                key_copy_is_sound(part, files.of[part]) ? files.of[part]
                                                                        : (key_copy_t){0});
    return err;
}
