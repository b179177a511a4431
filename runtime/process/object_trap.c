#include "runtime/process/object_trap.h"
#include "runtime/api/suspect.h"
#include "runtime/base/log.h"
#include <sched.h>

static void on_mark(void *arg, const suspect_t *s) {
    const object_trap_t *trap = arg;
    CLEANUP(free_charp)
    char *object =
        str_printf("%s/%s%s%s", s->kind, s->namespace_, *s->namespace_ ? "/" : "", s->name);
    if (strcasecmp(object, trap->object) != 0) return;
    log_warn(s->by, "%s on purpose at %s", trap->spins ? "hangs" : "crashes", object);
    if (!trap->spins) abort();
    for (;;) (void)sched_getcpu();
}

void object_trap_set(object_trap_t *trap, const char *object, bool spins) {
    object_trap_clear(trap);
    *trap = (object_trap_t){.object = str_dup(object), .spins = spins};
    suspect_thread.trap = on_mark;
    suspect_thread.trap_arg = trap;
}

void object_trap_clear(object_trap_t *trap) {
    if (trap->object) suspect_thread.trap = NULL;
    free_charp(&trap->object);
}
