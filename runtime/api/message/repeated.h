// repeated - searches, compares and extends repeated fields. Each field has its own C type, so
// these are macros. They evaluate `msg` more than once, and it must not be NULL.
#pragma once
#include "runtime/api/message/msg.h"
#include "runtime/base/str_list.h"

// Does this field of strings hold `text`?
#define REPEATED_HAS(msg, field, text) str_list_has((msg)->field, (msg)->n_##field, (text))

// Returns the first of `len` messages whose name is `text`, or NULL.
#define FIND_NAMED(at, len, text)                                          \
    ({                                                                     \
        const char *name_ = (text);                                        \
        typeof(&**(at)) named_ = NULL;                                     \
        for (size_t i_ = 0; !named_ && i_ < (len); i_++)                   \
            if (streq(or_empty((at)[i_]->name), name_)) named_ = (at)[i_]; \
        named_;                                                            \
    })
#define REPEATED_NAMED(msg, field, text) FIND_NAMED((msg)->field, (msg)->n_##field, text)

// Do both fields hold equal messages in the same order?
#define REPEATED_EQUAL(msg, other, field)                                           \
    ({                                                                              \
        bool equal_ = (msg)->n_##field == (other)->n_##field;                       \
        for (size_t i_ = 0; equal_ && i_ < (msg)->n_##field; i_++)                  \
            equal_ = msg_equal(&(msg)->field[i_]->base, &(other)->field[i_]->base); \
        equal_;                                                                     \
    })

// Appends an item. It copies the array, because another message may share the old one.
#define REPEATED_ADD(arena, msg, field, item)                                          \
    do {                                                                               \
        size_t len_ = (msg)->n_##field;                                                \
        typeof((msg)->field) longer_ = ARENA_ARRAY(arena, typeof(*longer_), len_ + 1); \
        if (len_) memcpy(longer_, (msg)->field, len_ * sizeof *longer_);               \
        longer_[len_] = (item);                                                        \
        (msg)->field = longer_;                                                        \
        (msg)->n_##field = len_ + 1;                                                   \
    } while (0)
