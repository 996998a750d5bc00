"""`make mutations`: switches off one safety rule at a time. The simulation must notice each."""

import importlib
import inspect
import pkgutil
import sys
import textwrap
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from itertools import chain, count, takewhile
from pathlib import Path
from types import CodeType
from typing import NamedTuple

import yaml

from tests.simulation.hunt import collect_rarely
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.search import search
from tests.simulation.story import RUNS, TOO_LONG

CPU_LIMIT = 120
"""Seconds in which generated stories must notice a rule."""
PACKAGES = {
    "engine": "libdnsapi.engine.zone",
    "history": "libdnsapi.engine.zone.history",
    "core": "core_controller.zoneunit",
    "followers": "core_controller.followers",
    "contract": "libdnsapi.contract",
    "rfc2136": "rfc2136_controller",
    "api": "libdnsapi.api",
    "rules": "libdnsapi.rules",
    "azure": "azure_controller",
    "cloudflare": "cloudflare_controller",
    "ledger": "libdnsapi.ledger",
    "runtime": "libdnsapi.runtime",
    "route53": "route53_controller",
    "sources": "sources_controller",
    "source_rules": "libdnsapi.sources",
    "bridge": "bridge_controller",
}


class Mutation(NamedTuple):
    """An edit of one function's source, and the provider or kind of story in which the rule matters."""

    rule: str
    function: str
    """Begins with a key of PACKAGES."""
    old: str
    new: str
    provider: str
    story: str = ""
    """A test in the folder `stories`, for a race that too few random stories have."""
    seed: int = 0
    """Is played first, because its story noticed the edit last time. If it no longer does, all seeds from 0 follow."""

    @contextmanager
    def applied(self) -> Iterator[None]:
        """Replace the function's code, so that every module that has imported it runs the edit."""
        package, _, path = self.function.partition(".")
        function = pkgutil.resolve_name(f"{PACKAGES[package]}.{path}")
        source, original = textwrap.dedent(inspect.getsource(function)), function.__code__
        assert source.count(self.old) == 1, f"{self.function} must contain this once: {self.old}"
        module = compile(source.replace(self.old, self.new), f"<{self.rule}>", "exec")
        function.__code__ = next(
            code for code in module.co_consts if isinstance(code, CodeType) and code.co_name == original.co_name
        )
        try:
            yield
        finally:
            function.__code__ = original


RULE_FILES = sorted(Path(__file__).with_name("safety_rules").glob("*.yaml"))
MUTATIONS = [Mutation(**row) for file in RULE_FILES for row in yaml.safe_load(file.read_text())]


def try_out(mutation: Mutation) -> tuple[bool, str]:
    """Return whether the simulation noticed, and how. The story must pass with the rule in place."""
    if mutation.story:
        return _try_kept_story(mutation)
    until = time.process_time() + CPU_LIMIT
    seeds = takewhile(lambda _: time.process_time() < until, chain([mutation.seed], count()))
    with mutation.applied():
        failure = search(mutation.provider, seeds).failure
    if failure is None:
        return False, f"not noticed in {CPU_LIMIT} s of CPU"
    if (
        failure.error.promise in {RUNS, TOO_LONG}
        or "reconcile failed" in str(failure.error)
        or failure.story.play() is not None
    ):
        return False, f"seed {failure.seed} fails for another reason: {failure.error}"
    advice = "" if failure.seed == mutation.seed else " (record this seed in safety_rules/)"
    return True, f"seed {failure.seed} breaks: {failure.error.promise}{advice}"


def kept_story(name: str) -> Callable[[], None]:
    files = Path(__file__).with_name("stories").glob("*/test_*.py")
    modules = (importlib.import_module(f"tests.simulation.stories.{file.parent.name}.{file.stem}") for file in files)
    return next(getattr(module, name) for module in modules if hasattr(module, name))


def _try_kept_story(mutation: Mutation) -> tuple[bool, str]:
    """Only the judge counts, not an assertion of the test."""
    play = kept_story(mutation.story)
    play()
    try:
        with mutation.applied():
            play()
    except BrokenPromiseError as error:
        return True, f"a kept story breaks: {error.promise}"
    except AssertionError:
        return False, "only an assertion of its kept story fails"
    return False, "not noticed in its kept story"


def main(words: list[str]) -> int:
    """Try all rules, or those whose names contain one of these words."""
    chosen = [each for each in MUTATIONS if not words or any(word in each.rule for word in words)]
    noticed: list[Mutation] = []
    with ProcessPoolExecutor(initializer=collect_rarely) as pool:
        for mutation, (is_noticed, how) in zip(chosen, pool.map(try_out, chosen), strict=True):
            noticed += [mutation] if is_noticed else []
            print(f"{'ok  ' if is_noticed else 'FAIL'} {mutation.rule} ({mutation.provider}): {how}")
    written = sum(bool(each.story) for each in noticed)
    ways = f"{len(noticed) - written} by generated stories, and {written} by stories written for them"
    print(f"{len(noticed)} of {len(chosen)} rules were noticed: {ways}.")
    return 0 if noticed == chosen else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
