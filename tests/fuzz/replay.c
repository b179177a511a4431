// replay - runs a fuzz target without libFuzzer, so that the build with gcc's sanitizers can test
// it.
//
//     fuzz_NAME COUNT [FILE...]
//
// The target gets each file, then COUNT changed copies of the files. The changes come from a fixed
// seed: every run has the same inputs.
#include "runtime/base/rng.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { INPUT_BYTES_MAX = 1 << 20, CHANGES_MAX = 8, INSERTED_BYTES_MAX = 64 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
int LLVMFuzzerInitialize(int *argc, char ***argv) __attribute__((weak));

static uint8_t input[INPUT_BYTES_MAX + CHANGES_MAX * INSERTED_BYTES_MAX];

static size_t read_input(const char *path) {
    FILE *file = fopen(path, "rb");
    if (!file) {
        perror(path);
        exit(2);
    }
    size_t len = fread(input, 1, INPUT_BYTES_MAX, file);
    fclose(file);
    return len;
}

// Overwrites a byte, removes a piece, or inserts random bytes. Returns the new length.
static size_t change_input(rng_t *rng, size_t len) {
    size_t at = rng_below(rng, len + 1), how = len ? rng_below(rng, 4) : 3;
    if (how < 2) {
        input[at] = how ? (uint8_t)rng_below(rng, 256) : input[rng_below(rng, len)];
        return len;
    }
    if (how == 2) {
        size_t count = rng_below(rng, len - at + 1);
        memmove(input + at, input + at + count, len - at - count);
        return len - count;
    }
    size_t count = 1 + rng_below(rng, INSERTED_BYTES_MAX);
    memmove(input + at + count, input + at, len - at);
    for (size_t i = 0; i < count; i++) input[at + i] = (uint8_t)rng_below(rng, 256);
    return len + count;
}

// A copy of the exact size lets the sanitizer find a read behind its end.
static void run_input(size_t len) {
    uint8_t *copy = malloc(len ? len : 1);
    if (!copy) abort();
    memcpy(copy, input, len);
    LLVMFuzzerTestOneInput(copy, len);
    free(copy);
}

int main(int argc, char **argv) {
    if (argc < 2) return 2;
    if (LLVMFuzzerInitialize) LLVMFuzzerInitialize(&argc, &argv);
    size_t count = strtoul(argv[1], NULL, 10), files_len = (size_t)argc - 2;
    char **files = argv + 2;
    for (size_t i = 0; i < files_len; i++) run_input(read_input(files[i]));
    rng_t rng;
    rng_init(&rng, 1);
    for (size_t i = 0; i < count; i++) {
        size_t len = files_len ? read_input(files[i % files_len]) : 0;
        for (size_t left = 1 + rng_below(&rng, CHANGES_MAX); left; left--)
            len = change_input(&rng, len);
        run_input(len);
    }
    return 0;
}
