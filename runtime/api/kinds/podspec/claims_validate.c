// claims_validate - checks which of the pod's ResourceClaims a container uses.
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/base/str_list.h"

enum { NAMES_SHOWN_MAX = 32 };

static void tell_unknown(const spec_check_t *s, const path_t *path, const char *name) {
    const Core__PodSpec *spec = s->spec;
    const char *names[NAMES_SHOWN_MAX];
    size_t len = 0;
    for (; len < spec->n_resourceclaims && len < NAMES_SHOWN_MAX; len++)
        names[len] = or_empty(spec->resourceclaims[len]->name);
    str_list_sort(names, len);
    text_t text = {.arena = s->e->arena};
    text_add(&text, len ? "" : " which is empty");
    for (size_t i = 0; i < len; i++) text_addf(&text, "%s%s", i ? ", " : ": ", names[i]);
    field_errors_t *e = strict(s->e);
    size_t at = e->len;
    tell_not_found(e, path, name);
    if (e->len > at)
        e->at[at].message =
            arena_printf(e->arena, "%s: must be one of the names in pod.spec.resourceClaims%s",
                         e->at[at].message, text_str(&text));
}

// A container uses a claim as a whole, or single requests of it.
void check_container_claims(const spec_check_t *s, const path_t *path,
                            const Core__ResourceRequirements *r) {
    if (!r->n_claims) return;
    field_errors_t *e = strict(s->e);
    const char **keys = ARENA_ARRAY(e->arena, const char *, r->n_claims);
    for (size_t i = 0; i < r->n_claims; i++) {
        const char *name = or_empty(r->claims[i]->name), *request = r->claims[i]->request;
        keys[i] = is_empty(request) ? name : arena_printf(e->arena, "%s/%s", name, request);
    }
    names_t used = names_of(e->arena, keys, r->n_claims, NAMES_ARE_ITEMS);
    names_t names = NAMES(e->arena, r->claims, r->n_claims, Core__ResourceClaim, name);
    for (size_t i = 0; i < r->n_claims; i++) {
        const char *name = or_empty(r->claims[i]->name), *request = r->claims[i]->request;
        const path_t *at = PATH_AT(path, i);
        if (!*name) {
            tell_required(e, at, NULL);
            continue;
        }
        if (names_find(&used, name) < i || (is_empty(request) && names_repeat(&names, i)))
            tell_duplicate(e, at, name);
        else if (names_repeat(&used, i))
            tell_duplicate(e, at, keys[i]);
        if (!is_empty(request)) check_rule(e, PATH(at, "request"), request, rule_dns_label);
        if (!names_has(&s->claims, name)) tell_unknown(s, at, name);
    }
}
