# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Journeys through the console, with the rights of real service accounts."""

import re
from collections.abc import Callable
from pathlib import Path

import dns.message
import dns.query
import pytest
import yaml
from playwright.sync_api import expect

from e2e.browser import agreement
from e2e.browser.person import Person
from e2e.browser.scene import (
    DOMAIN,
    NEW_ADDRESS,
    OWNER,
    PAYMENTS,
    PLATFORM,
    SHOP,
    VISITOR,
    Scene,
    await_text,
    delete,
    ingress,
    publish_ingress,
    record_set,
)
from e2e.claims import DNS
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Kube
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.stack.demo import apply_and_wait
from e2e.toolchain.relay import Passage, Relay

SignIn = Callable[..., Person]
ZONE = f"{PLATFORM}/{DOMAIN}"
MARKUP = "</textarea></pre>'><img id=injected src=x><script>throw 1</script>"
CONTROLS, SPELT_OUT = "\x1b\u202e", r"\x1b\u202e"


def hosted_zone(scene: Scene) -> str:
    """Return the provider's id of the shared Zone."""
    return next(str(one["id"]) for one in scene.stack.emulator.zones() if one["name"] == f"{DOMAIN}.")


def published(scene: Scene, name: str) -> list[str]:
    """Return the addresses that the provider's name server gives for a name."""
    response = dns.query.udp(dns.message.make_query(name, "A"), HOST, timeout=5, port=scene.stack.emulator.dns_port)
    return sorted(str(value) for answer in response.answer for value in answer)


@pytest.mark.nightly("A journey in the browser takes half a minute.")
def test_the_owner_finds_out_whose_name_it_is_and_what_changed(sign_in: SignIn) -> None:
    owner = sign_in(OWNER, "--allow-changes", "--no-dns")
    assert f"system:serviceaccount:{PLATFORM}:{OWNER}" in owner.page.get_by_role("banner").inner_text()
    agreement.problems(owner, "--all-namespaces")
    agreement.zones(owner)
    hidden = owner.page.get_by_role("row").filter(has_text="HiddenByDelegation")
    expect(hidden.get_by_text("Needs attention", exact=True)).to_contain_class("yellow")
    owner.inspect("owner-start")

    owner.click("checkout.example.com")
    agreement.explanation(owner, "rset/shop/checkout --no-dns")
    owner.click("checkout.example.com", row="payments/checkout")
    agreement.explanation(owner, "checkout.example.com --no-dns")
    assert owner.table("Also requested by", "Owner") == [("shop/checkout",)]
    assert owner.control("Ask DNS").count() == 0
    owner.inspect("owner-name")

    owner.click("Names")
    agreement.records(owner, owner.json("records --all-namespaces")["items"])
    owner.inspect("owner-names")
    owner.search("cdn.example.net")
    assert owner.table("Records", "Name") == [("images.shop.example.com",)]
    owner.search("203.0.113.0/24")
    agreement.records(owner, owner.json("records --all-namespaces --points-to 203.0.113.0/24")["items"])
    owner.page.get_by_label("Zone", exact=True).select_option(ZONE)
    owner.click("Filter", "Refresh")
    assert owner.table("Records", "Name") == [("checkout.example.com",), ("legacy.pay.example.com",)]

    owner.click(f"Zone {ZONE}")
    servers = owner.json("zones")["items"][0]["nameServers"]
    for text in ("wildcard", "delegated to Zone payments/pay.example.com", "www|checkout", *servers):
        assert text in owner.text
    owner.inspect("owner-zone")
    owner.photograph("owner-zone", end=owner.page.locator("section:has(.tree)"))  # the picture in the README
    owner.click("History")
    agreement.writes(owner, f"--zone {ZONE}")
    assert any(re.match(f"Old 198.51.100.20 .*New {NEW_ADDRESS}", text) for (text,) in owner.table("Writes", "Values"))
    owner.inspect("owner-history")

    owner.click("Back to the Zone", "Export", "json")
    owner.inspect("owner-export")
    with owner.page.expect_download() as download:
        owner.control("Download").click()
    assert yaml.safe_load(download.value.path().read_text()) == owner.json(f"export {ZONE}")


