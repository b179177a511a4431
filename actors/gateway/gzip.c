#include "actors/gateway/gzip.h"
#include <isa-l/igzip_lib.h>
#include <strings.h>

enum { INPUT_BYTES = 256 * 1024, OUTPUT_STEP_BYTES = 64 * 1024 };

bool gzip_is_accepted(const char *accept_encoding) {
    for (const char *at = or_empty(accept_encoding); *at;) {
        at += strspn(at, " ,");
        size_t len = strcspn(at, " ,;");
        if (len == strlen("gzip") && strncasecmp(at, "gzip", len) == 0) return true;
        at += strcspn(at, ",");
    }
    return false;
}

typedef struct {
    struct isal_zstream stream;
    uint8_t tables[ISAL_DEF_LVL1_DEFAULT];
    uint8_t input[INPUT_BYTES]; // pieces are gathered: ISA-L is slow with short ones
    size_t input_len;
} gzip_packer_t;

static void pack_input(gzip_packer_t *p, bool is_last, text_t *out) {
    struct isal_zstream *stream = &p->stream;
    stream->next_in = p->input;
    stream->avail_in = (uint32_t)p->input_len;
    stream->end_of_stream = is_last;
    while (is_last ? stream->internal_state.state != ZSTATE_END : stream->avail_in > 0) {
        stream->next_out = (uint8_t *)text_extend(out, OUTPUT_STEP_BYTES);
        stream->avail_out = OUTPUT_STEP_BYTES;
        assert(stream->next_out);
        int code = isal_deflate(stream);
        assert(code == COMP_OK);
        out->len -= stream->avail_out;
        out->at[out->len] = 0;
    }
    p->input_len = 0;
}

void gzip_pack(const pieces_t *body, text_t *out) {
    gzip_packer_t *p = NEW(gzip_packer_t);
    isal_deflate_init(&p->stream);
    p->stream.gzip_flag = IGZIP_GZIP;
    p->stream.level = 1; // most of an answer is repeated names
    p->stream.level_buf = p->tables;
    p->stream.level_buf_size = sizeof p->tables;
    size_t parts;
    struct iovec *all = pieces_vectors(body, &parts);
    for (size_t i = 0; i < parts; i++)
        for (size_t at = 0, len; at < all[i].iov_len; at += len) {
            if (p->input_len == INPUT_BYTES) pack_input(p, false, out);
            len = all[i].iov_len - at;
            if (len > INPUT_BYTES - p->input_len) len = INPUT_BYTES - p->input_len;
            memcpy(p->input + p->input_len, (const char *)all[i].iov_base + at, len);
            p->input_len += len;
        }
    pack_input(p, true, out);
    free(all);
    free(p);
}
