// zone - from a question to the records of an answer, as the specification of Kubernetes' DNS
// (github.com/kubernetes/dns/docs/specification.md) wants them. Pure.
//
//     SERVICE.NS.svc.ZONE                A, AAAA: cluster IP, or the ready endpoints; CNAME
//     HOST.SERVICE.NS.svc.ZONE           A, AAAA: the endpoint with this host name, or 10-244-0-7
//     _PORT._PROTOCOL.SERVICE.NS.svc.ZONE   SRV
//     10-244-0-7.NS.pod.ZONE             A
//     10.0.96.10.in-addr.arpa            PTR
#pragma once
#include "actors/dns/names.h"
#include "actors/dns/wire.h"

enum { DNS_TTL_S = 5 }; // of the cluster's own records: endpoints change

typedef struct {
    const char *domain; // "cluster.local"
    dns_name_t name;    // the same
    dns_names_t names;
    bool is_synced; // `names` has everything; until then every answer is SERVFAIL
} dns_zone_t;

// Writes the answer and ends the reply. False: other servers must be asked for `ret_name` first;
// then dns_answer_with takes what they said.
bool dns_answer(const dns_zone_t *zone, bytes_t message, const dns_query_t *q, uint8_t *buffer,
                size_t max, dns_reply_t *ret, dns_name_t *ret_name);
// The same with the answer of another server to this name and the query's type, `age_s` old; an
// empty message: there was none.
void dns_answer_with(const dns_zone_t *zone, bytes_t message, const dns_query_t *q, bytes_t other,
                     int64_t age_s, uint8_t *buffer, size_t max, dns_reply_t *ret);
// An answer without records.
void dns_refuse(bytes_t message, const dns_query_t *q, dns_code_t code, uint8_t *buffer,
                dns_reply_t *ret);
