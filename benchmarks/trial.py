"""A trial only shows that a benchmark still runs. `DNSAPI_BENCH_TRIAL=1` asks for one.

Smaller sizes alone do not make a benchmark quick, because most of its time is waiting: for budgets to refill, for
Route 53 to publish a change, or between two samples. A trial takes every step, but cuts these waits and takes few
samples. So its figures mean nothing, and it does not fail if it misses a goal.
"""

import os

from pydantic import JsonValue

from e2e.emulators.route53.profiles import AWS, settings_of

VARIABLE = "DNSAPI_BENCH_TRIAL"
IS_TRIAL = os.environ.get(VARIABLE) == "1"


def shorten[T](full: T, *, trial: T) -> T:
    """Return the length of a wait, or a number of samples, for this kind of run."""
    return trial if IS_TRIAL else full


def build_aws_settings() -> dict[str, JsonValue]:
    """Return the emulator's settings for the pace and the limits of a real account."""
    settings = settings_of(AWS)
    if IS_TRIAL:
        settings["insyncDelaySeconds"] = 0.5
    return settings
