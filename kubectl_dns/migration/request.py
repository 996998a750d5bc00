"""What the user asked of `kubectl dns migrate external-dns`."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

OFFICIAL, BITNAMI = CHARTS = ("official", "bitnami")


@dataclass(frozen=True, slots=True)
class Request:
    """The command's options; its help explains them."""

    deployments: Sequence[str] = ()
    files: Sequence[str] = ()
    namespace: str = ""
    chart: str | None = None
    variables: Mapping[str, Sequence[str]] = field(default_factory=dict)
    flags: Mapping[str, Sequence[str]] = field(default_factory=dict)
    aws_account_id: str = ""
    name: str = ""
    zones: Sequence[str] = ()
    witnesses: Sequence[str] = ()
    create_zones: bool = False
    pipeline_namespace: str = ""
    values_file: str | None = None
    offline: bool = False
    protect: bool = False

    def variable(self, name: str) -> str | None:
        """Return the value that `--var` gives a variable."""
        return self.variables[name][-1] if name in self.variables else None
