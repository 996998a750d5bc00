"""`make demo-ui`: the console on a fresh stack with two teams, their Ingresses, a conflict and a deletion."""

import shlex
import sys
from pathlib import Path

import typer

from e2e.browser import console
from e2e.browser.scene import DOMAIN, OWNER, TEAMS, Scene, prepare, with_ingresses
from e2e.stack import Stack, up
from e2e.stack.__main__ import EXPECTED_ERRORS
from e2e.stack.layout import ROOT
from e2e.toolchain import endings
from e2e.toolchain.progress import ProgramError


def show(scene: Scene) -> None:
    """Run the owner's console until it ends. Raises ProgramError."""
    with console.running(scene.kubeconfig(OWNER), "--no-dns", "--allow-changes") as running:
        print(f"\nOpen the console as the owner of {DOMAIN}. The address works once:\n\n  {running.address}\n")
        print("To look as a team, run one of these in another terminal:\n")
        for team in TEAMS:
            print(" ", shlex.join([str(console.PROGRAM), "ui", "--no-dns", f"--kubeconfig={scene.kubeconfig(team)}"]))
        print("\nCtrl-C stops the console and the stack.", flush=True)
        if code := running.process.wait():
            raise ProgramError(f"the console ended with exit code {code}")


def main(directory: Path = ROOT / ".local" / "demo-ui") -> None:
    """Run the demo until Ctrl-C."""
    directory = directory.absolute()
    Stack.down(directory)
    try:
        stack = up(directory, print, chosen=None)
        print(f"publishing the records of {DOMAIN} and its teams")
        with with_ingresses(prepare(stack)) as scene:
            show(scene)
    except KeyboardInterrupt:
        print("\nstopping the stack")
    except EXPECTED_ERRORS as error:
        sys.exit(f"error: {error}\nThe logs are in {directory / 'logs'}.")
    finally:
        Stack.down(directory)


if __name__ == "__main__":
    endings.make_orderly()
    typer.run(main)
