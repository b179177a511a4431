// rotation_plan - decides the next step of `troupe rotate` from what the machines report. Pure.
//
// The command keeps no state of its own. So it continues where an interrupted one has stopped.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/keys.pb-c.h"

// ---- the keys that all masters share (runtime/crypto/keyring.h) ---------------------------------
typedef struct {
    Keys__Purpose purpose;
    bool finishes;              // ends the overlap; else a new key is wanted
    bool has_stepped;           // this command has taken a step
    const char *const *masters; // the store's members without witnesses; ends with NULL
    const Keys__MasterStates *states;
} rotation_view_t;

typedef struct {
    Keys__Step__Action action; // NONE: wait, or all is done
    const char *wait;          // for what, with the next step for the user; NULL: nothing
    uint64_t secrets_left;     // if it waits for Secrets to be stored anew
} rotation_plan_t;

rotation_plan_t rotation_plan(arena_t *arena, const rotation_view_t *view);

// ---- the key of one machine ---------------------------------------------------------------------
//
//     PREPARE   the machine makes its next key
//     PUBLISH   publicKey: old, secondPublicKey: new     wait until its peers accept both
//     SWAP      publicKey: new, secondPublicKey: old     wait until the machine uses the new one
//     CLEAR     publicKey: new                           wait until its peers refuse the old one
typedef struct {
    const char *name;
    const Keys__MachineKeys *keys; // NULL: it has not answered
    const char *why_not;           // the reason for that
} rotation_report_t;

typedef struct {
    const char *public_key, *second_key; // of the Machine; "": none
    bool has_stepped;
    rotation_report_t own;
    const rotation_report_t *peers; // the machines that have links to it
    size_t peers_len;
} rotation_machine_view_t;

typedef struct {
    enum {
        ROTATION_NONE,
        ROTATION_PREPARE,
        ROTATION_PUBLISH,
        ROTATION_SWAP,
        ROTATION_CLEAR
    } action;
    const char *wait;
} rotation_machine_plan_t;

rotation_machine_plan_t rotation_machine_plan(arena_t *arena, const rotation_machine_view_t *view);
