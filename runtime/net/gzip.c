#include "runtime/net/gzip.h"
#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <strings.h>
#include <zlib.h>

enum {
    STEP_BYTES = 256 * 1024,
    NOISE_MIN_BYTES = 4096,  // a shorter step is compressed without a test
    GROWTH_MAX_BYTES = 1024, // of a step that cannot be compressed
};

typedef struct {
    size_t plain_len;
    uint32_t crc;
} kept_head_t;

bool gzip_is_accepted(const char *accept_encoding) {
    for (const char *at = or_empty(accept_encoding); *at;) {
        at += strspn(at, " ,");
        size_t len = strcspn(at, " ,;");
        if (len == strlen("gzip") && strncasecmp(at, "gzip", len) == 0) return true;
        at += strcspn(at, ",");
    }
    return false;
}

// Samples the text for words of four bytes that repeat. Compressed or encrypted data has almost
// none, also in base64: deflate would save a quarter at most, and cost more than all other work.
static bool is_noise(bytes_t plain) {
    enum { SAMPLES = 32, SAMPLE_BYTES = 64, SLOT_BITS = 10, REPEATS_MAX = 16 };
    if (plain.len < NOISE_MIN_BYTES) return false;
    uint32_t seen[1 << SLOT_BITS] = {0}, word;
    size_t repeats = 0;
    for (size_t sample = 0; sample < SAMPLES && repeats <= REPEATS_MAX; sample++) {
        const uint8_t *at = plain.at + plain.len / SAMPLES * sample;
        for (size_t i = 0; i < SAMPLE_BYTES; i++) {
            memcpy(&word, at + i, sizeof word);
            uint32_t *slot = &seen[word * 0x9e3779b1U >> (32 - SLOT_BITS)];
            repeats += *slot == word;
            *slot = word;
        }
    }
    return repeats <= REPEATS_MAX;
}

bool gzip_is_useless(const pieces_t *plain) {
    size_t len, other_bytes = 0;
    struct iovec *all = pieces_vectors(plain, &len);
    for (size_t i = 0; i < len && other_bytes < NOISE_MIN_BYTES; i++)
        if (!is_noise((bytes_t){all[i].iov_base, all[i].iov_len})) other_bytes += all[i].iov_len;
    free(all);
    return other_bytes < NOISE_MIN_BYTES;
}

// Adds stored blocks (RFC 1951, 3.2.4). Each step ends at the border of a byte.
static void add_stored(gzip_part_t *part, bytes_t plain) {
    text_reserve(&part->blocks, plain.len + GROWTH_MAX_BYTES);
    for (size_t at = 0; at < plain.len; at += UINT16_MAX) {
        size_t len = plain.len - at < UINT16_MAX ? plain.len - at : UINT16_MAX;
        const uint8_t head[] = {0, (uint8_t)len, (uint8_t)(len >> 8), (uint8_t)~len,
                                (uint8_t)(~len >> 8)};
        text_addn(&part->blocks, head, sizeof head);
        text_addn(&part->blocks, plain.at + at, len);
    }
}

static void add_deflated(gzip_part_t *part, bytes_t plain) {
    struct isal_zstream stream;
    isal_deflate_stateless_init(&stream);
    stream.hist_bits = 0; // the default window; ISA-L 2.30 leaves this unset
    stream.level = 1;     // most of an answer is repeated names
    stream.flush = FULL_FLUSH;
    stream.next_in = (uint8_t *)plain.at;
    stream.avail_in = (uint32_t)plain.len;
    stream.avail_out = stream.avail_in + GROWTH_MAX_BYTES;
    stream.next_out = (uint8_t *)text_extend(&part->blocks, stream.avail_out);
    assert(stream.next_out);
    int code = isal_deflate_stateless(&stream);
    assert(code == COMP_OK);
    part->blocks.len -= stream.avail_out;
    part->blocks.at[part->blocks.len] = 0;
}

static void add_step(gzip_part_t *part, bytes_t plain) {
    if (is_noise(plain))
        add_stored(part, plain);
    else
        add_deflated(part, plain);
    part->crc = crc32_gzip_refl(part->crc, plain.at, plain.len);
    part->plain_len += plain.len;
}

static void add_plain(gzip_part_t *part, bytes_t plain) {
    for (size_t at = 0; at < plain.len; at += STEP_BYTES) {
        size_t left = plain.len - at;
        add_step(part, (bytes_t){plain.at + at, left < STEP_BYTES ? left : STEP_BYTES});
    }
}

// Short pieces are gathered, as each step starts without knowledge of the one before.
static void add_pieces(gzip_part_t *part, const pieces_t *plain) {
    text_t gathered = TEXT_HEAP;
    size_t len;
    struct iovec *all = pieces_vectors(plain, &len);
    for (size_t i = 0; i < len; i++) {
        bool is_long = all[i].iov_len >= STEP_BYTES;
        if (!is_long) text_addn(&gathered, all[i].iov_base, all[i].iov_len);
        if (is_long || gathered.len >= STEP_BYTES || i + 1 == len) {
            add_plain(part, (bytes_t){(const uint8_t *)gathered.at, gathered.len});
            text_reset(&gathered);
        }
        if (is_long) add_plain(part, (bytes_t){all[i].iov_base, all[i].iov_len});
    }
    free(all);
    text_done(&gathered);
}

static void add_blocks(gzip_part_t *part, const void *blocks, size_t len, kept_head_t head) {
    text_addn(&part->blocks, blocks, len);
    part->crc = (uint32_t)crc32_combine(part->crc, head.crc, (z_off_t)head.plain_len);
    part->plain_len += head.plain_len;
}

blob_t *gzip_keep(bytes_t plain) {
    gzip_part_t part = {0};
    add_plain(&part, plain);
    kept_head_t head = {part.plain_len, part.crc};
    blob_t *kept = blob_new(sizeof head + part.blocks.len);
    memcpy(mempcpy(kept->at, &head, sizeof head), text_str(&part.blocks), part.blocks.len);
    text_done(&part.blocks);
    return kept;
}

void gzip_add_kept(gzip_part_t *part, const blob_t *kept) {
    kept_head_t head;
    memcpy(&head, kept->at, sizeof head);
    add_blocks(part, kept->at + sizeof head, kept->len - sizeof head, head);
}

static void add_number(text_t *out, uint32_t number) {
    for (int shift = 0; shift < 32; shift += 8) text_addc(out, (char)(number >> shift));
}

void gzip_begin(gzip_part_t *file) {
    static const uint8_t header[] = {0x1f, 0x8b, Z_DEFLATED, 0, 0, 0, 0, 0, 0, 0xff};
    text_addn(&file->blocks, header, sizeof header);
}

void gzip_add(gzip_part_t *file, const pieces_t *plain, const gzip_part_t *packed) {
    add_pieces(file, plain);
    add_blocks(file, text_str(&packed->blocks), packed->blocks.len,
               (kept_head_t){packed->plain_len, packed->crc});
}

void gzip_end(gzip_part_t *file, bytes_t end) {
    static const uint8_t last_block[] = {3, 0}; // an empty one
    add_plain(file, end);
    text_addn(&file->blocks, last_block, sizeof last_block);
    add_number(&file->blocks, file->crc);
    add_number(&file->blocks, (uint32_t)file->plain_len);
}

void gzip_pack(const pieces_t *begin, const gzip_part_t *middle, bytes_t end, text_t *out) {
    gzip_part_t file = {.blocks = *out};
    gzip_begin(&file);
    gzip_add(&file, begin, middle);
    gzip_end(&file, end);
    *out = file.blocks;
}
