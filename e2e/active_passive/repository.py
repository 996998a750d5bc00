"""The manifests that both clusters apply: for each domain a Zone with an Ingress, and an MX."""

from dataclasses import dataclass

from e2e.active_passive.accounts import Account
from e2e.active_passive.answers import Question
from e2e.followers.site import with_spec
from e2e.kube import Document
from e2e.suite import manifests, sources
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION

GROUP = {"group": "prod"}
PIPELINE: Document = {
    "apiVersion": sources.EXTERNAL_DNS,
    "kind": "ClusterDNSProvider",
    "metadata": {"name": "ingresses"},
    "spec": {"type": "dns-api", "zones": {"selector": {}}},
}


@dataclass(frozen=True)
class Domain:
    """A domain at a provider. Its Zone is in `namespace`, and a team has its Ingresses and its MX."""

    name: str
    namespace: str
    account: Account
    ttl: int

    @property
    def team(self) -> str:
        """The team's namespace."""
        return f"{self.namespace}-team"

    def question(self, host: str = "", type_: str = "A") -> Question:
        """Return a question for the provider."""
        return Question(self.account.dns_port, f"{host}.{self.name}".lstrip("."), type_)

    def build_zone(self) -> Document:
        """Return the protected Zone."""
        zone_class = self.account.platform[-1]
        zone = manifests.zone(self.namespace, self.name, self.name, shared=True)
        zone["metadata"]["annotations"] = {LIST_UNMANAGED_ANNOTATION: "true"}
        zone = with_spec(zone, provider=zone_class["spec"]["provider"], zoneClassRef=zone_class["metadata"])
        return with_spec(zone, protection={}, activePassive=GROUP)

    def build_ingress(self, host: str) -> Document:
        """Return an Ingress without a status."""
        name = f"{host}.{self.name}"
        spec = {"rules": [{"host": name}]}
        return sources.document("networking.k8s.io/v1", "Ingress", self.team, name, spec, ttl=str(self.ttl))

    def build_mx(self, preference: int = 10, namespace: str = "") -> Document:
        """Return the MX of the apex, by default as the team's."""
        body = {"records": [{"preference": preference, "exchange": "mail.example.net"}]}
        return self._build_record(namespace or self.team, "@", "MX", body)

    def build_address(self, host: str, address: str) -> Document:
        """Return a team's hand-written A RecordSet."""
        return self._build_record(self.team, host, "A", {"addresses": [address]})

    def build_delegation(self, child: Domain) -> Document:
        """Return the NS RecordSet for a child Zone."""
        return self._build_record(
            self.namespace, child.name.partition(".")[0], "NS", {"fromZone": {"name": child.name}}
        )

    def _build_record(self, namespace: str, name: str, type_: str, body: Document) -> Document:
        provider = self.account.platform[-1]["spec"]["provider"]
        spec = {"provider": provider, "name": name, "type": type_, "ttl": self.ttl, type_.lower(): body}
        zone = {"namespace": self.namespace, "name": self.name}
        return manifests.record_set(namespace, f"{type_.lower()}.{self.name}", zone, spec)
