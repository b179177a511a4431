#include "cli/troupectl/objects/rollout_state.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/base/text.h"

#define ONLY_ROLLING "error: rollout status is only available for RollingUpdate strategy type"

// ---- deployments --------------------------------------------------------------------------------
static bool is_overdue(const Apps__DeploymentStatus *s) {
    for (size_t i = 0; i < s->n_conditions; i++)
        if (streq(or_empty(s->conditions[i]->type), "Progressing") &&
            streq(or_empty(s->conditions[i]->reason), "ProgressDeadlineExceeded"))
            return true;
    return false;
}

static rollout_state_t of_deployment(const Apps__Deployment *d, const char *name, char *text,
                                     size_t size) {
    static const Apps__DeploymentStatus none = {.base.descriptor =
                                                    &apps__deployment_status__descriptor};
    const Apps__DeploymentStatus *s = d->status ? d->status : &none;
    int32_t wanted = d->spec && d->spec->has_replicas ? d->spec->replicas : 1;
    if ((d->metadata ? d->metadata->generation : 0) > s->observedgeneration) {
        snprintf(text, size, "Waiting for deployment spec update to be observed...");
    } else if (is_overdue(s)) {
        snprintf(text, size, "error: deployment \"%s\" exceeded its progress deadline", name);
        return ROLLOUT_FAILED;
    } else if (s->updatedreplicas < wanted) {
        snprintf(text, size,
                 "Waiting for deployment \"%s\" rollout to finish: %d out of %d new replicas have "
                 "been updated...",
                 name, s->updatedreplicas, wanted);
    } else if (s->replicas > s->updatedreplicas) {
        snprintf(text, size,
                 "Waiting for deployment \"%s\" rollout to finish: %d old replicas are pending "
                 "termination...",
                 name, s->replicas - s->updatedreplicas);
    } else if (s->availablereplicas < s->updatedreplicas) {
        snprintf(text, size,
                 "Waiting for deployment \"%s\" rollout to finish: %d of %d updated replicas are "
                 "available...",
                 name, s->availablereplicas, s->updatedreplicas);
    } else {
        snprintf(text, size, "deployment \"%s\" successfully rolled out", name);
        return ROLLOUT_DONE;
    }
    return ROLLOUT_WAITS;
}

// ---- daemon sets --------------------------------------------------------------------------------
static rollout_state_t of_daemonset(const Apps__DaemonSet *d, const char *name, char *text,
                                    size_t size) {
    static const Apps__DaemonSetStatus none = {.base.descriptor =
                                                   &apps__daemon_set_status__descriptor};
    const Apps__DaemonSetStatus *s = d->status ? d->status : &none;
    const Apps__DaemonSetUpdateStrategy *strategy = d->spec ? d->spec->updatestrategy : NULL;
    if (!strategy || !streq(or_empty(strategy->type), "RollingUpdate")) {
        snprintf(text, size, ONLY_ROLLING);
        return ROLLOUT_FAILED;
    }
    if ((d->metadata ? d->metadata->generation : 0) > s->observedgeneration) {
        snprintf(text, size, "Waiting for daemon set spec update to be observed...");
    } else if (s->updatednumberscheduled < s->desirednumberscheduled) {
        snprintf(text, size,
                 "Waiting for daemon set \"%s\" rollout to finish: %d out of %d new pods have been "
                 "updated...",
                 name, s->updatednumberscheduled, s->desirednumberscheduled);
    } else if (s->numberavailable < s->desirednumberscheduled) {
        snprintf(text, size,
                 "Waiting for daemon set \"%s\" rollout to finish: %d of %d updated pods are "
                 "available...",
                 name, s->numberavailable, s->desirednumberscheduled);
    } else {
        snprintf(text, size, "daemon set \"%s\" successfully rolled out", name);
        return ROLLOUT_DONE;
    }
    return ROLLOUT_WAITS;
}

// ---- stateful sets ------------------------------------------------------------------------------
static rollout_state_t of_statefulset(const Apps__StatefulSet *set, char *text, size_t size) {
    static const Apps__StatefulSetStatus none = {.base.descriptor =
                                                     &apps__stateful_set_status__descriptor};
    const Apps__StatefulSetStatus *s = set->status ? set->status : &none;
    const Apps__StatefulSetUpdateStrategy *strategy = set->spec ? set->spec->updatestrategy : NULL;
    if (!strategy || !streq(or_empty(strategy->type), "RollingUpdate")) {
        snprintf(text, size, ONLY_ROLLING);
        return ROLLOUT_FAILED;
    }
    int32_t replicas = set->spec->replicas;
    int32_t wanted = replicas - (strategy->rollingupdate ? strategy->rollingupdate->partition : 0);
    if (!s->observedgeneration ||
        (set->metadata ? set->metadata->generation : 0) > s->observedgeneration) {
        snprintf(text, size, "Waiting for statefulset spec update to be observed...");
    } else if (s->readyreplicas < replicas) {
        snprintf(text, size, "Waiting for %d pods to be ready...", replicas - s->readyreplicas);
    } else if (strategy->rollingupdate && s->updatedreplicas < wanted) {
        snprintf(text, size,
                 "Waiting for partitioned roll out to finish: %d out of %d new pods have been "
                 "updated...",
                 s->updatedreplicas, wanted);
    } else if (strategy->rollingupdate) {
        snprintf(text, size, "partitioned roll out complete: %d new pods have been updated...",
                 s->updatedreplicas);
        return ROLLOUT_DONE;
    } else if (!streq(or_empty(s->updaterevision), or_empty(s->currentrevision))) {
        snprintf(text, size,
                 "waiting for statefulset rolling update to complete %d pods at revision %s...",
                 s->updatedreplicas, or_empty(s->updaterevision));
    } else {
        snprintf(text, size, "statefulset rolling update complete %d pods at revision %s...",
                 s->currentreplicas, or_empty(s->currentrevision));
        return ROLLOUT_DONE;
    }
    return ROLLOUT_WAITS;
}

rollout_state_t rollout_state(const kind_t *k, const ProtobufCMessage *obj, char *ret_text,
                              size_t size) {
    const char *name = or_empty(object_meta_read(obj)->name);
    if (k == &statefulset_kind)
        return of_statefulset((const Apps__StatefulSet *)obj, ret_text, size);
    if (k == &daemonset_kind)
        return of_daemonset((const Apps__DaemonSet *)obj, name, ret_text, size);
    assert(k == &deployment_kind);
    return of_deployment((const Apps__Deployment *)obj, name, ret_text, size);
}

bool rollout_is_paused(const ProtobufCMessage *obj) {
    if (obj->descriptor != &apps__deployment__descriptor) return false;
    const Apps__DeploymentSpec *spec = ((const Apps__Deployment *)obj)->spec;
    return spec && spec->paused;
}

void rollout_set_template(ProtobufCMessage *obj, Core__PodTemplateSpec *template) {
    if (obj->descriptor == &apps__stateful_set__descriptor)
        ((Apps__StatefulSet *)obj)->spec->template_ = template;
    else if (obj->descriptor == &apps__daemon_set__descriptor)
        ((Apps__DaemonSet *)obj)->spec->template_ = template;
    else
        ((Apps__Deployment *)obj)->spec->template_ = template;
}
