#include "actors/apiserver/pod_security/security_checks.h"
#include "runtime/api/check.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

// ---- texts --------------------------------------------------------------------------------------
void terms_add(terms_t *words, const char *word) {
    bool is_full = (words->len & (words->len - 1)) == 0; // the capacity is a power of two
    if (is_full) {
        const char **more = ARENA_ARRAY(words->arena, const char *, 2 * words->len + 1);
        if (words->len) memcpy(more, words->at, words->len * sizeof *more);
        words->at = more;
    }
    words->at[words->len++] = or_empty(word);
}

void terms_sort(terms_t *values) {
    if (values->len < 2) return;
    budget_sort(values->at, values->len, sizeof *values->at, str_list_order);
    size_t len = 1;
    for (size_t i = 1; i < values->len; i++)
        if (!streq(values->at[i], values->at[len - 1])) values->at[len++] = values->at[i];
    values->len = len;
}

const char *terms_join(const terms_t *words, const char *quote) {
    text_t out = {.arena = words->arena};
    for (size_t i = 0; i < words->len; i++)
        text_addf(&out, "%s%s%s%s", i ? ", " : "", quote, words->at[i], quote);
    return text_str(&out);
}

// `container "a"`, `containers "a", "b"`.
const char *terms_list(const terms_t *words, const char *what) {
    return arena_printf(words->arena, "%s%s %s", what, words->len == 1 ? "" : "s",
                        terms_join(words, "\""));
}

secured_t secured_of(arena_t *arena, const Meta__ObjectMeta *meta, const Core__PodSpec *spec) {
    secured_t s = {.arena = arena, .meta = meta, .spec = spec};
    size_t most = spec->n_initcontainers + spec->n_containers + spec->n_ephemeralcontainers;
    s.containers = ARENA_ARRAY(arena, const Core__Container *, most + 1);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        s.containers[s.containers_len++] = spec->initcontainers[i];
    for (size_t i = 0; i < spec->n_containers; i++)
        s.containers[s.containers_len++] = spec->containers[i];
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++) {
        const Core__EphemeralContainerCommon *common =
            spec->ephemeralcontainers[i]->ephemeralcontainercommon;
        Core__Container *c = MSG_NEW(arena, Core__Container, core__container__descriptor);
        if (!common) continue;
        c->name = common->name;
        c->image = common->image;
        c->securitycontext = common->securitycontext;
        c->ports = common->ports;
        c->n_ports = common->n_ports;
        s.containers[s.containers_len++] = c;
    }
    return s;
}

terms_t secured_offenders(const secured_t *s, offends_fn *offends, terms_t *values) {
    static const Core__SecurityContext none = {.base.descriptor =
                                                   &core__security_context__descriptor};
    terms_t names = {.arena = s->arena};
    for (size_t i = 0; i < s->containers_len; i++) {
        const Core__Container *c = s->containers[i];
        if (offends(c, c->securitycontext ? c->securitycontext : &none, values))
            terms_add(&names, c->name);
    }
    if (values) terms_sort(values);
    return names;
}

// "pod and container "a"": those that set something wrong. NULL: none.
const char *secured_setters(const secured_t *s, bool pod, const terms_t *containers) {
    if (!pod && !containers->len) return NULL;
    const char *listing = containers->len ? terms_list(containers, "container") : "";
    return arena_printf(s->arena, "%s%s%s", pod ? "pod" : "", pod && *listing ? " and " : "",
                        listing);
}
