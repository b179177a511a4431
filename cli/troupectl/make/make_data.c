#include "cli/troupectl/make/make_data.h"
#include "runtime/api/kinds.h"
#include "runtime/base/utf8.h"
#include <ctype.h>

err_t data_add(datas_t *datas, const char *key, bytes_t value, why_t *why) {
    for (size_t i = 0; i < datas->len; i++)
        if (streq(datas->at[i].key, key))
            return why_set(why, ERR_EXISTS,
                           "cannot add key %s, another key by that name already exists", key);
    vec_push(datas, ((data_t){key, value}));
    return ERR_OK;
}

err_t data_add_literal(arena_t *arena, datas_t *datas, const char *literal, why_t *why) {
    const char *equals = strchr(literal, '=');
    if (!equals || equals == literal)
        return why_set(why, ERR_USAGE, "invalid literal source %s, expected key=value", literal);
    return data_add(datas, arena_strndup(arena, literal, (size_t)(equals - literal)),
                    bytes_of_str(equals + 1), why);
}

err_t data_add_env(arena_t *arena, datas_t *datas, const char *text, why_t *why) {
    char *rest = arena_strdup(arena, text), *line;
    for (int number = 1; (line = strsep(&rest, "\n")); number++) {
        while (isspace((unsigned char)*line)) line++;
        line[strcspn(line, "\r")] = 0;
        char *equals = strchr(line, '=');
        if (!*line || *line == '#') continue;
        if (!equals || equals == line)
            return why_set(why, ERR_USAGE, "line %d: \"%s\" is not of the form KEY=VALUE", number,
                           line);
        *equals = 0;
        err_t err = data_add(datas, line, bytes_of_str(equals + 1), why);
        if (err) return err;
    }
    return ERR_OK;
}

static ProtobufCBinaryData binary(bytes_t bytes) {
    return (ProtobufCBinaryData){bytes.len, (uint8_t *)bytes.at};
}

// Text goes to `data`, everything else to `binaryData`.
Core__ConfigMap *make_config_map(arena_t *arena, const char *name, const datas_t *datas) {
    Core__ConfigMap *map = MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    object_meta(arena, &map->base)->name = name;
    map->data = ARENA_ARRAY(arena, Core__ConfigMap__DataEntry *, datas->len);
    map->binarydata = ARENA_ARRAY(arena, Core__ConfigMap__BinaryDataEntry *, datas->len);
    for (size_t i = 0; i < datas->len; i++) {
        const data_t *d = &datas->at[i];
        const char *text = (const char *)d->value.at;
        if (utf8_is_valid(text, d->value.len) && !memchr(text, 0, d->value.len)) {
            Core__ConfigMap__DataEntry *entry = MSG_NEW(arena, Core__ConfigMap__DataEntry,
                                                        core__config_map__data_entry__descriptor);
            entry->key = d->key;
            entry->value = arena_strndup(arena, text, d->value.len);
            map->data[map->n_data++] = entry;
        } else {
            Core__ConfigMap__BinaryDataEntry *entry =
                MSG_NEW(arena, Core__ConfigMap__BinaryDataEntry,
                        core__config_map__binary_data_entry__descriptor);
            entry->key = d->key;
            entry->has_value = true;
            entry->value = binary(d->value);
            map->binarydata[map->n_binarydata++] = entry;
        }
    }
    return map;
}

Core__Secret *make_secret(arena_t *arena, const char *name, const char *type,
                          const datas_t *datas) {
    Core__Secret *secret = MSG_NEW(arena, Core__Secret, core__secret__descriptor);
    object_meta(arena, &secret->base)->name = name;
    secret->type = or_empty(type);
    secret->data = ARENA_ARRAY(arena, Core__Secret__DataEntry *, datas->len);
    for (size_t i = 0; i < datas->len; i++) {
        Core__Secret__DataEntry *entry =
            MSG_NEW(arena, Core__Secret__DataEntry, core__secret__data_entry__descriptor);
        entry->key = datas->at[i].key;
        entry->has_value = true;
        entry->value = binary(datas->at[i].value);
        secret->data[secret->n_data++] = entry;
    }
    return secret;
}
