"""check_runner - types scripts/test in a small repository of its own, whose parts take no time."""
import fcntl
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from frozen_copy import git
from run_parts import ROOT

FILES = {
    ".gitignore": "/build\n",
    "scripts/packages": "#!/bin/sh\necho \"packages: $*\"\n",
    "tests/plan/folders.txt": "*.md tidy\n",
    "tests/tidy/first_release.txt": "",
    "tests/plan/parts.txt": "tidy test tidy - - - ./part\nlate all unit - - - ./part late\n",
    "part": "#!/bin/sh\ngit ls-files > /dev/null || [ ! -e .git ] || exit\n[ \"$1\" = \"${FAILS:--}\" ] || echo ok 1\n",
}


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Runner(unittest.TestCase):
    def setUp(self) -> None:
        self.clone = Path(self.enterContext(tempfile.TemporaryDirectory())) / "a clone"
        shutil.copytree(ROOT / "tests/plan", self.clone / "tests/plan")
        for name, text in {**FILES, "scripts/test": (ROOT / "scripts/test").read_text()}.items():
            (self.clone / name).parent.mkdir(exist_ok=True)
            (self.clone / name).write_text(text)
            (self.clone / name).chmod(0o755)
        git(self.clone, "init", "--quiet")
        git(self.clone, "add", "--all")
        git(self.clone, "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--quiet", "-m", "first")

    def expect(self, words: str, code: int, pattern: str, stdout: Any = subprocess.PIPE, **variables: str) -> None:
        done = subprocess.run([self.clone / "scripts/test", *words.split()], env={**os.environ, **variables}, text=True,
                              stdout=stdout, stderr=subprocess.PIPE, timeout=300, check=False)
        said = (done.stdout or "") + done.stderr
        self.assertNotIn("Traceback", said)
        self.assertRegex(said, pattern)
        self.assertEqual(done.returncode, code, said)

    def test_a_frozen_run_repeats_only_what_has_failed(self) -> None:
        self.expect("--all", 1, "FAILED, see build/frozen/build/log/late.log", FAILS="late")
        self.expect("--all --shard", 0, r"(?s) 1/1 +late .*2 passed, 0 failed")

    @unittest.skipIf(os.geteuid(), "only root can give files away")
    def test_root_tests_the_clone_of_a_user(self) -> None:
        subprocess.run(["chown", "-R", "65534", self.clone], check=True)
        self.expect("", 0, "1 passed", SUDO_UID="0")
        self.expect("--all", 0, "2 passed", SUDO_UID="0")

    def test_without_git_no_commit_is_pretended(self) -> None:
        shutil.rmtree(self.clone / ".git")
        self.expect("--all", 0, "2 passed")
        for words in ("--all --commit HEAD~", "--all --shard", "--changed"):
            self.expect(words, 2, "need a clone")

    def test_a_second_run_in_one_folder_is_refused(self) -> None:
        (self.clone / "build/log").mkdir(parents=True)
        held = os.open(self.clone / "build/log", os.O_RDONLY)
        self.addCleanup(os.close, held)
        fcntl.flock(held, fcntl.LOCK_EX)
        self.expect("", 1, "another run is using build/log")

    def test_a_run_without_a_reader_stops_and_keeps_what_has_passed(self) -> None:
        (self.clone / "scripts/packages").write_text("#!/bin/sh\n")
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        self.expect("--all --frozen", 1, "^$", stdout=writer)
        self.assertEqual([file.name for file in self.clone.glob("build/passed/*/*")], ["tidy.json"])

    def test_a_selection_names_what_it_leaves_out(self) -> None:
        self.expect("--match tidy|late --list", 0, "Only with --all: late")
        (self.clone / "new.md").touch()
        self.expect("--changed --match late", 0, "no such part")

    def test_a_wrong_number_of_jobs_is_named(self) -> None:
        for jobs in ("0", "many"):
            self.expect("", 2, "TEST_JOBS", TEST_JOBS=jobs)


if __name__ == "__main__":
    unittest.main()
