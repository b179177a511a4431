// port_list - ports in the message of a condition that has only data: "80/TCP 443/TCP". Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"

// Of a Node. It lists the ports that its finding about HAProxy complains of.
#define TAKEN_PORTS_CONDITION "TakenPorts"

// Returns the ports that another program has, if the node has this finding and it is about ports.
// Else it returns nullptr.
const char *port_list_of_finding(const Core__Node *node, const char *finding);
// Returns the list behind its first port, or nullptr if the list is empty.
const char *port_list_next(const char *list);
// `list` may be nullptr.
bool port_list_has(const char *list, const char *port_name);
