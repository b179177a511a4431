#include "runtime/api/helpers/bootstrap_token.h"
#include "runtime/format/rfc3339.h"

static bool is_word(const char *at, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!((at[i] >= 'a' && at[i] <= 'z') || (at[i] >= '0' && at[i] <= '9'))) return false;
    return true;
}

bool bootstrap_token_is(const char *text) {
    return strlen(text) == BOOTSTRAP_TOKEN_LEN && is_word(text, BOOTSTRAP_ID_LEN) &&
           text[BOOTSTRAP_ID_LEN] == '.' &&
           is_word(text + BOOTSTRAP_ID_LEN + 1, BOOTSTRAP_SECRET_LEN);
}

const char *bootstrap_token_object(arena_t *arena, const char *token) {
    return arena_printf(arena, BOOTSTRAP_TOKEN_NAME "%.*s", BOOTSTRAP_ID_LEN, token);
}

static ProtobufCBinaryData value_of(const Core__Secret *secret, const char *key) {
    for (size_t i = 0; i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), key)) return secret->data[i]->value;
    return (ProtobufCBinaryData){0};
}

const char *bootstrap_token_value(arena_t *arena, const Core__Secret *secret, const char *key) {
    ProtobufCBinaryData value = value_of(secret, key);
    return value.len ? arena_strndup(arena, (const char *)value.data, value.len) : "";
}

int64_t bootstrap_token_ends_ms(const Core__Secret *secret) {
    ProtobufCBinaryData end = value_of(secret, "expiration");
    int64_t seconds;
    int32_t nanos;
    if (!end.len) return INT64_MAX;
    return rfc3339_parse((const char *)end.data, end.len, &seconds, &nanos) ? 0 : seconds * 1000;
}

// Takes the same time wherever the texts differ.
static bool is_value(const Core__Secret *secret, const char *key, const char *text, size_t len) {
    ProtobufCBinaryData value = value_of(secret, key);
    unsigned char difference = 0;
    for (size_t i = 0; value.len == len && i < len; i++)
        difference |= value.data[i] ^ (unsigned char)text[i];
    return value.len == len && !difference;
}

bool bootstrap_token_opens(const Core__Secret *secret, const char *token, int64_t now_wall_ms) {
    const Meta__ObjectMeta *meta = secret->metadata;
    return bootstrap_token_is(token) && !(meta && meta->deletiontimestamp) &&
           streq(or_empty(secret->type), BOOTSTRAP_TOKEN_TYPE) &&
           is_value(secret, "token-id", token, BOOTSTRAP_ID_LEN) &&
           is_value(secret, "token-secret", token + BOOTSTRAP_ID_LEN + 1, BOOTSTRAP_SECRET_LEN) &&
           is_value(secret, "usage-bootstrap-authentication", "true", strlen("true")) &&
           bootstrap_token_ends_ms(secret) >= now_wall_ms;
}
