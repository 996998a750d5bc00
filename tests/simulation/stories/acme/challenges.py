"""Challenges that begin, and the tokens that the provider then has."""

from tests.simulation.acme.judge import token
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.helpers import answers

ONE, TWO, THEIRS = "team-a/one", "team-a/two", token("theirs")


def tokens(s: ChallengeSimulation) -> list[str]:
    return answers(s, "acme", "TXT")


def begin(s: ChallengeSimulation, challenge: str) -> None:
    s.cert_manager.begin(challenge, "acme")
    s.time.wait(120)