def test_a_team_learns_why_its_record_is_refused_and_publishes_another(
    sign_in: SignIn, scene: Scene, kube: Kube
) -> None:
    team, name = sign_in(SHOP), "blog.shop.example.com"
    agreement.problems(team)
    agreement.grant(team, "Grants")
    assert "You may not list the RecordSets of all namespaces" in team.text
    team.inspect("team-start")
    team.click("Names")
    agreement.records(team, team.json("records")["items"])
    team.click("blog.example.com")
    agreement.explanation(team, "blog.example.com --no-dns")
    assert "You may not read the history" in team.text
    team.inspect("team-name")
    team.click(f"Zone {ZONE}")
    agreement.grant(team, "Rules")
    assert f"You may not read Zone {ZONE}" in team.text
    team.inspect("team-zone")

    team.click("Preview")
    refused = yaml.safe_dump(record_set("shop/news", {"name": "news", "type": "A", "a": {"addresses": ["192.0.2.7"]}}))
    team.paste(refused)
    agreement.plan(team, refused)
    assert team.table("Changes", "Verdict") == [("refused",)]
    team.preview(name, "A", "198.51.100.60")
    manifest = team.copy_manifest()
    agreement.plan(team, manifest)
    assert team.table("Changes", "Verdict") == [("accepted with notes",)]  # a team cannot see whether it is free
    assert "198.51.100.60" not in str(kube.list(DNS, "RecordSet", SHOP))
    team.inspect("team-preview")

    team.apply(manifest)
    team.search("blog.sh")
    team.refresh_until(lambda: name in team.text and team.table("Records", "State") == [("Live",)])
    team.click(name)
    without_dns = team.table("Steps", "Step")
    team.click("Ask DNS")
    agreement.explanation(team, f"{name} --name-server {scene.stack.emulator.dns}")
    assert len(team.table("Steps", "Step")) > len(without_dns)

    delete(kube, SHOP, yaml.safe_load(manifest)["metadata"]["name"])
    bring_back(team, name)
    assert published(scene, name) == ["198.51.100.60"]


def bring_back(team: Person, name: str) -> None:
    """Undo a waiting deletion with the manifest that the console offers."""
    team.click("Deletions", "Refresh")
    agreement.deletions(team, team.json("records")["items"])
    assert team.control("Delete now…").count() == 0
    team.inspect("team-deletions")
    team.click("Bring back", row=name)
    team.inspect("team-undo")
    team.apply(team.copy_manifest())
    team.click("Refresh")
    assert "This record is back." in team.text
    team.page.go_back()
    team.search(name)
    team.refresh_until(lambda: name in team.text and team.table("Records", "State") == [("Live",)])


@pytest.mark.nightly("A journey in the browser takes half a minute.")
def test_the_owner_confirms_a_deletion_undoes_it_and_pauses_the_zone(sign_in: SignIn, scene: Scene, kube: Kube) -> None:
    name, address = "old.shop.example.com", "198.51.100.70"
    apply_and_wait(kube, [record_set("shop/old", {"name": "old.shop", "type": "A", "a": {"addresses": [address]}})])
    owner = sign_in(OWNER, "--allow-changes")
    owner.refresh_until(lambda: "1 deletion waiting" in owner.text)
    owner.click("1 deletion waiting")
    agreement.records(owner, owner.json(f"confirm {ZONE} --dry-run")["recordSets"])
    owner.inspect("owner-confirm")

    delete(kube, SHOP, "old")
    owner.click("Delete 1 record set")
    assert "The deletions have changed since they were shown" in owner.text
    owner.click("Deletions")
    agreement.deletions(owner, owner.json(f"confirm {ZONE} --dry-run")["recordSets"])
    owner.inspect("owner-deletions")
    owner.click("Delete now…", row=name)
    assert published(scene, name) == [address]
    owner.click("Delete 1 record set")
    eventually(lambda: not published(scene, name), what="the deletion at the provider")
    assert published(scene, "sale.shop.example.com") == ["198.51.100.40"]
    owner.refresh_until(lambda: owner.control(name).count() == 0)

    owner.click("Pause…")
    owner.inspect("owner-pause")
    owner.click("Pause the Zone", "History")
    owner.refresh_until(lambda: (name, "Deleted") in owner.table("Writes", "Name", "Cause"))
    owner.click(name, "Undo the last change…")
    manifest = owner.copy_manifest()
    assert yaml.safe_load(manifest) == yaml.safe_load(owner.run(f"undo {name}"))
    owner.inspect("owner-undo")
    owner.apply(manifest)
    owner.click("Start", DOMAIN)
    owner.refresh_until(lambda: "Paused: nothing is changed" in owner.text)
    owner.click("Resume…")
    owner.inspect("owner-resume")
    assert (name, "create", "now") in owner.table("Changes", "Name", "Action", "When")
    assert published(scene, name) == []
    owner.click("Resume the Zone")
    owner.run("wait --filename -", manifest)
    assert published(scene, name) == [address]

    repair(owner, scene, name)


