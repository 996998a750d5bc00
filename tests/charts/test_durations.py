"""Durations are read by the chart as the services read them, and refused where these would refuse to start."""

import json
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from libdnsapi.runtime.settings import LONGEST_DURATION, read_duration
from tests.charts.conftest import CHART, Render, RenderError
from tools.values_durations import least

TEXTS = """90s|1h30m|500ms|1s500ms|0.5|05s|1.5h|0|0s|PT1H|+PT5M|PT1.5S|PT1,5S|P1D|P1DT2H|P1W|P2M|PT2M|P1Y|P366D|P1DT
1 day|3 days|1d|5d|1 DAY|+1 day|1 d|1d 00:10|1 days, 02:00:00|1D 10:00:00.5|10:00|00:10:00|00:00:00,5|100:00:00
|x|10x|-5|-5s|+5|5 s| 5s|5.|.5|1e3|1m30|1h 30m|30m1h|pt1h|P|PT|-PT1H|PT-1H|1:00|00:00:60|1 day, 1:2:3|1 daysx|inf
1d12h|1.5d|1d.5h|1 day,02:00|1 day,|+1m|-1m|+0|-0|.5m|1.m|1m1m|2000us|2000\u00b5s|2000\u03bcs|2000000ns|1w"""
TEMPLATE = """kind: List
items:
{{- range .Values.texts }}
- {{ include "dnsapi.seconds" . | quote }}
{{- end }}
"""


def seconds(text: str) -> float | None:
    """Return what the services take a text for; None where they refuse it."""
    try:
        duration = read_duration(text)
    except ValueError:
        return None
    assert isinstance(duration, timedelta)
    return duration.total_seconds() if duration >= timedelta() else None


def test_the_chart_reads_each_form_that_the_services_read_and_no_other(render: Render, tmp_path: Path) -> None:
    texts = [text for line in TEXTS.splitlines() for text in line.split("|")]
    chart = tmp_path / "reader"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": "reader", "version": "1.0.0"}))
    (chart / "templates" / "_problems.tpl").write_text(
        "".join((CHART / "templates" / f"_{part}.tpl").read_text() for part in ("names", "problems"))
    )
    (chart / "templates" / "read.yaml").write_text(TEMPLATE)

    (found,) = render({"texts": texts}, chart=chart)
    read = {text: float(one) if one else None for text, one in zip(texts, found["items"], strict=True)}

    assert read == pytest.approx({text: seconds(text) for text in texts})


def refused(render: Render, durations: dict[str, Any]) -> str:
    with pytest.raises(RenderError) as refusal:
        render({"settings": durations}, chart=CHART / "charts" / "route53")
    return str(refusal.value)


def test_what_a_service_would_refuse_stops_the_installation(render: Render) -> None:
    bounds = least()["route53"]
    longer = LONGEST_DURATION.total_seconds() + 1

    short = refused(render, {name: max(bound - 0.05, 0) for name, bound in bounds.items()})
    others = refused(render, {"driftInterval": "10 minutes", "retryMax": longer, "awsReadTimeout": "PT0S"})

    assert [name for name in bounds if f"settings.{name}: " not in short] == []
    assert "settings.driftInterval: 10 minutes is not a duration such as 90s, 1h30m or 500ms" in others
    assert "settings.retryMax: 31622401 is too long: the service takes a year at most" in others
    assert "settings.awsReadTimeout: PT0S is too short: the service takes more than 0s" in others


def test_the_shortest_durations_are_taken(render: Render) -> None:
    bounds = {name: max(bound, 0.001) for name, bound in least()["route53"].items()}

    assert render({"settings": bounds}, chart=CHART / "charts" / "route53")
