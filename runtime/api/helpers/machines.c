#include "runtime/api/helpers/machines.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

bool machine_role_stores(const char *role) {
    return streq(or_empty(role), MACHINE_ROLE_MASTER) ||
           streq(or_empty(role), MACHINE_ROLE_WITNESS);
}

bool machine_role_is_node(const char *role) {
    return streq(or_empty(role), MACHINE_ROLE_MASTER) || streq(or_empty(role), MACHINE_ROLE_WORKER);
}

const char *machine_role(const Machines__Machine *m) {
    return m->spec ? or_empty(m->spec->role) : "";
}

bool machine_has_finalizer(const Machines__Machine *m, const char *finalizer) {
    return m->metadata && REPEATED_HAS(m->metadata, finalizers, finalizer);
}

bool machine_is_accepted(const Machines__Machine *m) {
    return !m->metadata || !m->metadata->deletiontimestamp ||
           machine_has_finalizer(m, MACHINE_FINALIZER_MEMBER);
}

bool machine_key_is_valid(const char *key) {
    static const char digits[] = "0123456789abcdefghijklmnopqrstuvwxyz"
                                 "ABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#";
    enum { GROUP_LEN = 5 }; // characters that stand for four bytes
    if (strlen(key) != MACHINE_KEY_LEN) return false;
    for (size_t i = 0; i < MACHINE_KEY_LEN; i += GROUP_LEN) {
        uint64_t number = 0;
        for (size_t k = 0; k < GROUP_LEN; k++) {
            const char *digit = strchr(digits, key[i + k]);
            if (!digit) return false;
            number = number * (sizeof digits - 1) + (uint64_t)(digit - digits);
        }
        if (number > UINT32_MAX) return false;
    }
    return true;
}
