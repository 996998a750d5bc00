"""What earlier versions stored, as `record.py` and `record_providers.py` wrote it down. These files never change."""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

from e2e.claims import title
from e2e.repetitions import repeated
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zonegrant import ZONE_GRANTS
from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, JsonObject, ResourceType
from libdnsapi.api.providers.azure.identity import AZURE_IDENTITY_KIND
from libdnsapi.api.providers.bridge.identity import BRIDGE_IDENTITY_KIND
from libdnsapi.api.providers.cloudflare.identity import CLOUDFLARE_IDENTITY_KIND
from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITY_KIND
from libdnsapi.api.providers.rfc2136.identity import RFC2136_IDENTITY_KIND
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES

HERE = Path(__file__).parent
FOLDER = HERE / "65311bd"
MOMENTS = ("settled", "answered", "unanswered", "held", "confirmed")
"""One after the other in the same cluster:

- settled: all types and options, an adopted record, and RecordSets that core or the provider refuses.
- answered: the provider has answered the call `ANSWERED`, and nothing was read since.
- unanswered: the call `UNANSWERED` is on its way.
- held: the deletions `HELD` wait for a confirmation.
- confirmed: they are confirmed, and their call is on its way.
"""
PROTECTED_MOMENTS = ("waiting", "restored")
"""They follow since 0.4.0:

- waiting: the Zone is protected, and `TOKEN` has an ACME token. The record of `WAITING` waits for its deletion, which
  the guard holds after the deletions before it.
- restored: `kubectl dns restore --in-cluster` has begun a restore, and core has marked the items.
"""
SIGNED_MOMENTS = ("settling", "secure", "leaving")
"""The cluster of `signed.py`:

- settling: the Zone at Cloudflare waits for its deadline, and so does its DS. The parent has the DS of the others.
- secure: the parent has every DS.
- leaving: all Zones but the DNS server's are to be unsigned. The children wait for resolvers, the parent for a person.
"""
RELATED = tuple(f"dc81bcef/related/{moment}" for moment in (*SIGNED_MOMENTS, "following"))
"""Clusters whose Zones depend on each other. The last is that of `followers.py`."""
WAITING, TOKEN = "late", "token"
_SITES = ("route53", "cloudflare", "rfc2136", "google", "azure", "bridge", "route53-shared")
_PRIVATE_SITES = ("route53-private", "google-private", "azure-private")
EVERYDAY_AT_LEVEL_2 = "191826bc/everyday"
EVERYDAY_AT_LEVEL_3 = "35d221d0/everyday"
LAST_EVERYDAY = "c18899d0/everyday"
EVERYDAY = (EVERYDAY_AT_LEVEL_2, EVERYDAY_AT_LEVEL_3, "a0e57ab4/everyday", LAST_EVERYDAY)
"""The cluster of `everyday.py`, as 0.6.0 to 0.9.0 stored it."""
UNTOUCHED = "a0e57ab4/defaults/untouched"
PREPARED = "a0e57ab4/defaults/prepared"
DEFAULTS = (UNTOUCHED, PREPARED)
"""The cluster of `defaults.py`, before and after its owner took the upgrade steps with 0.8.0."""
WITHHELD_MOMENTS = ("preview", "switched", "searching", "ended")
"""The cluster of `withheld.py`. Its pipeline `split` migrates a public Zone with a private child:

- preview: `payroll`, `wiki` and `crm` have probes, which only compare.
- switched: the probe of `payroll` has taken its record, that of `wiki` is refused, and that of `crm` is gone.
- searching: the provider's controller has stopped, so the new probe of `hr` has no answer.
- ended: the pipeline has lost `takeOver`, so the probes of `wiki` and `hr` take a last look. The Ingress of `payroll`
  was deleted and has returned, and a probe asks for its waiting record. The controller has answered none of them.
"""
WITHHELD = {moment: f"c18899d0/withheld/{moment}" for moment in WITHHELD_MOMENTS}
PRINTED = {"0.8.0": HERE / "a0e57ab4" / "printed", "0.9.0": HERE / "c18899d0" / "printed"}
"""The output of `init` and `migrate` by version, as `printed.py` wrote it down."""
LAST, LAST_VERSION = "c18899d0", "0.9.0"
"""The last release. Today's controllers have nothing to add to what it stored."""
SINCE_SIXTH = ("191826bc", "35d221d0", "a0e57ab4", LAST)
"""The folders of 0.6.0 and later releases."""
WITH_PIPELINES = ("9310aacc", "1ac4775a", "dc81bcef")
"""The releases whose folder has a cluster with pipelines, and private zones."""
RECORDED = {
    **{f"5a42bef/{site}": MOMENTS for site in ("route53", "cloudflare", "rfc2136")},
    **{f"9310aacc/{site}": MOMENTS for site in _SITES},
    **{f"{release}/{site}": (*MOMENTS, *PROTECTED_MOMENTS) for release in ("1ac4775a", "dc81bcef") for site in _SITES},
    **{f"{release}/{site}": ("settled",) for release in WITH_PIPELINES for site in _PRIVATE_SITES},
    **{f"{release}/route53": (*MOMENTS, *PROTECTED_MOMENTS) for release in SINCE_SIXTH},
}
"""The moments in each folder. A folder is named after a release's commit and a site.

Since 0.6.0, only Route 53 has these moments, to keep the files small. tests/upgrade runs all providers.
"""
LACKING = {
    "bridge": ("apex-txt", "caa"),
    "route53-private": ("sub",),
    "google-private": ("sub",),
    "azure-private": ("caa", "sub"),
}
"""The common RecordSets that a site does not have."""
GUARD = {"max_delete_count": 2, "max_delete_percent": 10}
"""The settings of the provider controllers in these moments."""
LEDGER_KINDS = (ZONE_UNITS, ZONE_UNIT_SLICES)
_IDENTITIES = (
    CLOUDFLARE_IDENTITY_KIND,
    RFC2136_IDENTITY_KIND,
    GOOGLE_IDENTITY_KIND,
    AZURE_IDENTITY_KIND,
    BRIDGE_IDENTITY_KIND,
)
_KINDS = {
    kind.kind: kind
    for kind in (
        *(NAMESPACES, PROVIDERS, ZONE_CLASSES, ZONES, RECORD_SETS, *LEDGER_KINDS, ZONE_HISTORIES, ZONE_GRANTS),
        *(ROUTE53_IDENTITIES, *(one.resource for one in _IDENTITIES)),
        *(DNS_PROVIDERS, CLUSTER_DNS_PROVIDERS, ResourceType("", "v1", "Service", "services")),
        *(ZONE_INVENTORIES, DNS_ENDPOINTS, ResourceType("networking.k8s.io", "v1", "Ingress", "ingresses")),
    )
}


