"""`make images`: build the images with docker or podman, and push them under the names that the charts pull."""

import argparse
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from libdnsapi import __version__
from libdnsapi.api.provider_table import BUILT_IN
from tools.generated import ROOT
from tools.release.inputs import ReleaseError, checked_registry

COMPONENTS = ("core", "webhook", *(row.name for row in BUILT_IN), "cli")


def recipe(component: str) -> list[str]:
    """Return the options that select a component's Dockerfile: its own, or the one for all other providers."""
    own = f"Dockerfile.{component}"
    if (ROOT / own).exists():
        return [f"--file={own}"]
    return ["--file=providers/Dockerfile", f"--build-arg=PROVIDER={component}"]


def _names(options: argparse.Namespace) -> dict[str, str]:
    """Return the image name of each requested component."""
    if options.push == "1" and not options.registry:
        raise ReleaseError("name the registry: make images REGISTRY=HOST/PATH. To build without pushing, set PUSH=0")
    # Nodes read a name without a registry as docker.io/library/NAME, but podman would store it as localhost/NAME.
    registry = checked_registry(options.registry or "docker.io/library")
    components = options.images.replace(",", " ").split() or COMPONENTS
    if unknown := [one for one in components if one not in COMPONENTS]:
        raise ReleaseError(f"unknown IMAGES: {' '.join(unknown)}. Choose from: {' '.join(COMPONENTS)}")
    return {one: f"{registry}/dnsapi-{one}:{__version__}" for one in components}


def _engine(given: list[str]) -> list[str]:
    for command in [given] if given else [["docker"], ["podman"]]:
        if shutil.which(command[0]):
            return command
    raise ReleaseError(f"ENGINE: {given[0]} is not installed" if given else "install docker or podman to build images")


def _commands(options: argparse.Namespace) -> list[list[str]]:
    """Return the commands to run. Pushes come last, so a failed build pushes nothing; only buildx pushes at once."""
    names, engine = _names(options), _engine(options.engine)
    builds = [[*recipe(one), f"--tag={name}", *options.build_args, "."] for one, name in names.items()]
    platform = [f"--platform={options.platforms}"] if options.platforms else []
    can_use_buildx = Path(engine[0]).name != "podman" and options.push == "1"
    if platform and can_use_buildx:
        return [[*engine, "buildx", "build", *platform, "--push", *build] for build in builds]
    if "," in options.platforms:
        raise ReleaseError("several PLATFORMS need docker and a push. Name only the platform of your nodes")

    pushes = [[*engine, "push", name] for name in names.values()] if options.push == "1" else []
    return [*([*engine, "build", *platform, *build] for build in builds), *pushes]


def _run(command: list[str]) -> None:
    sys.stderr.write(f"{shlex.join(command)}\n")
    if subprocess.run(command, cwd=ROOT, check=False).returncode != 0:  # noqa: S603 — the caller's own engine
        raise ReleaseError(f"this command failed: {shlex.join(command)}")


def main(arguments: list[str]) -> int:
    """Build and push the images, and return the exit status. Each option is the make variable of the same name."""
    parser = argparse.ArgumentParser(prog="make images", description=__doc__)
    for option in ("--registry", "--images", "--platforms"):
        parser.add_argument(option, default="")
    for option in ("--engine", "--build-args"):
        parser.add_argument(option, type=shlex.split, default=[])
    parser.add_argument("--push", choices=("0", "1"), default="1")
    try:
        for command in _commands(parser.parse_args(arguments)):
            _run(command)
    except ReleaseError as error:
        sys.stderr.write(f"error: {error}\n")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
