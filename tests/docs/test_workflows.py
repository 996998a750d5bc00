"""The workflows: what they run exists, what they take from elsewhere is pinned, and rights are given job by job."""

import importlib.util
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.makefiles import TARGETS, TEXT

ROOT = Path(__file__).parents[2]
FILES = sorted((ROOT / ".github" / "workflows").glob("*.yaml"))
_USES = re.compile(r"^\s*(?:- )?uses: (\S+)(.*)$", re.MULTILINE)
_PINNED = re.compile(r"[\w.-]+/[\w./-]+@[0-9a-f]{40}")
_VERSION = re.compile(r" # v\d+\.\d+\.\d+")


def unpinned(text: str) -> list[str]:
    """Return what is used without the hash of a commit and the version that it stands for; our own files need none."""
    return [
        used
        for used, rest in _USES.findall(text)
        if not (used.startswith("./") or (_PINNED.fullmatch(used) and _VERSION.fullmatch(rest)))
    ]


def jobs(file: Path) -> dict[str, dict[str, Any]]:
    found: dict[str, dict[str, Any]] = yaml.safe_load(file.read_text())["jobs"]
    return found


def scripts(file: Path) -> list[str]:
    return [step["run"] for job in jobs(file).values() for step in job.get("steps", []) if "run" in step]


def inputs(file: str, job: str, action: str) -> dict[str, Any]:
    steps = jobs(ROOT / ".github/workflows" / file)[job]["steps"]
    return next(dict(step["with"]) for step in steps if step.get("uses", "").startswith(f"{action}@"))


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_actions_are_pinned_by_commit(file: Path) -> None:
    assert unpinned(file.read_text()) == []


def test_an_action_by_its_tag_is_found() -> None:
    commit = "a" * 40

    assert unpinned(f"- uses: one/two@v4\n  uses: one/two@{commit} # v4.1.0\n- uses: one/two@{commit}\n") == [
        "one/two@v4",
        f"one/two@{commit}",
    ]


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_a_workflow_may_read_the_code_and_a_job_no_more_than_it_says(file: Path) -> None:
    assert yaml.safe_load(file.read_text())["permissions"] == {"contents": "read"}
    for name, job in jobs(file).items():
        assert "uses" in job or job["timeout-minutes"] <= (150 if (file.name, name) == ("ci.yaml", "test") else 60)
        creates_the_release = (file.name, name) == ("release.yaml", "upload")
        assert job.get("permissions", {}).get("contents", "read") == ("write" if creates_the_release else "read")


def test_the_job_that_creates_the_release_has_no_checkout_and_no_other_right() -> None:
    job = jobs(ROOT / ".github/workflows/release.yaml")["upload"]

    assert job["permissions"] == {"contents": "write"}
    assert [step["uses"].partition("@")[0] for step in job["steps"] if "uses" in step] == ["actions/download-artifact"]


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_what_a_step_runs_exists(file: Path) -> None:
    text = "\n".join(scripts(file))

    assert set(re.findall(r"\bmake ([a-z][a-z0-9-]*)", text)) <= TARGETS
    assert [
        one for one in re.findall(r"python -m (e2e[\w.]*|tools[\w.]*)", text) if not importlib.util.find_spec(one)
    ] == []
    assert [one for one in re.findall(r"(?:charts|e2e|tests)/[\w./-]+", text) if not (ROOT / one).exists()] == []


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_scripts_get_what_others_may_choose_through_the_environment(file: Path) -> None:
    """An expression inside of a script is code for whoever chooses its value."""
    free = {"matrix.kubernetes"}
    used = {one for script in scripts(file) for one in re.findall(r"\$\{\{\s*([^}]+?)\s*\}\}", script)}

    assert used <= free


def test_a_release_is_checked_signed_and_says_what_is_in_it() -> None:
    (file,) = [one for one in FILES if one.name == "release.yaml"]
    text = "\n".join(scripts(file))

    assert re.findall(r"make ([\w-]+)", text) == ["release-check", "release-files", "release-scan", "release-push"]
    assert scripts(file.with_name("images.yaml")) == ["make release-image", "make release-sboms && make release-scan"]
    assert {jobs(file)[name]["uses"].rpartition("/")[2] for name in ("tests", "kind")} == {"ci.yaml", "e2e.yaml"}
    assert list_earlier_jobs("push") == {"check", "tests", "kind", "images", "files"}


def test_images_are_scanned_in_pull_requests_and_on_a_schedule_with_the_programs_of_a_release() -> None:
    file = ROOT / ".github/workflows/images.yaml"
    triggers = yaml.safe_load(file.read_text())[True]  # YAML 1.1 reads the key `on` as a boolean
    (scan,) = [step for step in jobs(file)["build"]["steps"] if "release-scan" in step.get("run", "")]

    assert {"pull_request", "schedule"} <= set(triggers)
    assert scan["if"] == "${{ !inputs.base }}"
    assert list_scanners(file) == list_scanners(file.with_name("release.yaml")) != []


def list_scanners(file: Path) -> list[str]:
    return [used for used, _ in _USES.findall(file.read_text()) if used.startswith("anchore/")]


def list_earlier_jobs(name: str) -> set[str]:
    """Return the jobs of the release that must succeed before this one starts."""
    needs = jobs(ROOT / ".github/workflows/release.yaml")[name].get("needs", [])
    direct = [needs] if isinstance(needs, str) else needs
    return {*direct}.union(*map(list_earlier_jobs, direct))


