// balancer_wishes - reads which addresses a Service asks for by the annotations of MetalLB,
// kube-vip and Cilium, and with which Services it may share one. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/format/ip.h"

// Returns the annotation's value; "" if there is none, or if spec.loadBalancerIP is set.
const char *balancer_wishes_text(const Core__Service *service);
ip_t balancer_wishes_address(const Core__Service *service, ip_family_t family); // or IP_NONE
const char *balancer_wishes_sharing_key(const Core__Service *service);          // or ""
const char *balancer_wishes_pool(const Core__Service *service);   // MetalLB's name, or ""
bool balancer_wishes_names_address(const Core__Service *service); // by the field or an annotation
// Returns the address that a restored Service had, while it has none and names none; else IP_NONE.
ip_t balancer_wishes_former(const Core__Service *service, ip_family_t family);
// Returns true if only nodes with an endpoint may serve it. The Service of a Gateway has no
// endpoints.
bool balancer_wishes_is_local(const Core__Service *service);
// Returns true if both may have one address. Their ports must differ, too.
bool balancer_wishes_may_share(const Core__Service *a, const Core__Service *b);
