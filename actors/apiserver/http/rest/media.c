#include "actors/apiserver/http/rest/media.h"
#include <strings.h>

typedef struct {
    const char *at;
    size_t len;
} media_word_t;

static media_word_t trimmed(const char *at, size_t len) {
    while (len && *at == ' ') at++, len--;
    while (len && at[len - 1] == ' ') len--;
    return (media_word_t){at, len};
}

static bool word_is(media_word_t word, const char *text) {
    return word.len == strlen(text) && strncasecmp(word.at, text, word.len) == 0;
}

// The value of a parameter in "application/json;as=Table;v=v1"; an empty word: not given.
static media_word_t parameter(media_word_t range, const char *name) {
    size_t name_len = strlen(name);
    for (size_t at = 0; at < range.len;) {
        size_t len = 0;
        while (at + len < range.len && range.at[at + len] != ';') len++;
        media_word_t part = trimmed(range.at + at, len);
        if (part.len > name_len && part.at[name_len] == '=' &&
            strncasecmp(part.at, name, name_len) == 0)
            return (media_word_t){part.at + name_len + 1, part.len - name_len - 1};
        at += len + 1;
    }
    return (media_word_t){"", 0};
}

static media_word_t type_of(media_word_t range) {
    size_t len = 0;
    while (len < range.len && range.at[len] != ';') len++;
    return trimmed(range.at, len);
}

static bool read_type(media_word_t range, media_type_t *ret_type) {
    media_word_t type = type_of(range);
    if (word_is(type, "application/json") || word_is(type, "*/*"))
        *ret_type = MEDIA_JSON;
    else if (word_is(type, "application/yaml"))
        *ret_type = MEDIA_YAML;
    else if (word_is(type, "application/vnd.kubernetes.protobuf"))
        *ret_type = MEDIA_PROTOBUF;
    else
        return false;
    return true;
}

static bool read_shape(media_word_t range, media_t *ret) {
    media_word_t as = parameter(range, "as"), group = parameter(range, "g"),
                 v = parameter(range, "v");
    ret->is_beta = word_is(v, "v1beta1");
    ret->is_list = word_is(as, "PartialObjectMetadataList");
    if (!as.len)
        ret->shape = SHAPE_OBJECT;
    else if (word_is(group, "apidiscovery.k8s.io") && word_is(v, "v2") &&
             word_is(as, "APIGroupDiscoveryList"))
        ret->shape = SHAPE_DISCOVERY;
    else if (!word_is(group, "meta.k8s.io") || (!word_is(v, "v1") && !ret->is_beta))
        return false;
    else if (word_is(as, "Table"))
        ret->shape = SHAPE_TABLE;
    else if (word_is(as, "PartialObjectMetadata") || ret->is_list)
        ret->shape = SHAPE_METADATA;
    else
        return false;
    return true;
}

static double quality(media_word_t range) {
    media_word_t q = parameter(range, "q");
    if (!q.len) return 1;
    char text[16] = "";
    memcpy(text, q.at, q.len < sizeof text ? q.len : sizeof text - 1);
    return strtod(text, NULL);
}

static bool negotiate(const char *accept, unsigned shapes, bool has_protobuf, media_t *ret_media) {
    *ret_media = (media_t){.type = MEDIA_JSON, .shape = SHAPE_OBJECT};
    if (is_empty(accept)) return true;
    double best = 0;
    for (const char *at = accept; *at;) {
        size_t len = strcspn(at, ",");
        media_word_t range = trimmed(at, len);
        media_t one = {0};
        double q = quality(range);
        bool is_any = shapes & MEDIA_TAKES_WILDCARD && word_is(type_of(range), "application/*");
        bool is_read = q > best && (is_any || read_type(range, &one.type)) &&
                       read_shape(range, &one) && (shapes & 1u << one.shape);
        is_read &= one.type != MEDIA_PROTOBUF || one.shape != SHAPE_TABLE; // there is none
        is_read &= one.type != MEDIA_YAML || !parameter(range, "stream").len;
        bool is_text = is_read && (one.type != MEDIA_PROTOBUF || one.shape != SHAPE_OBJECT);
        if (is_read && (has_protobuf || is_text)) {
            *ret_media = one;
            best = q;
        }
        at += len + (at[len] == ',');
    }
    return best > 0;
}

bool media_negotiate(const char *accept, unsigned shapes, media_t *ret_media) {
    return negotiate(accept, shapes, true, ret_media);
}

bool media_negotiate_text(const char *accept, media_t *ret_media) {
    return negotiate(accept, MEDIA_SHAPES_OF_OBJECTS | MEDIA_TAKES_WILDCARD, false, ret_media);
}

bool media_is_known(const char *accept) {
    media_type_t type;
    for (const char *at = or_empty(accept); *at;) {
        size_t len = strcspn(at, ",");
        if (read_type(trimmed(at, len), &type)) return true;
        at += len + (at[len] == ',');
    }
    return is_empty(accept);
}

bool media_takes(const char *accept, const char *type) {
    for (const char *at = or_empty(accept); *at;) {
        size_t len = strcspn(at, ",");
        media_word_t named = type_of(trimmed(at, len));
        if (word_is(named, type) || word_is(named, "*/*")) return true;
        at += len + (at[len] == ',');
    }
    return is_empty(accept);
}

// Each parameter has a value: "; charset=utf-8".
static bool has_right_parameters(const char *content_type) {
    for (const char *at = strchr(content_type, ';'); at; at = strchr(at + 1, ';')) {
        size_t len = strcspn(at + 1, ";");
        if (trimmed(at + 1, len).len && !memchr(at + 1, '=', len)) return false;
    }
    return true;
}

bool media_of_body(const char *content_type, media_type_t *ret_type) {
    *ret_type = MEDIA_JSON;
    if (is_empty(content_type)) return true;
    return read_type(trimmed(content_type, strlen(content_type)), ret_type) &&
           has_right_parameters(content_type) && !has_prefix(content_type, "*/*");
}

const char *media_content_type(media_type_t type, bool is_watch) {
    switch (type) {
    case MEDIA_YAML: return "application/yaml";
    case MEDIA_PROTOBUF:
        return is_watch ? "application/vnd.kubernetes.protobuf;stream=watch"
                        : "application/vnd.kubernetes.protobuf";
    default: return "application/json";
    }
}
