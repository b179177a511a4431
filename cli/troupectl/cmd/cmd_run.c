// run: a pod or a deployment from a few words; with -i or --attach the session in it.
#include "cli/troupectl/make/make.h"
#include "cli/troupectl/session.h"

static const kind_t *pods(void) { return kind_find("", "v1", "Pod"); }

static int run_pod(ctl_t *ctl, const char *name) {
    bool attaches = ctl->o.stdin_ || ctl->o.attach;
    why_t why;
    if (ctl->o.rm && !attaches) return refuse("--rm should only be used for attached containers");
    if (ctl->o.tty && !ctl->o.stdin_)
        return refuse("-i/--stdin is required for containers with -t/--tty=true");
    // A container's terminal knows no end of input: from a pipe its command would wait for ever.
    ctl->o.tty = ctl_wants_terminal(ctl);
    Core__Pod *pod = make_pod(&ctl->arena, name, &ctl->o, &ctl->rest, &why);
    if (!pod) return refuse("%s", why.text);
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_create(ctl, pods(), ctl_namespace(ctl), &pod->base, &made, &failure))
        return refuse_failure(&failure);
    if (!attaches || ctl_is_dry(ctl)) return print_done(ctl, pods(), made, "created");
    bool ends = ctl->o.restart && !streq(ctl->o.restart, "Always");
    int code = session_run(ctl, name, NULL, ends), deleted = 0;
    if (ctl->o.rm) {
        ctl->o.grace_period = "1"; // its command has ended, or is wanted no more
        deleted = ctl_delete(ctl, pods(), ctl_namespace(ctl), name);
    }
    return code ? code : deleted;
}

int cmd_run(ctl_t *ctl) {
    if (ctl->words.len != 1)
        return refuse("NAME is required for run; arguments of the container go behind --");
    const char *name = ctl->words.at[0];
    if (!ctl->o.replicas) return run_pod(ctl, name);
    if (ctl->o.stdin_ || ctl->o.tty || ctl->o.attach || ctl->o.rm)
        return refuse("-i, -t, --attach and --rm want one pod: leave --replicas out");
    why_t why;
    const kind_t *k = kind_find("apps", "v1", "Deployment");
    Apps__Deployment *d = make_deployment(&ctl->arena, name, "run", &ctl->o, &ctl->rest, &why);
    if (!d) return refuse("%s", why.text);
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_create(ctl, k, ctl_namespace(ctl), &d->base, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, k, made, "created");
}
