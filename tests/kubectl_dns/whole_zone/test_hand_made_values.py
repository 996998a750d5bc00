"""Neither `set --add` nor a takeover silently loses the values of a hand-made record."""

import re
from collections.abc import Callable
from dataclasses import replace

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import READ, make_team_rights
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import OVERWRITES, ZONE, record_set, stranger

Publish = Callable[..., Publishing]
SPF = "v=spf1 include:_spf.example.net -all"
HAND_MADE = replace(stranger("mail", "TXT", '"site=abc"', f'"{SPF}"'), ttl=3600)
REMOVED = f'this removes the SPF policy "{SPF}"'


def add(value: str, *options: str, namespace: str = ZONE.namespace, name: str = "mail") -> Ended:
    return called("set", f"{name}.example.com", "TXT", value, "--add", f"--namespace={namespace}", *options)


def test_the_owner_adds_to_hand_made_values(publish: Publish) -> None:
    running = publish(HAND_MADE)
    running.writable = ["zones", "recordsets"]

    first = add("vendor=77", "--wait")
    add("include:_spf.example.org")
    running.run()
    assert running.answers("mail") == {"TXT": HAND_MADE.values}
    assert first.status == 1
    assert re.findall(r"kubectl .*", first.err) == [
        f"kubectl dns take-over mail.example.com --namespace {ZONE.namespace}"
    ]
    running.take_over(first.err)

    merged = '"v=spf1 include:_spf.example.net include:_spf.example.org -all"'
    assert set(running.answers("mail")["TXT"]) == {'"site=abc"', merged, '"vendor=77"'}
    assert running.route53.records(running.zone_id)[HAND_MADE.key].ttl == 3600


def test_without_waiting_the_takeover_is_the_only_step_too(publish: Publish) -> None:
    running = publish(HAND_MADE)
    running.writable = ["zones", "recordsets"]

    done = add("vendor=77").expect(0)

    assert (done.err.count("kubectl "), "adopt" in done.err) == (1, False)
    running.take_over(done.err)
    assert len(running.answers("mail")["TXT"]) == 3


def test_a_team_that_cannot_see_the_values_keeps_no_record_set(publish: Publish) -> None:
    running = publish(HAND_MADE)
    running.writable = ["recordsets"]
    running.rights = make_team_rights("team-a")

    done = add("vendor=77", namespace="team-a")
    running.run()

    assert (done.status, " created" in done.out, "take-over" in done.err) == (1, False, False)
    assert f"kubectl dns import --zone {ZONE}" in done.err
    assert (list(running.api.keys(RECORD_SETS)), running.answers("mail")) == ([], {"TXT": HAND_MADE.values})

    assert add("vendor=77", namespace="team-a", name="free").status == 0
    running.run()
    assert running.answers("free") == {"TXT": ('"vendor=77"',)}

    running.rights = make_team_rights("team-a", verbs=[*READ, "create"])
    assert "remove the new RecordSet: kubectl delete" in add("vendor=77", namespace="team-a").err


def test_a_record_that_is_not_listed_yet_is_kept_too(publish: Publish) -> None:
    running = publish()
    running.writable = ["recordsets"]
    running.route53.put(running.zone_id, HAND_MADE)

    done = add("vendor=77")
    running.run()

    assert (done.status, list(running.api.keys(RECORD_SETS))) == (1, []), done
    assert running.answers("mail") == {"TXT": HAND_MADE.values}


def test_a_record_of_another_type_keeps_its_own_advice(publish: Publish) -> None:
    running = publish(stranger("mail", "CNAME", "mail.example.net."))
    running.writable = ["recordsets"]

    assert "An adoption cannot replace the unmanaged CNAME record." in add("vendor=77", "--wait").err


def test_nothing_is_added_to_a_waiting_record_set_that_lacks_the_values(publish: Publish) -> None:
    running = publish(HAND_MADE)
    running.apply(record_set(ZONE.namespace, "mail", "TXT", "mine=1"))

    done = add("vendor=77")

    assert (done.status, "Nothing was changed." in done.err, "take-over" in done.err) == (1, True, False)


def test_a_takeover_and_its_plan_warn_of_lost_policies(publish: Publish) -> None:
    long_texts = [f'"{letter * 250}"' for letter in "ab"]
    names = ("one", "two", "three")
    running = publish(
        stranger("long", "TXT", *long_texts, f'"{SPF}"'),
        stranger("weak", "TXT", f'"{SPF}"'),
        stranger("kept", "TXT", f'"{SPF}"', '"site=abc"'),
        *(stranger(name, "TXT", f'"{SPF}"') for name in names),
    )
    new = record_set("team-a", "long", "TXT", "a=1")
    assert REMOVED in " ".join(running.plan(new).out.split())
    assert REMOVED in " ".join(
        running.plan(record_set(ZONE.namespace, "long", "TXT", "a=1", adoption=OVERWRITES)).out.split()
    )
    running.apply(new, record_set("team-a", "weak", "TXT", "v=spf1 -all"), record_set("team-a", "kept", "TXT", SPF))
    running.apply(*(record_set("team-a", name, "TXT", "a=1") for name in names))

    listed = called("take-over", "--dry-run").out

    assert (listed.count(f"Warning: {REMOVED}."), listed.count("Warning:")) == (4, 5)
    assert "Warning: the new SPF policy lacks include:_spf.example.net." in listed
