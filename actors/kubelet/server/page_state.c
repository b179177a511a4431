// page_state - serves the real state of the node to `troupe check`. A child process reads it, so
// no cache of an actor is involved, and a program or a path that hangs holds up nothing.
#include "actors/kubelet/server/pages.h"

enum { READING_TIMEOUT_MS = 25 * 1000 };

void page_read_state(actor_t *me, kubelet_page_t *p) {
    const kubelet_t *self = actor_state(me);
    const char *const argv[] = {"/proc/self/exe", KUBELET_STATE_VERB, self->args.data_dir,
                                actor_name(me), NULL};
    const char *names = strchr(p->request.path + 1, '/');
    why_t why;
    if (self->args.simulated)
        return page_refuse(me, p, KUBELET_STATE_SIMULATED, "a simulated node has no real state");
    if (child_start(&p->child, me, argv, bytes_of_str(names ? names + 1 : ""), READING_TIMEOUT_MS,
                    &why))
        page_refuse(me, p, 503, why.text);
}

void page_on_state(actor_t *me, kubelet_page_t *p) {
    const child_t *child = &p->child;
    if (child->timed_out)
        page_refuse(me, p, 503, "reading it timed out: a mount, containerd or iptables hangs");
    else if (child->output_cut)
        page_refuse(me, p, 503, "it is too large");
    else if (child->exit_code)
        page_refuse(me, p, 503, child->errors.len ? child->errors.at : "the reader has crashed");
    else
        page_answer(me, p, 200, PAGE_TEXT, &child->output);
}
