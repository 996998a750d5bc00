"""Questions about the chart's alerts, and promtool's answers."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any

import yaml

from e2e.toolchain.programs import PROMTOOL
from libdnsapi.project import find_source
from tests.charts.alerts import Case, Series
from tests.charts.conftest import CHART

GROUPS = yaml.safe_load((CHART / "files" / "alerts.yaml").read_text())["groups"]
ALERTS: dict[str, dict[str, Any]] = {rule["alert"]: rule for group in GROUPS for rule in group["rules"]}


def promtool(*arguments: str) -> str:
    """Return what promtool says where it is not content, else nothing."""
    command = [str(PROMTOOL.find()), *arguments]
    answer = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — our own command
    return "" if answer.returncode == 0 else answer.stdout + answer.stderr


def processes_of(series: Series) -> Series:
    """Return the series that shows each pod of these to be one of ours."""
    found = {}
    for name in series:
        target = ",".join(re.findall(r'\b(?:cluster|namespace|pod|job|instance)="[^"]*"', name))
        found[f"dnsapi_process_start_time_seconds{{{target}}}"] = "1x900"
    has_its_own = any(name.startswith("dnsapi_process_start_time_seconds") for name in series)
    return {} if has_its_own else found


def question(name: str, case: Case, series: Series, fires: bool) -> dict[str, Any]:
    """Return one test in promtool's form."""
    series = series | processes_of(series)
    alert = ALERTS[name]
    link = alert["annotations"]["runbook_url"].replace("ALERTS_PAGE", find_source("docs/alerts.md"))
    annotations = {"summary": case.summary, "runbook_url": link}
    expected = {"exp_labels": {**alert["labels"], **case.labels}, "exp_annotations": annotations}
    asked = {"alertname": name, "eval_time": f"{case.minute}m", "exp_alerts": [expected] if fires else []}
    listed = [{"series": one, "values": values} for one, values in series.items()]
    return {"interval": "1m", "input_series": listed, "alert_rule_test": [asked]}


def answered(rules: Path, folder: Path, *tests: dict[str, Any]) -> str:
    """Return what promtool has against the tests. It evaluates each rule every minute, so it gets no other alerts."""
    asked = {one["alertname"] for test in tests for one in test["alert_rule_test"]}
    groups = json.loads(rules.read_text())["groups"]
    for group in groups:
        group["rules"] = [rule for rule in group["rules"] if "record" in rule or rule["alert"] in asked]
    chosen, file = folder / "chosen.json", folder / "test.yaml"
    chosen.write_text(json.dumps({"groups": groups}))
    file.write_text(json.dumps({"rule_files": [str(chosen)], "tests": list(tests)}))
    return promtool("test", "rules", str(file))
