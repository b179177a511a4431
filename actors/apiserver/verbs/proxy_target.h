// proxy_target - the pod and port to which the proxy subresource of a pod or a service leads.
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/actor/kit.h"
#include "troupe/api.pb-c.h"

// *ret_body: the same request, with a pod and a port. NULL: all is well; else why there is none.
const Meta__Status *proxy_target(actor_t *me, const Api__PodExec *request,
                                 ProtobufCMessage **ret_body);
