// volume_verdict - reads and changes the verdict of a replicated claim, for a command.
#pragma once
#include "actors/shared/command/client.h"
#include "actors/shared/volumes/verdict.h"

typedef struct {
    client_t *client;
    const char *claim; // "NAMESPACE/NAME"
    // These two are in the arena of the last reading.
    const Core__PersistentVolume *volume;
    verdict_t verdict;
} volume_verdict_t;

err_t volume_verdict_read(volume_verdict_t *v, arena_t *arena, why_t *why) MUST_USE;
// ERR_CONFLICT: the volume has changed since the last reading.
err_t volume_verdict_write(const volume_verdict_t *v, arena_t *arena, const verdict_t *next,
                           why_t *why) MUST_USE;
