"""Scrapes the real controllers in virtual time, and lets promtool evaluate the alerts on their metrics."""

import json
import re
from collections import defaultdict
from collections.abc import Mapping
from functools import cache
from itertools import chain
from pathlib import Path
from typing import Any, Self

from prometheus_client import CollectorRegistry

from libdnsapi.testing.world import NAMES
from tests.charts.promtool import promtool
from tests.simulation.world.process import Process
from tests.simulation.world.world import Stage

NAMESPACE = "dns-system"
LEFT_OUT = re.compile(r"absent\(|_bucket\b|dnsapi_informer_last_event_age_seconds")
"""Rules that no story can judge: it runs only some components, in virtual time, and its watches have no bookmarks."""
Labels = dict[str, str]


def alert(name: str, severity: str, **labels: str) -> Labels:
    """Return the labels of a firing alert."""
    return {"alertname": name, "severity": severity, "namespace": NAMESPACE, **labels}


class Prometheus:
    """At the end of a `with` block, promtool checks all expectations against the chart's rules."""

    left_out = LEFT_OUT
    interval = 30
    """Seconds between two scrapes. A story may change it before its first scrape."""
    provider = NAMES.metrics
    """The prefix for the metrics of the simulation's engine, which has one name for all providers."""
    evaluation_interval = 0
    """Seconds between two evaluations. 0: one follows each scrape at once."""

    def __init__(self, rules: Path, folder: Path) -> None:
        groups = json.loads(rules.read_text())["groups"]
        self._rules = [rule for group in groups for rule in group["rules"] if not self.left_out.search(rule["expr"])]
        asked = " ".join(rule["expr"] for rule in self._rules)
        patterns = re.findall(r'__name__=~"([^"]+)"', asked)
        self._is_asked = cache(lambda name: name in asked or any(re.fullmatch(each, name) for each in patterns))
        self._folder, self._scrapes = folder, 0
        self._samples: dict[str, dict[int, float]] = defaultdict(dict)
        self._expected: list[dict[str, Any]] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        if error_type is None:
            self._verify()

    def watch_only(self, name: str) -> None:
        """Leave out all other alerts."""
        self._rules = [rule for rule in self._rules if rule["alert"] == name]

    def scrape(self, pods: Mapping[str, CollectorRegistry]) -> None:
        """Store one sample of each series that a rule asks for."""
        for pod, registry in pods.items():
            for sample in chain.from_iterable(family.samples for family in registry.collect()):
                name = sample.name.replace(f"{NAMES.metrics}_", f"{self.provider}_", 1)
                if self._is_asked(name):
                    series = _series(name, {**sample.labels, "namespace": NAMESPACE, "pod": pod})
                    self._samples[series][self._scrapes] = sample.value
        self._scrapes += 1

    def expect(self, *alerts: Labels) -> None:
        """Exactly these alerts fire now."""
        samples = [{"labels": _series("ALERTS", {**each, "alertstate": "firing"}), "value": 1} for each in alerts]
        now = f"{(self._scrapes - 1) * self.interval}s"
        self._expected.append({"expr": 'ALERTS{alertstate="firing"}', "eval_time": now, "exp_samples": samples})

    def _verify(self) -> None:
        rules, file, interval = self._folder / "rules.json", self._folder / "test.json", f"{self.interval}s"
        series = [{"series": name, "values": self._values(samples)} for name, samples in self._samples.items()]
        test = {"interval": interval, "input_series": series, "promql_expr_test": self._expected}
        rules.write_text(json.dumps({"groups": [{"name": "dnsapi", "rules": self._rules}]}))
        evaluation = f"{self.evaluation_interval or self.interval}s"
        file.write_text(json.dumps({"rule_files": [str(rules)], "evaluation_interval": evaluation, "tests": [test]}))

        assert self._expected
        assert not (said := promtool("test", "rules", str(file))), said

    def _values(self, samples: Mapping[int, float]) -> str:
        """Write a series in promtool's notation. Prometheus marks one as stale when a scrape no longer has it."""
        return " ".join(
            f"{samples[scrape]:f}" if scrape in samples else "stale" if scrape - 1 in samples else "_"
            for scrape in range(self._scrapes)
        )


class SimulatedPrometheus(Prometheus):
    """Scrapes the processes of a simulation. Its clock only advances in `wait`."""

    def __init__(self, stage: Stage, processes: Mapping[str, Process], rules: Path, folder: Path) -> None:
        super().__init__(rules, folder)
        self._stage, self._processes = stage, processes

    def wait(self, minutes: float) -> None:
        for _ in range(int(minutes * 60 / self.interval)):
            self._step()

    def expect_for(self, minutes: float, *alerts: Labels) -> None:
        """Exactly these alerts fire at every evaluation of the next minutes."""
        for _ in range(int(minutes * 60 / self.interval)):
            self._step()
            self.expect(*alerts)

    def _step(self) -> None:
        self._stage.wait(self.interval)
        self.scrape({pod: each._manager.metrics.registry for pod, each in self._processes.items()})


def _series(name: str, labels: Labels) -> str:
    pairs = ",".join(f"{label}={json.dumps(value)}" for label, value in labels.items())
    return f"{name}{{{pairs}}}"
