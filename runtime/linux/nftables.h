// nftables - asks the kernel for a table. That is much cheaper than a run of the program nft.
#pragma once
#include "runtime/base/text.h"

// `family` is "ip", "ip6" or "inet". Returns false also if the kernel has no nftables.
bool nftables_has_table(const char *family, const char *name);
// The same, but false for a dormant table, which no packet passes.
bool nftables_has_active_table(const char *family, const char *name);
// Adds a line "FAMILY NAME" for each table of these three families. `nft list tables` would read
// all rules of all tables, and begin again whenever one changes.
void nftables_list_tables(text_t *out);

// Closes a socket of NETLINK_NETFILTER on another thread, and sets `*fd` to -1. The call to close
// waits for any program's transaction, and a large one takes many seconds.
void nftables_close_socket(int *fd);
