// html_page - the body of an answer whose links are rewritten, also where it is packed: it is
// unpacked and packed again piece by piece. Pure.
#pragma once
#include "actors/apiserver/http/proxy/html_links.h"
#include "runtime/base/why.h"

// Of one piece of a packed body. Pages are far below; only a body that is made to keep the gateway
// busy has more.
enum { HTML_UNPACKED_MAX_BYTES = 8 << 20 };

typedef struct html_page html_page_t;

// "", "gzip" and "deflate" can be read.
bool html_page_can_read(const char *content_encoding);
html_page_t *html_page_new(const link_proxy_t *proxy, const char *content_encoding) MUST_USE;
void html_page_destroy(html_page_t **page);
// ERR_MALFORMED: the body is not packed as its header says. ERR_TOO_LARGE: see above.
err_t html_page_read(html_page_t *page, bytes_t body, text_t *out, why_t *why) MUST_USE;
void html_page_end(html_page_t *page, text_t *out);
