"""Judges a system at rest: the statuses are true, and what is wanted is reached unless it needs a person."""

from collections.abc import Iterator

from tests.simulation.dnssec.caches import Caches, ds_of, fits
from tests.simulation.dnssec.judge import TRUE
from tests.simulation.dnssec.objects import CHILDREN, PARENT, Objects, is_live
from tests.simulation.dnssec.provider import Keys
from tests.simulation.judge.objects import condition

ENDS = "It ends"
CONFLICT = "ProviderConflict"
"""A stranger has written the record, or we did after the backup. Other stories judge ownership."""
Findings = Iterator[tuple[str, str]]


class Results:
    """All faults, pauses and waiting times are over."""

    def __init__(self, objects: Objects, caches: Caches) -> None:
        self._objects = objects
        self._ds, self._ns = caches.current("DS").values, caches.current("NS").values
        self._ds_ttl = caches.current("DS").ttl

    def findings(self) -> Findings:
        objects = self._objects
        for child in CHILDREN:
            if keys := objects.keys(child):
                yield from self._wish(child, keys)
                yield from self._status(child, keys)
        if is_live(objects.claim("ds")):
            yield from self._ds_status()
        if (keys := objects.keys(child := objects.followed("ns"))) and is_live(objects.zone(child)):
            yield from self._delegation(child, keys)

    def _has_ds(self, keys: Keys) -> bool:
        return bool(self._ds) and (keys.server in self._ns or fits(self._ds, keys.published))

    def _wish(self, child: str, keys: Keys) -> Findings:
        objects = self._objects
        wish = None if objects.provider.is_manual else objects.wish(child)
        is_held = wish and keys.signs and (self._has_ds(keys) or objects.cause(child) == "Registrar")
        if not is_live(objects.zone(child)):
            uses = {"ns": keys.server in self._ns, "ds": self._has_ds(keys)}
            has_no_heir = any(is_used and objects.followed(claim) not in {"", child} for claim, is_used in uses.items())
            if not (is_held or has_no_heir):  # a record stays until the Zone that its RecordSet names now can take over
                yield ENDS, f"the deleted Zone {child} stays"
        elif (wish == "Signed" and not keys.signs) or (wish == "Unsigned" and keys.made and not is_held):
            yield ENDS, f"{child} is not {wish}: {objects.status(child)}"

    def _status(self, child: str, keys: Keys) -> Findings:
        objects, status = self._objects, self._objects.status(child)
        is_secured = bool(objects.zone(PARENT) and self._ds) and keys.server in self._ns
        if not is_live(objects.zone(child)) or not (status or is_secured or objects.wish(child) is not None):
            return
        if status.get("state") not in self._states(child, keys) or set(status.get("keys", ())) != set(keys.published):
            yield TRUE, f"{child} shows {status.get('state')}, and waits for {objects.cause(child) or 'nothing'}"
        elif status["state"] != "Failing":
            wanted = set(map(ds_of, keys.offered)) if status["state"] == "Ready" else set()
            ds, keeps_last = set(status.get("ds", ())), wanted and (keys.hides_cds or not fits(wanted, keys.published))
            if not (fits(ds, keys.published) if keeps_last else ds == wanted):
                yield TRUE, f"{child} is {status['state']} with a wrong DS"
        if ("DSMismatch" in objects.warnings(child)) != (is_secured and not fits(self._ds, keys.published)):
            yield TRUE, f"the warnings of {child} are {sorted(objects.warnings(child))}"

    def _states(self, child: str, keys: Keys) -> set[str]:
        broken = {"Failing"} if self._has_ds(keys) and not fits(self._ds, keys.published) else set()
        if not keys.signs:
            return {"Unsigned", *broken}
        if keys.deletes_ds or (self._objects.wish(child) == "Unsigned" and not self._objects.provider.is_manual):
            return {"Leaving"}
        if keys.fails:
            return {"Failing"}
        return {"Ready", "Settling", *broken} if keys.hides_cds else {"Ready"}

    def _ds_status(self) -> Findings:
        claim = self._objects.claim("ds")
        shown = claim["spec"]["rdata"].get("values") or claim["status"].get("ds", ())
        if condition(claim["status"], "Programmed")["status"] == "True" and set(shown) != self._ds:
            yield TRUE, f"the DS is Programmed with {len(shown)} values that differ from the published ones"
        said = condition(claim["status"], "Programmed")
        is_ours = condition(claim["status"], "Accepted")["status"] == "True" and said["reason"] != CONFLICT
        if is_ours and self._ns and self._ds and set(shown) == self._ds and self._ds_ttl != claim["spec"]["ttl"]:
            yield ENDS, f"the DS keeps its old TTL: {said['message']}"

    def _delegation(self, child: str, keys: Keys) -> Findings:
        objects, status = self._objects, self._objects.status(child)
        accepted, said = (condition(objects.claim("ds").get("status", {}), each) for each in ("Accepted", "Programmed"))
        is_foreign = said["reason"] == CONFLICT and bool(self._ds)
        follows = objects.followed("ds") == child and not is_foreign and status.get("state", "Failing") != "Failing"
        pasted = set(objects.claim("ds")["spec"]["rdata"].get("values", ()) if is_live(objects.claim("ds")) else ())
        if self._ns != {keys.server}:
            is_ours = not self._ns or condition(objects.claim("ns")["status"], "Programmed")["reason"] != CONFLICT
            if is_ours and (follows or not self._ds):
                yield ENDS, f"the delegation does not lead to {child}"
        elif status.get("state") == "Ready" and fits(pasted, keys.published) and not is_foreign and pasted != self._ds:
            yield ENDS, f"a pasted DS that fits {child} is not published: {said['message']}"
        elif follows and self._ds != set(status.get("ds", ())):
            yield ENDS, f"the DS does not follow {child}, which is {status['state']}: {said['message']}"
        elif follows and status["state"] != "Settling" and {said["status"], accepted["status"]} != {"True"}:
            yield TRUE, f"the DS is not Accepted and Programmed: {said['message']}"
