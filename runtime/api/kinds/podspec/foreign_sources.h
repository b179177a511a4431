// foreign_sources - checks the volume sources that Troupe's nodes have no driver for, such as iscsi
// and rbd. Pods and PersistentVolumes have them with nearly the same fields.
#pragma once
#include "runtime/api/kinds/kind.h"

// `field` is the source's name in JSON, and `source` its message. Other sources have no errors.
void check_foreign_required(field_errors_t *e, const path_t *path, const char *field,
                            const void *source);
// Checks all else.
void check_foreign_values(field_errors_t *e, const path_t *path, const char *field,
                          const void *source);
// Limits the name of the iSCSI interface, which is made of the volume's name and the portal.
void check_iscsi_interface(field_errors_t *e, const path_t *path, const char *shown,
                           const char *volume, const void *iscsi);
