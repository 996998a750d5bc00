"""Says what answers for a name that has no RecordSet. A name server's answer outranks the prediction."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.shared.diagnosis.lookup import Origin, Prediction, describe
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.contract.content import Content, read_shown_content

if TYPE_CHECKING:
    from kubectl_dns.shared.diagnosis.dns_queries import NameAnswer

_HIDDEN = "a record that you cannot see"


@dataclass(frozen=True, slots=True)
class OtherAnswer:
    """What one Zone answers for a name."""

    place: Place
    predicted: Prediction
    is_certain: bool
    """True if the prediction knows all records of the Zone."""
    heard: NameAnswer | None = None

    @property
    def is_delegated(self) -> bool:
        """True if other name servers decide."""
        return self.heard.is_referral if self.heard else self.predicted.origin is Origin.DELEGATION

    @property
    def is_from_wildcard(self) -> bool:
        """True if a known wildcard answers."""
        return self.predicted.origin is Origin.WILDCARD

    @property
    def is_ending(self) -> bool:
        """True if only deleted records answer."""
        records = self.predicted.records
        return bool(records) and all(record.deleted for record in records)

    @property
    def values(self) -> Sequence[str]:
        """The values of the answer, as far as they are known."""
        if self.is_delegated:
            return ()
        if self.heard:
            return self.heard.values
        values: list[str] = []
        for record in self.predicted.records:
            values += record.values
        return values

    @property
    def content(self) -> Content:
        """The values of the answer, for a comparison by meaning. Its type may be CNAME, whatever was asked for."""
        if self.heard:
            return read_shown_content(self.heard.type, self.values)
        records = self.predicted.records
        return read_shown_content(records[0].type if records else "", self.values)

    @property
    def answers(self) -> bool | None:
        """Whether the name has an answer. None if that cannot be told."""
        if self.is_delegated:
            return None
        if self.heard or self.is_certain or self.predicted.origin is Origin.RECORD:
            return bool(self.values)
        return None

    @property
    def text(self) -> str:
        """The answer and its origin as a part of a sentence, or "" if there is nothing to say."""
        heard = self.heard
        predicted = self.predicted
        if heard is None:
            return describe(predicted, is_certain=self.is_certain)
        if heard.is_referral:
            return f"{heard.server} sends resolvers on to {', '.join(heard.values)}"
        if not heard.values:
            why = describe(predicted, is_certain=True) if predicted.origin is Origin.NONE else ""
            if predicted.origin is Origin.WILDCARD:
                why = f"the wildcard {predicted.records[0].name} does not answer for it, because of {_HIDDEN}"
            return f"{heard.server} has no answer: {why}" if why else f"{heard.server} has no answer"
        answer = f"{heard.server} answers {heard.type} {', '.join(heard.values)}"
        if predicted.origin is Origin.RECORD:
            return answer
        if predicted.origin is Origin.WILDCARD and self._is_as_predicted:
            return f"{answer}, from {predicted.records[0].name} ({predicted.records[0].origin})"
        return f"{answer}, from a wildcard or {_HIDDEN}"

    @property
    def is_unexplained(self) -> bool:
        """True if a server has an answer that no known record gives."""
        return self.heard is not None and bool(self.values) and not self._is_as_predicted

    @property
    def _is_as_predicted(self) -> bool:
        records = self.predicted.records
        if any(record.alias or record.is_proxied for record in records):
            return True
        expected: set[str] = set()
        for record in records:
            expected |= record.content.values
        return self.content.values <= expected

    def as_json(self) -> Document:
        """Return the fields that scripts read."""
        predicted = self.predicted
        return {
            "zone": as_reference(self.place.zone),
            "answers": self.answers,
            "delegated": self.is_delegated,
            "values": self.values,
            "server": self.heard and self.heard.server,
            "records": [record.as_json() for record in predicted.records],
            "blockedBy": predicted.blocker and predicted.blocker.as_json(),
        }


def find_answer(view: View, place: Place, name: str, type_: str, servers: Sequence[str] | None) -> OtherAnswer:
    """Predict the answer of a Zone. Unless `servers` is None, also ask them, or else the Zone's own."""
    heard = None
    if servers is not None and place.zone not in view.silent_zones:
        from kubectl_dns.shared.diagnosis import dns_queries  # noqa: PLC0415 — slow imports that only a query needs

        heard = dns_queries.look_up(servers or place.name_servers, name, type_, recursive=place.private)
        if heard is None:
            view.silent_zones.add(place.zone)
    return OtherAnswer(place, view.published(place).predict(name, type_), view.knows_all_of(place), heard)
