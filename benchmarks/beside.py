"""Runs the services of an earlier commit on today's stack, so that one run of a benchmark compares both versions."""

import os
import subprocess
from dataclasses import replace

from e2e.releases import OPTIONAL, SOURCES, find_python, unpack
from e2e.stack.services import SERVICES, Runner

TODAY = "today"
"""The version of this checkout."""


def runner_of(today: Runner, version: str) -> Runner:
    """Return a runner for the services of a commit, with those of today's flags that they know."""
    if version == TODAY:
        return today
    source = today.layout.directory / version
    unpack(version, source)
    python, arguments = find_python(version), {}
    environment = os.environ | {"PYTHONPATH": str(source / "providers")}
    for service in (*SERVICES, *OPTIONAL.values(), SOURCES):
        if service.name not in today.chart_arguments:
            continue
        command = [python, "-m", service.module, "--help"]
        known = subprocess.check_output(command, cwd=source, env=environment, text=True)  # noqa: S603 — our own programs
        arguments[service.name] = [one for one in today.chart_arguments[service.name] if one.split("=")[0] in known]
    return replace(today, source=source, python=python, chart_arguments=arguments)
