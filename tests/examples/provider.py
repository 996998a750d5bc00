"""The example of an outside provider, loaded from its file."""

from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from types import ModuleType

FILE = Path(__file__).parents[2] / "examples" / "provider" / "zonefiles.py"


def loaded() -> ModuleType:
    spec = spec_from_file_location("zonefiles", FILE)
    assert spec is not None
    assert spec.loader is not None
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


ZONEFILES = loaded()
