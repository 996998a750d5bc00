"""Kubernetes' own kinds, with the fields that commands read."""

from datetime import datetime

from pydantic import Field

from kubectl_dns.objects.models import Stored
from libdnsapi.api.meta import ObjectReference, ResourceType, WireModel


class EventSeries(WireModel):
    """How often an Event was repeated."""

    count: int = 1
    last_observed_time: datetime | None = None


class Event(Stored):
    """An Event as the core API shows it. Which of its times are set depends on who wrote it."""

    resource = ResourceType("", "v1", "Event", "events")

    involved_object: ObjectReference = Field(default_factory=ObjectReference)
    type: str = ""
    reason: str = ""
    message: str = ""
    reporting_component: str = ""
    series: EventSeries | None = None
    event_time: datetime | None = None
    first_timestamp: datetime | None = None
    last_timestamp: datetime | None = None