def test_the_tag_is_checked_first_and_a_manual_run_reaches_no_job_that_may_write() -> None:
    release = jobs(ROOT / ".github/workflows/release.yaml")
    writers = {name for name, job in release.items() if "write" in job.get("permissions", {}).values()}

    assert [name for name in release if "check" not in list_earlier_jobs(name)] == ["check"]
    assert release["push"]["if"] == "github.event_name == 'push'"
    assert writers == {"push", *(name for name in release if "push" in list_earlier_jobs(name))}


@pytest.mark.parametrize(
    ("file", "job", "variable"), [("release.yaml", "pypi", "PUBLISH_PYPI"), ("site.yaml", "build", "PUBLISH_SITE")]
)
def test_pypi_and_the_site_wait_until_the_owner_turns_them_on(file: str, job: str, variable: str) -> None:
    assert jobs(ROOT / ".github/workflows" / file)[job]["if"].split(" && ")[0] == f"vars.{variable} == 'true'"
    assert f"`{variable}=true`" in (ROOT / "CONTRIBUTING.md").read_text()


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)
def test_no_checkout_keeps_its_token_and_no_runner_changes_by_itself(file: Path) -> None:
    steps = [step for job in jobs(file).values() for step in job.get("steps", [])]
    checkouts = [step for step in steps if step.get("uses", "").startswith("actions/checkout@")]

    assert {step["with"]["persist-credentials"] for step in checkouts} == {False}
    assert "-latest" not in file.read_text()


@pytest.mark.parametrize(
    ("exists", "call"),
    [
        (True, "release upload v1.2.3 dist/a.tgz --clobber"),
        (False, "release create v1.2.3 dist/a.tgz --verify-tag --notes-file dist/NOTES.md --prerelease=false"),
    ],
)
def test_the_files_go_to_a_release_that_exists_or_to_a_new_one(exists: bool, call: str, tmp_path: Path) -> None:
    (tmp_path / "dist").mkdir()
    (tmp_path / "dist/a.tgz").touch()
    (tmp_path / "gh").write_text(f'#!/bin/sh\n[ "$2" != view ] || exit {int(not exists)}\necho "$@"\n')
    (tmp_path / "gh").chmod(0o755)
    script = jobs(ROOT / ".github/workflows/release.yaml")["upload"]["steps"][-1]["run"]
    variables = {"PATH": str(tmp_path), "GITHUB_REF_NAME": "v1.2.3", "IS_CANDIDATE": "false"}

    printed = subprocess.check_output(["/bin/sh", "-ec", script], cwd=tmp_path, env=variables, text=True)  # noqa: S603 — our own step

    assert printed == f"{call}\n"


def test_kind_has_a_version_and_its_node_image_a_digest() -> None:
    given = inputs("e2e.yaml", "kind", "helm/kind-action")

    assert given["cluster_name"] == yaml.safe_load((ROOT / given["config"]).read_text())["name"]
    assert (given["version"], given["node_image"].partition("@")[2]) == ("${{ matrix.kind }}", "${{ matrix.digest }}")
    for row in jobs(ROOT / ".github/workflows/e2e.yaml")["kind"]["strategy"]["matrix"]["include"]:
        kubernetes, kind = (int(row[name].split(".")[1]) for name in ("kubernetes", "kind"))
        assert re.fullmatch("sha256:[0-9a-f]{64}", row["digest"])
        assert kubernetes < 36 or kind >= 32, "an older kind cannot load images into these nodes"


@pytest.mark.parametrize(("file", "job"), [("ci.yaml", "test"), ("e2e.yaml", "kind")])
def test_a_job_that_runs_an_earlier_release_has_the_history(file: str, job: str) -> None:
    assert inputs(file, job, "actions/checkout")["fetch-depth"] == 0


def test_everything_runs_in_one_workflow() -> None:
    (file,) = [one for one in FILES if one.name == "ci.yaml"]
    job = jobs(file)["test"]

    assert {".ci/run", "make test-all", "make demos"} <= {step.get("run") for step in job["steps"]}


def test_the_demo_runs_on_macos_and_on_arm_linux() -> None:
    job = jobs(ROOT / ".github/workflows/ci.yaml")["demo"]
    mac, linux = job["strategy"]["matrix"]["runner"]

    assert re.fullmatch(r"macos-\d+", mac), "the runners with a suffix may have Intel processors"
    assert re.fullmatch(r"ubuntu-[\d.]+-arm", linux)
    assert {"run": "make demo"} in job["steps"]


def test_the_demo_and_the_plugin_run_each_night_on_the_newest_python_that_the_package_names() -> None:
    job = jobs(ROOT / ".github/workflows/ci.yaml")["newest-python"]
    *_, newest = re.findall(r"Python :: (3\.\d+)", (ROOT / "pyproject.toml").read_text())

    assert "github.event_name == 'schedule'" in job["if"]
    assert job["env"]["UV_PYTHON"] == newest
    assert [step["run"] for step in job["steps"] if "run" in step] == ["make demo", "make unit-plugin"]


def test_our_tables_are_compared_with_the_latest_external_dns_each_night() -> None:
    job = jobs(ROOT / ".github/workflows/ci.yaml")["newest-external-dns"]

    assert "github.event_name == 'schedule'" in job["if"]
    assert {"run": "make interop-tables SOURCE=latest"} in job["steps"]


def test_what_an_image_holds_is_checked_and_silence_is_no_answer() -> None:
    (file,) = [one for one in FILES if one.name == "ci.yaml"]
    text = "\n".join(scripts(file))

    assert {"audit", "licences"} <= set(re.findall(r"make (\w+)", text))
    assert "$(PIP_AUDIT) --strict" in TEXT
    assert "tools.licences" in TEXT
