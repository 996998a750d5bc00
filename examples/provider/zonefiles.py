"""A provider that keeps zones as files in folders, for a DNS server that reads them: `python zonefiles.py --help`.

An identity names a folder. `docs/providers/write-one.md` explains the parts.
"""

import os
import sys
from collections.abc import Hashable, Mapping, Sequence
from functools import partial
from pathlib import Path

import dns.exception
import dns.name
import dns.rdataset
import dns.zone
from pydantic import Field
from pydantic_settings import SettingsConfigDict

from libdnsapi.provider import (
    AdapterContext,
    Cause,
    CheckedCredentials,
    ControllerName,
    ControllerNames,
    CreatedZone,
    EngineSettings,
    Failure,
    Guard,
    Identity,
    IdentityAdapter,
    IdentityKind,
    IdentityStatus,
    JsonObject,
    NameChange,
    Page,
    Priority,
    ProviderController,
    ProviderName,
    ProviderZone,
    RecordKey,
    RecordSet,
    Refusal,
    ResourceType,
    Service,
    ServiceError,
    Terms,
    Traits,
    WireModel,
    ZoneFileDialect,
    ZonePolicy,
    ready,
    run,
    run_with,
)

GROUP = "zonefiles.example.com"
NEW_ZONE = "@ 3600 IN SOA {server}. hostmaster.{domain}. 1 3600 600 86400 300\n@ 3600 IN NS {server}.\n"
OWN_TYPES = frozenset({"NS", "SOA"})

# 1. What users write: an object that names an account, here a folder.


class ZoneFolderSpec(WireModel):
    """Names a folder."""

    folder: str = Field(pattern="^[a-z0-9-]{1,63}$")


class ZoneFolder(Identity):
    """A folder with zone files."""

    spec: ZoneFolderSpec
    status: IdentityStatus = Field(default_factory=IdentityStatus)

    @property
    def account(self) -> str:
        """What tells its zones from those of other folders."""
        return self.spec.folder


ZONE_FOLDERS = IdentityKind(ResourceType(GROUP, "v1alpha1", "ZoneFolder", "zonefolders"), ZoneFolder)

# 2. How the provider writes DNS, and what may be relied on.


class ZoneFilesDialect(ZoneFileDialect):
    """Zone files, which are compared and replaced as a whole."""

    words = Terms(provider="The zone file", zone="zone file", event="ZoneFiles")
    traits = Traits(guard=Guard.CONTENT, atomic=True, creates_zones=True, versions=True)

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the parameters of a ZoneClass: files are created, and deleted if it says so."""
        return ZonePolicy(creates=True, deletes=parameters.get("deleteFiles") is True)


DIALECT = ZoneFilesDialect()

# 3. The calls. Each raises ServiceError and nothing else.


class ZoneFiles(Service):
    """One folder. The id of a zone is its domain."""

    def __init__(self, folder: Path, name_server: str) -> None:
        """Read nothing yet."""
        self._folder = folder
        self._name_server = name_server

    async def account(self) -> str:
        """Return the folder's name."""
        return self._folder.name

    async def zone(self, zone_id: str, *, priority: Priority = Priority.USER) -> ProviderZone:
        """Return a zone with its name servers."""
        del priority
        servers = self._record_sets(zone_id).get(RecordKey(zone_id, "NS"))
        names = servers.values if servers is not None else ()
        return ProviderZone(zone_id, zone_id, name_servers=tuple(name.removesuffix(".") for name in names))

    async def zones_of(self, domain: str) -> tuple[ProviderZone, ...]:
        """Return the zone of a domain, if there is one."""
        return (await self.zone(domain),) if self._file(domain).is_file() else ()

    async def page(self, zone_id: str, start: Hashable = None, *, priority: Priority = Priority.USER) -> Page:
        """Return all record sets."""
        del start, priority
        return Page(tuple(self._record_sets(zone_id).values()))

    async def version(self, zone_id: str, *, priority: Priority = Priority.DRIFT) -> str:
        """Return when the file was changed last."""
        del priority
        try:
            return str(self._file(zone_id).stat().st_mtime_ns)
        except OSError as error:
            raise _missing(error) from None

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        """Change all names, or none where one is not as it was read."""
        zone, standing = self._read(zone_id), self._record_sets(zone_id)
        stale = tuple(refusal for change in batch for refusal in _stale(change, standing))
        if stale:
            raise ServiceError(Failure.BATCH_REFUSED, "the file was edited", refusals=stale)
        with zone.writer() as changes:
            for change in batch:
                name = dns.name.from_text(change.name)
                for old in change.before:
                    changes.delete(name, old.key.type)
                for new in change.after:
                    changes.add(name, dns.rdataset.from_text("IN", new.key.type, new.ttl or 0, *new.values))
            changes.update_serial(name=zone.origin)
        self._write(zone_id, zone.to_text(relativize=False, want_origin=True))
        return ""

    async def create_zone(self, domain: str, token: str) -> CreatedZone:
        """Write a file with nothing but SOA and NS."""
        del token
        if self._file(domain).exists():
            raise ServiceError(Failure.CONFLICT, "the file exists already")
        self._write(domain, f"$ORIGIN {domain}.\n" + NEW_ZONE.format(server=self._name_server, domain=domain))
        return CreatedZone(await self.zone(domain))

    async def delete_zone(self, zone_id: str) -> str:
        """Delete a file in which nothing else is left."""
        if any(key.name != zone_id or key.type not in OWN_TYPES for key in self._record_sets(zone_id)):
            raise ServiceError(Failure.ZONE_NOT_EMPTY, "the file has records that are not managed here")
        self._file(zone_id).unlink(missing_ok=True)
        return ""

    def _file(self, domain: str) -> Path:
        return self._folder / f"{domain}.zone"

    def _read(self, domain: str) -> dns.zone.Zone:
        try:
            return dns.zone.from_text(self._file(domain).read_text(), origin=domain, relativize=False)
        except OSError as error:
            raise _missing(error) from None
        except dns.exception.DNSException, ValueError:
            raise ServiceError(Failure.UNAVAILABLE, "the zone file has a mistake and cannot be read") from None

    def _record_sets(self, domain: str) -> dict[RecordKey, RecordSet]:
        found = {}
        for name, records in self._read(domain).iterate_rdatasets():
            key = RecordKey(name.to_text(omit_final_dot=True).lower(), dns.rdatatype.to_text(records.rdtype))
            found[key] = RecordSet(key, records.ttl, tuple(sorted(record.to_text() for record in records)))
        return found

    def _write(self, domain: str, text: str) -> None:
        """Replace a file as a whole, so that a DNS server never reads half of it."""
        new = self._file(domain).with_suffix(".new")
        try:
            new.write_text(text)
            new.replace(self._file(domain))
        except OSError as error:
            raise ServiceError(Failure.ACCESS_DENIED, f"the file cannot be written: {error.strerror}") from None


