// kubelet_certificates - signs the certificate that a kubelet shows at its HTTPS port.
//
// Only the key comes from the kubelet's request. The subject is the sender, and auth/node_names.h
// decides the names. Nothing is stored.
#pragma once
#include "runtime/actor/kit.h"

// Answers Keys__SignKubelet with Keys__KubeletCertificate.
void kubelet_certificates_on_sign(actor_t *me, const message_t *msg, const void *body);
