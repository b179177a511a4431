// nft_load - fills new tables of services by netlink messages, and then activates them.
//
// nft needs five times as long for the same elements, most of it to parse them. The tables are
// dormant while they are filled, so no packet sees a part of the elements.
#pragma once
#include "runtime/base/why.h"

// The transactions of a small load. Further ones look like another program's, and cause a check.
enum { NFT_LOAD_COMMITS = 2 };

// `input` has a line with the family of each table, followed by its elements as in nft_elements.h.
// It is overwritten. After a failure all tables are still dormant. The call blocks.
err_t nft_load(char *input, why_t *why) MUST_USE;