@pytest.mark.sample(1)
@pytest.mark.parametrize(
    ("width", "has_script"), [(390, True), (800, False), pytest.param(1280, True, marks=pytest.mark.repetition)]
)
def test_each_action_is_in_sight_and_true_after_a_double_click_and_back(
    sign_in: SignIn, scene: Scene, kube: Kube, width: int, has_script: bool
) -> None:
    label = f"{'twice-' * 9}{width}"
    name = f"{label}.shop.{DOMAIN}"
    spec = {"name": f"{label}.shop", "type": "A", "a": {"addresses": ["198.51.100.80"]}}
    apply_and_wait(kube, [record_set(f"shop/{label}", spec)])
    heir = record_set(f"{PLATFORM}/{label}", spec | {"a": {"addresses": ["192.0.2.80"]}})
    kube.apply(heir)
    delete(kube, SHOP, label)
    owner = sign_in(OWNER, "--allow-changes", "--no-dns", has_script=has_script)
    owner.page.set_viewport_size({"width": width, "height": 800})

    def act(link: str, button: str, row: str = "") -> None:
        assert owner.list_out_of_sight() == []
        owner.click(link, row=row)
        assert owner.list_out_of_sight() == []
        owner.send_twice(button)

    owner.click("Deletions")
    owner.click("Delete now…", row=name)
    assert f"{name} then goes to namespace {PLATFORM}" in owner.text
    owner.page.go_back()
    act("Delete now…", "Delete 1 record set", row=name)
    assert f"you confirmed the deletion of 1 record set at {name}" in owner.text
    eventually(lambda: published(scene, name) == ["192.0.2.80"], what="the address of the waiting RecordSet")
    owner.page.go_back()
    assert owner.control("Delete 1 record set").count() == 0

    owner.click("Back to the Zone")
    act("Pause…", "Pause the Zone")
    assert "Paused:" in owner.text
    act("Resume…", "Resume the Zone")
    for true_text in ("The Zone is not paused", "Not paused", "Pause the Zone"):
        owner.page.go_back()
        assert true_text in owner.text
        assert "Paused:" not in owner.text

    owner.click("Back to the Zone")
    act("Reconcile…", "Compare now")
    owner.refresh_until(lambda: "Done; see the history" in owner.text)

    owner.click("Preview")
    owner.preview(f"new.{DOMAIN}", "A", "192.0.2.81")
    owner.click("Names")
    owner.page.go_back()
    owner.click("Refresh")
    assert owner.table("Changes", "Action") == [("create",)]
    assert owner.page.get_by_label("Values").input_value() == "192.0.2.81"


