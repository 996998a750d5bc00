"""A contract for import-linter, whose own wildcards cannot match the underscore at the beginning of a name."""

from grimp import ImportGraph
from importlinter import Contract, ContractCheck, output


class PrivateModules(Contract):
    """A module or package whose name begins with an underscore is imported only within the package that holds it."""

    def check(self, graph: ImportGraph, verbose: bool, **_: object) -> ContractCheck:
        """Find each import of such a module from outside."""
        imports = []
        for module in sorted(graph.modules):
            home = _find_home(module)
            if not home:
                continue
            for importer in sorted(graph.find_modules_that_directly_import(module)):
                if not f"{importer}.".startswith(f"{home}."):
                    imports.append(f"{importer} -> {module}")
        return ContractCheck(kept=not imports, metadata={"imports": imports})

    def render_broken_contract(self, check: ContractCheck) -> None:
        """Print the imports, and what to do about them."""
        for found in check.metadata["imports"]:
            output.print_error(found, bold=False)
        output.new_line()
        output.print_error("If other packages need such a module, remove the underscore from its name.")


def _find_home(module: str) -> str:
    """Return the innermost package that keeps a module to itself, or "" if all may import the module."""
    package, _, name = module.rpartition(".")
    if not package:
        return ""
    is_private = name.startswith("_") and not name.startswith("__")
    return package if is_private else _find_home(package)
