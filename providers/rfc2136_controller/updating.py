"""Sends one batch, and finds the cause if the server refuses it.

The server does not say which prerequisite failed. Usually a zone transfer shows it. If not, messages that have only
prerequisites find it: they change nothing.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace

import dns.tsig
import dns.update
from dns.rcode import Rcode

from libdnsapi.provider import Failure, NameChange, RecordKey, ServiceError
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.refusals import NOT_AS_TRANSFERRED, read_again, refused
from rfc2136_controller.updates import EXACT, Terms, becomes_cname, message, probe, signature_probe, stale

_UNMET = frozenset({Rcode.YXDOMAIN, Rcode.YXRRSET, Rcode.NXRRSET, Rcode.NXDOMAIN})
"""The response codes for a failed prerequisite."""
_NOT_UNDERSTOOD = frozenset({Rcode.FORMERR, Rcode.NOTIMP})
_RETRIES = 4
"""How often a batch is sent again at once. Any write to the zone fails a message that requires the SOA."""


@dataclass(slots=True)
class ZoneUpdate:
    """One batch that is being sent to a zone."""

    domain: str
    key: dns.tsig.Key
    batch: Sequence[NameChange]
    send: Callable[[dns.update.UpdateMessage], Awaitable[Rcode]]
    read: Callable[..., Awaitable[ZoneContent]]
    """Transfers the zone; with `whole=True`, all of it."""
    check_zone: Callable[[], Awaitable[object]]
    """Raises ServiceError if the server does not serve the zone to the key."""
    terms: Terms = EXACT

    async def run(self) -> None:
        """Apply the whole batch, or raise ServiceError."""
        code = await self._update()
        if code in _NOT_UNDERSTOOD:
            self.terms = Terms(private_types=False)
            code = await self._update()
        for _ in range(_RETRIES):
            if code in _UNMET and not self.terms.loose:
                self.terms = await self._other_terms()
                code = await self._update()
        if code in _UNMET:
            raise read_again(filter(self.terms.needs_soa, self.batch))
        if code != Rcode.NOERROR:
            raise await self._refusal(code)

    async def _update(self) -> Rcode:
        return await self.send(await asyncio.to_thread(message, self.domain, self.batch, self.key, self.terms))

    async def _refusal(self, code: Rcode) -> ServiceError:
        await self.check_zone()
        # A secondary also answers SERVFAIL if the answer of its primary was lost.
        if code == Rcode.SERVFAIL and not await self._holds(self.batch, self.terms):
            text = "the DNS server answered SERVFAIL; if it is a secondary, its primary may not answer"
            return ServiceError(Failure.UNKNOWN_OUTCOME, text, code.name)
        return refused(code, self.batch, whole_names=self.terms.whole_names)

    async def _other_terms(self) -> Terms:
        """Return relaxed prerequisites for retrying an UPDATE whose prerequisites failed, or raise BATCH_REFUSED."""
        try:
            return await self._terms_for_signatures() or await self._terms_for_spellings()
        except ServiceError as error:
            if error.failure is Failure.BATCH_REFUSED:
                raise
            # Nothing was applied. The engine meets the same failure when it reads the names again.
            raise read_again(self.batch, error.message) from None

    async def _terms_for_signatures(self) -> Terms | None:
        """Return the terms for CNAMEs that take the place of signed records. None if they would not help.

        Such names are deleted whole, and no prerequisite says "no other type". So a transfer must show that they have
        nothing else, and the zone must still have the SOA of that transfer.
        """
        is_signed = self.terms.whole_names or await self._meets_signatures()
        soa = (await self._unchanged(whole=False)).soa.to_text()
        return replace(self.terms, whole_names=True, soa=soa) if is_signed and soa != self.terms.soa else None

    async def _meets_signatures(self) -> bool:
        changes = list(filter(becomes_cname, self.batch))
        return bool(changes) and await self.send(signature_probe(self.domain, changes, self.key)) in _UNMET

    async def _terms_for_spellings(self) -> Terms:
        """Return relaxed prerequisites for unchanged record sets whose values the server does not recognise.

        PowerDNS compares a prerequisite with the text that it stores, and may send another spelling. A secondary that
        lags looks the same, but its SOA is not the primary's. So the SOA replaces the values in the prerequisites.
        """
        failing = await self._failing(self.batch)
        loose = await self._unrecognised(failing)
        content = await self._unchanged(whole=True)  # an edit by hand can leave the serial as it was
        terms = replace(self.terms, loose=loose, soa=content.soa.to_text())
        if not loose or not await self._holds(failing, terms):
            raise read_again(failing or self.batch, NOT_AS_TRANSFERRED)
        return terms

    async def _unchanged(self, *, whole: bool) -> ZoneContent:
        """Transfer the zone. Raises BATCH_REFUSED with the names that have changed since they were read."""
        content = await self.read(whole=whole)
        changed = stale(self.batch, content.of_names({change.name for change in self.batch}))
        if changed:
            raise read_again(changed)
        return content

    async def _failing(self, changes: Sequence[NameChange]) -> list[NameChange]:
        """Return the changes whose prerequisites fail."""
        if await self._holds(changes, self.terms):
            return []
        if len(changes) == 1:
            return list(changes)
        middle = len(changes) // 2
        return [*await self._failing(changes[:middle]), *await self._failing(changes[middle:])]

    async def _unrecognised(self, failing: Sequence[NameChange]) -> frozenset[RecordKey]:
        """Return the record sets whose values fail as a prerequisite."""
        alone = [NameChange(change.name, (before,), ()) for change in failing for before in change.before]
        return frozenset([change.before[0].key for change in alone if not await self._holds([change], self.terms)])

    async def _holds(self, changes: Sequence[NameChange], terms: Terms) -> bool:
        return await self.send(await asyncio.to_thread(probe, self.domain, changes, self.key, terms)) == Rcode.NOERROR
