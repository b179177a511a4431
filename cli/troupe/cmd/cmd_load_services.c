// The proxy runs this verb as a child process, because the kernel takes long for many services.
#include "actors/proxy/nftables/nft_load.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { INPUT_MAX_BYTES = 1 << 30 };

err_t cmd_load_services(int argc, char **argv, why_t *why) {
    if (argc > 1) return why_set(why, ERR_INVALID, "only Troupe itself runs this verb");
    CLEANUP(text_done) text_t input = TEXT_HEAP;
    err_t err = fs_read_fd(STDIN_FILENO, "the input", INPUT_MAX_BYTES, &input, why);
    return err ? err : nft_load(input.at, why);
}
