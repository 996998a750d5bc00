"""Each command that installs the package chooses its Python. With a newer one, a dependency may need a compiler."""

import re

import pytest

from tests.docs.pages import PAGES, ROOT

VERSION = (ROOT / ".python-version").read_text().strip()
FILES = [*PAGES, *ROOT.glob("examples/**/*.yaml"), *ROOT.glob("charts/**/NOTES.txt"), ROOT / "tools/passages.toml"]
_COMMAND = re.compile(
    r"(?:uv tool (?:install|run)|uvx|uv venv|uv pip install|pipx (?:install|run)|(?:python[\d.]* -m )?pip3? install"
    r"|python[\d.]* -m venv)\b[^`\n]*"
)


def list_commands_without_python(text: str) -> list[str]:
    """Return the commands that leave the choice of Python to the machine."""
    environments = re.findall(rf"uv venv --python {VERSION} (\S+)", text)
    choices = {VERSION, f"python{VERSION}", *environments}

    found = []
    for command in _COMMAND.findall(text):
        option = re.search(r"--python (\S+)", command)
        python = option[1] if option else command.split()[0]
        if python not in choices:
            found.append(command)
    return found


def test_each_command_chooses_the_python_of_the_images() -> None:
    found = []
    for file in FILES:
        text = file.read_text()
        if file.name == "CHANGELOG.md":  # only its newest section becomes the notes of a release
            text = text.split("\n## ")[1]
        found += [f"{file.relative_to(ROOT)}: {command}" for command in list_commands_without_python(text)]

    assert found == []


@pytest.mark.parametrize(
    "command",
    [
        "pipx install",
        "pip install './dnsapi.whl[cli]'",
        "python3 -m pip install .",
        "python3 -m venv env",
        "uv tool install --python 3.99 '.[cli]'",
        "uv pip install --python unknown-env .",
    ],
)
def test_a_command_that_chooses_no_python_or_another_one_is_found(command: str) -> None:
    assert list_commands_without_python(f"Run `{command}`.") == [command]
