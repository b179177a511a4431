#!/usr/bin/env python3
"""Refuses `! COMMAND` as the result of a check in a lab, since it holds after any failure.

tests/e2e/evidence.sh has the replacements. A negation may still steer a script (`if ! …`,
`! … || ACTION`), and may precede a command that cannot fail by accident.
"""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDERS = ["tests/e2e", "tests/vm"]
# A `!` where a command begins, also in the quotes of a command for another shell.
NEGATION = re.compile(r"""(?:^|[{;(]|&&|\|\||(?<=\s)["']|\b(?:then|else|do))\s*!\s+(?=[^-\s])""")
QUOTED = re.compile(r"""'[^']*'|"(?:\\.|[^"\\])*\"""")
END = re.compile(r"&&|\|\||;|$")
IN_CONDITION = re.compile(r"\b(?:if|elif|while|until)\s(?!.*;\s*(?:then|do)\b)")
ACTION = re.compile(r"\|\|(?!\s*(?:\{\s*)?(?:not_ok|(?:return|exit)\b(?! 0)))")
CANNOT_FAIL = re.compile(r"""compgen -G |grep [^|]*<<< "\$\w+"\s*$""")


def hide_quoted(text: str) -> str:
    return QUOTED.sub(lambda found: re.sub(r"[&|;]", "_", found[0]), text)


def is_refused(line: str) -> bool:
    if line.lstrip().startswith("#"):
        return False
    for found in NEGATION.finditer(line):
        rest = hide_quoted(line[found.end():])
        end = END.search(rest)
        assert end
        steers = IN_CONDITION.search(line[:found.end()]) or ACTION.match(rest, end.start())
        if not steers and not CANNOT_FAIL.match(rest[:end.start()]):
            return True
    return False


def check_rule() -> None:
    for line in ["f() { ! ctl get pods | grep web; }", "    ! on m1 pgrep x", "a && ! b; c",
                 "check x eval '! runs'", 'vm "! pgrep x"', "! runs || return 1",
                 "! runs && ok x || not_ok x", '! grep x <<< "$(ctl get pods)"',
                 "! grep x file", "if a; then ! b; fi", "! grep 'a||b' file"]:
        assert is_refused(line), line
    for line in ["if a || ! b; then", "! is_on || stop", "! a || return 0", "[ ! -e x ]",
                 "find . \\( ! -name x \\)", "# f() { ! a; }", 'a && ! compgen -G "x*"',
                 """all=$(a) && ! grep -E 'a|b' <<< "$all"; }"""]:
        assert not is_refused(line), line


def main() -> int:
    check_rule()
    complaints = [f"{path.relative_to(ROOT)}:{number}: `! COMMAND` also holds if the command fails "
                  "for another reason: use a function of tests/e2e/evidence.sh"
                  for folder in FOLDERS for path in sorted((ROOT / folder).rglob("*.sh"))
                  for number, line in enumerate(path.read_text().splitlines(), 1)
                  if is_refused(line)]
    for line in complaints:
        print(line)
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
