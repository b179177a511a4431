// certificatesigningrequest - CertificateSigningRequest. Its status is written in two ways:
// `approval` says whether it is granted, `status` brings the certificate.
#include "runtime/api/kinds/auth/certificates.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/print/table.h"

// ---- defaults and preparation -------------------------------------------------------------------
// Only metadata can be changed by an ordinary update.
static void csr_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    keep_spec(arena, obj, old);
}

static csr_status_t *new_status(arena_t *arena, csr_t *csr) {
    csr->status = csr->status ? arena_dup(arena, csr->status, sizeof *csr->status)
                              : MSG_NEW(arena, csr_status_t, CSR_STATUS_TYPE);
    return csr->status;
}

static void csr_prepare_approval(arena_t *arena, ProtobufCMessage *obj,
                                 const ProtobufCMessage *old) {
    const csr_status_t *before = ((const csr_t *)old)->status;
    csr_status_t *status = new_status(arena, (csr_t *)obj);
    keep_spec(arena, obj, old);
    status->has_certificate = before && before->has_certificate;
    status->certificate = before ? before->certificate : (ProtobufCBinaryData){0};
}

// ---- texts --------------------------------------------------------------------------------------
static bool has_condition(const csr_t *csr, const char *type) {
    return CONDITION_OF(csr->status, type) != NULL;
}

static const char *csr_state(arena_t *a, const csr_t *csr) {
    const char *state = has_condition(csr, "Denied")     ? "Denied"
                        : has_condition(csr, "Approved") ? "Approved"
                                                         : "Pending";
    bool issued = csr->status && csr->status->certificate.len > 0;
    return arena_printf(a, "%s%s%s", state, has_condition(csr, "Failed") ? ",Failed" : "",
                        issued ? ",Issued" : "");
}

static const char *csr_duration(arena_t *a, const csr_t *csr) {
    if (!csr->spec || !csr->spec->has_expirationseconds) return "<none>";
    return human_duration(a, (int64_t)csr->spec->expirationseconds * 1000);
}

CELL(csr_signer, csr_t) { return or_none(o->spec ? o->spec->signername : NULL); }
CELL(csr_requestor, csr_t) { return o->spec ? o->spec->username : NULL; }
CELL(csr_requested, csr_t) { return csr_duration(a, o); }
CELL(csr_condition, csr_t) { return csr_state(a, o); }

static const column_t csr_columns[] = {
    COLUMN_NAME,
    COLUMN_AGE,
    {"SignerName", "Which signer is asked.", 0, csr_signer},
    {"Requestor", "The user that asks.", 0, csr_requestor},
    {"RequestedDuration", "How long the certificate is to be valid.", 0, csr_requested},
    {"Condition", "Whether the request is granted.", 0, csr_condition},
    COLUMNS_END,
};

static void describe_csr(page_t *page, const ProtobufCMessage *obj) {
    const csr_t *csr = (const csr_t *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_add(page, 0, "Labels:\t%s\n", cell_entries(page->arena, meta->labels, meta->n_labels));
    page_add(page, 0, "Annotations:\t%s\n",
             cell_entries(page->arena, meta->annotations, meta->n_annotations));
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(meta->creationtimestamp)));
    page_add(page, 0, "Requesting User:\t%s\n", csr->spec ? or_empty(csr->spec->username) : "");
    if (csr->spec && !is_empty(csr->spec->signername))
        page_add(page, 0, "Signer:\t%s\n", csr->spec->signername);
    if (csr->spec && csr->spec->has_expirationseconds)
        page_add(page, 0, "Requested Duration:\t%s\n", csr_duration(page->arena, csr));
    page_add(page, 0, "Status:\t%s\n", csr_state(page->arena, csr));
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
static const subresource_t csr_subresources[] = {
    {.name = "approval",
     .verbs = STATUS_VERBS,
     .prepare = csr_prepare_approval,
     .validate = csr_validate_approval},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};

const kind_t certificatesigningrequest_kind = {
    .group = "certificates.k8s.io",
    .version = "v1",
    .name = "CertificateSigningRequest",
    .plural = "certificatesigningrequests",
    .singular = "certificatesigningrequest",
    .short_names = "csr",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS,
    .type = &certificates__certificate_signing_request__descriptor,
    .list_type = &certificates__certificate_signing_request_list__descriptor,
    .storage_prefix = "certificatesigningrequests",
    .subresources = csr_subresources,
    .selectable_fields = "spec.signerName",
    .defaults = spec_status_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = csr_prepare_update,
    .prepare_status = keep_spec,
    .validate = csr_validate,
    .validate_status = csr_validate_status,
    .columns = csr_columns,
    .describe = describe_csr,
};
