// impersonation - decides whether a user may act as another one. Pure.
//
// The verb "impersonate" allows every request as that user. A verb "impersonate:MODE" gives a
// limited identity, for which rights_check also demands "impersonate-on:MODE:VERB".
#pragma once
#include "actors/apiserver/auth/rights.h"

// Fills `ret` with the user on whose behalf the peer asks, and returns NULL. With `as` NULL that is
// the peer itself. Returns the Status to fail with if the peer may not impersonate that user.
Meta__Status *impersonation_check(arena_t *arena, const rights_t *rights, const identity_t *peer,
                                  const Api__Identity *as, identity_t *ret);
