// autoscale: a HorizontalPodAutoscaler for a workload.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/make/make_limits.h"

static int autoscale(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    why_t why;
    if (!target->kind->scale)
        return refuse("cannot autoscale a %s: it has no scale", target->kind->name);
    AutoscalingV2__HorizontalPodAutoscaler *hpa =
        make_autoscaler(&ctl->arena, target->kind, object_meta_read(obj)->name, &ctl->o, &why);
    if (!hpa) return refuse("%s", why.text);
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_create(ctl, &horizontalpodautoscaler_kind, target->ns, &hpa->base, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, &horizontalpodautoscaler_kind, made, "autoscaled");
}

int cmd_autoscale(ctl_t *ctl) {
    size_t count;
    int code = ctl_each(ctl, 0, autoscale, NULL, &count);
    return code || count ? code : refuse("no objects passed to autoscale");
}
