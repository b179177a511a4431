// cidr - IPv4 address ranges such as "10.244.0.0/16", as text gives them.
#pragma once
#include <stdbool.h>
#include <stdint.h>

typedef struct {
    uint32_t address; // host byte order, as written: bits after the prefix may be set
    uint8_t bits;     // length of the prefix
} cidr4_t;
// False: `text` is not an IPv4 address with a prefix length.
bool cidr4_parse(const char *text, cidr4_t *ret_cidr);
// False also for an address that is not IPv4.
bool cidr4_contains(const cidr4_t *cidr, const char *address);
uint32_t cidr4_first(const cidr4_t *cidr); // the address without the bits after the prefix
bool cidr4_overlaps(const cidr4_t *a, const cidr4_t *b);
