#include "runtime/crypto/system_cas.h"
#include "runtime/base/check.h"
#include <unistd.h>

const char *system_cas_file(void) {
    static const char *const files[] = {
        "/etc/ssl/certs/ca-certificates.crt",                // Debian, Ubuntu, Arch, Alpine
        "/etc/pki/tls/certs/ca-bundle.crt",                  // Red Hat
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Fedora
        "/etc/ssl/ca-bundle.pem",                            // SUSE
        "/etc/ssl/cert.pem",
    };
    for (size_t i = 0; i < LENGTH_OF(files); i++)
        if (!access(files[i], R_OK)) return files[i];
    return NULL;
}
