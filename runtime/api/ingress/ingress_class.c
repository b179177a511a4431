#include "runtime/api/ingress/ingress_class.h"
#include "runtime/api/kinds.h"

bool ingress_class_is_own(const Networking__IngressClass *class) {
    return class->spec && streq(or_empty(class->spec->controller), INGRESS_CONTROLLER);
}

const char *ingress_class_name(const Networking__Ingress *ingress) {
    const char *name = ingress->spec ? ingress->spec->ingressclassname : NULL;
    return or_empty(name ? name : object_annotation(&ingress->base, "kubernetes.io/ingress.class"));
}

static bool is_default(const Networking__IngressClass *class) {
    const char *mark =
        object_annotation(&class->base, "ingressclass.kubernetes.io/is-default-class");
    return streq(or_empty(mark), "true");
}

bool ingress_class_serves(ingress_classes_t classes, const Networking__Ingress *ingress) {
    const char *name = ingress_class_name(ingress);
    bool has_other = false, has_own_default = false;
    for (size_t i = 0; i < classes.len; i++) {
        bool is_own = ingress_class_is_own(classes.at[i]);
        if (streq(or_empty(object_meta_read(&classes.at[i]->base)->name), name)) return is_own;
        has_other |= !is_own;
        has_own_default |= is_own && is_default(classes.at[i]);
    }
    if (!*name) return !has_other || has_own_default;
    return streq(name, INGRESS_CLASS) || (streq(name, "traefik") && !has_other);
}
