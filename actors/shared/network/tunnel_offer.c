#include "actors/shared/network/tunnel_offer.h"
#include "runtime/base/text.h"
#include "runtime/format/base64.h"
#include "runtime/format/number.h"

enum { KEY_BYTES = 32, MTU_MIN = 68, MTU_MAX = 1 << 20 };

// The program `wg` refuses a whole configuration for one key that is not in this exact form.
static bool is_key(arena_t *arena, const char *text) {
    size_t len;
    const char *bytes = text ? base64_decode(arena, text, strlen(text), &len) : NULL;
    return bytes && len == KEY_BYTES && streq(base64_encode(arena, bytes, len), text);
}

static bool read_direct(arena_t *arena, char *rest, tunnel_offer_t *offer) {
    size_t count = 0;
    for (const char *at = rest; at; at = strchr(at + 1, ' ')) {
        if (!*at || ++count > TUNNEL_DIRECT_MAX) return false;
    }
    cidr_t *direct = ARENA_ARRAY(arena, cidr_t, count + 1);
    offer->direct = direct;
    while (rest)
        if (offer->direct_len == count ||
            !cidr_parse(strsep(&rest, " "), &direct[offer->direct_len++]))
            return false;
    return true;
}

tunnel_offer_t tunnel_offer_parse(arena_t *arena, const char *text) {
    const tunnel_offer_t none = {0};
    if (!text) return none;
    char *rest = arena_strdup(arena, text);
    const char *kind = strsep(&rest, " ");
    int64_t mtu;
    if (!number_parse(strsep(&rest, " "), MTU_MIN, MTU_MAX, &mtu)) return none;
    tunnel_offer_t offer = {.mtu = (uint32_t)mtu};
    if (streq(kind, "vxlan") && read_direct(arena, rest, &offer)) {
        offer.kind = TUNNEL_VXLAN;
    } else if (streq(kind, "wireguard") && is_key(arena, rest)) {
        offer.kind = TUNNEL_WIREGUARD;
        offer.public_key = rest;
    }
    return offer.kind ? offer : none;
}

const char *tunnel_offer_print(arena_t *arena, const tunnel_offer_t *offer) {
    if (offer->kind == TUNNEL_WIREGUARD && offer->public_key)
        return arena_printf(arena, "wireguard %u %s", offer->mtu, offer->public_key);
    if (offer->kind != TUNNEL_VXLAN) return "";
    text_t text = {.arena = arena};
    text_addf(&text, "vxlan %u", offer->mtu);
    for (size_t i = 0; i < offer->direct_len; i++)
        text_addf(&text, " %s", cidr_print(arena, offer->direct[i]));
    return text.at;
}
