#include "runtime/net/pieces.h"

void pieces_add(pieces_t *p, blob_t *blob) {
    vec_push(&p->shared, ((piece_t){blob_ref(blob), p->own.len}));
    p->shared_bytes += blob->len;
}

void pieces_move(pieces_t *p, pieces_t *from) {
    for (size_t i = 0; i < from->shared.len; i++) {
        piece_t piece = from->shared.at[i];
        vec_push(&p->shared, ((piece_t){piece.blob, p->own.len + piece.own_end}));
    }
    p->shared_bytes += from->shared_bytes;
    text_addn(&p->own, text_str(&from->own), from->own.len);
    from->shared.len = 0;
    pieces_done(from);
}

size_t pieces_len(const pieces_t *p) { return p->own.len + p->shared_bytes; }

struct iovec *pieces_vectors(const pieces_t *p, size_t *ret_len) {
    struct iovec *all = mem_new((2 * p->shared.len + 1) * sizeof *all);
    size_t len = 0, own = 0;
    for (size_t i = 0; i <= p->shared.len; i++) {
        const piece_t *piece = i < p->shared.len ? &p->shared.at[i] : NULL;
        size_t own_end = piece ? piece->own_end : p->own.len;
        if (own_end > own) all[len++] = (struct iovec){p->own.at + own, own_end - own};
        if (piece && piece->blob->len)
            all[len++] = (struct iovec){piece->blob->at, piece->blob->len};
        own = own_end;
    }
    *ret_len = len;
    return all;
}

void pieces_join(const pieces_t *p, text_t *out) {
    size_t len;
    struct iovec *all = pieces_vectors(p, &len);
    for (size_t i = 0; i < len; i++) text_addn(out, all[i].iov_base, all[i].iov_len);
    free(all);
}

void pieces_done(pieces_t *p) {
    for (size_t i = 0; i < p->shared.len; i++) blob_unref(&p->shared.at[i].blob);
    vec_done(&p->shared);
    p->shared_bytes = 0;
    text_done(&p->own);
}
