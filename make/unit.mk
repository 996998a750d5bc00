##@ Unit tests

.PHONY: unit unit-route53 unit-providers unit-core unit-plugin unit-others unit-quick oldest-python long

# Tests that take several seconds each by their nature (10,000 records, 20,000 requests): part of `test`, not of `check`.
LONG_TESTS := tests/libdnsapi/engine/zoneunit/test_budget.py tests/libdnsapi/engine/zoneunit/test_faults.py \
  tests/webhook/test_fuzz.py
# These have targets of their own.
OTHER_TESTS := tests/acceptance tests/apiserver tests/charts tests/dns_servers tests/faults tests/harness/stack tests/simulation tests/upgrade
# The unit tests run in parts of a few minutes, so that no core is idle while the last part ends.
UNIT := unit-providers unit-core unit-route53 unit-others unit-plugin
PROVIDER_TESTS := $(wildcard $(patsubst providers/%,tests/%,$(wildcard providers/*_controller))) tests/dialects tests/examples \
  tests/libdnsapi/testing
CORE_TESTS := tests/core_controller tests/sources_controller tests/golden
ENGINE_TESTS := tests/libdnsapi/engine tests/route53_controller
PLUGIN_TESTS := tests/kubectl_dns
# `make quick` runs the unit tests with fixed input and no event loop: those of planners, rules, commands and the manual.
# It leaves out the tests of our tooling and packaging, recorded releases, and the planner under load.
QUICK_TESTS := -m 'not asyncio and not hypothesis'
NOT_QUICK := tests/harness tests/tools tests/benchmarks tests/package tests/golden tests/libdnsapi/engine/zoneunit/plan/test_pace.py
# These also run on the oldest Python: they import every module, start the programs, and use TLS and proxies.
OLDEST_TESTS := tests/package/test_modules.py tests/libdnsapi/test_names.py tests/libdnsapi/runtime/test_transport.py \
  tests/libdnsapi/runtime/test_starts.py tests/dialects tests/golden/test_route53.py tests/golden/test_sources.py \
  tests/kubectl_dns/start/test_start.py

unit: $(VENV) ## tests that need no API server
	@$(MAKE) --no-print-directory --keep-going -j2 --output-sync=target $(UNIT)

# Seeded tests repeat only if sets have the same order. PYTHONHASHSEED=n tries another one.
$(UNIT) long unit-quick: export PYTHONHASHSEED ?= 0
unit-route53: $(VENV)
	$(call say,unit tests: the engine and the Route 53 controller)
	@$(BIN)/pytest -q $(addprefix --ignore=,$(LONG_TESTS)) $(ENGINE_TESTS)

unit-providers: $(VENV)
	$(call say,unit tests: the other providers)
	@$(BIN)/pytest -q $(PROVIDER_TESTS)

unit-core: $(VENV)
	$(call say,unit tests: core$(COMMA) the sources and what releases stored)
	@$(BIN)/pytest -q $(CORE_TESTS)

unit-plugin: $(VENV)
	$(call say,unit tests: kubectl dns)
	@$(BIN)/pytest -q $(PLUGIN_TESTS)

unit-others: $(VENV)
	$(call say,unit tests: all others)
	@$(BIN)/pytest -q $(addprefix --ignore=,$(LONG_TESTS) $(OTHER_TESTS) $(ENGINE_TESTS) $(PROVIDER_TESTS) $(CORE_TESTS) $(PLUGIN_TESTS)) tests

unit-quick: $(VENV)
	$(call say,unit tests: the quick ones)
	@$(BIN)/pytest -q $(QUICK_TESTS) $(addprefix --ignore=,$(LONG_TESTS) $(OTHER_TESTS) $(PLUGIN_TESTS) $(NOT_QUICK)) tests

oldest-python: | $(UV) ## a short part of the unit tests on the oldest supported Python, in an environment of its own
	$(call say,the oldest Python)
	@python=$$($(FIND) --oldest); [ -z "$$python" ] || UV_PROJECT_ENVIRONMENT=.local/oldest-python PYTHONHASHSEED=0 \
	  "$(UV)" run --frozen --all-extras --quiet --python "$$python" pytest -q $(OLDEST_TESTS)

long: $(VENV) ## unit tests that take long by their nature
	$(call say,long tests)
	@$(BIN)/pytest -q $(LONG_TESTS)