def _missing(error: OSError) -> ServiceError:
    if isinstance(error, FileNotFoundError):
        return ServiceError(Failure.NO_SUCH_ZONE, "the zone file does not exist")
    return ServiceError(Failure.ACCESS_DENIED, f"the zone file cannot be read: {error.strerror}")


def _stale(change: NameChange, standing: Mapping[RecordKey, RecordSet]) -> list[Refusal]:
    """Return a refusal for a name at which something else stands than was read."""
    there = {key: found for key, found in standing.items() if key.name == change.name}
    read = {found.key: found for found in (*change.before, *change.beside)}
    if there.keys() == read.keys() and all(DIALECT.matches(read[key], there[key]) for key in there):
        return []
    return [Refusal(change.name, "", Cause.STALE, "the name was edited in the zone file", conflict=True)]


# 4. The process: its options, what it makes of an identity, and the names by which a cluster knows it.


class ZoneFilesSettings(EngineSettings):
    """Run the controller of zone files."""

    model_config = SettingsConfigDict(env_prefix="ZONEFILES_", cli_prog_name="zonefiles.py")
    title = "the zone file"

    controller_name: ControllerName = f"{GROUP}/controller"
    provider_name: ProviderName = GROUP
    root: Path = Path("zones")
    """The folder with the folders that identities name."""
    name_server: str = "ns1.example.net"
    """The name server that new zones name."""


class ZoneFolders(IdentityAdapter[ZoneFolder]):
    """Knows the folder of each identity."""

    def __init__(self, settings: ZoneFilesSettings, context: AdapterContext) -> None:
        """Open nothing yet."""
        del context
        self._settings = settings

    async def check(self, identity: ZoneFolder) -> CheckedCredentials:
        """Check that the folder can be written; make it if there is none."""
        folder = self._settings.root / identity.spec.folder
        folder.mkdir(parents=True, exist_ok=True)
        if not os.access(folder, os.W_OK):
            raise ServiceError(Failure.ACCESS_DENIED, "the folder cannot be written")
        return CheckedCredentials(ready("The folder can be written."), IdentityStatus())

    def service(self, identity: ZoneFolder, *, cleanup: bool = False) -> Service:
        """Return the provider as an identity sees it."""
        del cleanup
        return ZoneFiles(self._settings.root / identity.spec.folder, self._settings.name_server)


CONTROLLER = ProviderController(
    ControllerNames("dnsapi-zonefiles", GROUP, "zonefiles"), ZONE_FOLDERS, DIALECT, ZoneFolders
)

if __name__ == "__main__":
    sys.exit(run_with(ZoneFilesSettings, sys.argv[1:], partial(run, CONTROLLER)))
