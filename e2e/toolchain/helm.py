"""Finds Helm, for the tests and for a release."""

from pathlib import Path

from e2e.toolchain.programs import HELM, OLDEST_HELM
from e2e.toolchain.progress import ProgramError


class HelmMissingError(ProgramError):
    """Helm cannot be downloaded."""


def find_helm() -> Path:
    """Return Helm 4, and download it if necessary. Raises HelmMissingError."""
    try:
        return HELM.find()
    except ProgramError as error:
        raise HelmMissingError(str(error)) from None


def find_oldest_helm() -> Path:
    """Return the oldest Helm that we support, and download it if necessary. Raises ProgramError."""
    return OLDEST_HELM.find()
