// certificates_validate - the rules of a CertificateSigningRequest.
#include "runtime/api/kinds/auth/certificates.h"
#include "runtime/api/message/conditions.h"
#include "runtime/format/base64.h"

enum { SIGNER_MAX = 571, EXPIRATION_SECONDS_MIN = 600 };

// ---- PEM ----------------------------------------------------------------------------------------
// The content of the first block of this type; at NULL: there is none.
static bytes_t pem_block(arena_t *arena, ProtobufCBinaryData text, const char *type) {
    const char *begin = arena_printf(arena, "-----BEGIN %s-----", type);
    const char *end = arena_printf(arena, "-----END %s-----", type);
    const char *at = text.len ? memmem(text.data, text.len, begin, strlen(begin)) : NULL;
    if (!at) return (bytes_t){0};
    at += strlen(begin);
    const char *to =
        memmem(at, (size_t)((const char *)text.data + text.len - at), end, strlen(end));
    if (!to) return (bytes_t){0};
    char *joined = arena_alloc(arena, (size_t)(to - at) + 1);
    size_t len = 0, size = 0;
    for (; at < to; at++)
        if (!strchr(" \t\r\n", *at)) joined[len++] = *at;
    uint8_t *out = arena_alloc(arena, len + 1);
    if (base64_parse(joined, len, out, &size)) return (bytes_t){0};
    return (bytes_t){out, size};
}

// Is it one whole DER sequence?
static bool is_sequence(bytes_t der) {
    enum { SEQUENCE = 0x30, LONG_FORM = 0x80 };
    if (der.len < 2 || der.at[0] != SEQUENCE) return false;
    size_t head = 2, len = der.at[1];
    if (len & LONG_FORM) {
        size_t count = len & ~(size_t)LONG_FORM;
        if (count > sizeof(uint32_t) || der.len < head + count) return false;
        for (len = 0; count; count--) len = len << 8 | der.at[head++];
    }
    return head + len == der.len;
}

static const char *request_fault(arena_t *arena, ProtobufCBinaryData request) {
    bytes_t der = pem_block(arena, request, "CERTIFICATE REQUEST");
    if (!der.at) return "PEM block type must be CERTIFICATE REQUEST";
    return is_sequence(der) ? NULL : "asn1: syntax error: data truncated";
}

static const char *go_bytes(arena_t *arena, ProtobufCBinaryData data) {
    return data.len ? arena_printf(arena, "\"%s\"", base64_encode(arena, data.data, data.len))
                    : "null";
}

// ---- the spec -----------------------------------------------------------------------------------
static void check_labels_of(field_errors_t *e, const path_t *path, const char *name,
                            rule_fn *rule) {
    for (const char *at = name;; at++) {
        size_t len = strcspn(at, ".");
        const char *label = arena_strndup(e->arena, at, len);
        rule_errors_t faults = rule(e->arena, label);
        for (size_t i = 0; i < faults.len; i++)
            tell_invalid(e, path, name,
                         arena_printf(e->arena, "validating label \"%s\": %s", label,
                                      faults.at[i]));
        at += len;
        if (!*at) return;
    }
}

static void check_signer(field_errors_t *e, const path_t *path, const char *signer) {
    if (is_empty(signer)) {
        tell_required(e, path, NULL);
        return;
    }
    const char *slash = strchr(signer, '/');
    if (!slash || strchr(slash + 1, '/')) {
        tell_invalid(e, path, signer,
                     "must be a fully qualified domain and path of the form "
                     "'example.com/signer-name'");
        return;
    }
    const char *domain = arena_strndup(e->arena, signer, (size_t)(slash - signer));
    check_labels_of(e, path, domain, rule_dns_label);
    if (!strchr(domain, '.'))
        tell_invalid(e, path, domain,
                     "should be a domain with at least two segments separated by dots");
    check_labels_of(e, path, slash + 1, rule_dns_subdomain);
    if (strlen(signer) > SIGNER_MAX) tell_too_long(e, path, SIGNER_MAX);
}

static void check_spec(field_errors_t *e, const Certificates__CertificateSigningRequestSpec *spec) {
    static const char *const usages[] = {"any",
                                         "cert sign",
                                         "client auth",
                                         "code signing",
                                         "content commitment",
                                         "crl sign",
                                         "data encipherment",
                                         "decipher only",
                                         "digital signature",
                                         "email protection",
                                         "encipher only",
                                         "ipsec end system",
                                         "ipsec tunnel",
                                         "ipsec user",
                                         "key agreement",
                                         "key encipherment",
                                         "microsoft sgc",
                                         "netscape sgc",
                                         "ocsp signing",
                                         "s/mime",
                                         "server auth",
                                         "signing",
                                         "timestamping",
                                         NULL};
    const path_t *path = PATH(ROOT, "spec"), *used = PATH(path, "usages");
    const char *fault = request_fault(e->arena, spec->request);
    if (fault) tell_invalid_raw(e, PATH(path, "request"), go_bytes(e->arena, spec->request), fault);
    if (!spec->n_usages) tell_required(e, used, NULL);
    names_t names = names_of(e->arena, spec->usages, spec->n_usages, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < spec->n_usages; i++)
        if (!is_one_of(spec->usages[i], usages))
            tell_not_supported(e, PATH_AT(used, i), spec->usages[i], usages);
    for (size_t i = 0; i < spec->n_usages; i++)
        if (names_repeat(&names, i)) tell_duplicate(e, PATH_AT(used, i), spec->usages[i]);
    check_signer(e, PATH(path, "signerName"), spec->signername);
    if (spec->has_expirationseconds && spec->expirationseconds < EXPIRATION_SECONDS_MIN)
        tell_invalid_int(e, PATH(path, "expirationSeconds"), spec->expirationseconds,
                         "may not specify a duration less than 600 seconds (10 minutes)");
}

