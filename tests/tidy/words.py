#!/usr/bin/env python3
"""words - finds figurative words in docs, messages and new files, and type names that are taken.

    tests/tidy/words.py [--known]     --known: writes what is found to known.txt; it may stay

known.txt has what was there before this check. It should only get shorter: give a new type the name of its
module as a prefix, as in cron_field_t.

Docs and messages are checked everywhere, comments and names only in files that were added after the
first release (first_release.txt lists the others). Exit code 1 when something is found.
"""
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
KNOWN = ROOT / "tests/tidy/known.txt"
PROGRAM_FOLDERS = ("actors", "cli", "runtime", "store")

# Words for people that texts about programs do not need, and what to write instead.
BANNED = {
    r"whom|whoever|whomever": "name the subject",
    r"somebody|nobody": "name the subject",
    r"dice": "random number generator",
    r"brothers?": "sibling",
    r"unheard|hears|deaf": "not reachable, receives",
    r"dies? (?:no )?deaths?": "exits",
    r"in vain": "without result",
    r"speaks? as|spoken to": "has the role, uses",
    r"bears?": "has",
}
PATTERN = re.compile(r"\b(" + "|".join(BANNED) + r")\b", re.IGNORECASE)
# Names that others have given: C's types and functions, options of programs, the user nobody.
ALLOWED = re.compile(r"bears_reorder|nodeUnheardAfter|node-unheard-after|nobody:|nobody@|\"nobody\"")
TYPE = re.compile(r"^\} (\w+_t);|^typedef (?!struct \w+ \w+_t;|union \w+ \w+_t;)[^;{}]*?(\w+_t);", re.MULTILINE)
STRING = re.compile(r'"((?:[^"\\\n]|\\.)*)"')
COMMENT = re.compile(r"/\*.*?\*/|//[^\n]*|#include[^\n]*", re.DOTALL)


def git(*words: str) -> list[str]:
    done = subprocess.run(["git", "-c", "safe.directory=*", "-C", str(ROOT), *words],
                          capture_output=True, text=True, check=False)
    return done.stdout.split("\n") if done.returncode == 0 else []


def find_words(text: str) -> list[str]:
    """The banned words of a text, each as "word (write instead)"."""
    found = []
    for match in PATTERN.finditer(ALLOWED.sub("", text)):
        advice = next(a for words, a in BANNED.items() if re.fullmatch(words, match[0], re.IGNORECASE))
        found.append(f"{match[0]} ({advice})")
    return found


def messages_of(source: str) -> str:
    """The string literals of a C file."""
    return "\n".join(STRING.findall(COMMENT.sub("", source)))


def check_words(files: list[str], new: set[str]) -> list[str]:
    complaints = []
    for name in files:
        path = ROOT / name
        if path == Path(__file__).resolve():
            continue
        is_doc = name.endswith(".md") and (name.startswith("docs/") or "/" not in name)
        is_program = name.endswith(".c") and name.startswith(PROGRAM_FOLDERS)
        is_new = name in new and path.suffix in (".c", ".h", ".proto", ".sh", ".py")
        if not (is_doc or is_program or is_new) or not path.is_file():
            continue
        text = path.read_text(encoding="utf-8", errors="replace")
        for word in find_words(text if is_doc or is_new else messages_of(text)):
            complaints.append(f"{name}: {word}")
    return complaints


def taken_types(files: list[str], new: set[str]) -> list[str]:
    """Types that a new file defines although another file has one of that name."""
    places = defaultdict(set)
    for name in files:
        if name.endswith((".c", ".h")) and (ROOT / name).is_file():
            for pair in TYPE.findall((ROOT / name).read_text(encoding="utf-8", errors="replace")):
                places[pair[0] or pair[1]].add(name)
    return sorted(f"{name}: type {type_name} has the name of another type" for type_name, names in places.items() if len(names) > 1
                  for name in names & new)


def self_test() -> None:
    assert find_words("it tells whom it may") == ["whom (name the subject)"]
    assert not find_words("the actor sends .bears_reorder = true")
    assert messages_of('f("a b"); // "whom"\n') == "a b"
    assert TYPE.findall("typedef struct {\n} a_t;\ntypedef struct b b_t;\ntypedef int c_t;\n") == [("a_t", ""), ("", "c_t")]


def main() -> int:
    self_test()
    files = [name for name in git("ls-files", "--cached", "--others", "--exclude-standard") if name]
    if not files:
        print("no git here: nothing was checked")
        return 77
    new = set(files) - set((ROOT / "tests/tidy/first_release.txt").read_text(encoding="utf-8").split())
    complaints = check_words(files, new) + taken_types(files, new)
    if "--known" in sys.argv:
        KNOWN.write_text("".join(line + "\n" for line in complaints), encoding="utf-8")
        return 0
    known = set(KNOWN.read_text(encoding="utf-8").split("\n"))
    complaints = [line for line in complaints if line not in known]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
