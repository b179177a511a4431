#!/usr/bin/env python3
"""Keeps the calls that give a library bytes to parse in the modules that limit those bytes.

The tables of docs/dev/foreign-input.md name the files. A row allows the calls in its first column
to the files in its other columns.
"""
import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path

from paths import NO_CODE

ROOT = Path(__file__).resolve().parents[2]
PAGE = "docs/dev/foreign-input.md"
PARSERS = """gnutls_*import* gnutls_certificate_set_x509_* gnutls_x509_trust_list_add_*
    gnutls_base64_decode* gnutls_pem_base64_decode* gnutls_pubkey_verify_* gnutls_init nettle_*
    yaml_parser_initialize yaml_parser_parse yaml_parser_scan yaml_parser_load RE2 pattern_re2_new
    regcomp fnmatch nghttp2_session_*recv nghttp2_session_*recv2 MHD_start_daemon wslay_event_recv
    inflate uncompress* isal_inflate isal_inflate_stateless ZSTD_decompress* archive_read_*
    protobuf_c_message_unpack *__unpack zmq_socket zsock_new*""".split()


def matches(name: str, patterns: list[str]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)


def calls_in(source: str) -> set[str]:
    names = set(re.findall(r"\b(\w+)\(", NO_CODE.sub("", source)))
    names |= {"RE2"} if "<re2/" in source else set()
    return {name for name in names if matches(name, PARSERS)}


def read_rows() -> list[tuple[list[str], set[str]]]:
    rows = [line.split("|", 2) for line in (ROOT / PAGE).read_text().splitlines()
            if line.startswith("| `")]
    return [(re.findall(r"`([\w*]+)`", row[1]), set(re.findall(r"`([\w/]+\.cc?)`", row[2])))
            for row in rows]


def main() -> int:
    assert calls_in("gnutls_x509_crt_import(c); a__b__unpack(x); msg_unpack(); // inflate(z)") == {
        "gnutls_x509_crt_import", "a__b__unpack"}
    found = {str(path.relative_to(ROOT)): calls_in(path.read_text())
             for folder in ["runtime", "store", "actors", "cli"]
             for path in (ROOT / folder).rglob("*") if path.suffix in (".c", ".cc")}
    rows = read_rows()
    complaints = [f"{file} calls {call}: use the module that {PAGE} names, or add a row there"
                  for file, calls in sorted(found.items()) for call in sorted(calls)
                  if not any(file in files and matches(call, names) for names, files in rows)]
    complaints += [f"{PAGE}: {file} does not call {' or '.join(names)}"
                   for names, files in rows for file in sorted(files)
                   if not any(matches(call, names) for call in found.get(file, set()))]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
