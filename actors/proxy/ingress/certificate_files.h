// certificate_files - keeps the certificates that the controller lists as files for HAProxy.
//
// A file is named by its certificate's id, and begins with the name of its Secret. So a restarted
// actor fetches nothing again, and keys are not kept in its memory. A renewed certificate replaces
// the old one only when it has arrived. One that is no longer listed stays for a few seconds: the
// list may change before the object that names it (former_certificates.h).
//
// HAProxy's TLS library refuses some certificates that ours accepts, and one of them prevents a
// start. So new ones are tried apart, in batches in which the namespaces take turns:
//
//     fetch ─► ID.new ─► haproxy -c ─► ID.pem, or rejected
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/actor/child.h"
#include "runtime/base/map.h"
#include "runtime/client/api_client.h"

typedef struct {
    const char *folder; // of the ingress; borrowed
    uint64_t tag;       // of its asks
    map_t secrets;      // key -> secret_file_t *, owned
    size_t fetching;
    bool has_untried;
    bool has_unlisted; // so the owner must tick
    child_t trial;
    bool has_changed; // the owner clears it
    map_t rejected;   // keys of Secrets; the owner reports and clears them
    map_t replaced;   // ids of files that a starting HAProxy may still read
} certificate_files_t;

// Uses CERTIFICATE_FILES_TAGS tags from `tag`. The first is that of its asks.
enum { CERTIFICATE_FILES_TAGS = 2 };
void certificate_files_init(certificate_files_t *files, const char *folder, uint64_t tag);
void certificate_files_done(certificate_files_t *files, actor_t *me); // the files stay
// Call it while no HAProxy starts: a missing file would fail the start for all namespaces.
void certificate_files_delete_replaced(certificate_files_t *files);
// Drops what the lists do not name any more, and fetches what is missing. Each may be NULL.
void certificate_files_sync(certificate_files_t *files, actor_t *me, const Core__ConfigMap *list,
                            const Core__ConfigMap *of_gateways);
// Counts a second for the certificates that are not listed. The owner then syncs again.
void certificate_files_tick(certificate_files_t *files);
// Takes the outcome of an ask: a reply, or NULL. Returns false if the fetch has to be repeated.
bool certificate_files_fetched(certificate_files_t *files, actor_t *me, const message_t *msg,
                               const Api__Reply *reply);
// Starts the trial once all fetches have ended.
void certificate_files_try(certificate_files_t *files, actor_t *me);
// These two return true when a trial has ended. The owner then syncs again.
bool certificate_files_on_fd(certificate_files_t *files, actor_t *me, int fd);
bool certificate_files_on_timer(certificate_files_t *files, actor_t *me, uint64_t tag);
bool certificate_files_is_busy(const certificate_files_t *files);

const char *certificate_files_id(const certificate_files_t *files, const char *key); // NULL: none
// Returns the DNS names in the certificate, each followed by a space.
const char *certificate_files_names(certificate_files_t *files, const char *key);
void certificate_files_read_names(const char *path, text_t *names); // the same, for an ID.pem
// Sets aside the certificates that HAProxy's error text names. Returns false if it names none.
bool certificate_files_reject(certificate_files_t *files, const char *errors);
