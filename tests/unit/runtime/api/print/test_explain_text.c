// Checks that each kind and field has a description, and that each gets the right one.
#include "k8s/meta_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "runtime/api/print/explain_text.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

typedef struct {
    bool *is_found; // by the index of api_type_at
    const api_type_t **types;
    size_t len;
} found_types_t;

static void add_type(found_types_t *found, const api_type_t *type) {
    if (!type || found->is_found[type - api_type_at(0)]) return;
    found->is_found[type - api_type_at(0)] = true;
    found->types[found->len++] = type;
}

// Adds the messages that a request or a response can be as a whole.
static void add_bodies(found_types_t *found) {
    static const ProtobufCMessageDescriptor *const others[] = {
        &meta__status__descriptor,        &meta__delete_options__descriptor,
        &meta__watch_event__descriptor,   &meta__apiversions__descriptor,
        &meta__apigroup_list__descriptor, &meta__apiresource_list__descriptor};
    for (size_t i = 0; i < LENGTH_OF(others); i++) add_type(found, api_type_of(others[i]));
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++) {
        add_type(found, api_type_of(k->type));
        if (k->list_type) add_type(found, api_type_of(k->list_type));
        for (const subresource_t *sub = k->subresources; sub && sub->name; sub++)
            if (sub->body) add_type(found, api_type_of(sub->body->type));
    }
}

Test(explain_text, each_kind_and_each_field_below_it_has_a_text)
{
    arena_t arena = {0};
    size_t count = (size_t)api_types_len();
    found_types_t found = {.is_found = ARENA_ARRAY(&arena, bool, count),
                           .types = ARENA_ARRAY(&arena, const api_type_t *, count)};
    add_bodies(&found);
    text_t missing = {.arena = &arena};
    for (size_t i = 0; i < found.len; i++)
        if (!explain_type_text(found.types[i]))
            text_addf(&missing, "\n  %s", found.types[i]->descriptor->name);
    size_t fields = 0;
    for (size_t i = 0; i < found.len; i++) {
        const api_type_t *type = found.types[i];
        if (type->special) continue; // its JSON has no fields
        for (size_t row = 0; row < type->len; row++, fields++) {
            const api_field_t *field = &api_fields(type)[row];
            if (!explain_field_text(type, field))
                text_addf(&missing, "\n  %s.%s", type->descriptor->name, field->json);
            add_type(&found, api_type_at(field->type));
        }
    }
    cr_expect_eq(missing.len, 0, "add texts for these to proto/texts:%s", text_str(&missing));
    cr_expect_gt(fields, 2000);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Returns the text of the field at a dotted path below the kind.
static const char *text_at(const kind_t *k, const char *path) {
    const api_type_t *type = api_type_of(k->type);
    for (;;) {
        size_t len = strcspn(path, ".");
        const api_field_t *field = api_field_find(type, path, len, 0);
        cr_assert(field, "%s", path);
        if (!path[len]) return explain_field_text(type, field);
        type = api_type_at(field->type);
        path += len + 1;
    }
}

Test(explain_text, a_field_gets_the_text_of_its_group_version_and_outer_message)
{
    static const struct {
        const kind_t *kind;
        const char *path, *words;
    } rows[] = {
        {&deployment_kind, "spec.revisionHistoryLimit", "Default: 10."},
        {&deployment_v1beta2_kind, "spec.revisionHistoryLimit", "Default: 10."},
        {&deployment_v1beta1_kind, "spec.revisionHistoryLimit", "Default: 2."},
        {&deployment_extensions_kind, "spec.revisionHistoryLimit", "Default: all."},
        {&deployment_extensions_kind, "spec.paused", "start no rollout"},
        {&rolebinding_kind, "subjects.kind", "User, Group or ServiceAccount."},
        {&flowschema_kind, "spec.rules.subjects.kind", "Names the one other field"},
        {&pod_kind, "spec.containers.envFrom.configMapRef.name", "ConfigMap's name"},
        {&pod_kind, "spec.containers.envFrom.secretRef.name", "Secret's name"},
        {&pod_kind, "spec.ephemeralContainers.ports", "Refused"},
        {&pod_kind, "status.conditions.status", "True, False or Unknown"},
        {&machine_kind, "spec.role", "witness"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *text = or_empty(text_at(rows[i].kind, rows[i].path));
        cr_expect(strstr(text, rows[i].words), "%s: %s", rows[i].path, text);
    }
    ASSERT_NO_LEAKS();
}
