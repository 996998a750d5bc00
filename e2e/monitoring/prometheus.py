"""A Prometheus with the chart's rules and a user's own scrape configuration. All its times are shortened alike."""

import json
import re
import time
import urllib.request
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlencode

from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.services import http_ok
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports
from e2e.toolchain.programs import PROMETHEUS

FASTER = 15
"""A minute of the rules takes four seconds. The controllers keep their real back-offs."""
INTERVAL_SECONDS = 30 // FASTER
_SECONDS = {"m": 60, "h": 3600}
Labels = dict[str, str]


def _shortened(text: str) -> str:
    return re.sub(r"\b(\d+)([mh])\b", lambda found: f"{int(found[1]) * _SECONDS[found[2]] // FASTER}s", text)


@dataclass(frozen=True)
class Prometheus:
    """A running server. `folder` has its files."""

    url: str
    folder: Path

    @classmethod
    def start(cls, groups: list[Document], folder: Path, pids: Path) -> Prometheus:
        """Start a server without targets. It ends with the stack that has these pid files."""
        for group in groups:
            for rule in group["rules"]:
                rule.update({field: _shortened(rule[field]) for field in ("expr", "for") if field in rule})
        interval = f"{INTERVAL_SECONDS}s"
        discovery = {"files": [str(folder / "targets.json")], "refresh_interval": interval}
        configuration = {
            "global": {"scrape_interval": interval, "evaluation_interval": interval},
            "rule_files": [str(folder / "rules.json")],
            "scrape_configs": [{"job_name": "all-pods", "file_sd_configs": [discovery]}],
        }
        (folder / "rules.json").write_text(json.dumps({"groups": groups}))
        (folder / "prometheus.json").write_text(json.dumps(configuration))

        (port,) = free_ports(1)
        command = [
            str(PROMETHEUS.find()),
            f"--config.file={folder / 'prometheus.json'}",
            f"--storage.tsdb.path={folder / 'data'}",
            f"--web.listen-address=127.0.0.1:{port}",
            f"--query.lookback-delta={_shortened('5m')}",
        ]
        daemons.start("prometheus", command, pids, log=folder / "log")
        started = cls(f"http://127.0.0.1:{port}", folder)
        eventually(lambda: http_ok(f"{started.url}/-/ready"), what="a ready Prometheus")
        return started

    def scrape(self, ports: Mapping[str, int]) -> None:
        """Replace the targets by these pods of dnsapi's namespace, and wait until each was scraped."""
        targets = [
            {"targets": [f"127.0.0.1:{port}"], "labels": {"namespace": SYSTEM_NAMESPACE, "pod": pod}}
            for pod, port in ports.items()
        ]
        draft = self.folder / "targets.draft"
        draft.write_text(json.dumps(targets))
        draft.replace(self.folder / "targets.json")
        eventually(lambda: ports.keys() <= {labels["pod"] for labels, _ in self.query("up")}, what="the new targets")

    def query(self, expression: str) -> list[tuple[Labels, float]]:
        """Return the labels and the value of each series now. Raises OSError for a query that is not valid."""
        found = self._get("query", query=expression)["result"]
        return [(series["metric"], float(series["value"][1])) for series in found]

    def firing(self, since: float = 0) -> list[Labels]:
        """Return the alerts that fire now, or that have fired at any time since a Unix time."""
        alerts = 'ALERTS{alertstate="firing"}'
        expression = f"last_over_time({alerts}[{int(time.time() - since) + 1}s])" if since else alerts
        return [labels for labels, _ in self.query(expression)]

    def count_gaps(self, alert: Labels, since: float) -> int:
        """Return in how many seconds an alert was not firing, from when it first fired until now."""
        matchers = ",".join(f'{label}="{value}"' for label, value in alert.items())
        expression = f'count(ALERTS{{alertstate="firing",{matchers}}})'
        start, end = int(since), int(time.time())
        (series,) = self._get("query_range", query=expression, start=start, end=end, step=1)["result"]
        first_fired = int(series["values"][0][0])
        return end - first_fired + 1 - len(series["values"])

    def rule_errors(self) -> list[str]:
        """Return the errors of the rules' last evaluation."""
        errors = []
        for group in self._get("rules")["groups"]:
            errors += [f"{rule['name']}: {rule['lastError']}" for rule in group["rules"] if rule.get("lastError")]
        return errors

    def _get(self, path: str, **parameters: object) -> Document:
        address = f"{self.url}/api/v1/{path}?{urlencode(parameters)}"
        with urllib.request.urlopen(address, timeout=30) as answer:  # noqa: S310 — our own server on loopback
            data: Document = json.load(answer)["data"]
        return data
