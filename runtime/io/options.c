#include "runtime/io/options.h"
#include "runtime/format/number.h"
#include "runtime/io/config_tree.h"

enum { HELP_COLUMN = 34 };

// ---- rows --------------------------------------------------------------------------------------

static bool is_named(const char *names, const char *name) {
    size_t len = strlen(name);
    if (!names) return true;
    for (const char *at = names; (at = strstr(at, name)); at += len)
        if ((at == names || at[-1] == ' ') && (at[len] == 0 || at[len] == ' ')) return true;
    return false;
}

const option_t *options_next(option_set_t set, size_t *at) {
    while (set.table[*at].name) {
        const option_t *o = &set.table[(*at)++];
        if (is_named(set.names, o->name)) return o;
    }
    return NULL;
}

typedef struct {
    const option_set_t *sets;
    size_t sets_len;
    void *into;
    why_t *why;
} reading_t;

// Returns the flags that a row stands for, one after the other.
static bool flag_at(const option_t *row, size_t index, option_t *ret) {
    *ret = *row;
    if (row->type != OPTION_FAMILY) return index == 0;
    if (!row->family(index, ret)) return false;
    ret->type = row->type;
    ret->offset = row->offset;
    return true;
}

static bool find(const reading_t *r, const char *name, size_t len, char letter, option_t *ret) {
    for (size_t i = 0; i < r->sets_len; i++) {
        const option_t *row;
        for (size_t at = 0; (row = options_next(r->sets[i], &at));)
            for (size_t index = 0; flag_at(row, index, ret); index++)
                if (letter ? ret->letter == letter
                           : strlen(ret->name) == len && memcmp(ret->name, name, len) == 0)
                    return true;
    }
    return false;
}

static err_t unknown(const reading_t *r, const char *name, size_t len) {
    char *typed CLEANUP(free_charp) = str_dup_n(name, len);
    const char *near = NULL;
    words_t known = {0};
    for (size_t i = 0; i < r->sets_len; i++) {
        const option_t *o;
        option_t flag;
        for (size_t at = 0; (o = options_next(r->sets[i], &at));)
            for (size_t index = 0; o->help && flag_at(o, index, &flag); index++) {
                vec_push(&known, flag.name);
                if (streq(or_empty(flag.elsewhere), typed)) near = flag.name;
            }
    }
    if (!near) near = config_nearest(typed, known.at, known.len);
    vec_done(&known);
    return near ? why_set(r->why, ERR_USAGE, "unknown flag: --%s; did you mean --%s?", typed, near)
                : why_set(r->why, ERR_USAGE, "unknown flag: --%s", typed);
}

// ---- values ------------------------------------------------------------------------------------

static err_t invalid(const reading_t *r, const option_t *o, const char *value, const char *want) {
    return why_set(r->why, ERR_USAGE, "invalid argument \"%s\" for \"--%s\" flag: want %s", value,
                   o->name, want);
}

static err_t add_value(const reading_t *r, const option_t *o, const char *value,
                       option_values_t *values) {
    if (values->len == OPTION_VALUES_MAX)
        return why_set(r->why, ERR_USAGE, "--%s: more than %d such flags", o->name,
                       OPTION_VALUES_MAX);
    values->at[values->len].name = o->name;
    values->at[values->len++].value = value;
    return ERR_OK;
}

// value NULL: a flag given without one.
static err_t set_value(const reading_t *r, const option_t *o, const char *value) {
    void *at = (char *)r->into + o->offset;
    switch (o->type) {
    case OPTION_FLAG:
        if (value && !streq(value, "true") && !streq(value, "false"))
            return invalid(r, o, value, "true or false");
        *(bool *)at = !value || streq(value, "true");
        return ERR_OK;
    case OPTION_STRING: *(const char **)at = value; return ERR_OK;
    case OPTION_STRINGS: vec_push((words_t *)at, value); return ERR_OK;
    case OPTION_FAMILY: return add_value(r, o, value, at);
    case OPTION_COUNT:
        return number_parse(value, 0, INT64_MAX, at) ? ERR_OK
                                                     : invalid(r, o, value, "a whole number");
    }
    abort();
}

