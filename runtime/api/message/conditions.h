// conditions - finds a condition in a status. Each kind has its own C types for both, so these are
// macros. The status may be NULL.
#pragma once
#include "runtime/base/check.h"

// Returns the first condition of this type, or NULL.
#define CONDITION_OF(holder, wanted_type)                                           \
    ({                                                                              \
        auto holder_ = (holder);                                                    \
        const char *type_ = (wanted_type);                                          \
        typeof(*holder_->conditions) found_ = NULL;                                 \
        for (size_t i_ = 0; holder_ && !found_ && i_ < holder_->n_conditions; i_++) \
            if (streq(or_empty(holder_->conditions[i_]->type), type_))              \
                found_ = holder_->conditions[i_];                                   \
        found_;                                                                     \
    })

// Is there a condition of this type, and is its status "True"?
#define CONDITION_IS_TRUE(holder, wanted_type)                            \
    ({                                                                    \
        auto condition_ = CONDITION_OF(holder, wanted_type);              \
        condition_ != NULL &&streq(or_empty(condition_->status), "True"); \
    })