def test_a_team_previews_an_ingress_and_the_owner_keeps_an_emergency_edit_in_sight(
    sign_in: SignIn, scene: Scene, kube: Kube
) -> None:
    name, address, emergency = "docs.shop.example.com", "198.51.100.91", "192.0.2.67"
    team = sign_in(SHOP, "--no-dns")
    manifest = yaml.safe_dump(ingress("shop/docs", name))
    team.click("Preview")
    team.paste(manifest.replace("pathType", "pathtype"))
    assert (team.table("Changes", "Verdict"), "pathtype" in team.text) == ([("refused",)], True)
    team.paste(manifest)
    assert team.table("Changes", "Verdict", "Action") == [("accepted with notes", "create")]
    team.search("beta")
    assert team.table("Hosts without a record", "Name") == [("beta.shop.example.com",)]
    team.inspect("team-hosts")
    publish_ingress(kube, "shop/docs", name, address)
    team.search("ingress/docs")
    team.click("Refresh", "Explain ingress/shop/docs")
    assert (f"{name} A is live" in team.text, published(scene, name)) == (True, [address])

    owner = sign_in(OWNER, "--allow-changes", "--no-dns")
    owner.click(DOMAIN, "Pause…", "Pause the Zone")
    owner.refresh_until(lambda: "Paused: nothing is changed" in owner.text)
    changed = RecordDocument(name=f"{name}.", type="A", ttl=300, values=(emergency,))
    scene.stack.emulator.edit(RecordEdits(hosted_zone_id=hosted_zone(scene), put=(changed,)))
    owner.click("Reconcile…", "Compare now", "Resume…")
    owner.refresh_until(lambda: "resuming overwrites that" in owner.text)
    assert (name, "overwrite", "now") in owner.table("Changes", "Name", "Action", "When")
    assert ("sale.shop.example.com", "delete") in owner.table("Changes", "Name", "Action")
    owner.inspect("owner-overwrite")
    team.click("Preview")
    team.paste(yaml.safe_dump(ingress("shop/news", "news.shop.example.com")))
    assert ("is paused" in team.text, published(scene, name)) == (True, [emergency])

    owner.click("Resume the Zone")
    eventually(lambda: published(scene, name) == [address], what="the Ingress's address")
    assert published(scene, "sale.shop.example.com") == ["198.51.100.40"]
    owner.page.go_back()
    assert "The Zone is not paused" in owner.text


def repair(owner: Person, scene: Scene, name: str) -> None:
    """Change an address at the provider, and get it back with Reconcile."""
    wanted, changed = published(scene, name), RecordDocument(name=f"{name}.", type="A", ttl=300, values=("192.0.2.66",))
    scene.stack.emulator.edit(RecordEdits(hosted_zone_id=hosted_zone(scene), put=(changed,)))
    owner.click("Reconcile…")
    owner.inspect("owner-reconcile")
    owner.click("Compare now")
    eventually(lambda: published(scene, name) == wanted, what="the repaired record")


@pytest.mark.nightly("A journey in the browser takes half a minute.")
def test_the_console_says_what_it_may_not_or_cannot_do(sign_in: SignIn, scene: Scene, tmp_path: Path) -> None:
    visitor = sign_in(VISITOR)
    for page in ("Names", "Deletions", "Start"):
        visitor.click(page)
        assert "You may not list RecordSets" in visitor.text
        assert visitor.page.get_by_role("table").count() == 0
    visitor.inspect("visitor-start")

    team = sign_in(PAYMENTS, "--allow-changes")
    team.click("pay.example.com")
    for action in ("Pause…", "Reconcile…"):
        expect(team.control(action)).to_be_disabled()
        expect(team.control(action)).to_have_accessible_description(re.compile("You may not patch Zone"))
    team.inspect("team-disabled")

    server = scene.stack.control_plane.server
    with Relay("127.0.0.1", int(server.rpartition(":")[2])) as relay:
        relayed = scene.kubeconfig(OWNER).read_text().replace(server, f"https://127.0.0.1:{relay.port}")
        (tmp_path / "kubeconfig").write_text(relayed)
        owner = sign_in(OWNER, f"--kubeconfig={tmp_path / 'kubeconfig'}")
        owner.click("Deletions", "Delete now…")
        expect(owner.control("Delete 1 record set")).to_be_disabled()
        expect(owner.control("Delete 1 record set")).to_have_accessible_description(re.compile("--allow-changes"))

        relay.turn(Passage.REFUSED)
        expect(owner.page.get_by_role("status")).to_contain_text("The cluster cannot be read")
        for page in ("Start", "Deletions", "Names"):
            owner.click(page)
            assert "the API server does not answer" in owner.page.get_by_role("alert").inner_text()
            assert "status of 503" in owner.session.errors.pop()
        owner.inspect("owner-lost")
        relay.turn(Passage.OPEN)
        owner.click("Refresh")
        assert ("www.example.com",) in owner.table("Records", "Name")


