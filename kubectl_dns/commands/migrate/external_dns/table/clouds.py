"""The rows of the providers with `describes_pipelines`. Each has a module of its name in this package.

It offers `FLAGS` and `VARIABLES` (rows), `BITNAMI` (the flag for each value of that chart), and `OTHER_NAMES` (the type
of pipeline for each further name that `--provider` accepts).
"""

from kubectl_dns.commands.migrate.external_dns.table.rows import Row
from libdnsapi.api.provider_table import DESCRIBING_PROVIDERS, import_modules

_TABLES = import_modules(f"{__package__}.{{}}", DESCRIBING_PROVIDERS)
NAMES = tuple(row.name for row in _TABLES)
SECTIONS: dict[str, tuple[Row, ...]] = {row.title: table.FLAGS for row, table in _TABLES.items()}
FLAGS = frozenset(name for rows in SECTIONS.values() for row in rows for name in row.names.split())
VARIABLES: tuple[Row, ...] = tuple(row for table in _TABLES.values() for row in table.VARIABLES)
BITNAMI: dict[str, str] = {path: flag for table in _TABLES.values() for path, flag in table.BITNAMI.items()}
OTHER_NAMES: dict[str, str] = {name: type_ for table in _TABLES.values() for name, type_ in table.OTHER_NAMES.items()}
