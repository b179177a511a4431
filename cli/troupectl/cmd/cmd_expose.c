// expose: a service in front of the pods that an object runs or selects.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/make/make.h"

// --selector instead of the object's own.
static err_t read_selector(ctl_t *ctl, const char *text, labels_t *ret_labels, why_t *why) {
    Core__Pod *carrier = MSG_NEW(&ctl->arena, Core__Pod, core__pod__descriptor);
    err_t err = make_labels(&ctl->arena, &carrier->base, text, why);
    if (!err) *ret_labels = (labels_t){carrier->metadata->labels, carrier->metadata->n_labels};
    return err;
}

static Core__Service *service_for(ctl_t *ctl, const kind_t *k, ProtobufCMessage *obj,
                                  const char *selector_text, why_t *why) {
    const Meta__ObjectMeta *from = object_meta_read(obj);
    labels_t selector;
    if (selector_text ? read_selector(ctl, selector_text, &selector, why)
                      : workload_labels(k, obj, &selector, why))
        return NULL;
    serveds_t served = {0};
    make_served(obj, &served);
    const char *name = ctl->o.name ? ctl->o.name : from->name;
    Core__Service *service = make_service(&ctl->arena, name, &selector, &served, &ctl->o, why);
    vec_done(&served);
    if (!service) return NULL;
    for (size_t i = 0; !ctl->o.labels && i < from->n_labels; i++)
        object_set_label(&ctl->arena, &service->base, from->labels[i]->key, from->labels[i]->value);
    if (ctl->o.labels && make_labels(&ctl->arena, &service->base, ctl->o.labels, why)) return NULL;
    return service;
}

static int expose(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    why_t why;
    Core__Service *service = service_for(ctl, target->kind, obj, arg, &why);
    if (!service) return refuse("%s", why.text);
    const kind_t *k = kind_find("", "v1", "Service");
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_create(ctl, k, target->ns, &service->base, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, k, made, "exposed");
}

int cmd_expose(ctl_t *ctl) {
    const char *selector = ctl->o.selector; // of the service, not of what is exposed
    ctl->o.selector = NULL;
    return ctl_each(ctl, 0, expose, (void *)selector, NULL);
}
