"""Our CEL evaluator beside the two of cel-python.

`python -m benchmarks.cel_python` prints JSON lines: the CPU of one review of a RecordSet without
HTTP, and how many recorded results of Kubernetes' CEL environment each evaluator reproduces.
"""

import argparse
import asyncio
import json
import logging
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

import celpy
from celpy.adapter import CELJSONEncoder, json_to_cel
from celpy.celparser import CELParser
from celpy.evaluation import Context

from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.runs import summary
from benchmarks.webhook import decide
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.engine import CelEngine, CelFailure, CelProblem, CelValue, Deadline, Environment, unlimited
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.runtime.logging import configure

RECORDED = Path(__file__).parents[1] / "tests" / "libdnsapi" / "contract" / "cases" / "cel-go.json"


class LibraryEngine:
    """cel-python behind our interface. All rules of one review share one conversion of its object."""

    def __init__(self, runner: type[celpy.Runner]) -> None:
        """Replace the library's shared parser, because each runner needs its own kind of tree."""
        CELParser.CEL_PARSER = None
        self._environment = celpy.Environment(runner_class=runner)
        self._bindings: JsonObject = {}
        self._converted: Context = {}

    def compile(self, expression: str, environment: Environment) -> LibraryProgram | CelProblem:
        """Parse an expression. The library checks neither names nor types."""
        del environment
        try:
            return LibraryProgram(self, self._environment.program(self._environment.compile(expression)))
        except Exception as error:  # the library raises many kinds
            return CelProblem(0, type(error).__name__)

    def convert(self, bindings: JsonObject) -> Context:
        """Return variables in the library's types."""
        if bindings is not self._bindings:
            self._bindings = bindings
            self._converted = {name: json_to_cel(value) for name, value in bindings.items()}
        return self._converted


@dataclass(frozen=True)
class LibraryProgram:
    """An expression that cel-python evaluates."""

    engine: LibraryEngine
    runner: celpy.Runner
    result_type: str = "dyn"

    def evaluate(self, bindings: JsonObject, deadline: Deadline = unlimited) -> CelValue | CelFailure:
        """Evaluate to the end, because the library cannot stop at a deadline."""
        del deadline
        try:
            result = self.runner.evaluate(self.engine.convert(bindings))
            if isinstance(result, celpy.celtypes.BoolType):
                return CelValue(bool(result))
            return CelValue(json.loads(json.dumps(result, cls=CELJSONEncoder)))
        except Exception as error:  # the library raises many kinds
            return CelFailure(type(error).__name__)


def compare_results(engine: CelEngine) -> Counter[str]:
    """Count the recorded expressions by how an engine's result compares with that of Kubernetes."""
    recorded = json.loads(RECORDED.read_text())
    counts = Counter[str]()
    for case in recorded["cases"]:
        program = engine.compile(case["expression"], Environment(("self",)))
        found = program if isinstance(program, CelProblem) else program.evaluate({"self": recorded["self"]})
        if not isinstance(found, CelValue):
            counts["same" if "error" in case else "fails"] += 1
        elif "error" in case:
            counts["misses_an_error"] += 1
        else:
            counts["same" if found.value == case["value"] else "other_value"] += 1
    return counts


async def measure(name: str, engine: CelEngine, runs: int) -> None:
    """Print the figures of one evaluator. With no runs, it makes no reviews."""
    row: JsonObject = {"bench": "cel-python", "evaluator": name}
    emit(row | {"case": "results"} | dict(compare_results(engine)))
    if runs:
        emit(summary([await decide(0.5, engine) for _ in range(runs)]) | row)


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks.cel_python", description=__doc__)
    parser.add_argument("--runs", type=int, default=5, help="of each measurement")
    runs = parser.parse_args().runs
    configure("error")
    logging.disable()  # cel-python logs each failed evaluation
    emit(facts())
    asyncio.run(measure("dnsapi", InterpretingEngine(), runs))
    asyncio.run(measure("interpreted", LibraryEngine(celpy.InterpretedRunner), runs))
    # This one fails on `!has(x)`, so it refuses the RecordSet of the review.
    asyncio.run(measure("compiled", LibraryEngine(celpy.CompiledRunner), runs=0))


if __name__ == "__main__":
    main()
