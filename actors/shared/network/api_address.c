#include "actors/shared/network/api_address.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/format/ip.h"

api_address_t api_address_of(const Core__ConfigMap *map) {
    const char *host = map ? str_entry_find(map->data, map->n_data, "address") : NULL;
    if (is_empty(host) || !machine_address_is_valid(host)) return (api_address_t){""};
    const char *is_virtual = or_empty(str_entry_find(map->data, map->n_data, "virtual"));
    return (api_address_t){host, streq(is_virtual, "true") && ip_parse(host).family};
}

bool api_address_is_gateway_lease(const ProtobufCMessage *lease) {
    return streq(or_empty(object_meta_read(lease)->namespace_), API_ADDRESS_NAMESPACE) &&
           object_label(lease, GATEWAY_LABEL);
}
