// hash - the small hashes: FNV-1a for names, CRC-32C for what lies on disk or crosses a wire, and
// one for tables in memory. Nothing here is cryptographic.
#pragma once
#include "runtime/base/check.h"

uint32_t hash_fnv32a(const void *at, size_t len);
uint64_t hash_fnv64a(const void *at, size_t len);
uint64_t hash_fnv64a_more(uint64_t state, const void *at,
                          size_t len); // start with HASH_FNV64_START
#define HASH_FNV64_START 0xcbf29ce484222325ull
// These four have a secret of the process, so users cannot choose collisions. For memory only.
// Use them wherever a hash of users' input is a key, or is counted.
uint64_t hash_words(const void *at, size_t len); // eight bytes a step
uint64_t hash_words_more(uint64_t hash, const void *at, size_t len); // start with 0
uint64_t hash_number(uint64_t number);
uint64_t hash_object(const void *at, size_t len); // faster for hundreds of bytes and more
uint32_t hash_crc32c(uint32_t crc, const void *at, size_t len); // RFC 3720 B.4; start with 0
