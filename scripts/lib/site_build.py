"""site_build - copies the Markdown files in the form that MkDocs reads, and builds the site from them."""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from links import INDEX, ROOT, links_of, read_pages

SETTINGS = f"""
site_name: Troupe
theme:
  name: null
  custom_dir: {json.dumps(str(Path(__file__).with_name("site_theme")))}
  static_templates: [search.html]
use_directory_urls: false
strict: true
markdown_extensions:
- toc:
    slugify: !!python/name:links.anchor_of
"""


def block_of(line: str) -> str:
    return "list" if re.match(r"- |\d+\. |  ", line) else "table" if line.startswith("|") else "text"


def for_mkdocs(text: str) -> str:
    """Drops the test's words behind a fence's language, and puts an empty line before lists and tables."""
    lines = [""]
    is_code = False
    for line in text.split("\n"):
        if line.startswith("```"):
            is_code = not is_code
            line = line.split(" ")[0]
        elif not is_code and line and lines[-1] and block_of(line) != block_of(lines[-1]):
            lines.append("")
        lines.append(line)
    return "\n".join(lines[1:])


def navigation(index: str) -> list[object]:
    """Returns the groups and pages of the manual's index. MkDocs takes no link to a section there."""
    groups: list[object] = [{"Troupe": "README.md"}, {"All pages": INDEX}]
    for group in index.split("\n## ")[1:]:
        rows = re.findall(r"^\| \[([^]]*)\]\(([^#)]*)\)", group, re.MULTILINE)
        groups.append({group.split("\n")[0]: [{title: os.path.normpath(f"docs/{path}")} for title, path in rows]})
    return groups


def copy_sources(pages: dict[str, str], to: Path) -> None:
    linked = {path for name, text in pages.items() for path, _ in links_of(name, text)}
    for name in linked | set(pages):
        (to / name).parent.mkdir(parents=True, exist_ok=True)
        if name in pages:
            (to / name).write_text(for_mkdocs(pages[name]), encoding="utf-8")
        elif (ROOT / name).is_file():
            shutil.copy(ROOT / name, to / name)


def narrow_search(index_file: Path) -> None:
    """Keeps the sections of the users' pages. A whole page would repeat the hit of its section."""
    index = json.loads(index_file.read_text(encoding="utf-8"))
    index["docs"] = [entry for entry in index["docs"] if re.match(r"docs/(?!index)(reference/)?[^/]*#", entry["location"])]
    index_file.write_text(json.dumps(index), encoding="utf-8")


def build(out: Path) -> None:
    pages = read_pages()
    with tempfile.TemporaryDirectory() as work:
        copy_sources(pages, Path(work, "docs"))
        settings = SETTINGS + "nav: " + json.dumps(navigation(pages[INDEX]))
        Path(work, "mkdocs.yml").write_text(settings, encoding="utf-8")
        subprocess.run(["mkdocs", "build", "--quiet", "--site-dir", out], cwd=work, check=True)
    narrow_search(out / "search/search_index.json")


if __name__ == "__main__":
    build(Path(sys.argv[1]))
