#!/usr/bin/env python3
"""tokens.py - creates a ConfigMap with the token of the service account `default`, and then waits."""
import http.client
import signal
import ssl

from operator_base import MAPS, PORT, TLS, call

call("POST", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", {
    "metadata": {"name": "edit"}, "roleRef": {"kind": "ClusterRole", "name": "edit"},
    "subjects": [{"kind": "ServiceAccount", "name": "default"}]}, accept=409)
token = call("POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {"spec": {}})["status"]["token"]
without_certificate = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
without_certificate.load_verify_locations(cadata=TLS.get_ca_certs(binary_form=True)[0])
connection = http.client.HTTPSConnection("127.0.0.1", PORT, context=without_certificate)
connection.request("POST", MAPS, '{"metadata": {"name": "by-token"}}', {"Content-Type": "application/json", "Authorization": f"Bearer {token}"})
connection.getresponse()
signal.pause()
