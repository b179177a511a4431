// volume - what the kinds about storage share: access modes, the spec of a claim (also in stateful
// sets and ephemeral volumes) and the spec of a volume (also in a VolumeAttachment).
#pragma once
#include "runtime/api/kinds/kind.h"

#define CLASS_ANNOTATION "volume.beta.kubernetes.io/storage-class" // older than the field

// ---- access modes and amounts (claim_spec.c) ----------------------------------------------------
extern const char *const volume_modes[]; // Block, Filesystem
void check_access_modes(field_errors_t *e, const path_t *path, const char *const *modes,
                        size_t len);
void check_more_than_none(field_errors_t *e, const path_t *path, const Resource__Quantity *amount);
// "RWO,RWX": each once, in the order RWO, ROX, RWX, RWOP.
const char *cell_access_modes(arena_t *a, const char *const *modes, size_t len);
// "Terminating", or the phase.
const char *cell_phase(const ProtobufCMessage *obj, const char *phase);
void page_finalizers(page_t *page, const ProtobufCMessage *obj);
void page_phase(page_t *page, const ProtobufCMessage *obj, const char *phase);

// ---- the spec of a claim (claim_spec.c) ---------------------------------------------------------
void claim_spec_defaults(Core__PersistentVolumeClaimSpec *spec); // NULL: nothing to do
// Drops what this release does not serve, and gives both data sources the same content. `old` is
// NULL for a new claim.
void claim_spec_prepare(arena_t *arena, Core__PersistentVolumeClaimSpec *spec,
                        const Core__PersistentVolumeClaimSpec *old);
void check_claim_spec(field_errors_t *e, const path_t *path,
                      const Core__PersistentVolumeClaimSpec *spec);

// ---- sources that pods and volumes have alike (volume_validate.c) -------------------------------
void check_host_path_source(field_errors_t *e, const path_t *path,
                            const Core__HostPathVolumeSource *s);
void check_nfs_source(field_errors_t *e, const path_t *path, const Core__NFSVolumeSource *s);
void check_driver_name(field_errors_t *e, const path_t *path, const char *name); // of CSI
void check_node_selector(field_errors_t *e, const path_t *path, const Core__NodeSelector *s);

// ---- the spec of a volume (volume_spec.c) -------------------------------------------------------
// `inline_` is the spec inside a VolumeAttachment.
void check_volume_spec(field_errors_t *e, const path_t *path,
                       const Core__PersistentVolumeSpec *spec, bool inline_);
// The one source of a volume: its JSON name; NULL: none.
const char *volume_source_name(const Core__PersistentVolumeSpec *spec);

// ---- warnings (volume_warn.c) -------------------------------------------------------------------
// `prefix` stands before "spec": "" or "spec.template.".
void warn_of_volumes(warnings_t *w, const char *prefix, const Core__PodSpec *spec);
// `source` is a VolumeSource, a PersistentVolumeSource or NULL.
void warn_of_old_source(warnings_t *w, const char *path, const ProtobufCMessage *source);
void warn_of_claim_size(warnings_t *w, const char *path,
                        const Core__PersistentVolumeClaimSpec *spec);

// ---- classes (storageclass.c) -------------------------------------------------------------------
bool is_default_class(const ProtobufCMessage *obj); // is it marked as the default StorageClass?
void check_provisioner(field_errors_t *e, const path_t *path, const char *name);
void check_class_parameters(field_errors_t *e, const void *entries, size_t len); // a map of texts
bool same_entries(const void *a, size_t a_len, const void *b, size_t b_len);     // maps of texts
