#include "runtime/format/percent.h"
#include "runtime/format/number.h"

void percent_encode(text_t *out, const char *text, size_t len, const char *plain) {
    for (const char *c = text; c < text + len; c++) {
        bool is_plain = (*c >= 'a' && *c <= 'z') || (*c >= 'A' && *c <= 'Z') ||
                        (*c >= '0' && *c <= '9') || (*c && strchr(plain, *c));
        if (is_plain)
            text_addc(out, *c);
        else
            text_addf(out, "%%%02X", (unsigned char)*c);
    }
}

char *percent_decode(char *text, percent_place_t place) {
    char *to = text;
    for (const char *from = text; *from; from++) {
        int high = *from == '%' ? number_hex_digit(from[1]) : -1;
        int low = high >= 0 ? number_hex_digit(from[2]) : -1;
        if (low >= 0 && (high || low)) {
            *to++ = (char)(high << 4 | low);
            from += 2;
        } else {
            *to++ = place == PERCENT_QUERY && *from == '+' ? ' ' : *from;
        }
    }
    *to = 0;
    return text;
}
