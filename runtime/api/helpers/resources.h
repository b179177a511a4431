// resources - the names of resources ("cpu", "hugepages-2Mi", "example.com/gpu"): what each may be
// used for, and the checks of names and amounts that containers, limit ranges and quotas share.
#pragma once
#include "runtime/api/check.h"
#include "runtime/api/values/quantity.h"

// Followed by the name of a DeviceClass, it is a resource that stands for the class's devices.
#define RESOURCE_OF_CLASS "deviceclass.resource.kubernetes.io/"
bool resource_may_be_devices(const char *name); // an extended resource, or that of a class
bool resource_is_extended(const char *name);    // "example.com/gpu": only whole ones, never shared
bool resource_is_counted(const char *name);     // only whole numbers make sense
bool resource_may_overcommit(const char *name); // more may be promised than there is
bool resource_is_for_quota(const char *name);   // a quota knows it without a domain before it

void check_resource_name(field_errors_t *e, const path_t *path, const char *name);
void check_container_resource(field_errors_t *e, const path_t *path, const char *name);
void check_quota_resource(field_errors_t *e, const path_t *path, const char *name);
// The text of an entry's amount, "0" for none.
const char *resource_amount(const quantity_entry_t *entry);
// Not negative, and whole where the resource is counted. False: no quantity at all; such texts are
// refused when they are read.
bool check_resource_amount(field_errors_t *e, const path_t *path, const quantity_entry_t *entry,
                           quantity_t *ret_q);
