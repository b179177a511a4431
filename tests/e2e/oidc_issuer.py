#!/usr/bin/env python3
"""An OpenID Connect issuer for tests, on the loopback address. It needs the program openssl.

    oidc_issuer.py serve FOLDER PORT             publishes each key FOLDER/keys/NAME.pem
    oidc_issuer.py sign KEY-FILE ALGORITHM JSON  prints a token with these claims

The server's certificate and key are FOLDER/tls.crt and FOLDER/tls.key. Below /silent it never answers.
Below /slow it is another issuer, which takes 3 s for each answer.
"""
import base64
import http.server
import json
import pathlib
import re
import ssl
import subprocess
import sys
import threading
import time

CURVE_BYTES = {"256": 32, "384": 48, "512": 66}


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def openssl(*args: str, data: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *args], input=data, stdout=subprocess.PIPE, check=True).stdout


def public_key(path: pathlib.Path) -> dict[str, str]:
    text = openssl("pkey", "-in", str(path), "-noout", "-text_pub").decode()
    number = bytes.fromhex("".join(re.findall(r"^    ([0-9a-f:]+)$", text, re.M)).replace(":", ""))
    curve = re.search(r"P-\d+", text)
    if not curve:
        return {"kid": path.stem, "kty": "RSA", "n": encode(number.lstrip(b"\0")), "e": "AQAB"}
    half = len(number) // 2
    return {"kid": path.stem, "kty": "EC", "crv": curve.group(0),
            "x": encode(number[1:1 + half]), "y": encode(number[1 + half:])}


def sign(path: pathlib.Path, algorithm: str, claims: str) -> str:
    header = json.dumps({"alg": algorithm, "kid": path.stem})
    text = f"{encode(header.encode())}.{encode(claims.encode())}"
    family, bits = algorithm[:2], algorithm[2:]
    if family not in ("RS", "PS", "ES"):
        return text + "."
    padding = ["-sigopt", "rsa_padding_mode:pss", "-sigopt", "rsa_pss_saltlen:digest"] if family == "PS" else []
    signature = openssl("dgst", f"-sha{bits}", *padding, "-sign", str(path), data=text.encode())
    if family == "ES":
        numbers = re.findall(r"INTEGER +:(\w+)", openssl("asn1parse", "-inform", "DER", data=signature).decode())
        signature = b"".join(int(n, 16).to_bytes(CURVE_BYTES[bits], "big") for n in numbers)
    return f"{text}.{encode(signature)}"


def serve(folder: pathlib.Path, port: int) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            url = f"https://127.0.0.1:{port}"
            if self.path.startswith("/silent"):
                threading.Event().wait()
            if self.path.startswith("/slow"):
                url += "/slow"
                time.sleep(3)
            answer: object = {"issuer": url, "jwks_uri": url + "/keys"}
            if self.path.endswith("/keys"):
                answer = {"keys": [public_key(path) for path in sorted(folder.glob("keys/*.pem"))]}
            body = json.dumps(answer).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "tls.crt", folder / "tls.key")
    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if sys.argv[1] == "serve":
    serve(pathlib.Path(sys.argv[2]), int(sys.argv[3]))
else:
    print(sign(pathlib.Path(sys.argv[2]), sys.argv[3], sys.argv[4]))
