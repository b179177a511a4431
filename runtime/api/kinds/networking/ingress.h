// ingress - what Ingress and IngressClass share.
#pragma once
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// A reference to an object of any kind; `group` NULL: the core group.
void check_typed_reference(field_errors_t *e, const path_t *path, const char *group,
                           const char *kind, const char *name);
void check_domain_path(field_errors_t *e, const path_t *path, const char *value); // "acme.io/foo"
void ingress_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e);
void ingress_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e);
