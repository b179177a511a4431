"""servers - sends a request to both API servers, and records how the answers differ."""
import http.client
import json
import os
import re
import ssl
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from typing import Any

from answers import Answer, differences

PATIENCE_S = max(120, int(os.environ.get("TROUPE_TEST_PATIENCE_S", "0")))
MERGE = "application/merge-patch+json"
STRATEGIC = "application/strategic-merge-patch+json"
JSON_PATCH = "application/json-patch+json"
APPLY = "application/apply-patch+yaml"


@dataclass
class Request:
    method: str
    path: str
    body: Any = None  # bytes are sent as they are; a function gets the server, and returns the body for that server
    user: str = "root"
    content_type: str = "application/json"
    headers: dict[str, str] = field(default_factory=dict)


class Server:
    def __init__(self, name: str, port: int) -> None:
        self.name, self.port = name, port
        self.tokens = {"root": "secret", "anonymous": ""}  # other users have their name as token
        self.used_at = 0.0
        self.connection = self.connect()

    def connect(self) -> http.client.HTTPSConnection:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=PATIENCE_S, context=context)

    def begin(self, connection: http.client.HTTPSConnection, request: Request) -> http.client.HTTPResponse:
        headers = {"User-Agent": "compare", "Content-Type": request.content_type, **request.headers}
        token = self.tokens.get(request.user, request.user)
        if token:
            headers["Authorization"] = "Bearer " + token
        body = request.body(self) if callable(request.body) else request.body
        connection.request(request.method, request.path, body if body is None or isinstance(body, bytes) else json.dumps(body).encode(), headers)
        return connection.getresponse()

    @contextmanager
    def open(self, request: Request) -> Iterator[http.client.HTTPResponse]:
        """Sends the request on a connection of its own. The caller reads as much of the answer as it needs."""
        with closing(self.connect()) as connection, self.begin(connection, request) as response:
            yield response

    def send(self, request: Request) -> Answer:
        if time.monotonic() - self.used_at > 10:  # the server may have closed the idle connection
            self.connection.close()
        self.used_at = time.monotonic()
        response = self.begin(self.connection, request)
        warnings: list[str] = response.headers.get_all("Warning", [])
        if "watch=true" in request.path and response.status == 200:
            self.connection.close()
            return Answer(200, None, warnings)
        text = response.read().decode(errors="replace")
        try:
            return Answer(response.status, json.loads(text), warnings)
        except ValueError:
            return Answer(response.status, text, warnings)

    def must(self, request: Request) -> Any:
        answer = self.send(request)
        if answer.code >= 300:
            raise RuntimeError(f"{self.name}: {request.method} {request.path}: {answer.code} {answer.body}")
        return answer.body

    def wait(self, request: Request, holds: Callable[[Answer], bool] = lambda a: a.code < 300) -> None:
        deadline = time.monotonic() + PATIENCE_S
        while True:
            try:
                last: object = self.send(request)
                if isinstance(last, Answer) and holds(last):
                    return
            except (OSError, http.client.HTTPException) as error:
                last = error
                self.connection.close()
            if time.monotonic() > deadline:
                raise RuntimeError(f"{self.name}: timed out: {request.method} {request.path}: {last}")
            time.sleep(0.1)


class Pair:
    def __init__(self, real: Server, troupe: Server, known: list[re.Pattern[str]]) -> None:
        self.known = known
        self.unused = {entry.pattern for entry in known}
        self.real, self.troupe = real, troupe
        self.both = (real, troupe)
        self.requests = self.known_found = 0
        self.found: list[tuple[str, str]] = []  # a difference that is not known, and its request
        self.thread = ThreadPoolExecutor(1)

    def record(self, case: str, real: Answer, troupe: Answer, request: str) -> bool:
        self.requests += 1
        before = len(self.found)
        for line in (f"{case}: {difference}" for difference in differences(real, troupe)):
            entries = {entry.pattern for entry in self.known if entry.search(line)}
            self.unused -= entries
            self.known_found += bool(entries)
            if not entries:
                self.found.append((line, request))
        return len(self.found) == before and real.code == troupe.code

    def send(self, request: Request) -> tuple[Answer, Answer]:
        real = self.thread.submit(self.real.send, request)
        troupe = self.troupe.send(request)
        return real.result(), troupe

    def compare(self, case: str, request: Request, reduce: Callable[[Answer, Answer], tuple[Answer, Answer]] = lambda a, b: (a, b)) -> bool:
        """Returns whether the codes agree, and all other differences are known."""
        body = "" if request.body is None or callable(request.body) else json.dumps(request.body, default=repr)
        return self.record(case, *reduce(*self.send(request)), f"{request.method} {request.path} {body}")

    def must(self, request: Request) -> None:
        for server in self.both:
            server.must(request)

    def wait(self, request: Request, holds: Callable[[Answer], bool] = lambda a: a.code < 300) -> None:
        for server in self.both:
            server.wait(request, holds)
