#include "actors/apiserver/http/proxy/html_links.h"
#include <ctype.h>

// Which part of the page the next byte belongs to:
//
//     TEXT ──► "<" ──► TAG ──► ATTRIBUTE ──► IS ──► VALUE ──► ATTRIBUTE … ──► TEXT, or RAW
//               ├──► "<!" ──► COMMENT, up to "-->"
//               └──► "<!", "<?", "</" and no letter ──► MARKUP, up to ">"
//     RAW: inside a script, a style …, where only its own end tag is one.
typedef enum {
    HTML_TEXT,
    HTML_OPEN,        // behind "<", "</" or "<!-": `name` has what has come since
    HTML_TAG,         // in its name
    HTML_ATTRIBUTE,   // before or in the name of an attribute
    HTML_IS,          // behind the name: "=" may come
    HTML_VALUE_BEGIN, // behind "="
    HTML_VALUE,
    HTML_COMMENT,
    HTML_MARKUP,
    HTML_RAW,
    HTML_RAW_OPEN, // the same as HTML_OPEN
} html_state_t;

enum { NAME_MAX_BYTES = 16 }; // longer than all names that matter

struct html_links {
    const link_proxy_t *proxy;
    html_state_t state;
    char tag[NAME_MAX_BYTES], name[NAME_MAX_BYTES]; // in small letters; cut off
    size_t name_len;                                // before it was cut off
    bool is_end_tag;
    char quote;                 // of the value; 0: none
    bool is_link;               // `value` has what has come of it
    unsigned dashes;            // that came last, in comments
    char raw[NAME_MAX_BYTES];   // the element whose text is raw
    bool is_escaped, is_nested; // in a script: behind "<!--", and there in another "<script"
    text_t value;
};

// ---- URLs ---------------------------------------------------------------------------------------
// Control characters and broken escapes: browsers may still read it, but it is not ours to change.
static bool is_url(const char *url) {
    const char *query = url + strcspn(url, "?");
    for (const char *c = url; *c; c++) {
        if (iscntrl((unsigned char)*c)) return false;
        bool is_escape = isxdigit((unsigned char)c[1]) && isxdigit((unsigned char)c[2]);
        if (*c == '%' && c < query && !is_escape) return false;
    }
    return true;
}

static size_t scheme_len(const char *url) {
    size_t len = 0;
    if (!isalpha((unsigned char)*url)) return 0;
    while (isalnum((unsigned char)url[len]) || (url[len] && strchr("+-.", url[len]))) len++;
    return url[len] == ':' ? len + 1 : 0;
}

static bool names_host(const char *authority, size_t len, const char *host) {
    for (size_t i = len; i-- > 0;)
        if (authority[i] == '@') {
            authority += i + 1;
            len -= i + 1;
            break;
        }
    return len == strlen(host) && memcmp(authority, host, len) == 0;
}

// Where the prefix belongs; 0 with *ret_is_ours false: the link stays as it is.
static size_t place_of_prefix(const link_proxy_t *proxy, const char *url, bool *ret_is_ours) {
    size_t at = scheme_len(url);
    *ret_is_ours = false;
    if (!is_url(url)) return 0;
    if (has_prefix(url + at, "//") && url[at + 2] != '/') {
        size_t len = strcspn(url + at + 2, "/?#");
        if (!names_host(url + at + 2, len, proxy->host)) return 0;
        at += 2 + len;
    } else if (at) {
        return 0; // "mailto:a"
    }
    *ret_is_ours = url[at] == '/' && !has_prefix(url + at, proxy->prefix);
    return at;
}

const char *link_through_proxy(arena_t *arena, const link_proxy_t *proxy, const char *url) {
    bool is_ours;
    size_t at = place_of_prefix(proxy, url, &is_ours);
    return is_ours ? arena_printf(arena, "%.*s%s%s", (int)at, url, proxy->prefix, url + at) : url;
}

