"""`make enumerations`: plays all small worlds, and some of them again with one fault at each call.

It ends with the sweep of single answers.
"""

import argparse
import sys
from collections import Counter
from concurrent.futures import Executor, ProcessPoolExecutor, as_completed
from itertools import count

from tests.simulation.enumerations.worlds import SUBJECTS, add_fault, list_faults, list_stories, list_worlds
from tests.simulation.hunt import SHORTENING, Tally, collect_rarely
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.search import Search, search
from tests.simulation.single_answers.answers import Case
from tests.simulation.single_answers.stories import CHANGES
from tests.simulation.single_answers.sweep import list_cases, play_case
from tests.simulation.story import Step

SINGLE_ANSWERS = "single-answers"


def try_each_call(subject: str, number: int, fault: Step) -> Search:
    """Play one world with the fault at its first call, then at its second, and so on until no call is left."""
    found, world, origin = Search(), list_worlds(subject)[number], f"world {number} of {subject}"
    found.play(world, origin)
    own_accidents = found.counts["accidents"]  # some worlds lose a call themselves
    for call in count():
        before = found.counts["accidents"]
        found.play(add_fault(world, fault, call), origin)
        if found.failure or found.counts["accidents"] - before <= own_accidents:
            break
        found.counts["calls with a fault"] += 1
    return found


def sweep_single_answers(pool: Executor) -> int:
    """Play each story with each wrong answer to each request, and print the findings. Return the exit status."""
    results = Counter[str]()
    for story in CHANGES:
        results.update(pool.map(_try_case, list_cases(story), chunksize=16))
        counts = ", ".join(f"{number:,} {result}" for result, number in sorted(results.items()))
        print(f"single answers, {story}. So far: {counts}")
    return 1 if results["failed"] else 0


def _try_case(case: Case) -> str:
    try:
        has_struck = play_case(case)
    except BrokenPromiseError as error:
        print(f"{case}: {error}")
        return "failed"
    return "passed" if has_struck else "without that request"


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--subject", choices=[*SUBJECTS, SINGLE_ANSWERS], help="default: all")
    parser.add_argument("--faults", type=int, default=2, help="how many worlds of each subject get faults")
    options, tally = parser.parse_args(arguments), Tally()
    with ProcessPoolExecutor(initializer=collect_rarely) as pool:
        if options.subject == SINGLE_ANSWERS:
            return sweep_single_answers(pool)
        for subject in [options.subject] if options.subject else SUBJECTS:
            worlds = len(list_worlds(subject))
            jobs = [pool.submit(search, subject, [seed]) for seed in range(len(list_stories(subject)))]
            for number in range(min(options.faults, worlds)):
                jobs += (pool.submit(try_each_call, subject, number, fault) for fault in list_faults(subject))
            for job in as_completed(jobs):
                tally.add(found := job.result())
                if found.failure:
                    print(found.failure)
            print(f"{subject}: {worlds:,} worlds. So far: {tally}")
        status = tally.report_findings(pool, SHORTENING)
        return status if options.subject else max(status, sweep_single_answers(pool))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
