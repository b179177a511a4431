"""check_parts - checks the tables of tests/plan against the tree, and tests the program that runs them."""
import os
import signal
import tempfile
import threading
import unittest
from pathlib import Path

import part_report
from frozen_copy import freeze, git, load_passed, save_if_passed
from part_jobs import Jobs, Result, count_tap, next_parts
from part_table import Part, affected_by, parse_folders, parse_parts, rows_for, with_needs
from run_parts import ROOT, SHARD_S, command_of, read

PARTS = parse_parts(read("tests/plan/parts.txt"))
FOLDERS = parse_folders(read("tests/plan/folders.txt"))
LAB_BUDGETS_MAX = {"test": 1450, "ci": 850}
RUN_BY_OTHERS = {"tests/e2e/node/test_isolation.sh"}  # by test_containerd_2.sh


class Tables(unittest.TestCase):
    def test_each_lab_and_machine_is_a_part(self) -> None:
        scripts = {str(file.relative_to(ROOT)) for pattern in ("tests/e2e/*/test_*.sh", "tests/vm/test_*.sh")
                   for file in ROOT.glob(pattern)}
        self.assertEqual(scripts - RUN_BY_OTHERS, {part.script for part in PARTS if part.is_lab})

    def test_the_labs_of_a_tier_stay_within_its_budget(self) -> None:
        for tier, most in LAB_BUDGETS_MAX.items():
            labs = [part for part in PARTS if part.tier == tier and part.stage == "e2e"]
            self.assertEqual([part.name for part in labs if not part.cpu_s], [], "these labs have no budget")
            self.assertLessEqual(sum(part.cpu_s or 0 for part in labs), most, f"move a check of tier {tier} to a later one")

    def test_the_first_command_installs_what_changes_the_compilers_command(self) -> None:
        """Otherwise scripts/test would compile everything again after scripts/up."""
        build_group = read("scripts/packages").split('[build]="')[1].split('"')[0].split()
        self.assertIn("find_program(CCACHE ccache)", read("CMakeLists.txt"))
        self.assertIn("ccache", build_group)

    def test_each_part_fits_into_a_shard(self) -> None:
        self.assertEqual([part.name for part in PARTS if (part.wall_s or 0) > SHARD_S * 2 // 3], [])

    def test_the_table_of_folders_names_what_exists(self) -> None:
        self.assertEqual([key for key in FOLDERS if not key.startswith("*") and not (ROOT / key).exists()], [])
        self.assertEqual({name for names in FOLDERS.values() for name in names} - {part.name for part in PARTS}, set())

    def test_each_folder_of_the_product_has_a_row(self) -> None:
        folders = [folder.relative_to(ROOT) for top in ("actors", "cli", "runtime", "store")
                   for folder in (ROOT / top).iterdir() if folder.is_dir()]
        self.assertEqual([str(folder) for folder in folders if not rows_for(str(folder), FOLDERS)], [])


def shell_part(name: str, script: str, needs: tuple[str, ...] = (), stage: str = "unit") -> Part:
    return Part(name, "test", stage, None, None, needs, ("sh", "-c", script))


class Selection(unittest.TestCase):
    def test_a_wrong_row_is_refused(self) -> None:
        for text in ("a test unit - - -", "a later unit - - - x", "a test unit - - b x", "a test unit x - - x",
                     "a test unit - - - x\na ci unit - - - x"):
            self.assertRaises(ValueError, parse_parts, text)

    def test_a_part_brings_all_that_it_needs(self) -> None:
        self.assertEqual([part.name for part in with_needs(PARTS, ["unit"])], ["release", "release-tests", "unit"])

    def test_a_change_selects_the_parts_of_its_folders(self) -> None:
        def of(path: str) -> set[str]:
            return affected_by(path, PARTS, FOLDERS, read)

        self.assertLessEqual({"unit", "policy", "service"}, of("actors/proxy/policy/policy_render.c"))
        self.assertNotIn("policy", of("actors/proxy/rules.c"))
        self.assertEqual(of("NEWS.md"), {"tidy"})
        self.assertEqual(of("tests/e2e/faults/test_kill.sh"), {"kill"})
        self.assertEqual(of("tests/e2e/boot.sh"), {"systemd"})
        for unknown in ("CMakeLists.txt", "tests/e2e/kill_at.c", "tests/e2e/agreement.sh"):
            self.assertLessEqual({"unit", "replay", "ingress"}, of(unknown))

    def test_labs_run_side_by_side_and_other_parts_alone(self) -> None:
        waiting = [shell_part(name, "", stage=stage) for name, stage in
                   zip("abcdefg", ("unit", "lint", "e2e", "e2e", "e2e", "vm", "vm"))]
        self.assertEqual("".join(part.name for part in next_parts(waiting, [], set(), 2)), "acdf")
        self.assertEqual("".join(part.name for part in next_parts(waiting[5:], [], set(), 2)), "fg")


class Runs(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.jobs = Jobs(self.folder, lambda part: command_of(part, None), labs_max=2, is_strict=False)

    def run_parts(self, *parts: Part) -> dict[str, Result]:
        self.jobs.run(list(parts), lambda part, _: part.name != "too-long", lambda *_: None, lambda: None)
        return self.jobs.results

    def test_a_part_fails_by_a_check_by_its_exit_code_or_by_silence(self) -> None:
        for log, code, is_strict, want in (("ok 1\nok 2 # SKIP x\n", 0, False, (1, 0, 1)),
                                           ("ok 1\nok 2 # SKIP x\n", 0, True, (1, 1, 0)),
                                           ("ok 1\nnot ok 2\n", 0, False, (1, 1, 0)),
                                           ("ok 1\n", 124, False, (1, 1, 0)),
                                           ("1..0\n", 0, False, (0, 1, 0))):
            result = count_tap(log, code, is_strict, must_check=True)
            self.assertEqual((result.passed, result.failed, result.skipped), want, log)

    def test_a_part_does_not_run_without_what_it_needs(self) -> None:
        parts = [shell_part("build", "exit 1", stage="build"), shell_part("user", "echo ok 1", ("build",)),
                 shell_part("too-long", "echo ok 1"), shell_part("other", "echo ok 1")]
        results = self.run_parts(*parts)
        self.assertEqual({name: result.failed for name, result in results.items()}, {"build": 1, "other": 0})
        self.assertRegex(part_report.summary("abc", parts, results, 1, "build/log"),
                         r"(?s)abc +user +not run.*2 of 4 parts have not run.\n1 passed, 1 failed, 0 skipped$")

    def test_a_stop_lets_the_running_part_clean_up_and_starts_no_other(self) -> None:
        def stop_when_it_has_begun() -> None:
            (self.folder / "begun").read_text()
            self.jobs.stop()

        signal.alarm(120)
        self.addCleanup(signal.alarm, 0)
        os.mkfifo(self.folder / "begun")
        threading.Thread(target=stop_when_it_has_begun, daemon=True).start()
        script = f"cd {self.folder}; trap ': > cleaned; exit' TERM; : > begun; for i in $(seq 120); do sleep 1; done"
        self.jobs.command_of = lambda part: list(part.command)
        self.assertEqual(self.run_parts(shell_part("a", script), shell_part("b", "echo ok 1")), {})
        self.assertTrue((self.folder / "cleaned").exists())

    def test_only_a_whole_pass_is_remembered(self) -> None:
        for name, result in (("a", Result(passed=2)), ("b", Result(passed=1, failed=1)), ("c", Result(skipped=1))):
            save_if_passed(self.folder, name, result)
        (self.folder / "d.json").write_text('{"passed": ')
        self.assertEqual(load_passed(self.folder), {"a": Result(passed=2)})

    def test_a_frozen_copy_has_the_commit_and_keeps_its_builds(self) -> None:
        def commit(text: str) -> None:
            (source / "file").write_text(text)
            git(source, "add", "--all")
            git(source, "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--quiet", "-m", text)

        source, copy = self.folder / "source", self.folder / "source/build/frozen"
        git(self.folder, "init", "--quiet", str(source))
        (source / ".gitignore").write_text("/build\n")
        commit("first")
        commit("second")
        (source / "file").write_text("not committed")
        freeze(source, "HEAD", copy)
        self.assertEqual((copy / "file").read_text(), "second")
        (copy / "build").mkdir()
        for name in ("build/disk", "left-over"):
            (copy / name).touch()
        freeze(source, "HEAD~", copy)
        self.assertEqual((copy / "file").read_text(), "first")
        self.assertEqual(((copy / "build/disk").exists(), (copy / "left-over").exists()), (True, False))


if __name__ == "__main__":
    unittest.main()
