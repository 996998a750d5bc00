from dataclasses import dataclass, field

from benchmarks.arrivals import Arrivals
from e2e.emulators.route53.edits import BatchDocument, ChangeDocument, RecordDocument


@dataclass
class Log:
    """What an emulator says of its batches."""

    batches: list[BatchDocument] = field(default_factory=list)

    def apply(self, time: float, action: str, *names: str, ttl: int = 300) -> None:
        changes = tuple(
            ChangeDocument.model_validate(
                {"action": action, "recordSet": RecordDocument(name=f"{name}.example.com.", type="A", ttl=ttl)}
            )
            for name in names
        )
        sequence = len(self.batches) + 1
        batch = BatchDocument(
            sequence=sequence, time=time, account_id="1", hosted_zone_id="Z", zone="", change_id="C", changes=changes
        )
        self.batches.append(batch)

    def log(self, after: int = 0) -> list[BatchDocument]:
        return [batch for batch in self.batches if batch.sequence > after]


def test_a_version_of_a_record_set_arrives_with_the_batch_that_first_brought_it() -> None:
    log = Log()
    log.apply(1, "CREATE", "a")
    arrivals = Arrivals(log)  # type: ignore[arg-type]
    log.apply(2, "CREATE", "b", "c")
    log.apply(3, "DELETE", "b")
    log.apply(4, "UPSERT", "b", ttl=60)
    log.apply(5, "CREATE", "b")

    assert arrivals.of([("c.example.com", 300), ("b.example.com", 300), ("b.example.com", 60)]) == [2, 2, 4]
