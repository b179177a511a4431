// ingress_rights - decides which Secrets a proxy may read for its ingress. Pure.
//
// It may get a Secret of type kubernetes.io/tls that an Ingress of Troupe's class names, or that
// the controller lists for a Gateway, while the setting `ingress` is on. It may not watch: a watch
// would outlast these conditions.
#pragma once
#include "actors/apiserver/auth/rights.h"

bool ingress_rights_allow(const cache_t *cache, const access_t *what); // `cache` may be NULL
