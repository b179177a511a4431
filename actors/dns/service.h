// service - Service kube-system/kube-dns, by which pods and tools find the cluster's DNS server.
#pragma once
#include "actors/dns/names.h"
#include "runtime/actor/kit.h"

#define DNS_SERVICE "kube-system/kube-dns"

// Its address, "" when there is none. `ret_is_own`: the nodes' actors answer there, no pods.
const char *dns_service_address(const dns_names_t *names, bool *ret_is_own);
// Creates what is missing: the Service, with the usual address if it is free, and its Endpoints.
// `port` is that of the Endpoints. False: nothing is missing. The outcome for the Service arrives
// with `tag`.
bool dns_service_publish(actor_t *me, const dns_names_t *names, bool is_usual_taken, int32_t port,
                         uint64_t tag);
