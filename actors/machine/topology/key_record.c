#include "actors/machine/topology/key_record.h"
#include "runtime/base/text.h"
#include "runtime/crypto/keyring_lineage.h"
#include <gnutls/x509.h>

enum { CA_NAME_MAX_BYTES = 128 };
#define CERT_BEGIN     "-----BEGIN CERTIFICATE"
#define TROUPE_CA_NAME "CN=troupe-ca" // begins the name of the first CA, and of all later ones

static bool is_recorded_part(arena_t *arena, const key_record_t *record, key_part_t part,
                             key_copy_t copy) {
    if (!copy.secret || !record->ids[part]) return !copy.secret && !record->ids[part];
    return streq(record->ids[part], key_copy_id(arena, part, copy));
}

key_fit_t key_record_fit(const key_record_t *record, const Keys__Keyring *ring) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (record->lineage && !keyring_is_of_lineage(ring, record->lineage)) return KEY_FIT_FOREIGN;
    if (ring->generation == record->generation && record->ids[KEY_PART_SECRETS] &&
        !keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE))
        return KEY_FIT_OUTDATED;
    if (ring->generation >= record->generation) return KEY_FIT_CURRENT;
    const key_copies_t copies = key_copies_from_keyring(&arena, ring);
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (!is_recorded_part(&arena, record, part, copies.of[part])) return KEY_FIT_OUTDATED;
    // The ids do not cover a former key of tokens, which may have been retired since.
    return keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__FORMER) ? KEY_FIT_OUTDATED
                                                                            : KEY_FIT_INTERIM;
}

static bool is_made_by_troupe(const char *pem) {
    const gnutls_datum_t datum = {(unsigned char *)pem, (unsigned)strlen(pem)};
    char name[CA_NAME_MAX_BYTES];
    size_t len = sizeof name;
    gnutls_x509_crt_t cert = NULL;
    if (gnutls_x509_crt_init(&cert) < 0) return false;
    bool matches = gnutls_x509_crt_import(cert, &datum, GNUTLS_X509_FMT_PEM) >= 0 &&
                   gnutls_x509_crt_get_dn(cert, name, &len) >= 0 &&
                   has_prefix(name, TROUPE_CA_NAME);
    gnutls_x509_crt_deinit(cert);
    return matches;
}

// A start corrects the dates of a CA that was made with a wrong clock. Several certificates may be
// from an overlap that has ended since.
static bool is_renewed(arena_t *arena, const char *hashes, key_copy_t copy) {
    const char *first = strstr(copy.cert, CERT_BEGIN);
    return first && !strstr(first + 1, CERT_BEGIN) &&
           has_suffix(or_empty(hashes), keyring_id_of(arena, copy.secret));
}

// The present key may get a new chain of certificates.
static bool is_new_ca_of_user(arena_t *arena, const key_record_t *record, key_copy_t copy) {
    for (const char *at = copy.cert; (at = strstr(at, CERT_BEGIN)); at++)
        if (is_made_by_troupe(at)) return false;
    const char *hash = keyring_id_of(arena, copy.secret), *cas = or_empty(record->cas);
    return !strstr(cas, hash) || has_suffix(cas, hash);
}

// A later secrets.keys has all earlier keys.
static bool has_recorded_secret(arena_t *arena, const key_record_t *record, const char *text) {
    for (const char *end; (end = strchr(text, '\n')); text = end + 1)
        if (is_recorded_part(arena, record, KEY_PART_SECRETS, (key_copy_t){.secret = end + 1}))
            return true;
    return false;
}

bool key_record_accepts(const key_record_t *record, key_part_t part, key_copy_t copy) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!record->ids[part] || is_recorded_part(&arena, record, part, copy)) return true;
    if (part == KEY_PART_FRONT) return is_renewed(&arena, record->front_key, copy);
    if (part == KEY_PART_CA)
        return is_renewed(&arena, record->cas, copy) || is_new_ca_of_user(&arena, record, copy);
    return part == KEY_PART_SECRETS && has_recorded_secret(&arena, record, copy.secret);
}

void key_record_set_part(arena_t *arena, key_record_t *record, key_part_t part, key_copy_t copy) {
    record->ids[part] = copy.secret ? key_copy_id(arena, part, copy) : NULL;
    if (!copy.secret) return;
    const char *hash = keyring_id_of(arena, copy.secret);
    if (part == KEY_PART_FRONT) record->front_key = hash;
    if (part != KEY_PART_CA) return;
    if (!record->cas)
        record->cas = hash;
    else if (!has_suffix(record->cas, hash))
        record->cas = arena_printf(arena, "%s %s", record->cas, hash);
}

// ---- keys that went back ------------------------------------------------------------------------
static const Keys__Purpose purpose_of[KEY_PART_COUNT] = {[KEY_PART_CA] = KEYS__PURPOSE__CA,
                                                         [KEY_PART_FRONT] = KEYS__PURPOSE__CA,
                                                         [KEY_PART_ACCOUNTS] =
                                                             KEYS__PURPOSE__ACCOUNTS,
                                                         [KEY_PART_SECRETS] =
                                                             KEYS__PURPOSE__SECRETS};

// A part is current again when the lost key is back, or a rotation has made a later one.
static void settle_loss(key_record_t *record, const Keys__Keyring *ring) {
    key_loss_t *loss = &record->loss;
    bool is_open = false;
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        const Keys__Key *key = keyring_find(ring, purpose_of[part], KEYS__STAGE__ACTIVE);
        if (streq(or_empty(loss->ids[part]), or_empty(record->ids[part])) ||
            (key && key->since_wall_ms > loss->wall_ms))
            loss->ids[part] = NULL;
        is_open |= loss->ids[part] != NULL;
    }
    if (!is_open) *loss = (key_loss_t){0};
}

void key_record_note_loss(key_record_t *record, const key_record_t *before, int64_t now_wall_ms) {
    key_loss_t *loss = &record->loss;
    if (!before->generation) return; // no rotation has retired a key
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (!loss->ids[part] && !before->loss.ids[part]) loss->ids[part] = before->ids[part];
    loss->generation =
        before->generation > before->loss.generation ? before->generation : before->loss.generation;
    loss->wall_ms = now_wall_ms;
    settle_loss(record, NULL);
}

const char *key_record_advise(arena_t *arena, const key_record_t *record) {
    const char *const *ids = record->loss.ids;
    text_t text = {.arena = arena};
    if (!record->loss.generation) return NULL;
    text_add(&text, "A restore has brought back keys that were retired. Start a master that has "
                    "the newer keys, or restore a later backup. Otherwise rotate again:");
    if (ids[KEY_PART_CA] || ids[KEY_PART_FRONT])
        text_add(&text, "\n  old certificates are accepted: sudo troupe rotate ca");
    if (ids[KEY_PART_ACCOUNTS])
        text_add(&text, "\n  old tokens are accepted: sudo troupe rotate service-accounts");
    if (ids[KEY_PART_SECRETS])
        text_add(&text, "\n  Secrets have an old key, or none: sudo troupe rotate secrets");
    return text_str(&text);
}

void key_record_set_keyring(arena_t *arena, key_record_t *record, const Keys__Keyring *ring) {
    const key_copies_t copies = key_copies_from_keyring(arena, ring);
    if (ring->generation > record->generation) record->generation = ring->generation;
    if (!record->generation) record->generation = 1;
    record->lineage = keyring_lineage(arena, ring);
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        key_record_set_part(arena, record, part, copies.of[part]);
    settle_loss(record, ring);
}
