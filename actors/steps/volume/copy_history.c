#include "actors/steps/volume/copy_history.h"
#include "runtime/base/text.h"

enum { DIGITS = 8, HEX = 16 };

static uint32_t greater(uint32_t a, uint32_t b) { return a > b ? a : b; }

// Reads numbers of eight digits with one character between them. Sets none if the text is wrong.
static void read_numbers(const char *text, uint32_t *ret, size_t len) {
    if (strlen(text) != len * (DIGITS + 1) - 1) return;
    for (size_t i = 0; i < len; i++)
        if (strspn(text + i * (DIGITS + 1), "0123456789abcdef") != DIGITS) return;
    for (size_t i = 0; i < len; i++) ret[i] = (uint32_t)strtoul(text + i * (DIGITS + 1), NULL, HEX);
}

const char *copy_history_print(arena_t *arena, copy_history_t history) {
    return arena_printf(arena, "%08x %08x %08x", history.seen, history.made, history.line);
}

copy_history_t copy_history_parse(const char *text) {
    uint32_t numbers[3] = {0};
    read_numbers(text, numbers, LENGTH_OF(numbers));
    return (copy_history_t){.seen = numbers[0], .made = numbers[1], .line = numbers[2]};
}

const char *copy_history_tag(arena_t *arena, copy_history_t history) {
    return arena_printf(arena, RESTIC_HISTORY_TAG "%08x.%08x", history.made, history.line);
}

// `made` is 0 for a copy without the tag.
static copy_history_t history_of(const restic_snapshot_t *s) {
    uint32_t numbers[2] = {0};
    if (s->history) read_numbers(s->history + strlen(RESTIC_HISTORY_TAG), numbers, 2);
    return (copy_history_t){.made = numbers[0], .line = numbers[1]};
}

static bool is_known(copy_history_t history, const char *listed_ids, const restic_snapshot_t *s) {
    const copy_history_t copy = history_of(s);
    if (!copy.made) return !listed_ids || strstr(listed_ids, s->id);
    return copy.made <= history.seen || (copy.line == history.line && copy.made <= history.made);
}

const restic_snapshot_t *copy_history_find_unknown(copy_history_t history, const char *listed_ids,
                                                   restic_snapshots_t all) {
    const restic_snapshot_t *last = NULL;
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole && !is_known(history, listed_ids, s) &&
            (!last || history_of(s).made > history_of(last).made))
            last = s;
    return last;
}

copy_history_t copy_history_with(copy_history_t history, uint32_t number) {
    const uint32_t seen = greater(history.made, number);
    return (copy_history_t){.seen = seen, .made = seen};
}

uint32_t copy_history_last(restic_snapshots_t all) {
    uint32_t last = 0;
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole) last = greater(last, history_of(s).made);
    return last;
}

copy_history_t copy_history_next(copy_history_t history, restic_snapshots_t all,
                                 uint32_t new_line) {
    const uint32_t seen = greater(history.seen, copy_history_last(all));
    return (copy_history_t){.seen = seen,
                            .made = greater(history.made, seen) + 1,
                            .line = history.line ? history.line : new_line | 1};
}
