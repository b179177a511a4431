#include "actors/shared/routing/ingress_follow.h"
#include "runtime/client/records.h"

ingress_classes_t ingress_follow_classes(arena_t *arena, informer_t *classes) {
    records_t all = informer_all(classes);
    return (ingress_classes_t){records_objects(arena, all), all.len};
}

ingress_view_t ingress_follow_view(arena_t *arena, informer_t *ingresses, informer_t *classes) {
    records_t all = informer_all(ingresses);
    return (ingress_view_t){records_objects(arena, all), all.len,
                            ingress_follow_classes(arena, classes)};
}

bool ingress_follow_has_served(arena_t *arena, informer_t *ingresses, informer_t *classes) {
    ingress_classes_t list = ingress_follow_classes(arena, classes);
    records_t all = informer_all(ingresses);
    for (size_t i = 0; i < all.len; i++)
        if (ingress_class_serves(list, RECORD_AS(Networking__Ingress, all.at[i]))) return true;
    return false;
}

const record_t *ingress_follow_port_owner(records_t balancers) {
    for (size_t i = 0; i < balancers.len; i++)
        if (ingress_follow_is_port_owner(balancers.at[i])) return balancers.at[i];
    return NULL;
}

bool ingress_follow_is_port_owner(const record_t *service) {
    return service && load_balancer_has_web_port(RECORD_AS(Core__Service, service));
}
