// ingress_class - decides which Ingresses Troupe serves. Pure.
//
// Troupe serves the classes whose controller is INGRESS_CONTROLLER. It also serves Ingresses
// without a class, unless another controller has the default class. So its own class needs no mark
// as the default, and admission changes no Ingress. It serves k3s' class "traefik" until that
// exists.
#pragma once
#include "k8s/networking_v1.pb-c.h"
#include "runtime/base/check.h"

#define INGRESS_CLASS      "troupe"
#define INGRESS_CLASS_K3S  "traefik"
#define INGRESS_CONTROLLER "troupe.io/ingress"

typedef struct {
    const Networking__IngressClass *const *at; // all of the cluster
    size_t len;
} ingress_classes_t;

bool ingress_class_is_own(const Networking__IngressClass *class);
// Returns the class that the field or the older annotation names; "" if there is none.
const char *ingress_class_name(const Networking__Ingress *ingress);
bool ingress_class_serves(ingress_classes_t classes, const Networking__Ingress *ingress);
// Returns true if the Ingress names a class that has no IngressClass, and that Troupe leaves alone.
bool ingress_class_is_missing(ingress_classes_t classes, const Networking__Ingress *ingress);
