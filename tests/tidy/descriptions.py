#!/usr/bin/env python3
"""descriptions - tests proto/gen/texts.py, and compares the descriptions with docs/pod-fields.md."""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SCHEMA = """syntax = "proto2";
package k8s.io.api.toys.v1;
option (pb_c_file).c_package = "toys";
message Box /* typeMeta */ {
  optional string size = 2;
  optional Lid lid = 1 /* inline */;
}
message Lid {
  optional string color = 1;
}
"""
# The messages behind the headings of docs/pod-fields.md.
MESSAGES = {"The pod": "PodSpec", "A container": "Container", "A container's lifecycle": "Lifecycle",
            "The pod's securityContext": "PodSecurityContext", "A container's securityContext": "SecurityContext",
            "Volumes": "Volume", "A container's volumeMounts": "VolumeMount"}


def generate(files: dict[str, str]) -> tuple[list[str], str]:
    """Returns the texts of Box, Lid, Box.size, Box.color and Lid.color, or else the error."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder, "texts.inc")
        for name, text in {"k8s/toys_v1.proto": SCHEMA, **{f"texts/{n}": t for n, t in files.items()}}.items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_text(text, encoding="utf-8")
        done = subprocess.run([sys.executable, "-B", ROOT / "proto/gen/texts.py", folder, out],
                              capture_output=True, text=True, check=False)
        assert out.exists() == (done.returncode == 0), done.stderr
        table = out.read_text(encoding="utf-8") if out.exists() else ""
    data = "".join(json.loads(f'"{words}\\u0000"') for words in re.findall(r'^    "(.*)\\0"$', table, re.MULTILINE))
    offsets = map(int, re.findall(r"^    (\d+),$", table, re.MULTILINE))
    return [data[at:].partition("\0")[0] for at in offsets], done.stderr.replace(f"{folder}/texts/", "")


def core_texts() -> dict[str, str]:
    """Returns the texts of the core group by MESSAGE.FIELD."""
    texts = {}
    for path in (ROOT / "proto/texts/core").glob("*.txt"):
        names: list[str] = []
        for line in path.read_text(encoding="utf-8").replace("\n    ", " ").splitlines():
            key, _, words = line.partition(":")
            if line.startswith("  "):
                texts.update({f"{name}.{key.strip()}": words for name in names})
            elif line and not line.startswith("#"):
                names = key.split(", ")
    return texts


class Texts(unittest.TestCase):
    def test_texts_are_in_the_order_of_the_side_table(self) -> None:
        found = generate({"toys/a.txt": '# Note.\nBox: A "box".\n  size: In\n    mm.\n\nLid:\n  color: Red.\n'})
        self.assertEqual(found, (['A "box".', "", "In mm.", "Red.", "Red."], ""))

    def test_the_most_specific_text_applies(self) -> None:
        found = generate({"common.txt": "KIND: Kind.\n  size: Any.\n*id: Suffix.\n", "toys.txt": "Lid:\n  color: Red.\n",
                          "toys_v1.txt": "Box:\n  color: Blue.\n"})
        self.assertEqual(found, (["Kind.", "Suffix.", "Any.", "Blue.", "Red."], ""))

    def test_a_mistake_names_its_line(self) -> None:
        for text, complaint in [
            ("Box:\n  weight: In kg.\n", "2: Box.weight does not exist in toys"),
            ("Box, Lid:\n  size: In mm.\n", "2: Lid.size does not exist in toys"),
            ("Bag: A bag.\n", "1: Bag does not exist in toys"),
            ("Box:\n  size: One.\nBox:\n  size: Two.\n", "4: Box.size has a text already"),
            ("Box:\n  size: In mm\n", "2: a text ends with a full stop"),
            ("Box:\n  size: In \u00b5m.\n", "2: a text has only printable ASCII"),
            (f"Box: {'long ' * 60}.\n", "1: a text has at most 300 characters"),
            ("Box:\n   size: In mm.\n", "2: expected"),
            ("Box:\n    More.\n", "2: expected"),
            ("  size: In mm.\n", "1: expected"),
        ]:
            with self.subTest(text):
                self.assertRegex(generate({"toys.txt": text})[1], rf"\Atoys.txt:{complaint}.*\n\Z")
        self.assertEqual(generate({"tools.txt": "Box: A box.\n"})[1], "tools.txt:1: Box does not exist in tools\n")

    def test_a_field_that_pods_cannot_use_says_so(self) -> None:
        texts, checked = core_texts(), 0
        for section in (ROOT / "docs/pod-fields.md").read_text(encoding="utf-8").split("\n## ")[1:]:
            message = MESSAGES[section.partition("\n")[0]]
            for fields, state in re.findall(r"^\| (`.*`) \| (refuse|ignore)d \|", section, re.MULTILINE):
                for field in re.findall(r"\w+", fields):
                    self.assertIn(state, texts[f"{message}.{field}"], f"{message}.{field}")
                    checked += 1
        self.assertGreater(checked, 0)


if __name__ == "__main__":
    unittest.main()
