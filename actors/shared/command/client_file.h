// client_file - one file by which troupectl uses a cluster from another computer: the masters,
// their public keys, and the client's own key pair. `troupe user` prints it. Pure.
//
// It is a certificate in CZMQ's format with further metadata, so the file is also the client's key:
//
//     metadata
//         name = "anna"
//         master-1 = "tcp://10.0.0.11:6440 PUBLIC-KEY"
//     curve
//         public-key = "…"
//         secret-key = "…"
#pragma once
#include "runtime/base/text.h"
#include <protobuf-c/protobuf-c.h>

typedef struct {
    const char *name, *endpoint, *public_key;
} client_master_t;
typedef struct {
    client_master_t *at;
    size_t len;
} client_masters_t;

void client_file_print(text_t *out, const char *name, const client_masters_t *masters,
                       const char *public_key, const char *secret_key);
client_masters_t client_file_masters(arena_t *arena, const char *text); // in the arena
// The file with these masters instead of those that it has.
void client_file_renew(text_t *out, const char *text, const client_masters_t *masters);
// The masters among Machine objects.
client_masters_t client_masters_of(arena_t *arena, ProtobufCMessage *const *machines, size_t len);
