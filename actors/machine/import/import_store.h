// import_store - turns the imported objects into the keys of a new store.
//
// They do not pass the API server. So they keep their UIDs and their status, no webhook is asked
// before its pod runs, and no controller sees a part of them.
#pragma once
#include "actors/machine/import/import_objects.h"
#include "runtime/api/scheme.h"
#include "runtime/crypto/sealed.h"

// Reads each object that moves as its kind, and notes those that Troupe lacks or would refuse.
// `*ret_scheme` is *returned*, and must outlive the objects. Pure.
void import_store_decode(import_objects_t *all, const scheme_t **ret_scheme);
// Writes a snapshot with the objects, the addresses of Services, and the cluster's `settings`.
// `sealing` encrypts the Secrets.
err_t import_store_write(const import_objects_t *all, const node_t *settings, int64_t revision,
                         const sealed_keys_t *sealing, const char *path, why_t *why) MUST_USE;
