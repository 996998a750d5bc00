"""Asks the real webhook's rules about a write."""

from dataclasses import replace
from functools import partial

from kubectl_dns.client.cluster import Document
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from libdnsapi.runtime.manager import Manager
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.kubectl_dns.connection.requests import refuse
from tests.webhook.objects import creation, deletion, update
from webhook.answer import message
from webhook.lookup.caches import caches
from webhook.lookup.contracts import Contracts
from webhook.lookup.gather import ClusterLookup
from webhook.routes import ENTRIES


class WebhookRules:
    """The rules see the objects of an API server in memory while the manager runs."""

    def __init__(self, api: FakeKubernetes, manager: Manager) -> None:
        self.caches = caches(manager)
        contracts = Contracts(api, self.caches.providers, partial(compile_contract, engine=InterpretingEngine()))
        nobody = frozenset[str]()
        self._lookup = ClusterLookup(api, self.caches, contracts, api.clock, controllers=nobody, ledger_writers=nobody)

    async def review(self, old: Document | None, new: Document | None) -> tuple[str, ...]:
        """Return the warnings. Raises RequestError for a refusal. `new` is None for a deletion."""
        if old is None:
            review = creation(new)
        elif new is None:
            review = deletion(old)
        else:
            review = update(old, new)

        warnings = []
        for entry in ENTRIES:
            rule = entry.rule(review) if entry.resource.kind == (old or new)["kind"] else None
            if rule is None or entry.leaves_alone(review):
                continue
            snapshot = await self._lookup.gather(entry, review)
            answer = rule(review, replace(snapshot, deadline=lambda: False))
            if not answer.allowed:
                raise refuse(422, message(answer.problems))
            warnings += answer.warnings
        return tuple(warnings)
