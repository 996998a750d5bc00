# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The README's chart values and the output of `init`, at Route 53 and at Cloudflare.

`make judge NAMES=1000 SEED=2` plays a larger world.
"""

import os
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from e2e.followers.internet import Internet, resolving_at
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; `make judge` starts the guard
from e2e.judge.installation import Installation, admit_teams, apply_init, run_stack
from e2e.judge.providers import PROVIDERS
from e2e.judge.stories import generate_world
from e2e.judge.trial import Trial
from e2e.judge.users import sign_in
from e2e.repetitions import repeated
from e2e.stack.layout import ROOT

NAMES = int(os.environ.get("NAMES") or 0)
SEED = int(os.environ.get("SEED") or 1)


@pytest.mark.parametrize("name", repeated(PROVIDERS, first=["route53"]))
def test_the_resolver_agrees_with_all_that_is_said(name: str, tmp_path: Path) -> None:
    provider = PROVIDERS[name]
    world = generate_world(SEED, NAMES, provider.features)
    with ExitStack() as started:
        stack = started.enter_context(run_stack(ROOT / ".local" / f"judge-{name}", provider.features))
        kube = started.enter_context(closing(stack.kube()))
        internet = Internet(tmp_path, started, with_unbound=True)
        unbound = internet.resolvers[-1]
        started.enter_context(resolving_at(unbound.port))

        account = provider.open_account(stack, kube, internet, world.existing)
        admit_teams(kube, provider.features)
        installation = Installation(kube, apply_init(kube, account, provider.features), account, stack)
        owner = started.enter_context(sign_in(kube.kubeconfig, is_owner=True))
        tenant = started.enter_context(sign_in(kube.kubeconfig, is_owner=False))
        trial = Trial(world, installation, unbound, owner, tenant, tmp_path)
        trial.run()
        if provider.features.is_grown:
            trial.judge_an_hour_later()

    print(f"\nWhat was said at {name}:\n{trial.score.summarise()}")
    if trial.score.faults:
        pytest.fail("\n".join(trial.score.faults), pytrace=False)
