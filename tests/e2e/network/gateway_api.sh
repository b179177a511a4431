# Sourced: definitions of the Gateway API's kinds that have no defaults and check nothing.
# shellcheck shell=bash
gateway_api_definitions() {
    local kind plural scope
    for kind in GatewayClass:gatewayclasses Gateway:gateways ReferenceGrant:referencegrants BackendTLSPolicy:backendtlspolicies \
        HTTPRoute:httproutes TLSRoute:tlsroutes TCPRoute:tcproutes; do
        plural=${kind#*:} kind=${kind%:*} scope=Namespaced
        [ "$kind" != GatewayClass ] || scope=Cluster
        echo "---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
 metadata: {name: $plural.gateway.networking.k8s.io, annotations: {api-approved.kubernetes.io: 'unapproved, for a test'}},
 spec: {group: gateway.networking.k8s.io, scope: $scope, names: {kind: $kind, plural: $plural}, versions: [{name: v1, served: true,
   storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}"
    done
}
gateway_api_object() { echo "{apiVersion: gateway.networking.k8s.io/v1, kind: $1, metadata: {name: $2}, spec: {$3}}"; } # KIND NAME SPEC