// ---- values of attributes -----------------------------------------------------------------------
// One character of a value, which may be written as "&#x2F;". Those that are no ASCII, or that no
// beginning of a link has, come out as they are written. Returns how many bytes it takes.
static size_t read_character(const char *at, char *ret) {
    static const struct {
        const char *name;
        char is;
    } names[] = {{"&amp;", '&'}, {"&sol;", '/'}, {"&colon;", ':'}, {"&period;", '.'}};
    *ret = *at;
    if (*at != '&') return 1;
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        if (!has_prefix(at, names[i].name)) continue;
        *ret = names[i].is;
        return strlen(names[i].name);
    }
    bool is_hex = at[1] == '#' && (at[2] == 'x' || at[2] == 'X');
    if (at[1] != '#' || !isxdigit((unsigned char)at[is_hex ? 3 : 2])) return 1;
    char *end;
    unsigned long code = strtoul(at + (is_hex ? 3 : 2), &end, is_hex ? 16 : 10);
    if (!code || code > 0x7e) return 1;
    *ret = (char)code;
    return (size_t)(end - at) + (*end == ';');
}

static void add_value(const html_links_t *h, text_t *out) {
    char url[HTML_LINK_MAX_BYTES + 1] = "";
    const char *value = text_str(&h->value);
    size_t len = 0, place = 0;
    for (size_t at = 0; at < h->value.len; len++) at += read_character(value + at, &url[len]);
    url[len] = 0;
    bool is_ours;
    size_t before = place_of_prefix(h->proxy, url, &is_ours);
    char ignored;
    for (size_t i = 0; is_ours && i < before; i++) place += read_character(value + place, &ignored);
    text_addn(out, value, place);
    if (is_ours) text_add(out, h->proxy->prefix);
    text_addn(out, value + place, h->value.len - place);
}

static void end_link(html_links_t *h, text_t *out) {
    if (!h->is_link) return;
    add_value(h, out);
    text_reset(&h->value);
    h->is_link = false;
}

// ---- names --------------------------------------------------------------------------------------
static bool is_link_attribute(const char *tag, const char *name) {
    static const struct {
        const char *tag, *attributes[5];
    } rows[] = {
        {"a", {"href"}},
        {"applet", {"codebase"}},
        {"area", {"href"}},
        {"audio", {"src"}},
        {"base", {"href"}},
        {"blockquote", {"cite"}},
        {"body", {"background"}},
        {"button", {"formaction"}},
        {"command", {"icon"}},
        {"del", {"cite"}},
        {"embed", {"src"}},
        {"form", {"action"}},
        {"frame", {"longdesc", "src"}},
        {"head", {"profile"}},
        {"html", {"manifest"}},
        {"iframe", {"longdesc", "src"}},
        {"img", {"longdesc", "src", "usemap"}},
        {"input", {"src", "usemap", "formaction"}},
        {"ins", {"cite"}},
        {"link", {"href"}},
        {"object", {"classid", "codebase", "data", "usemap"}},
        {"q", {"cite"}},
        {"script", {"src"}},
        {"source", {"src"}},
        {"video", {"poster", "src"}},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        if (!streq(rows[i].tag, tag)) continue;
        for (const char *const *one = rows[i].attributes; *one; one++)
            if (streq(*one, name)) return true;
    }
    return false;
}

static bool has_raw_text(const char *tag) {
    static const char *const tags[] = {"iframe", "noembed",  "noframes", "plaintext", "script",
                                       "style",  "textarea", "title",    "xmp"};
    for (size_t i = 0; i < LENGTH_OF(tags); i++)
        if (streq(tags[i], tag)) return true;
    return false;
}

static void reset_name(html_links_t *h) { h->name_len = 0, h->name[0] = 0; }

static void add_to_name(html_links_t *h, char c) {
    if (h->name_len++ >= NAME_MAX_BYTES - 1) return;
    h->name[h->name_len - 1] = (char)tolower((unsigned char)c);
    h->name[h->name_len] = 0;
}

// One that was cut off is none that matters.
static const char *name_of(const html_links_t *h) {
    return h->name_len < NAME_MAX_BYTES ? h->name : "";
}

