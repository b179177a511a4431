// port_relay - lets the machines of a site reach chosen TCP ports on the computer's loopback.
//
//     localhost:PORT of a node ─────► FOLDER/local/PORT ─┬─► localhost:PORT of the computer
//     DEV_MACHINE_COMPUTER_IP:PORT ─► FOLDER/relay/PORT ─┘
//
// The site has unix sockets of its own, since a machine could replace its sockets by links to
// others of the computer.
//
// slirp4netns can only open all of loopback or nothing. So a process in each machine, in the site
// and in the user's network passes the connections on. Each ends with its parent.
#pragma once
#include "cli/dev/containers/site_access.h"

// All start nothing without ports. Call the first one before leaving the user's namespaces.
err_t port_relay_start_on_computer(const char *folder, const site_access_t *access,
                                   why_t *why) MUST_USE;
err_t port_relay_start_on_site(const char *folder, const site_access_t *access,
                               why_t *why) MUST_USE;
err_t port_relay_start_on_machine(const site_access_t *access, why_t *why) MUST_USE;
