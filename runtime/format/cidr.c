#include "runtime/format/cidr.h"
#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

bool cidr4_parse(const char *text, cidr4_t *ret_cidr) {
    char address[INET_ADDRSTRLEN];
    struct in_addr parsed;
    const char *slash = strchr(text, '/');
    if (!slash || (size_t)(slash - text) >= sizeof address) return false;
    memcpy(address, text, (size_t)(slash - text));
    address[slash - text] = 0;
    char *end;
    unsigned long bits = strtoul(slash + 1, &end, 10);
    if (end == slash + 1 || *end || bits > 32 || inet_pton(AF_INET, address, &parsed) != 1)
        return false;
    *ret_cidr = (cidr4_t){ntohl(parsed.s_addr), (uint8_t)bits};
    return true;
}

bool cidr4_contains(const cidr4_t *cidr, const char *address) {
    struct in_addr parsed;
    if (inet_pton(AF_INET, address, &parsed) != 1) return false;
    uint32_t mask = cidr->bits ? UINT32_MAX << (32 - cidr->bits) : 0;
    return ((ntohl(parsed.s_addr) ^ cidr->address) & mask) == 0;
}

uint32_t cidr4_first(const cidr4_t *cidr) {
    return cidr->bits ? cidr->address & UINT32_MAX << (32 - cidr->bits) : 0;
}

bool cidr4_overlaps(const cidr4_t *a, const cidr4_t *b) {
    uint8_t bits = a->bits < b->bits ? a->bits : b->bits;
    return cidr4_first(&(cidr4_t){a->address, bits}) == cidr4_first(&(cidr4_t){b->address, bits});
}
