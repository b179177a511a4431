// html_links - makes the links of an HTML page lead through the proxy by which the page is read.
// The page comes in pieces of any size; everything but the links stays byte for byte. Pure.
//
//     <a href="/a">  ──►  <a href="/api/v1/namespaces/default/pods/web/proxy/a">
//
// Tags and attributes are those of Kubernetes' proxy (apimachinery, pkg/util/proxy/transport.go).
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

enum { HTML_LINK_MAX_BYTES = 8 * 1024 }; // longer ones are judged by their beginning

typedef struct {
    const char *prefix; // the path of the proxy, without a slash at its end, as it stands in links
    const char *host;   // by which the client has reached the proxy: "10.0.0.1:6443"
} link_proxy_t;

// The link, led through the proxy; the same one where it is relative, leads to another host, goes
// through the proxy already or is no URL.
const char *link_through_proxy(arena_t *arena, const link_proxy_t *proxy, const char *url);

typedef struct html_links html_links_t;
html_links_t *html_links_new(const link_proxy_t *proxy) MUST_USE; // *borrowed* for its life
void html_links_destroy(html_links_t **links);
void html_links_read(html_links_t *links, bytes_t page, text_t *out);
void html_links_end(html_links_t *links,
                    text_t *out); // what is held back of a page that is cut off
