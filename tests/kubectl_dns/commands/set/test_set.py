"""`kubectl dns set`: which RecordSet it edits, what it writes and prints, and when it refuses."""

import json
import shlex

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.record_set_reader import FIRST_PAGE
from kubectl_dns.shared.diagnosis.offers import SAMPLES
from libdnsapi.dns import rdata
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.set.records import CONTRIBUTORS, SOURCES, of_type
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, claim, member

KEY = ("recordsets", "team-a", "www")
ALIAS = {"alias": {"dnsName": "lb.example.net", "hostedZoneID": "Z1"}}
DELETED = {"metadata__deletionTimestamp": "2026-01-01T00:00:00Z"}


class Versioned(MemoryCluster):
    """Somebody else makes the changes of `meanwhile` just before the command's first write."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, *objects)
        self.meanwhile: dict[str, object] = {}
        self.before_write = self._edit_meanwhile
        self.settle = self._confirm_status

    def _edit_meanwhile(self) -> None:
        if self.meanwhile:
            self.objects[KEY] = changed(self.objects[KEY], metadata__resourceVersion="2", **self.meanwhile)

    def _confirm_status(self) -> None:
        """The controllers say the same about the new generation."""
        for stored in self.objects.values():
            for condition in stored.get("status", {}).get("conditions", ()):
                condition["observedGeneration"] = stored["metadata"]["generation"]


def set_(typed: str) -> Ended:
    return called("set", "--namespace=team-a", *shlex.split(typed))


def test_only_the_values_change_and_both_are_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    before = claim("www", spec__ttl=60, spec__adoption={"enabled": True})
    cluster = Versioned(monkeypatch, before)

    done = set_("WWW.example.com. a 192.0.2.2 192.0.2.3 --context prod --token secret")

    assert done == Ended(
        0,
        "recordset.dns.appthrust.io/www changed\n  old: 192.0.2.1, TTL 60\n  new: 192.0.2.2, 192.0.2.3, TTL 60\n",
        "To take it back: kubectl dns set rset/www A 192.0.2.1 --namespace team-a --context=prod "
        "'--token=<AS_BEFORE>'\n"
        "www.example.com A in Zone dns/public is live.\n",
    )
    assert cluster.objects[KEY]["spec"] == before["spec"] | {"a": {"addresses": ["192.0.2.2", "192.0.2.3"]}}


@pytest.mark.parametrize("typed", ["www.example.com A", "rset/www", "recordset/team-a/www A", "rset/www 192.0.2.1"])
def test_a_ttl_alone_leaves_the_values(monkeypatch: pytest.MonkeyPatch, typed: str) -> None:
    cluster = Versioned(monkeypatch, claim("www"))

    assert set_(f"{typed} --ttl 1h").status == 0
    assert cluster.objects[KEY]["spec"] == claim("www", spec__ttl=3600)["spec"]


@pytest.mark.parametrize(
    ("type_", "old", "new"),
    [
        ("TXT", {"txt": {"values": ['say "a\\b"; $(id)', "-x", "k" * 600]}}, "other"),
        ("MX", {"mx": {"records": [{"preference": 0, "exchange": "."}]}}, "10 mail.example.com"),
        ("CNAME", {"cname": {"target": "localhost"}}, "a.example"),
        ("CAA", SAMPLES["CAA"], "0 issue other.example"),
        ("SRV", SAMPLES["SRV"], "1 1 1 a.example"),
        ("HTTPS", SAMPLES["HTTPS"], "'2 .'"),
    ],
)
def test_the_printed_command_takes_the_change_back(
    monkeypatch: pytest.MonkeyPatch, type_: str, old: Document, new: str
) -> None:
    before = of_type(type_, **old)
    cluster = Versioned(monkeypatch, before)
    done = set_(f"www.example.com {type_} {new} --ttl 7")
    assert cluster.objects[KEY]["spec"][rdata.body_field(type_)] not in old.values()

    back = called(*shlex.split(done.err.splitlines()[-2].removeprefix("To take it back: kubectl dns ")))

    assert (back.status, cluster.objects[KEY]["spec"]) == (0, before["spec"])


def test_the_same_values_in_another_spelling_are_no_change(monkeypatch: pytest.MonkeyPatch) -> None:
    stored = of_type("AAAA", aaaa={"addresses": ["2001:DB8:0::1", "2001:db8::2"]})
    cluster = Versioned(monkeypatch, changed(stored, metadata__annotations={"meta.helm.sh/release-name": "shop"}))

    done = set_(f"www.example.com AAAA 2001:db8::2 2001:db8::1 --ttl {stored['spec']['ttl']}")

    assert (done, cluster.writes) == (Ended(0, "recordset.dns.appthrust.io/www unchanged\n", ""), [])


def test_an_invalid_spelling_can_be_corrected(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Versioned(monkeypatch, of_type("CNAME", cname={"target": "lb.example.net."}))

    set_("rset/www lb.example.net")

    assert cluster.objects[KEY]["spec"]["cname"] == {"target": "lb.example.net"}


@pytest.mark.parametrize("dry_run", ["client", "server"])
def test_a_dry_run_prints_the_result_and_saves_nothing(monkeypatch: pytest.MonkeyPatch, dry_run: str) -> None:
    cluster = Versioned(monkeypatch, claim("www"))

    done = set_(f"www.example.com A 192.0.2.2 --dry-run={dry_run} -o json")

    assert (json.loads(done.out)["spec"]["a"], cluster.writes) == ({"addresses": ["192.0.2.2"]}, [])
    assert [line.split(",")[0] for line in done.err.splitlines()] == ["  old: 192.0.2.1", "  new: 192.0.2.2"]


@pytest.mark.parametrize(
    ("others", "option"),
    [
        ([claim("inner", "inside")], "--zone dns/public"),
        ([claim("inner", "inside")], "--zone public"),
        ([claim("loser", status__conditions=[])], ""),
        ([claim("old", **DELETED)], ""),
    ],
)
def test_the_record_set_that_has_the_name_is_edited(
    monkeypatch: pytest.MonkeyPatch, others: list[Document], option: str
) -> None:
    cluster = Versioned(monkeypatch, *others, claim("www"))

    set_(f"www.example.com A 192.0.2.2 {option}")

    assert cluster.writes == ["PATCH team-a/www"]


@pytest.mark.parametrize(
    ("objects", "typed", "status", "told"),
    [
        ([PUBLIC], "", 1, "To create it: kubectl dns create www.example.com A 192.0.2.2 --namespace team-a"),
        ([], "", 1, "in no Zone that you can see"),
        ([of_type("CNAME", **SAMPLES["CNAME"])], "", 1, "rset/www  CNAME  example.com  in Zone dns/public\nA CNAME"),
        ([claim("www")], "rset/www TXT a", 1, "Its type and Zone cannot be changed"),
        ([claim("www")], "rset/absent 192.0.2.2", 1, "kubectl get rset --namespace team-a"),
        ([member("blue", weight=1), member("green", weight=1)], "", 2, "rset/green  A [green]"),
        ([PUBLIC, PRIVATE, claim("a"), claim("b", "inside")], "", 2, "rset/b  A  192.0.2.1  in Zone dns/inside"),
        ([of_type("A", options=ALIAS)], "", 1, "is an alias, so it has no values"),
        ([of_type("NS", ns={"fromZone": {"name": "lab"}})], "rset/www a.example", 1, "from Zone team-a/lab"),
        ([claim("www", **DELETED)], "", 1, "is being deleted"),
        ([claim("www", metadata__namespace="team-b")], "", 1, "If that is yours, add --namespace team-b."),
        ([claim("www")], "www.example.com A", 2, "nothing to change"),
        ([claim("www")], "www.example.com 192.0.2.2", 2, "is not a supported record type"),
        ([claim("www")], "www.example.com --ttl 60", 2, "the record type is missing"),
        ([claim("www")], "rset/ --ttl 60", 2, "names no RecordSet"),
        ([claim("www")], "www.example.com A 192.0.2.300", 2, "is not a value of type A"),
        ([claim("www")], "www.example.com A --ttl soon", 2, "--ttl soon is not a TTL"),
    ],
)
def test_nothing_is_written_in_doubt(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], typed: str, status: int, told: str
) -> None:
    cluster = Versioned(monkeypatch, *objects)

    done = set_(typed or "www.example.com A 192.0.2.2")

    assert told in done.err
    assert (done.status, done.out, cluster.writes) == (status, "", [])


@pytest.mark.parametrize(
    ("meanwhile", "status"),
    [({"status__observedGeneration": 1}, 0), ({"metadata__generation": 2}, 1), ({"metadata__uid": "other"}, 1)],
)
def test_a_concurrent_edit_stops_the_change_but_a_new_status_does_not(
    monkeypatch: pytest.MonkeyPatch, meanwhile: dict[str, object], status: int
) -> None:
    cluster = Versioned(monkeypatch, claim("www"))
    cluster.meanwhile = meanwhile

    done = set_("www.example.com A 192.0.2.2")

    assert (done.status, len(cluster.writes)) == (status, 1 - status)


def test_a_reverted_edit_is_not_called_live(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Versioned(monkeypatch, claim("www", metadata__generation=2))
    cluster.settle = lambda: cluster.objects.update({KEY: claim("www")})

    done = set_("www.example.com A 192.0.2.2 --wait")

    assert done.status == 1
    assert "somebody else has changed RecordSet team-a/www since. It now has 192.0.2.1" in done.err


FLUX = {"kustomize.toolkit.fluxcd.io/name": "apps", "kustomize.toolkit.fluxcd.io/namespace": "flux-system"}
HELM = {"meta.helm.sh/release-name": "shop"}
INSTANCE = {"app.kubernetes.io/instance": "shop"}


@pytest.mark.parametrize(
    ("metadata", "told"),
    [
        ({"labels": SOURCES, "annotations": CONTRIBUTORS}, "Edit Ingress team-a/shop instead."),
        ({"labels": SOURCES, "annotations": {"sources.dns.appthrust.io/policy": "create-only"}}, ""),
        ({"labels": SOURCES | {"sources.dns.appthrust.io/orphaned": "true"}}, ""),
        ({"annotations": {"argocd.argoproj.io/tracking-id": "shop:g/RecordSet:team-a/www"}}, "Application shop "),
        ({"labels": INSTANCE, "managedFields": [{"manager": "argocd-controller"}]}, "Application shop "),
        ({"labels": INSTANCE}, ""),
        ({"labels": FLUX}, "Kustomization flux-system/apps "),
        ({"labels": FLUX, "annotations": {"kustomize.toolkit.fluxcd.io/reconcile": "disabled"}}, ""),
        ({"labels": {"helm.toolkit.fluxcd.io/name": "shop"}, "annotations": HELM}, "HelmRelease shop "),
        ({"annotations": HELM}, "Helm release shop "),
        ({"ownerReferences": [{"kind": "Shop", "name": "one", "controller": True}]}, "Shop one controls"),
    ],
)
def test_a_warning_names_who_will_revert_the_edit(
    monkeypatch: pytest.MonkeyPatch, metadata: Document, told: str
) -> None:
    stored = claim("www")
    cluster = Versioned(monkeypatch, stored | {"metadata": stored["metadata"] | metadata})

    done = set_("www.example.com A 192.0.2.2")

    assert told in done.err
    assert (done.status, "Warning" in done.err, len(cluster.writes)) == (0, bool(told), 1)


def test_a_conflict_at_the_provider_says_how_to_adopt_and_not_to_delete(monkeypatch: pytest.MonkeyPatch) -> None:
    conflict = {"type": "Programmed", "status": "False", "reason": "ProviderConflict", "observedGeneration": 1}
    Versioned(monkeypatch, claim("www", status__conditions=[LIVE[0], conflict]))

    done = set_("www.example.com A 192.0.2.2")

    assert """--type=merge --patch '{"spec":{"adoption":{"enabled":true}}}'""" in done.err
    assert (done.status, "kubectl delete" in done.err) == (1, False)


def test_an_edit_that_a_pipeline_reverts_has_no_way_back_and_names_it(monkeypatch: pytest.MonkeyPatch) -> None:
    annotations = CONTRIBUTORS | {"sources.dns.appthrust.io/pipeline": "ClusterDNSProvider//main"}
    made = claim("www", metadata__generation=2, metadata__labels=SOURCES, metadata__annotations=annotations)
    cluster = Versioned(monkeypatch, made)
    cluster.settle = lambda: cluster.objects.update({KEY: made})

    done = set_("www.example.com A 192.0.2.2")

    assert "ClusterDNSProvider main writes this RecordSet, and reverts the edit while it runs." in done.err
    assert "error: ClusterDNSProvider main has reverted the edit of RecordSet team-a/www." in done.err
    assert (done.status, "take it back" in done.err) == (1, False)


@pytest.mark.parametrize(
    ("type_", "old", "new", "both"),
    [
        ("TXT", {"values": ["v=spf1 mx -all"]}, "it's; new", {"values": ["v=spf1 mx -all", "it's; new"]}),
        ("A", {"addresses": ["192.0.2.1"]}, "192.0.2.2", {"addresses": ["192.0.2.1", "192.0.2.2"]}),
        (
            "MX",
            {"records": [{"preference": 1, "exchange": "a.example"}]},
            "2 b.example",
            {"records": [{"preference": 1, "exchange": "a.example"}, {"preference": 2, "exchange": "b.example"}]},
        ),
    ],
)
def test_create_prints_the_command_that_adds_a_value(
    monkeypatch: pytest.MonkeyPatch, type_: str, old: Document, new: str, both: Document
) -> None:
    cluster = Versioned(monkeypatch, PUBLIC, of_type(type_, **{type_.lower(): old}))
    _, has, add, _ = called("create", "www.example.com", type_, new, "--namespace=team-a").err.splitlines()

    added = called(*shlex.split(add.removeprefix("To add to its values: kubectl dns ")))

    assert (has.startswith("It has: "), added.status, cluster.objects[KEY]["spec"][type_.lower()]) == (True, 0, both)


def make_crowd() -> list[Document]:
    names = [f"host-{number}" for number in range(5 * FIRST_PAGE)]
    return [claim(name, spec__name=name, status__fqdn=f"{name}.example.com") for name in names]


def test_a_long_list_is_not_read_for_one_name(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Versioned(monkeypatch, *make_crowd(), claim("www"))

    assert set_("www.example.com A --ttl 1h").status == 0
    assert cluster.objects[KEY]["spec"]["ttl"] == 3600
    assert cluster.objects_read < 2 * FIRST_PAGE


def test_a_record_set_without_a_status_is_found_in_a_long_list(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Versioned(monkeypatch, *make_crowd(), claim("www") | {"status": {}})

    assert "changed" in set_("www.example.com A --ttl 1h --dry-run=server").out
    assert cluster.writes == []


def test_rivals_are_found_in_a_long_list(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Versioned(monkeypatch, *make_crowd(), claim("www"), claim("www", metadata__name="www-too"))

    assert "2 RecordSets have www.example.com A" in set_("www.example.com A --ttl 1h").err
    assert cluster.writes == []
