"""What the label of Challenges changes for a RecordSet, and what it does not."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ACME_CHALLENGE_LABEL
from tests.simulation.acme.judge import token
from tests.simulation.actors import contents
from tests.simulation.helpers import answers
from tests.simulation.simulation import Simulation

MAIL = ObjectKey("dns", "mail-txt")
LABELLED = {"labels": {ACME_CHALLENGE_LABEL: "true"}}
SPF, TOKEN = "v=spf1 -all", token("one")


def create_labelled(s: Simulation, text: str, name: str = MAIL.name, **more: object) -> None:
    spec = s.tenants.spec("mail", "TXT", contents.body("TXT", 300, [text])) | more
    s.world.run(s.world.api.create(RECORD_SETS, "dns", {"metadata": {"name": name, **LABELLED}, "spec": spec}))


def edit_labelled(s: Simulation, text: str) -> None:
    s.time.wait(60)
    s.world.patch(RECORD_SETS, MAIL, {"metadata": LABELLED, "spec": {"txt": {"values": [text]}}})


def after_deletion(s: Simulation) -> list[str]:
    s.time.wait(60)
    s.tenants.delete(*s.claims)
    s.time.wait(60)
    return answers(s, "mail", "TXT")


def test_a_record_that_is_labelled_and_edited_into_a_token_stays_protected() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("dns", "mail", "TXT")
        edit_labelled(s, TOKEN)
        assert after_deletion(s) == [TOKEN]


@pytest.mark.parametrize("first", [SPF, TOKEN])
def test_the_label_does_not_count_for_other_texts(first: str) -> None:
    with Simulation("rfc2136", protected=True) as s:
        create_labelled(s, first)
        edit_labelled(s, SPF)
        assert after_deletion(s) == [SPF]


@pytest.mark.parametrize("name", [MAIL.name, "other"])
def test_a_labelled_successor_inherits_the_protection(name: str) -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.tenants.create("dns", "mail", "TXT")
        after_deletion(s)
        create_labelled(s, TOKEN, name)
        assert after_deletion(s) == [TOKEN]


def test_an_adopted_record_that_looks_like_a_token_is_protected() -> None:
    with Simulation("rfc2136", protected=True) as s:
        s.stranger.write("put", "mail", "TXT", value=TOKEN)
        create_labelled(s, TOKEN, adoption={"enabled": True})
        assert after_deletion(s) == [TOKEN]
