"""The Dockerfiles of the services are one recipe, and what all of them promise about the image at run time."""

import re
import tomllib
from pathlib import Path

import pytest

from e2e.cluster.images import KUBECTL
from e2e.toolchain.programs import NEWEST_KUBERNETES
from libdnsapi.api.provider_table import BUILT_IN
from tools.release import images, staging

ROOT = Path(__file__).parents[2]
OWN_FILE = [row for row in BUILT_IN if (ROOT / f"Dockerfile.{row.name}").is_file()]
"""The providers that were released with a Dockerfile of their own. Others use providers/Dockerfile."""
MODULES = {"core": "core_controller", "webhook": "webhook"} | {row.name: row.package for row in OWN_FILE}
SOURCES = "COPY sources_controller /app/sources_controller\n"
"""Core's image runs the sources, too."""
STARTS = {one: f'["python", "-m", "{module}"]' for one, module in MODULES.items()} | {"cli": '["kubectl-dns"]'}
FILES = {ROOT / f"Dockerfile.{one}": start for one, start in STARTS.items()}
FILES[ROOT / "providers" / "Dockerfile"] = '["python", "-m", "provider"]'
each_file = pytest.mark.parametrize("file", FILES, ids=lambda file: file.name)


def recipe(component: str) -> str:
    """Return a Dockerfile with its component's names replaced; description and ports are its own."""
    text = (ROOT / f"Dockerfile.{component}").read_text()
    text = re.sub(r"image.description=.*", "", re.sub(r"^EXPOSE .*$", "EXPOSE", text, flags=re.MULTILINE))
    return re.sub(rf"\b({MODULES[component]}|{component})\b", "COMPONENT", text)


@pytest.mark.parametrize("component", [one for one in MODULES if one != "core"])
def test_they_differ_in_names_alone(component: str) -> None:
    assert recipe(component).replace("COPY providers/", "COPY ") == recipe("core").replace(SOURCES, "", 1)


@each_file
def test_an_image_runs_as_a_number_without_a_shell_and_from_the_lock(file: Path) -> None:
    build, _, final = file.read_text().rpartition("FROM ")

    assert "uv sync --frozen --no-dev" in build
    assert "\nUSER 65532:65532\n" in final
    assert f"\nENTRYPOINT {FILES[file]}\n" in final


@each_file
def test_nothing_has_to_be_compiled_at_a_start(file: Path) -> None:
    build, _, final = file.read_text().rpartition("FROM ")

    assert "UV_COMPILE_BYTECODE=1" in build
    assert "compileall -q /app" in build or "uv pip install" in build
    assert 'sysconfig.get_path("stdlib")' in final


def test_the_file_for_any_provider_is_the_same_recipe() -> None:
    lines = (ROOT / "providers" / "Dockerfile").read_text().splitlines()
    own = re.compile(r"core|sources|^#|uv sync|compileall -q /app|image.description")

    assert [
        line
        for line in (ROOT / "Dockerfile.core").read_text().splitlines()
        if line not in lines and not own.search(line)
    ] == []


def test_every_image_is_released() -> None:
    """A Dockerfile without a component would never be built."""
    assert set(images.COMPONENTS) == {*STARTS, *(row.name for row in BUILT_IN)}
    assert {file.suffix.removeprefix(".") for file in ROOT.glob("Dockerfile.*")} == set(STARTS)


@each_file
def test_every_stage_names_the_base_that_a_release_replaces_by_its_digest(file: Path) -> None:
    assert set(re.findall(r"^FROM (\S+)", file.read_text(), re.MULTILINE)) == {staging.BASE}


def test_the_command_line_has_the_kubectl_of_the_kubernetes_that_is_tested() -> None:
    assert f"registry.k8s.io/kubectl:v{NEWEST_KUBERNETES}" == KUBECTL
    assert f"COPY --from={KUBECTL} /bin/kubectl " in (ROOT / "Dockerfile.cli").read_text()


def test_the_wheel_of_the_command_line_can_be_built_from_what_the_images_may_copy() -> None:
    """Docker sees only what .dockerignore lets through."""
    seen = {line.removeprefix("!") for line in (ROOT / ".dockerignore").read_text().splitlines() if line[:1] == "!"}
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    wheel = project["tool"]["hatch"]["build"]["targets"]["wheel"]
    needed = [*wheel["packages"], *wheel["force-include"], "README.md", "pyproject.toml"]

    assert {Path(one).parts[0] for one in needed} <= seen