static err_t read_letters(const reading_t *r, int argc, const char *const *argv, int *at) {
    const char *word = argv[*at];
    for (const char *p = word + 1; *p; p++) {
        option_t found, *o = &found;
        if (!find(r, NULL, 0, *p, o))
            return why_set(r->why, ERR_USAGE, "unknown shorthand flag: '%c' in %s", *p, word);
        if (o->type == OPTION_FLAG && p[1] != '=') {
            (void)set_value(r, o, NULL);
            continue;
        }
        const char *value = p[1] == '=' ? p + 2 : p + 1;
        if (!*value && p[1] != '=') {
            if (*at + 1 >= argc)
                return why_set(r->why, ERR_USAGE, "flag needs an argument: '%c' in %s", *p, word);
            value = argv[++*at];
        }
        return set_value(r, o, value);
    }
    return ERR_OK;
}

static err_t read_name(const reading_t *r, int argc, const char *const *argv, int *at) {
    const char *name = argv[*at] + 2, *equals = strchr(name, '=');
    size_t len = equals ? (size_t)(equals - name) : strlen(name);
    option_t found, *o = &found;
    if (!find(r, name, len, 0, o)) return unknown(r, name, len);
    if (equals || o->type == OPTION_FLAG || o->default_)
        return set_value(r, o, equals ? equals + 1 : o->default_);
    if (*at + 1 >= argc) return why_set(r->why, ERR_USAGE, "flag needs an argument: --%s", o->name);
    return set_value(r, o, argv[++*at]);
}

// ---- all of them -------------------------------------------------------------------------------

err_t options_read(const option_set_t *sets, size_t sets_len, int argc, const char *const *argv,
                   void *ret_struct, words_t *ret_words, words_t *ret_rest, why_t *why) {
    reading_t r = {sets, sets_len, ret_struct, why};
    for (int i = 0; i < argc; i++) {
        err_t err = ERR_OK;
        if (streq(argv[i], "--"))
            while (++i < argc) vec_push(ret_rest, argv[i]);
        else if (has_prefix(argv[i], "--"))
            err = read_name(&r, argc, argv, &i);
        else if (argv[i][0] == '-' && argv[i][1])
            err = read_letters(&r, argc, argv, &i);
        else
            vec_push(ret_words, argv[i]);
        if (err) return err;
    }
    return ERR_OK;
}

err_t options_parse(const option_t *table, int argc, char **argv, void *ret_struct,
                    const char **positional, size_t positional_max, size_t *ret_positional_len,
                    why_t *why) {
    words_t words = {0};
    option_set_t all = {table, NULL};
    err_t err =
        options_read(&all, 1, argc, (const char *const *)argv, ret_struct, &words, &words, why);
    if (!err && words.len > positional_max)
        err = why_set(why, ERR_USAGE, "%s: unexpected argument", words.at[positional_max]);
    if (!err) {
        if (words.len) memcpy(positional, words.at, words.len * sizeof *words.at);
        *ret_positional_len = words.len;
    }
    vec_done(&words);
    return err;
}

// ---- help --------------------------------------------------------------------------------------

static void print_flag(text_t *out, const option_t *o) {
    if (!o->help) return;
    size_t line = out->len;
    if (o->letter)
        text_addf(out, "  -%c, --%s", o->letter, o->name);
    else
        text_addf(out, "      --%s", o->name);
    if (o->value) text_addf(out, o->default_ ? "[=%s]" : "=%s", o->value);
    text_addc(out, ' ');
    text_pad(out, HELP_COLUMN, line);
    text_addf(out, "%s\n", o->help);
}

void options_help_set(text_t *out, option_set_t set) {
    const option_t *o;
    option_t flag;
    for (size_t at = 0; (o = options_next(set, &at));)
        if (o->type != OPTION_FAMILY) print_flag(out, o);
    for (size_t at = 0; (o = options_next(set, &at));) {
        if (o->type != OPTION_FAMILY) continue;
        text_addf(out, "\n%s\n\n", o->help);
        for (size_t index = 0; flag_at(o, index, &flag); index++) print_flag(out, &flag);
    }
}

void options_help(text_t *out, const option_t *table) {
    options_help_set(out, (option_set_t){table, NULL});
}
