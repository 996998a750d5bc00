"""The only changes that the console makes. Each shows its effect first, and then annotates the Zone.

The Zone's present state decides what is offered and done. So a form that arrives twice changes it once.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

from kubectl_dns.commands.ui.memory import Confirmed
from kubectl_dns.commands.ui.visit import Page, Response, Visit, link, redirect
from kubectl_dns.objects import drift, reading, zone_actions, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.deletions import resuming, reviews
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from kubectl_dns.terminal.output import count
from libdnsapi.api.names import GROUP, RECONCILE_REQUEST_ANNOTATION

READ_ONLY = "This console is read-only. To change a Zone here, start it with --allow-changes."


@dataclass(frozen=True, slots=True)
class Effect:
    """What an action would do now. Without a button, there is nothing to do, and the notes say why."""

    notes: Sequence[str]
    button: str = ""
    annotations: Mapping[str, str | None] = field(default_factory=dict)
    warning: Sequence[str] = ()
    records: Sequence[ClaimedRecord] = ()
    token: str = ""
    """What the page has shown: the lost records, or the last request for a drift check. A form must still match it."""
    deletions: int = 0
    changes: Sequence[resuming.WaitingChange] = ()


def _confirm(visit: Visit, _: Zone | None) -> Effect:
    found = reviews.confirmation(visit.live, visit.zone, visit.text("name"))
    going = found.deletions
    if not going.count:
        return Effect(found.notes)
    token = going.token or ""
    if going.is_confirmed:
        notes = ["These deletions are confirmed already. They have not reached the provider yet."]
        return Effect(notes, records=found.records, token=token)

    what = count(going.count, "record set")
    notes = [f"Confirming deletes {what} at the provider, without further delay."]
    if len(found.records) < going.count:
        notes.append(f"Only {len(found.records)} of them can be listed here.")
    return Effect(notes, f"Delete {what}", going.annotations, found.notes, found.records, token, going.count)


def _pause(_: Visit, zone: Zone | None) -> Effect:
    if zone is not None and zone_facts.asks_for_pause(zone):
        return Effect(["The Zone is paused, so there is nothing to pause."])
    return Effect([zone_actions.PAUSE_EFFECT], "Pause the Zone", zone_actions.PAUSE)


def _resume(visit: Visit, zone: Zone | None) -> Effect:
    if zone is not None and not zone_facts.asks_for_pause(zone):
        return Effect(["The Zone is not paused, so there is nothing to resume."])
    found = resuming.read_resumption(visit.live, visit.zone)
    return Effect(
        found.notes, "Resume the Zone", zone_actions.RESUME, found.warning, token=found.token, changes=found.changes
    )


def _reconcile(visit: Visit, zone: Zone | None) -> Effect:
    if zone is None:
        return Effect([f"You may not read Zone {visit.zone}. Ask its owner for a drift check."])
    limits = drift.limits(visit.live, zone)
    notes = ["The Zone is compared with its provider now.", limits or "Managed records that differ are written again."]
    warning = ["An earlier drift check is not finished yet."] if zone_facts.awaits_drift_check(zone) else []
    request = {RECONCILE_REQUEST_ANNOTATION: datetime.now(UTC).isoformat()}
    last_request = zone.metadata.annotations.get(RECONCILE_REQUEST_ANNOTATION, "")
    return Effect(notes, "Compare now", request, warning, token=last_request.strip())


ACTIONS: Mapping[str, Callable[[Visit, Zone | None], Effect]] = {
    "confirm": _confirm,
    "pause": _pause,
    "resume": _resume,
    "reconcile": _reconcile,
}
"""Each gets the Zone, or None if the user may not read it."""


def _read_effect(visit: Visit) -> Effect:
    try:
        zone = reading.find_object(visit.live, Zone, visit.zone)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return ACTIONS[visit.path](visit, None)
    if zone is None:
        return Effect([f"There is no Zone {visit.zone}."])
    return ACTIONS[visit.path](visit, zone)


def obstacle(visit: Visit) -> str:
    """Return why the user cannot change the Zone here, or ""."""
    if not visit.session.allow_changes:
        return READ_ONLY
    namespace, name = visit.zone
    wanted = {"group": GROUP, "resource": "zones", "verb": "patch", "namespace": namespace, "name": name}
    path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
    status = visit.live.request("POST", path, {"spec": {"resourceAttributes": wanted}}).document["status"]
    return "" if status.get("allowed") else f"You may not patch Zone {namespace}/{name}. Ask its owner."


def review(visit: Visit) -> Page:
    """Show the effect of an action, with its button."""
    action = visit.path
    zone = str(visit.zone)
    effect = _read_effect(visit)
    name = visit.text("name") if action == "confirm" else ""
    # All pages of a list have one token. Another list gets no button, which a hasty second click could hit.
    has_losses = bool(effect.deletions or effect.changes)
    is_outdated = has_losses and (visit.text("token") not in ("", effect.token) or bool(visit.text("outdated")))
    rows = replace(visit, fields={**visit.fields, "token": effect.token}).rows(effect.records)
    values = {
        "action": action,
        "key": zone,
        "name": name,
        "effect": effect,
        "is_outdated": is_outdated,
        "rows": rows,
        "changes": visit.rows(effect.changes),
        "obstacle": effect.button and obstacle(visit),
        "keep": visit.command("keep", zone),
    }
    title = f"{'Confirm deletions in' if action == 'confirm' else action.title()} Zone {zone}"
    return Page("action", title, [visit.command(action, zone, *filter(None, [name]))], values)


def perform(visit: Visit) -> Response:
    """Annotate the Zone if the form still fits it, and lead to the result. Raises CommandError if it is not allowed."""
    if reason := obstacle(visit):
        raise CommandError(reason, "Nothing was changed.")
    token = visit.text("token")
    with visit.memory.acting:
        effect = _read_effect(visit)
        is_as_shown = effect.token == token
        if is_as_shown and effect.button:
            _annotate(visit, effect)

    has_missed_deletions = visit.path == "confirm" and not is_as_shown
    if has_missed_deletions and not visit.memory.has_confirmed(visit.zone, token):
        return redirect(link("confirm", zone=visit.chosen_zone, name=visit.text("name"), token=token))
    if visit.path == "resume" and effect.button and not is_as_shown:
        return redirect(link("resume", zone=visit.chosen_zone, outdated="1"))
    return redirect(link("zone", zone=visit.chosen_zone))


def _annotate(visit: Visit, effect: Effect) -> None:
    zone_actions.annotate(visit.live, "zones", visit.zone, effect.annotations)
    if effect.deletions:
        confirmed = Confirmed(effect.token, effect.deletions, visit.text("name"), visit.live.now())
        visit.memory.add_confirmation(visit.zone, confirmed)
