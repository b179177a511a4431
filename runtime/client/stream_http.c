#include "runtime/client/stream_http.h"
#include "troupe/api.pb-c.h"

enum { PIECE_BYTES = 32 * 1024 };

void stream_http_push(actor_t *me, uint64_t stream, http_client_t *client) {
    for (bytes_t unsent; (unsent = http_client_unsent(client)).len;) {
        Api__ExecInput input = API__EXEC_INPUT__INIT;
        input.data.data = (uint8_t *)unsent.at;
        input.data.len = unsent.len < PIECE_BYTES ? unsent.len : PIECE_BYTES;
        if (!actor_push(me, stream, &input.base)) return;
        http_client_sent(client, input.data.len);
    }
}
