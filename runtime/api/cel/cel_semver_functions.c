// Versions: semver("1.2.3").isGreaterThan(semver("1.2.0")).
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/values/semver.h"

// "v1.02" -> "1.2.0": no v and no zeros in front, three numbers.
static const char *normalized(arena_t *arena, const char *text) {
    text_t out = {.arena = arena};
    if (*text == 'v') text++;
    for (int part = 0; part < 3; part++) {
        size_t len = part < 2 ? strcspn(text, ".") : strlen(text);
        const char *end = text + len;
        if (part < 2 && !*end && strpbrk(text, "+-")) return ""; // too short for more than numbers
        while (text + 1 < end && text[0] == '0' && text[1] >= '0' && text[1] <= '9') text++;
        text_addf(&out, "%s%.*s", part ? "." : "", (int)(end - text), text);
        if (part && !*text) text_addc(&out, '0');
        text = *end ? end + 1 : end;
    }
    return text_str(&out);
}

static bool parse(cel_run_t *run, const cel_value_t *a, size_t len, semver_t *ret_version) {
    bool is_lax = len > 1 && a[1].is_true;
    return !semver_parse(is_lax ? normalized(run->arena, a->text) : a->text, ret_version);
}

static bool are_texts(const cel_value_t *a, size_t len) {
    return a[0].type == CEL_STRING && (len < 2 || a[1].type == CEL_BOOL);
}

static cel_value_t semver(cel_run_t *run, const cel_value_t *a, size_t len) {
    semver_t version;
    if (!are_texts(a, len)) return cel_no_overload(run);
    if (!parse(run, a, len, &version)) return cel_error(run, "invalid version: %s", a->text);
    return (cel_value_t){.type = CEL_SEMVER,
                         .parts = arena_dup(run->arena, &version, sizeof version)};
}

static cel_value_t is_semver(cel_run_t *run, const cel_value_t *a, size_t len) {
    semver_t version;
    return are_texts(a, len) ? cel_of_bool(parse(run, a, len, &version)) : cel_no_overload(run);
}

#define NUMBER(name)                                                            \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        if (a->type != CEL_SEMVER) return cel_no_overload(run);                 \
        return cel_int((int64_t)((const semver_t *)a->parts)->name);            \
    }
NUMBER(major)
NUMBER(minor)
NUMBER(patch)

const cel_function_t cel_semver_functions[] = {
    {"semver", semver, 1, 2, .is_global = true}, {"isSemver", is_semver, 1, 2, .is_global = true},
    {"major", major, 1, 1, .is_method = true},   {"minor", minor, 1, 1, .is_method = true},
    {"patch", patch, 1, 1, .is_method = true},   {0},
};
