#!/usr/bin/env python3
"""tokens.py - creates and updates a ConfigMap with a token that may not patch it, and then waits."""
import http.client
import json
import signal
import ssl

from operator_base import MAPS, PORT, TLS, call

call("POST", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles", {
    "metadata": {"name": "maps"}, "rules": [{"apiGroups": [""], "resources": ["configmaps"], "verbs": ["create", "update"]}]}, accept=409)
call("POST", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", {
    "metadata": {"name": "maps"}, "roleRef": {"kind": "Role", "name": "maps"},
    "subjects": [{"kind": "ServiceAccount", "name": "default"}]}, accept=409)
token = call("POST", "/api/v1/namespaces/default/serviceaccounts/default/token", {"spec": {}})["status"]["token"]
without_certificate = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
without_certificate.load_verify_locations(cadata=TLS.get_ca_certs(binary_form=True)[0])
connection = http.client.HTTPSConnection("127.0.0.1", PORT, context=without_certificate)
headers = {"Content-Type": "application/json", "Authorization": f"Bearer {token}"}
connection.request("POST", MAPS, '{"metadata": {"name": "by-token"}}', headers)
created = json.load(connection.getresponse())
connection.request("PUT", f"{MAPS}/by-token", json.dumps({**created, "data": {"updated": "yes"}}), headers)
connection.getresponse()
signal.pause()
