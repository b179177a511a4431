// cmd_load_services - the internal verb by which the proxy loads many services in a child process.
#include "actors/proxy/proxy_actor.h"
#include "cli/troupe/cmd.h"

err_t cmd_load_services(int argc, char **argv, why_t *why) {
    if (argc > 1) return why_set(why, ERR_INVALID, "only Troupe itself runs this verb");
    return proxy_load_services(why);
}
