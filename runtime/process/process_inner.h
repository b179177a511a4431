// process_inner - what process.c shares with the links (link_*.c: process_listen, process_connect)
// and with the process' own actors. Private to runtime/actor.
#pragma once
#include "runtime/process/bus.h"
#include "runtime/process/dispatcher.h"
#include "runtime/actor/trace.h"
#include "runtime/process/process.h"

const process_options_t *process_options(const process_t *p); // name and host are never NULL
uint64_t process_boot_id(const process_t *p);                 // drawn anew at each start
bus_t *process_bus(const process_t *p);
directory_t *process_directory(const process_t *p);
// Is there a dispatcher of this name already?
bool process_has_dispatcher(const process_t *p, const char *dispatcher);
// One more settle of each link that listens: it looks at its peers again.
void process_settle_links(process_t *p);
// Restarts the links that listen on tcp, so that they read their secret key again.
void process_renew_listeners(process_t *p);
// Memory that lives as long as the process: for the args of actors that the process itself spawns.
// Only from the thread that builds the process.
arena_t *process_arena(process_t *p);
