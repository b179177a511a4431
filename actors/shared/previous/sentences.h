// sentences - reads from the sentences of 0.4.0 what this release has in fields beside them. Pure.
//
// That release may change a sentence and keep our field. So its sentences have precedence. Each
// function returns nullptr or false for other words, and accepts nullptr.
#pragma once

// Returns the node or the ports that the condition of a load balancer names. A ";" ends the ports.
const char *previous_grant(const char *message);
// Returns the ports that a Node's finding names, such as "80/TCP 443/TCP". A ";" ends them.
const char *previous_taken_ports(const char *message);
// Returns the reason of a Node that is not Ready.
const char *previous_not_ready_reason(const char *message);
// Returns the reason of the problem of a replicated volume's copy.
const char *previous_copy_reason(const char *problem);
// Returns the reason of a strike of an Experiment.
const char *previous_strike_reason(const char *message);
// Returns true if a link was refused because another machine has its key.
bool previous_is_twin_refusal(const char *why);
