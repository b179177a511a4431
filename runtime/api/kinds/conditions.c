#include "runtime/api/kinds/conditions.h"
#include <ctype.h>

enum { REASON_MAX = 1 << 10, MESSAGE_MAX = 32 << 10 };

#define TEXT_REASON                                                                              \
    "a condition reason must start with alphabetic character, optionally followed by a string "  \
    "of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' "   \
    "(e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB'" \
    ", regex used for validation is '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')"

static bool is_reason(const char *text) {
    static const char signs[] = "_,:";
    size_t len = strlen(text);
    bool holds = isalpha((unsigned char)text[0]) &&
                 (isalnum((unsigned char)text[len - 1]) || text[len - 1] == '_');
    for (size_t i = 0; holds && i < len; i++)
        holds = isalnum((unsigned char)text[i]) || strchr(signs, text[i]);
    return holds;
}

static void check_condition(field_errors_t *e, const path_t *path, const Meta__Condition *c) {
    static const char *const statuses[] = {"False", "True", "Unknown", NULL};
    const char *reason = or_empty(c->reason);
    check_rule(e, PATH(path, "type"), c->type, rule_qualified_name);
    if (!is_one_of(c->status, statuses))
        tell_not_supported(e, PATH(path, "status"), c->status, statuses);
    if (c->observedgeneration < 0)
        tell_invalid_int(e, PATH(path, "observedGeneration"), c->observedgeneration,
                         "must be greater than or equal to zero");
    if (!c->lasttransitiontime) tell_required(e, PATH(path, "lastTransitionTime"), NULL);
    if (!*reason)
        tell_required(e, PATH(path, "reason"), NULL);
    else if (!is_reason(reason))
        tell_invalid(e, PATH(path, "reason"), reason, TEXT_REASON);
    if (strlen(reason) > REASON_MAX) tell_too_long(e, PATH(path, "reason"), REASON_MAX);
    if (strlen(or_empty(c->message)) > MESSAGE_MAX)
        tell_too_long(e, PATH(path, "message"), MESSAGE_MAX);
}

void check_conditions(field_errors_t *e, const path_t *path, Meta__Condition *const *at,
                      size_t len) {
    names_t types = NAMES(e->arena, at, len, Meta__Condition, type);
    for (size_t i = 0; i < len; i++) {
        if (names_repeat(&types, i)) tell_duplicate(e, PATH(PATH_AT(path, i), "type"), at[i]->type);
        check_condition(e, PATH_AT(path, i), at[i]);
    }
}
