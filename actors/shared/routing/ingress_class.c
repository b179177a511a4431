#include "actors/shared/routing/ingress_class.h"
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

static const Networking__IngressClass *find_class(ingress_classes_t classes, const char *name) {
    for (size_t i = 0; i < classes.len; i++)
        if (streq(or_empty(object_meta_read(&classes.at[i]->base)->name), name))
            return classes.at[i];
    return NULL;
}

static bool has_default(ingress_classes_t classes, bool is_own) {
    for (size_t i = 0; i < classes.len; i++)
        if (ingress_class_is_own(classes.at[i]) == is_own && is_default(classes.at[i])) return true;
    return false;
}

bool ingress_class_serves(ingress_classes_t classes, const Networking__Ingress *ingress) {
    const char *name = ingress_class_name(ingress);
    if (!*name) return !has_default(classes, false) || has_default(classes, true);
    const Networking__IngressClass *class = find_class(classes, name);
    if (class) return ingress_class_is_own(class);
    return streq(name, INGRESS_CLASS) || streq(name, INGRESS_CLASS_K3S);
}

bool ingress_class_is_missing(ingress_classes_t classes, const Networking__Ingress *ingress) {
    const char *name = ingress_class_name(ingress);
    return *name && !find_class(classes, name) && !ingress_class_serves(classes, ingress);
}
