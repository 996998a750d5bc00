"""Runs the services of an earlier commit on today's stack, so that one run of a benchmark compares both versions."""

import subprocess
import sys
from dataclasses import replace

from e2e.releases import unpack
from e2e.stack.services import SERVICES, Runner

TODAY = "today"
"""The version of this checkout."""


def runner_of(today: Runner, version: str) -> Runner:
    """Return a runner for the services of a commit, with those of today's flags that they know."""
    if version == TODAY:
        return today
    source = today.layout.directory / version
    unpack(version, source)
    arguments = {}
    for service in SERVICES:
        command = [sys.executable, "-m", service.module, "--help"]
        known = subprocess.check_output(command, cwd=source, text=True)  # noqa: S603 — our own programs
        arguments[service.name] = [one for one in today.chart_arguments[service.name] if one.split("=")[0] in known]
    return replace(today, source=source, chart_arguments=arguments)
