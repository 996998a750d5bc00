"""Asks for records of any type each second, and keeps how their answers changed."""

from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event
from typing import NamedTuple

import dns.message
import dns.query

from e2e.followers.internet import ANSWER_SECONDS
from e2e.nameservers.server import HOST
from e2e.polling import eventually

PAUSE = 0.5


class Question(NamedTuple):
    """A question for the server or resolver at a port."""

    port: int
    name: str
    type: str = "A"

    def ask(self) -> str:
        """Return the name's values, its CNAME's target or its delegation; "" for none."""
        query = dns.message.make_query(self.name, self.type, use_edns=0)
        reply = dns.query.udp(query, HOST, ANSWER_SECONDS, self.port)
        for rrset in (*reply.answer, *reply.authority):
            if rrset.name == query.question[0].name and rrset.rdtype.name in {self.type, "CNAME"}:
                return " ".join(sorted(map(str, rrset)))
        return ""


def await_answers(wanted: Mapping[Question, str]) -> None:
    """Wait for these answers."""

    def find_others() -> dict[Question, str]:
        return {question: answer for question in wanted if (answer := question.ask()) != wanted[question]}

    eventually(find_others, lambda others: not others, pause=PAUSE, what=f"the answers {set(wanted.values())}")


@contextmanager
def watch(questions: Iterable[Question]) -> Iterator[dict[Question, list[str]]]:
    """Ask from the start of the block to its end. The result has the answers in their order, without repetitions."""
    seen, done = {question: [question.ask()] for question in questions}, Event()

    def keep_asking() -> None:
        is_last = False
        while not is_last:
            is_last = done.wait(PAUSE)
            for question, answers in seen.items():
                if (answer := question.ask()) != answers[-1]:
                    answers.append(answer)

    with ThreadPoolExecutor(1) as beside:
        asking = beside.submit(keep_asking)
        try:
            yield seen
        finally:
            done.set()
    asking.result()