def repeated_scenes(names: Iterable[str]) -> list[object]:
    """Return folders or scenes as parameters.

    Between the oldest and the last release of a provider, only Route 53's unsettled moments reach lines of their own.
    At Route 53, the last release stands in for 0.5.0 to 0.8.0.
    """
    every = list(names)
    at_other_providers = r"(9310aacc|1ac4775a)/(?!route53(/|$))"
    at_route53 = r"(dc81bcef|191826bc|35d221d0|a0e57ab4)/route53(/|$)"
    between = re.compile(rf"({at_other_providers}|{at_route53})(?!(.*/)?settled$)")
    return repeated(every, first=[name for name in every if not between.match(name)])


@dataclass(frozen=True)
class Call:
    """The RecordSets of one call: `written` are created or edited, with a TTL of 60.

    `copies` are created with the content of the RecordSet whose name follows `copy-`. Only a call stores the digest of
    a programmed record set, so these cover all types.
    """

    written: tuple[str, ...]
    deleted: tuple[str, ...]
    copies: tuple[str, ...] = ()

    @property
    def names(self) -> list[str]:
        """All of them, sorted."""
        return sorted((*self.written, *self.deleted, *self.copies))

    def at(self, site: str) -> Call:
        """Return it without the copies of RecordSets that a site lacks."""
        lacking = LACKING.get(site, ())
        return replace(self, copies=tuple(name for name in self.copies if name.removeprefix("copy-") not in lacking))


ANSWERED = Call(written=("new", "host-1"), deleted=("host-2",))
UNANSWERED = Call(
    written=("late", "host-3"),
    deleted=("host-4",),
    copies=tuple(f"copy-{name}" for name in ("v6", "apex-txt", "any", "mail", "caa", "sub", "many", "special")),
)
HELD = Call(written=(), deleted=("host-6", "host-7", "host-8"))


@dataclass(frozen=True)
class Scene:
    """One moment: the API server's objects, and the provider's zones."""

    recorded_at: datetime
    objects: list[tuple[ResourceType, JsonObject]]
    zones: list[JsonObject]


def scene(name: str) -> Scene:
    """Read a moment of 0.1.0: `settled`, `in-flight` or `put-off`."""
    document = json.loads((FOLDER / f"{name}.json").read_text())
    objects = [(_KINDS[one["kind"]], one) for one in document["objects"]]
    return Scene(datetime.fromisoformat(document["recordedAt"]), objects, document["route53"])


def pipeline_scene(release: str) -> Scene:
    """Read the cluster of a release that `pipelines.py` describes."""
    document = json.loads((HERE / release / "pipelines.json").read_text())
    objects = [(_KINDS[one["kind"]], one) for one in document["objects"]]
    return Scene(datetime.fromisoformat(document["recordedAt"]), objects, [])


def related_scenes(name: str) -> dict[str, Scene]:
    """Read a moment of a cluster with several Zones. Each site's scene has all objects, and its own zone."""
    document = json.loads((HERE / f"{name}.json").read_text())
    objects = [(_KINDS[one["kind"]], one) for one in document["objects"]]
    recorded_at = datetime.fromisoformat(document["recordedAt"])
    return {site: Scene(recorded_at, objects, [zone]) for site, zone in document["zones"].items()}


def provider_scene(folder: str, moment: str, *, arrived: bool = False) -> Scene:
    """Read a moment of `RECORDED`. With `arrived`, the provider has applied the call that was on its way."""
    first, document = (json.loads((HERE / folder / f"{one}.json").read_text()) for one in ("settled", moment))
    settled = {title(one): one for one in first["objects"]}
    found = [settled[one] if isinstance(one, str) else one for one in document["objects"]]
    objects = [(_KINDS[one["kind"]], one) for one in found]
    return Scene(datetime.fromisoformat(document["recordedAt"]), objects, [document["arrived" if arrived else "zone"]])


SCENES = {
    **{name: partial(scene, name) for name in ("settled", "in-flight", "put-off")},
    **{f"{one}/{moment}": partial(provider_scene, one, moment) for one in RECORDED for moment in RECORDED[one]},
}


def remove_new_target_fields(unit_spec: dict[str, Any]) -> bool:
    """Remove what core adds to the stored ZoneUnit of a Zone with rules. Return True if it was there."""
    return bool(unit_spec["zone"].pop("namePatterns", None))
