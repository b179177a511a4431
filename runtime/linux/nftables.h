// nftables - asks the kernel for a table. That is much cheaper than a run of the program nft.
#pragma once
#include "runtime/base/check.h"

// `family` is "ip", "ip6" or "inet". Returns false also if the kernel has no nftables.
bool nftables_has_table(const char *family, const char *name);
// The same, but false for a dormant table, which no packet passes.
bool nftables_has_active_table(const char *family, const char *name);
