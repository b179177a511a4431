// A page that is read through a proxy. The first byte says how many bytes come at once, the second
// one how the page is packed.
#include "actors/apiserver/http/proxy/html_page.h"

#define MARK '\1' // the proxy's path: it is nowhere else

static void drop_marks(text_t *text) {
    size_t len = 0;
    for (size_t i = 0; i < text->len; i++)
        if (text->at[i] != MARK) text->at[len++] = text->at[i];
    text->len = len;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    static const char *const encodings[] = {"", "", "gzip", "deflate"};
    static const link_proxy_t proxy = {"\1", "a"};
    if (len < 2) return 0;
    const char *encoding = encodings[data[1] % LENGTH_OF(encodings)];
    html_page_t *page = html_page_new(&proxy, encoding);
    text_t in = TEXT_HEAP, out = TEXT_HEAP;
    size_t piece = (size_t)data[0] + 1;
    err_t err = ERR_OK;
    for (size_t at = 2; !err && at < len; at += piece) {
        size_t n = len - at < piece ? len - at : piece;
        err = html_page_read(page, (bytes_t){data + at, n}, &out, NULL);
    }
    html_page_end(page, &out);
    html_page_destroy(&page);
    // Nothing but the links has changed.
    text_addn(&in, data + 2, len - 2);
    drop_marks(&in);
    drop_marks(&out);
    bool is_same = in.len == out.len && (!in.len || memcmp(in.at, out.at, in.len) == 0);
    assert(*encoding || is_same);
    text_done(&in);
    text_done(&out);
    return 0;
}
