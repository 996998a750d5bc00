"""Checks imported RecordSets as admission and core would, with the rules of the built-in Providers."""

from collections.abc import Iterator
from typing import Any

from kubectl_dns.inputs.validation import checked, misread, modelled, new_value_problem
from kubectl_dns.objects import members
from kubectl_dns.readers.target import ImportTarget
from kubectl_dns.shared.plans.changes import KeyedSpec
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.meta import ObjectMeta
from libdnsapi.contract.record_sets import claim_content_problems, type_problem
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.names import fqdn_problem, record_name_problem
from libdnsapi.dns.problems import Problem, all_at
from libdnsapi.rules.ownership.owners import MAX_MEMBERS

Spec = dict[str, Any]
_NAME = "imported"


class ImportRules:
    """Admits the RecordSets of one import, one after the other."""

    def __init__(self, target: ImportTarget) -> None:
        """Start with an empty zone."""
        self._target = target
        self._providers = ProviderContracts()
        self._pairs = PairRules(self._providers)
        self._names: dict[str, dict[str, dict[str, KeyedSpec]]] = {}
        """The admitted specs by name, type and set identifier."""

    def admit(self, spec: Spec, namespace: str) -> Spec:
        """Return a spec as the API server stores it. Raises ValueError with the reason why it would be refused."""
        content = modelled(RecordSetSpec, spec)
        problem = record_name_problem(content.name, content.type) or fqdn_problem(content.name, self._target.domain)
        if problem:
            raise ValueError(f"its name {problem}")
        written = content.to_json()
        unknown = next(misread(spec, written, only_unknown=True), "")
        problem = unknown or self._problem(content, written, namespace) or new_value_problem(written)
        if problem:
            raise ValueError(problem)

        groups = self._names.setdefault(content.name, {})
        identifier = content.set_identifier or ""
        admitted = KeyedSpec(ManifestKey("RecordSet", namespace, content.type), written)
        for group in groups.values():  # one member stands for its group, so the time does not grow with the group
            self._check_pair(admitted, group.get(identifier) or next(iter(group.values())))
        if len(groups.get(content.type, ())) >= MAX_MEMBERS:
            raise ValueError(f"its group has more than {MAX_MEMBERS} members")
        groups.setdefault(content.type, {})[identifier] = admitted
        return {field: written[field] for field in spec if field in written}

    def _problem(self, content: RecordSetSpec, written: Spec, namespace: str) -> str:
        contract = self._providers.contract(content.provider.name)
        version = contract.version(content.provider.version) if contract else None
        if contract and version is None:
            return f"spec.provider.version: write {' or '.join(contract.versions)}"
        if version is None:
            checked(written)
            return ""
        claim = RecordSet(metadata=ObjectMeta(namespace=namespace, name=_NAME), spec=content)
        if type_problem(claim, version):
            return f"this provider has no {content.type} records"
        return str(next(_problems(claim, written, version), ""))

    def _check_pair(self, new: KeyedSpec, other: KeyedSpec) -> None:
        if not self._pairs.exclude(self._target.zone, new, other):
            return
        if new.spec["type"] == other.spec["type"]:
            raise ValueError(_in_one_group(new, other))
        raise ValueError(f"this provider does not allow it beside the {other.spec['type']} record set of its name")


def _in_one_group(new: KeyedSpec, other: KeyedSpec) -> str:
    """Return why two record sets of one name and type cannot both exist."""
    own = members.identifier(new.spec)
    earlier = members.identifier(other.spec)
    if own == earlier:
        return f"the file has this {'name, type and set identifier' if own else 'name and type'} twice"
    if own and earlier:
        return f"all members of a group must be in one namespace, and the first is in {other.key.namespace}"
    return "the file has this name and type both with and without a set identifier"


def _problems(claim: RecordSet, written: Spec, version: VersionContract) -> Iterator[Problem]:
    """Yield the problems in the webhook's order. The rules are written for payloads that match the schema."""
    yield from claim_content_problems(claim, version)
    yield from all_at("spec", version.payload_problems(Target.RECORD_SET, payload_of(Target.RECORD_SET, written)))
    yield from version.rule_problems(Target.RECORD_SET, {"metadata": {"name": _NAME}, "spec": written})
