# Sourced: definitions of the Gateway API's kinds that have no defaults and check nothing.
# shellcheck shell=bash
gateway_api_definition() { # GROUP KIND PLURAL
    local scope=Namespaced
    [ "$2" != GatewayClass ] || scope=Cluster
    echo "---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
 metadata: {name: $3.$1, annotations: {api-approved.kubernetes.io: 'unapproved, for a test'}},
 spec: {group: $1, scope: $scope, names: {kind: $2, plural: $3}, versions: [{name: v1, served: true,
   storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"
}
gateway_api_definitions() {
    local kind
    for kind in GatewayClass:gatewayclasses Gateway:gateways ReferenceGrant:referencegrants BackendTLSPolicy:backendtlspolicies \
        HTTPRoute:httproutes TLSRoute:tlsroutes TCPRoute:tcproutes; do
        gateway_api_definition gateway.networking.k8s.io "${kind%:*}" "${kind#*:}"
    done
}
gateway_api_object() { echo "{apiVersion: gateway.networking.k8s.io/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"; } # KIND NAME SPEC
