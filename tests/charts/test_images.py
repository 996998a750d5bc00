"""The images that the page tells to build are those that the chart pulls."""

from e2e.pages import commands, words
from tests.charts.conftest import CHART, Render
from tests.charts.values import COMPONENTS, OPTIONAL, of_kind, pods

PAGE = CHART.parents[1] / "docs" / "how-to" / "images.md"
REGISTRY = "registry.example/dns"
WITH_COMMANDS = [one for one in COMPONENTS if one not in OPTIONAL - {"sources"}]
"""The page has commands for an installation with Route 53, and names the other image."""


def images(*command: str) -> list[str]:
    """Return the images of the page's commands that begin with these words."""
    lines = [words(line) for line in commands(PAGE)]
    return [word for line in lines if line[:2] == [*command] for word in line if word.startswith(REGISTRY)]


def test_the_page_builds_pushes_and_loads_what_the_chart_pulls(render: Render) -> None:
    documents = render(
        {"global": {"image": {"registry": REGISTRY}}, **{one: {"enabled": True} for one in WITH_COMMANDS}}
    )
    pulled = {container["image"] for pod in pods(of_kind(documents, "Deployment")) for container in pod["containers"]}

    assert set(images("docker", "build")) == pulled
    assert images("docker", "build") == images("docker", "push") == images("kind", "load")


def test_each_image_is_built_by_its_own_file() -> None:
    builds = [words(line) for line in commands(PAGE) if line.startswith("docker build")]

    assert len(builds) == 3
    for line in builds:
        file, image = line[line.index("-f") + 1], line[line.index("-t") + 1]
        assert image.startswith(f"{REGISTRY}/{file.replace('Dockerfile.', 'dnsapi-')}:")
        assert (PAGE.parents[2] / file).is_file()
