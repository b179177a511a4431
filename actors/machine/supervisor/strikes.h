// strikes - counts the crashes and hangs of one child process by the object that it reported. Pure.
//
// An object is set aside at its second strike, in the revision of its last one. The counts are only
// in the parent's memory, so a restart of Troupe, such as an upgrade, tries all objects again.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

enum { STRIKES_MAX = 200 }; // objects; their lines must fit one argument of a program

typedef struct {
    char *line; // as in runtime/api/suspect.h
    bool is_set_aside;
} strike_count_t;
typedef VEC(strike_count_t) strikes_t; // the oldest is first, and gives way

// Returns true if the object is now set aside. Ignores a line that is too long or has too few
// words.
bool strikes_add(strikes_t *strikes, const char *line);
// Adds the lines for suspect_load_list.
void strikes_print(const strikes_t *strikes, text_t *out);
void strikes_done(strikes_t *strikes);
