#!/usr/bin/env python3
"""schemas - tests proto/gen/gen.py: the rows that tags become, and the errors for wrong lines."""
import re
import runpy
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GEN = ROOT / "proto/gen/gen.py"
# Line 11 is the line under test.
SCHEMA = """syntax = "proto2";
package k8s.io.api.toys.v1;
option (pb_c_file).c_package = "toys";
message Part /* atomic */ {
  optional string name = 1 /* required */; // a comment
}
// another comment
message APIToyBox /* typeMeta */ {
  reserved 3, 4;
  optional string size = 5;
  %s
}
"""


def generate(root: Path) -> tuple[str, str]:
    """Returns the table and the error. One of them is empty."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder, "fields.inc")
        done = subprocess.run([sys.executable, GEN, root, out], capture_output=True, text=True, check=False)
        assert out.exists() == (done.returncode == 0), done.stderr
        return out.read_text() if out.exists() else "", done.stderr.replace(f"{root}/", "")


def with_line(line: str) -> tuple[str, str]:
    with tempfile.TemporaryDirectory() as root:
        Path(root, "k8s").mkdir()
        Path(root, "k8s/toys_v1.proto").write_text(SCHEMA % line)
        return generate(Path(root))


class Generator(unittest.TestCase):
    def test_the_repository_alone_gives_the_table(self) -> None:
        table, error = generate(ROOT / "proto")
        self.assertEqual(error, "")
        self.assertIn("&core__pod__descriptor", table)
        self.assertIn("&machines__machine__descriptor", table)
        self.assertNotIn("raft", table)

    def test_tags_become_rows(self) -> None:
        for line, *wanted in [
            ("optional int32 n = 1 /* pointer json=count */;",
             'F("size", 1, 0, 0, 0, -1, NULL),\n    F("count", 0, 0, 0, API_POINTER, -1, NULL),', "{\n    1, 0,\n",
             "{&toys__apitoy_box__descriptor, 0, 2, true, false, SPECIAL_NONE, 0x1, 0x0},",
             "{&toys__part__descriptor, 2, 1, false, true, SPECIAL_NONE, 0x0, 0x0},"),
            ("optional int32 n = 1 /* emitted */;", "SPECIAL_NONE, 0x0, 0x2},", "API_ROWS_BY_FIELD[] = {\n    1, 0,\n"),
            ("repeated Part parts = 6;", 'F("parts", 1, 0, 0, API_ATOMIC, 1, NULL),'),
            ("repeated Part parts = 6 /* merge listType=map keys=(name) */;",
             'F("parts", 1, 0, 0, API_LIST_TOLD | API_MERGE, 1, KEYS_name),', 'KEYS_name[] = {"name", NULL};'),
            ("map<string, .k8s.io.api.toys.v1.Part> parts = 6 /* mapType=atomic */;",
             'F("parts", 1, 0, 0, API_ATOMIC | API_MAP | API_MAP_TOLD, 1, NULL),'),
            ("optional Part part = 6 /* inline */;", 'F("name", 0, 2, 0, API_REQUIRED, -1, NULL),'),
            ('optional string use = 6 /* default="a b" enum=(c, a b, "") */;',
             r'{1, "\"\", a b, c"},', r'{1, "\"a b\""},', "API_ENUM_TOLD"),
        ]:
            with self.subTest(line):
                table, error = with_line(line)
                for text in wanted:
                    self.assertIn(text, table, error)

    def test_a_wrong_line_is_named(self) -> None:
        for line, complaint in [
            ("optional string a = 1 /* pionter */;", "unknown tag pionter; known are atomic, "),
            ("optional string a = 1 /* pointer pointer */;", "tag pointer is given twice"),
            ("optional string a = 1 /* pointer=yes */;", "tag pointer takes no value"),
            ("repeated Part a = 1 /* listType=bag */;", "tag listType takes atomic|set|map"),
            ("repeated Part a = 1 /* keys=name */;", "tag keys takes a list"),
            ("optional string a = 1; /* pointer */", "expected: optional|repeated TYPE NAME"),
            ("string a = 1;", "expected: optional|repeated TYPE NAME"),
            ("optional Prat a = 1;", "unknown type k8s.io.api.toys.v1.Prat"),
            ("optional string a = 4;", "number 4 is reserved"),
            ("optional string a = 5;", "number 5 is used twice"),
            ("optional string a = 1 /* json=size */;", "has the name size twice"),
            ("optional Part a = 1 /* merge */;", "merge is a tag of lists"),
            ("repeated Part a = 1 /* atomic */;", "use listType"),
            ("repeated Part a = 1 /* listType=map */;", "listType=map needs keys"),
            ("repeated Part a = 1 /* keys=(id) */;", "key id is no field of"),
            ("optional string a = 1 /* default=TCP */;", "the default is no JSON"),
            ("optional string a = 1 /* inline */;", "only a single message can be inline"),
            ("optional APIToyBox a = 1 /* inline */;", "inline nests deeper than 2 levels"),
        ]:
            with self.subTest(line):
                self.assertRegex(with_line(line)[1], rf"\Ak8s/toys_v1.proto:11: .*{re.escape(complaint)}.*\n\Z")

    def test_the_docs_explain_each_tag(self) -> None:
        page, gen = (ROOT / "docs/dev/api-machinery.md").read_text(encoding="utf-8"), runpy.run_path(str(GEN))
        explained = set(re.findall(r"^\| `(\w+)[`=]", page, re.MULTILINE))
        self.assertEqual({*gen["MESSAGE_TAGS"], *gen["FIELD_TAGS"]} - explained, set())


if __name__ == "__main__":
    unittest.main()
