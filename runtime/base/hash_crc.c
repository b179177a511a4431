// hash_crc - CRC-32C by ISA-L. It has a file of its own, since the launcher and troupe-cni use the
// other hashes and do not link that library.
#include "runtime/base/hash.h"
#include <isa-l/crc.h>
#include <limits.h>

// The library takes the length as an int, and inverts neither the start nor the result.
uint32_t hash_crc32c(uint32_t crc, const void *at, size_t len) {
    uint32_t state = ~crc;
    for (size_t done = 0; done < len;) {
        const size_t part = len - done < INT_MAX ? len - done : INT_MAX;
        state = crc32_iscsi((unsigned char *)at + done, (int)part, state);
        done += part;
    }
    return ~state;
}