// ---- the status ---------------------------------------------------------------------------------
static const char *const lasting[] = {"Approved", "Denied", "Failed", NULL};

static void check_conditions(field_errors_t *e, const path_t *path, const csr_status_t *status) {
    static const char *const any[] = {"False", "True", "Unknown", NULL};
    static const char *const yes[] = {"True", NULL};
    size_t len = status ? status->n_conditions : 0;
    names_t types = NAMES(e->arena, len ? status->conditions : NULL, len, csr_condition_t, type);
    for (size_t i = 0; i < len; i++) {
        const csr_condition_t *c = status->conditions[i];
        const path_t *at = PATH_AT(path, i), *type = PATH(at, "type");
        const char *other = streq(or_empty(c->type), "Approved") ? "Denied"
                            : streq(or_empty(c->type), "Denied") ? "Approved"
                                                                 : NULL;
        if (is_empty(c->type)) tell_required(e, type, NULL);
        check_enum(e, PATH(at, "status"), c->status, is_one_of(c->type, lasting) ? yes : any);
        if (other && names_find(&types, other) < i)
            tell_invalid(e, path, c->type, "Approved and Denied conditions are mutually exclusive");
        if (names_repeat(&types, i)) tell_duplicate(e, type, c->type);
    }
}

static bool same_condition(const csr_condition_t *a, const csr_condition_t *b) {
    return streq(or_empty(a->status), or_empty(b->status)) &&
           streq(or_empty(a->reason), or_empty(b->reason)) &&
           streq(or_empty(a->message), or_empty(b->message)) &&
           time_wall_ms(a->lastupdatetime) == time_wall_ms(b->lastupdatetime) &&
           time_wall_ms(a->lasttransitiontime) == time_wall_ms(b->lasttransitiontime);
}

// What is decided stays so, and only `approval` decides.
static void check_decisions(field_errors_t *e, const path_t *path, const csr_status_t *status,
                            const csr_status_t *old, bool may_decide) {
    const char *text = NULL;
    for (size_t i = 0; lasting[i]; i++) {
        const csr_condition_t *now = CONDITION_OF(status, lasting[i]);
        const csr_condition_t *before = CONDITION_OF(old, lasting[i]);
        bool decides = !streq(lasting[i], "Failed");
        if (before && !now)
            text = "updates may not remove a condition of type";
        else if (now && !before && decides && !may_decide)
            text = "updates may not add a condition of type";
        else if (now && before && decides && !may_decide && !same_condition(now, before))
            text = "updates may not modify a condition of type";
        else
            continue;
        tell_forbidden(e, path, arena_printf(e->arena, "%s \"%s\"", text, lasting[i]));
    }
}

static bool same_certificate(const csr_status_t *a, const csr_status_t *b) {
    size_t len = a ? a->certificate.len : 0;
    if (len != (b ? b->certificate.len : 0)) return false;
    return !len || memcmp(a->certificate.data, b->certificate.data, len) == 0;
}

static void check_status(const csr_t *csr, const csr_t *old, bool may_decide, field_errors_t *e) {
    const path_t *path = PATH(ROOT, "status"), *certificate = PATH(path, "certificate");
    const csr_status_t *status = csr->status, *before = old->status;
    check_meta(e, &csr->base, &old->base, false, rule_any_name);
    check_conditions(e, PATH(path, "conditions"), status);
    bool is_same = same_certificate(status, before);
    if (!is_same && status && !pem_block(e->arena, status->certificate, "CERTIFICATE").at)
        tell_invalid(e, certificate, "<certificate data>",
                     "must contain at least one CERTIFICATE PEM block");
    check_decisions(e, PATH(path, "conditions"), status, before, may_decide);
    if (!is_same && before && before->certificate.len)
        tell_forbidden(e, certificate, "updates may not modify existing certificate content");
}

// ---- creation and updates -----------------------------------------------------------------------
void csr_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    static const Certificates__CertificateSigningRequestSpec empty = {
        .base.descriptor = &certificates__certificate_signing_request_spec__descriptor};
    const csr_t *csr = (const csr_t *)obj;
    check_meta(e, obj, old, false, rule_any_name);
    if (!old) check_spec(e, csr->spec ? csr->spec : &empty);
}

void csr_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    check_status((const csr_t *)obj, (const csr_t *)old, false, e);
}

void csr_validate_approval(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    check_status((const csr_t *)obj, (const csr_t *)old, true, e);
}
