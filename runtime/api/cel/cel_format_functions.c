// Named forms of texts: format.dns1123Label().validate(self.name).hasValue() says what is wrong.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/cel/formats.h"
#include "runtime/api/values/names.h"

typedef struct {
    const char *name;                   // as format.named() knows it
    const char *(*fault)(const char *); // NULL: the text is right
    bool is_prefix;                     // of a name: a dash at its end is not the name's end
} text_form_t;

static const char *uri_fault(const char *text) {
    return cel_net_is_url(text) ? NULL : "invalid URI for request";
}
static const char *uuid_fault(const char *text) {
    return format_is_uuid(text) ? NULL : "does not match the UUID format";
}
static const char *byte_fault(const char *text) {
    return format_is_base64(text) ? NULL : "invalid base64";
}
static const char *date_fault(const char *text) {
    return format_is_date(text) ? NULL : "invalid date";
}
static const char *time_fault(const char *text) {
    return format_is_time(text) ? NULL : "invalid datetime";
}

static const text_form_t forms[] = {
    {"dns1123Label", name_check_label, false},
    {"dns1123Subdomain", name_check_subdomain, false},
    {"dns1035Label", name_check_service, false},
    {"qualifiedName", name_check_qualified, false},
    {"dns1123LabelPrefix", name_check_label, true},
    {"dns1123SubdomainPrefix", name_check_subdomain, true},
    {"dns1035LabelPrefix", name_check_service, true},
    {"labelValue", name_check_label_value, false},
    {"uri", uri_fault, false},
    {"uuid", uuid_fault, false},
    {"byte", byte_fault, false},
    {"date", date_fault, false},
    {"datetime", time_fault, false},
};

static cel_value_t form(const char *name) {
    for (size_t i = 0; i < LENGTH_OF(forms); i++)
        if (streq(forms[i].name, name))
            return (cel_value_t){.type = CEL_FORMAT, .parts = &forms[i]};
    return (cel_value_t){.type = CEL_NULL};
}

static cel_value_t named(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_STRING) return cel_no_overload(run);
    cel_value_t found = form(a->text);
    return cel_optional(run->arena, found.type == CEL_FORMAT ? &found : NULL);
}

// none: it is right; else a list with what is wrong.
static cel_value_t validate(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != CEL_FORMAT || a[1].type != CEL_STRING) return cel_no_overload(run);
    const text_form_t *f = a[0].parts;
    const char *text = a[1].text;
    cel_pay(run, a[1].len / 10);
    if (f->is_prefix && a[1].len > 1 && text[a[1].len - 1] == '-')
        text = arena_printf(run->arena, "%.*sa", (int)a[1].len - 2, text);
    const char *fault = f->fault(text);
    if (!fault) return cel_optional(run->arena, NULL);
    cel_value_t *list = ARENA_ARRAY(run->arena, cel_value_t, 1);
    list[0] = cel_of_text(fault);
    cel_value_t faults = cel_list(run->arena, list, 1);
    return cel_optional(run->arena, &faults);
}

#define FORM(name)                                                                     \
    static cel_value_t form_##name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        return form(#name);                                                            \
    }
#define ROW(name) {"format." #name, form_##name, 0, 0, .is_global = true}
FORM(dns1123Label)
FORM(dns1123Subdomain)
FORM(dns1035Label)
FORM(qualifiedName)
FORM(dns1123LabelPrefix)
FORM(dns1123SubdomainPrefix)
FORM(dns1035LabelPrefix)
FORM(labelValue)
FORM(uri)
FORM(uuid)
FORM(byte)
FORM(date)
FORM(datetime)

const cel_function_t cel_format_functions[] = {
    ROW(dns1123Label),
    ROW(dns1123Subdomain),
    ROW(dns1035Label),
    ROW(qualifiedName),
    ROW(dns1123LabelPrefix),
    ROW(dns1123SubdomainPrefix),
    ROW(dns1035LabelPrefix),
    ROW(labelValue),
    ROW(uri),
    ROW(uuid),
    ROW(byte),
    ROW(date),
    ROW(datetime),
    {"format.named", named, 1, 1, .is_global = true},
    {"validate", validate, 2, 2, .is_method = true},
    {0},
};
