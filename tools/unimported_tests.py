"""A contract for import-linter, whose own wildcards cannot match the beginning of a name such as `test_`."""

from grimp import ImportGraph
from importlinter import Contract, ContractCheck, output


class UnimportedTests(Contract):
    """No module imports a test file, so each test file can be changed, moved or deleted alone."""

    def check(self, graph: ImportGraph, verbose: bool, **_: object) -> ContractCheck:
        """Find each import of a module whose name begins with `test_`."""
        imports = []
        for module in sorted(graph.modules):
            if not module.rpartition(".")[2].startswith("test_"):
                continue
            for importer in sorted(graph.find_modules_that_directly_import(module)):
                imports.append(f"{importer} -> {module}")
        return ContractCheck(kept=not imports, metadata={"imports": imports})

    def render_broken_contract(self, check: ContractCheck) -> None:
        """Print the imports, and what to do about them."""
        for found in check.metadata["imports"]:
            output.print_error(found, bold=False)
        output.new_line()
        output.print_error("Move what these tests share into a module beside them.")