static bool is_space(char c) { return c && strchr(" \t\n\r\f", c); }

// ---- tags ---------------------------------------------------------------------------------------
static void begin_tag(html_links_t *h, bool is_end, char first) {
    h->state = HTML_TAG;
    h->is_end_tag = is_end;
    reset_name(h);
    add_to_name(h, first);
}

static void end_tag(html_links_t *h) {
    bool is_raw = !h->is_end_tag && has_raw_text(h->tag);
    h->state = is_raw ? HTML_RAW : HTML_TEXT;
    h->is_escaped = h->is_nested = false;
    if (is_raw) memcpy(h->raw, h->tag, sizeof h->raw);
}

static void end_tag_name(html_links_t *h) {
    memcpy(h->tag, h->name, sizeof h->tag);
    if (!*name_of(h)) h->tag[0] = 0;
    reset_name(h);
    h->state = HTML_ATTRIBUTE;
}

// Behind "<", up to the byte that says what it is.
static void read_open(html_links_t *h, char c) {
    bool is_end = streq(h->name, "/");
    if (h->name_len == 0 && (c == '/' || c == '!')) {
        add_to_name(h, c);
    } else if ((h->name_len == 0 || is_end) && isalpha((unsigned char)c)) {
        begin_tag(h, is_end, c);
    } else if (streq(h->name, "!") && c == '-') {
        add_to_name(h, c);
    } else if (streq(h->name, "!-") && c == '-') {
        h->state = HTML_COMMENT;
        h->dashes = 2; // "<!-->" is a whole one
    } else if (h->name_len == 0 && c != '?') {
        h->state = c == '<' ? HTML_OPEN : HTML_TEXT;
    } else {
        h->state = c == '>' ? HTML_TEXT : HTML_MARKUP;
    }
}

static void read_attribute(html_links_t *h, char c) {
    bool is_end = is_space(c) || c == '/';
    if (c == '>')
        end_tag(h);
    else if (c == '=' && h->name_len)
        h->state = HTML_VALUE_BEGIN;
    else if (is_end && h->name_len)
        h->state = HTML_IS;
    else if (!is_end)
        add_to_name(h, c);
}

static void begin_value(html_links_t *h, char quote) {
    h->state = HTML_VALUE;
    h->quote = quote;
    h->is_link = !h->is_end_tag && is_link_attribute(h->tag, name_of(h));
}

static void end_value(html_links_t *h, text_t *out) {
    end_link(h, out);
    reset_name(h);
    h->state = HTML_ATTRIBUTE;
}

// ---- comments and raw text ----------------------------------------------------------------------
static void read_comment(html_links_t *h, char c) {
    if (c == '>' && h->dashes >= 2) h->state = HTML_TEXT;
    // "--!>" ends it, too.
    bool is_bang = c == '!' && h->dashes >= 2;
    if (!is_bang) h->dashes = c == '-' ? h->dashes + 1 : 0;
}

static void read_raw(html_links_t *h, char c) {
    if (c == '<') {
        h->state = HTML_RAW_OPEN;
        reset_name(h);
    }
    if (c == '>' && h->dashes >= 2) h->is_escaped = h->is_nested = false;
    h->dashes = c == '-' ? h->dashes + 1 : 0;
}

// Old pages hide scripts in comments, and write scripts there.
static void read_script_tag(html_links_t *h) {
    if (h->is_escaped && streq(h->name, "script")) h->is_nested = true;
    if (h->is_nested && streq(h->name, "/script")) h->is_nested = false;
}

static bool ends_raw(const html_links_t *h) {
    return !h->is_nested && h->name[0] == '/' && streq(h->name + 1, h->raw) &&
           !streq(h->raw, "plaintext");
}

