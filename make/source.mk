##@ Static checks, formatting and generated files

.PHONY: lint types contracts drift fmt crds generate spec docs

GENERATORS := $(patsubst tools/%.py,tools.%,$(shell grep -l -e '--check' tools/*.py 2>/dev/null | grep -v -e __init__ -e generated))

lint: $(VENV) ## ruff: rules and format
	$(call say,lint)
	@$(BIN)/ruff check --quiet .
	@$(BIN)/ruff format --check --quiet .

types: $(VENV) ## mypy, strict
	$(call say,types)
	@$(BIN)/mypy

contracts: $(VENV) ## who may import whom (import-linter)
	$(call say,import contracts)
	@$(BIN)/lint-imports --no-logo
	@$(BIN)/lint-imports --no-logo tests/contracts.toml

drift: $(VENV) ## generated files equal what the models say
	$(call say,generated files)
	@$(PY) -m tools.drift $(GENERATORS)

fmt: $(VENV) ## format and mend what ruff can mend
	$(call say,format)
	@$(BIN)/ruff check --fix --quiet . || true
	@$(BIN)/ruff format .

crds: generate
generate: $(VENV) ## write the generated files (CRDs, reference, chart parts) anew
	$(call say,generated files)
	@set -e; for generator in $(GENERATORS); do $(PY) -m $$generator; done

spec: $(VENV) ## print the specification's rows, each with the tests that prove it (Markdown)
	@$(PY) -m tools.spec_ledger

docs: $(VENV) ## the documentation as a site, in site/
	$(call say,documentation)
	@NO_MKDOCS_2_WARNING=1 "$(UV)" run --frozen --group docs --quiet mkdocs build --strict
