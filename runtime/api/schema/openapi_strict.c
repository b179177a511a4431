// The strict checks (strict.h) of a custom object: most formats, the kind and metadata of embedded
// objects, and a schema for kind, apiVersion or metadata.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/formats.h"
#include "runtime/api/check.h"
#include "runtime/api/schema/openapi_schema_parts.h"
#include "runtime/api/values/pattern.h"
#include "runtime/base/budget.h"

#define HEX        "[[:xdigit:]]"
#define UUID(v, w) "^" HEX "{8}-?" HEX "{4}-?" v HEX "{3}-?" w HEX "{3}-?" HEX "{12}$"
#define LETTER     "[\\pL\\pS0-9]"
#define OCTET      "\\s*(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\s*"
#define ISBN10     "^[\\s-]*(\\d[\\s-]*){9}[\\dX][\\s-]*$"
#define ISBN13     "^[\\s-]*(\\d[\\s-]*){13}$"

static bool is_label(const char *text) { return rule_holds(rule_dns_label, text); }
static bool is_subdomain(const char *text) { return rule_holds(rule_dns_subdomain, text); }

// Check digits are not computed, and of an address only the outline is checked.
struct openapi_form {
    const char *name, *pattern;
    bool (*holds)(const char *text); // without a pattern
};
static const openapi_form_t forms[] = {
    {"bsonobjectid", "^" HEX "{24}$"},
    {"byte", .holds = format_is_base64},
    {"creditcard", "^\\D*(\\d\\D*){13,16}$"},
    {"datetime", .holds = format_is_time},
    {"email", "^.+@[^@]+$"},
    {"hexcolor", "^#?(" HEX "{3}){1,2}$"},
    {"hostname", "^(" LETTER "-?" LETTER "*|(" LETTER "+(-+" LETTER "+)*\\.)+\\pL\\pL+)$"},
    {"isbn", ISBN10 "|" ISBN13},
    {"isbn10", ISBN10},
    {"isbn13", ISBN13},
    {"k8s-long-name", .holds = is_subdomain},
    {"k8s-short-name", .holds = is_label},
    {"mac", "^(" HEX "{2}([:-]" HEX "{2}){5,19}|" HEX "{4}(\\." HEX "{4}){2,9})$"},
    {"rgbcolor", "^rgb\\(" OCTET "," OCTET "," OCTET "\\)$"},
    {"ssn", "^\\d{3}[- ]\\d\\d[- ]\\d{4}$"},
    {"uri", .holds = cel_net_is_url},
    {"uuid3", UUID("3", HEX)},
    {"uuid4", UUID("4", "[89abAB]")},
    {"uuid5", UUID("5", "[89abAB]")},
};

const openapi_form_t *openapi_form_of(const char *format) {
    for (size_t i = 0; *format && i < LENGTH_OF(forms); i++)
        if (streq(forms[i].name, format)) return &forms[i];
    return NULL;
}

static void check_form(field_errors_t *e, const openapi_form_t *form, const node_t *v,
                       const path_t *path) {
    budget_spend(v->text_len / 4);
    if (!(form->pattern ? pattern_is_in(form->pattern, v->text) : form->holds(v->text)))
        openapi_tell_type(e, path, form->name, v->text);
}

static void check_kind(field_errors_t *e, const path_t *path, const char *kind) {
    if (!*kind) return tell_required(e, path, nullptr);
    const rule_errors_t faults = rule_dns1035_label(e->arena, lower_text(e->arena, kind));
    text_t detail = {.arena = e->arena};
    for (size_t i = 0; i < faults.len; i++) text_addf(&detail, "%s%s", i ? "," : "", faults.at[i]);
    if (faults.len)
        tell_invalid(e, path, kind,
                     arena_printf(e->arena, "may have mixed case, but should otherwise match: %s",
                                  text_str(&detail)));
}

static void check_embedded(field_errors_t *e, const node_t *v, const path_t *path) {
    const char *version = or_empty(node_get_str(v, "apiVersion"));
    if (!*version) tell_required(e, PATH(path, "apiVersion"), NULL);
    if (strchr(version, '/') != strrchr(version, '/'))
        tell_invalid(e, PATH(path, "apiVersion"), version,
                     arena_printf(e->arena, "unexpected GroupVersion string: %s", version));
    check_kind(e, PATH(path, "kind"), or_empty(node_get_str(v, "kind")));
    const node_t *meta = node_get(v, "metadata"), *labels = node_get(meta, "labels");
    const char *name = node_get_str(meta, "name"), *space = node_get_str(meta, "namespace");
    const path_t *at = PATH(path, "metadata");
    if (!is_empty(name)) check_rule(e, PATH(at, "name"), name, rule_path_segment);
    if (!is_empty(space)) check_rule(e, PATH(at, "namespace"), space, rule_dns_label);
    for (const node_t *c = labels && labels->type == NODE_MAP ? labels->first : NULL; c;
         c = c->next) {
        check_rule(e, PATH(at, "labels"), c->key, rule_qualified_name);
        if (c->type == NODE_STRING) check_rule(e, PATH(at, "labels"), c->text, rule_label_value);
    }
}

static void walk(field_errors_t *e, const openapi_t *s, const node_t *v, const node_t *old,
                 const path_t *path) {
    if (!s || !s->has_strict_checks || (old && node_equal(v, old))) return;
    if (v->type == NODE_STRING && s->strict_form) check_form(e, s->strict_form, v, path);
    if (v->type != NODE_LIST && v->type != NODE_MAP) return;
    if (v->type == NODE_MAP && s->is_embedded && path) {
        check_embedded(e, v, path);
        openapi_check_typed_meta(e, s, v, old, path);
    }
    const node_t *const *olds = openapi_old_parts(e->arena, s, v, old);
    size_t i = 0;
    budget_spend(node_len(v));
    for (const node_t *c = v->first; c; c = c->next, i++) {
        const bool is_item = v->type == NODE_LIST;
        walk(e, is_item ? s->items : openapi_value(s, c), c, olds ? olds[i] : NULL,
             is_item ? PATH_AT(path, i) : PATH(path, c->key));
    }
}

void openapi_check_strictly(const openapi_t *schema, const node_t *object, const node_t *old,
                            field_errors_t *errors) {
    openapi_check_typed_meta(errors, schema, object, old, ROOT);
    walk(errors, schema, object, old, ROOT);
}