static void read_raw_open(html_links_t *h, char c) {
    bool is_script = streq(h->raw, "script"), is_delimiter = is_space(c) || c == '/' || c == '>';
    if (h->name_len && is_delimiter && ends_raw(h)) {
        h->is_end_tag = true;
        h->tag[0] = 0;
        reset_name(h);
        h->state = HTML_ATTRIBUTE;
        if (c == '>') end_tag(h);
        return;
    }
    if (h->name_len > 1 && is_delimiter && is_script) read_script_tag(h);
    bool goes_on = isalpha((unsigned char)c) || (!h->name_len && (c == '/' || c == '!')) ||
                   (c == '-' && h->name[0] == '!');
    if (goes_on) add_to_name(h, c);
    if (is_script && streq(h->name, "!--")) {
        h->is_escaped = true;
        h->dashes = 2;
        h->state = HTML_RAW;
    } else if (!goes_on) {
        h->state = HTML_RAW;
        h->dashes = 0;
        read_raw(h, c);
    }
}

// ---- the page -----------------------------------------------------------------------------------
// True: the byte is held back.
static bool read_value(html_links_t *h, char c, text_t *out) {
    bool is_end = h->quote ? c == h->quote : is_space(c) || c == '>';
    if (is_end) {
        end_value(h, out);
        if (c == '>' && !h->quote) end_tag(h);
        return false;
    }
    if (h->value.len == HTML_LINK_MAX_BYTES) end_link(h, out);
    if (h->is_link) text_addc(&h->value, c);
    return h->is_link;
}

static bool read_value_begin(html_links_t *h, char c, text_t *out) {
    if (is_space(c)) return false;
    if (c == '>') {
        end_tag(h);
        return false;
    }
    bool is_quote = c == '"' || c == '\'';
    begin_value(h, is_quote ? c : 0);
    return !is_quote && read_value(h, c, out);
}

// Behind the name of an attribute: another one begins, or its value comes.
static void read_is(html_links_t *h, char c) {
    if (is_space(c)) return;
    if (c == '=') {
        h->state = HTML_VALUE_BEGIN;
        return;
    }
    reset_name(h);
    h->state = HTML_ATTRIBUTE;
    read_attribute(h, c);
}

static bool read_byte(html_links_t *h, char c, text_t *out) {
    switch (h->state) {
    case HTML_TEXT:
        if (c == '<') h->state = HTML_OPEN;
        reset_name(h);
        return false;
    case HTML_OPEN: read_open(h, c); return false;
    case HTML_TAG:
        if (is_space(c) || c == '/' || c == '>') {
            end_tag_name(h);
            if (c == '>') end_tag(h);
        } else {
            add_to_name(h, c);
        }
        return false;
    case HTML_ATTRIBUTE: read_attribute(h, c); return false;
    case HTML_IS: read_is(h, c); return false;
    case HTML_VALUE_BEGIN: return read_value_begin(h, c, out);
    case HTML_VALUE: return read_value(h, c, out);
    case HTML_COMMENT: read_comment(h, c); return false;
    case HTML_MARKUP:
        if (c == '>') h->state = HTML_TEXT;
        return false;
    case HTML_RAW: read_raw(h, c); return false;
    case HTML_RAW_OPEN: read_raw_open(h, c); return false;
    }
    return false;
}

void html_links_read(html_links_t *h, bytes_t page, text_t *out) {
    const char *from = (const char *)page.at, *end = from + page.len; // from: not written yet
    for (const char *at = from; at < end; at++) {
        if (h->state == HTML_TEXT) at = memchr(at, '<', (size_t)(end - at));
        if (!at) break; // no more tags
        if (!read_byte(h, *at, out)) continue;
        text_addn(out, from, (size_t)(at - from));
        from = at + 1;
    }
    text_addn(out, from, (size_t)(end - from));
}

void html_links_end(html_links_t *h, text_t *out) { end_link(h, out); }

// ---- life ---------------------------------------------------------------------------------------
html_links_t *html_links_new(const link_proxy_t *proxy) {
    html_links_t *h = NEW(html_links_t);
    h->proxy = proxy;
    return h;
}

void html_links_destroy(html_links_t **links) {
    if (!*links) return;
    text_done(&(*links)->value);
    free(*links);
    *links = NULL;
}