def test_a_team_needs_only_the_keyboard_and_news_leave_the_focus_alone(sign_in: SignIn, kube: Kube) -> None:
    team = sign_in(SHOP)
    keyboard, search = team.page.keyboard, team.page.get_by_role("searchbox")
    keyboard.press("Tab")
    expect(team.control("Skip to the content")).to_be_in_viewport()
    keyboard.press("Enter")
    expect(team.page.get_by_role("main")).to_be_focused()

    team.tab_to(search)
    keyboard.type("api")
    apply_and_wait(
        kube, [record_set("shop/v2", {"name": "v2.api.shop", "type": "A", "a": {"addresses": ["192.0.2.8"]}})]
    )
    expect(team.page.get_by_role("status")).to_have_text("Something has changed.")
    expect(search).to_be_focused()
    keyboard.type(".shop")
    team.press("Search")
    team.press("Refresh")
    assert team.table("Records", "Name") == [("api.shop.example.com",), ("v2.api.shop.example.com",)]

    team.press("api.shop.example.com")
    events = reversed(team.json("history api.shop.example.com")["events"])
    assert team.table("Events", "Reason", "Message") == [(one["reason"], one["message"]) for one in events]
    team.press("Preview")
    for label, typed in {"Full name": "v3.api.shop.example.com", "Values": "2001:db8::3"}.items():
        team.tab_to(team.page.get_by_label(label))
        keyboard.type(typed)
    team.tab_to(team.page.get_by_label("Type"))
    keyboard.press("ArrowDown")
    expect(team.page.get_by_label("Type")).to_have_value("AAAA")
    team.press("Preview the record")
    assert team.table("Changes", "Verdict", "Action") == [("accepted with notes", "create")]


def test_markup_stays_text_and_every_page_fits_a_dark_phone(sign_in: SignIn, kube: Kube) -> None:
    name = f"{'long' * 15}.shop"
    record = record_set("shop/markup", {"name": name, "type": "TXT", "txt": {"values": [MARKUP, "k" * 400]}})
    rule = {"namespaces": {"selector": {"matchLabels": {"team": "none"}}}}
    rules = kube.get(DNS, "Zone", PLATFORM, DOMAIN)["spec"]["allowedRecordSets"]
    rules.append({**rule, "records": [{"name": {"pattern": MARKUP + CONTROLS}, "types": ["A"]}]})
    kube.merge_patch(DNS, "Zone", PLATFORM, DOMAIN, {"spec": {"allowedRecordSets": rules}})
    apply_and_wait(kube, [record])
    await_text(kube, "ZoneHistory", PLATFORM, name)
    owner = sign_in(OWNER, "--allow-changes")
    owner.page.set_viewport_size({"width": 360, "height": 740})
    owner.page.emulate_media(color_scheme="dark")
    background = owner.page.evaluate("getComputedStyle(document.body).backgroundColor")
    assert max(map(int, re.findall(r"\d+", background))) < 64

    def shows(page: str, text: str) -> None:
        assert text in owner.text
        assert owner.page.locator("#injected").count() == 0
        assert set(CONTROLS).isdisjoint(owner.page.locator("body").inner_text())
        owner.inspect(f"phone-{page}")

    shows("start", DOMAIN)
    for page, clicks, text in (
        ("names", ["Names"], MARKUP),
        ("name", [f"{name}.{DOMAIN}"], MARKUP),
        ("zone", [f"Zone {ZONE}"], MARKUP + SPELT_OUT),
        ("history", ["History"], MARKUP),
        ("export", ["Back to the Zone", "Export"], "Download"),
        ("deletions", ["Deletions"], "sale.shop"),
        ("confirm", ["Delete now…"], "sale.shop"),
        ("undo", ["Deletions", "Bring back"], "198.51.100.40"),
    ):
        owner.click(*clicks)
        shows(page, text)
    owner.search(MARKUP)
    shows("search", "1 record set")
    assert owner.table("Matching values", "Name") == [(f"{name}.{DOMAIN}",)]
    owner.search(typed := f'"{MARKUP}{CONTROLS}')
    expect(owner.page.get_by_role("searchbox")).to_have_value(typed)
    shows("error", MARKUP + SPELT_OUT)
    assert "status of 400" in owner.session.errors.pop()
    owner.click("Preview")
    owner.preview(f"new.{DOMAIN}", "TXT", f'"{MARKUP}"')
    shows("preview", MARKUP)
    owner.preview(f"{CONTROLS}.{DOMAIN}", "A", typed)
    expect(owner.page.get_by_label("Values")).to_have_value(typed)
    shows("preview-error", SPELT_OUT)
