##@ Unit tests

.PHONY: unit unit-fast unit-slow unit-route53 unit-providers unit-core unit-plugin unit-others unit-quick long

# Tests that take several seconds each by their nature (10,000 records, 20,000 requests): part of `unit-slow`, not of `check`.
LONG_TESTS := tests/libdnsapi/engine/zone/test_budget.py tests/libdnsapi/engine/zone/test_faults.py \
  tests/webhook/test_fuzz.py
# These have targets of their own.
OTHER_TESTS := tests/acceptance tests/apiserver tests/charts tests/dns_servers tests/faults tests/harness/stack tests/simulation tests/upgrade \
  tests/benchmarks/test_trials.py
UNIT_TESTS := $(addprefix --ignore=,$(OTHER_TESTS)) tests
# `make unit` by subject.
UNIT := unit-providers unit-core unit-route53 unit-others unit-plugin
PROVIDER_TESTS := $(wildcard $(patsubst providers/%,tests/%,$(wildcard providers/*_controller))) tests/dialects tests/examples \
  tests/libdnsapi/testing
CORE_TESTS := tests/core_controller tests/sources_controller tests/libdnsapi/sources tests/golden
ENGINE_TESTS := tests/libdnsapi/engine tests/route53_controller
PLUGIN_TESTS := tests/kubectl_dns
# `make quick` runs the unit tests with fixed input and no event loop: those of planners, rules, commands and the manual.
# It leaves out the tests of our tooling and packaging, recorded releases, and the planner under load.
QUICK_TESTS := -m 'not asyncio and not hypothesis'
NOT_QUICK := tests/harness tests/tools tests/benchmarks tests/package tests/golden tests/libdnsapi/engine/zone/plan/sending/test_pace.py

# Seeded tests repeat only if sets have the same order. PYTHONHASHSEED=n tries another one.
unit unit-fast unit-slow $(UNIT) long unit-quick: export PYTHONHASHSEED ?= 0
unit: $(VENV) ## tests that need no API server
	$(call say,unit tests)
	@$(MIMALLOC) $(PYTEST) $(ALL_CORES) $(addprefix --ignore=,$(LONG_TESTS)) $(UNIT_TESTS)

unit-fast: MARKS = not slow and not needs and $(IN_CI)
unit-fast: $(VENV)
	$(call say,unit tests: the fast ones)
	@$(MIMALLOC) $(PYTEST) $(ALL_CORES) -p tests.bare_machine $(UNIT_TESTS)

unit-slow: MARKS = (slow or needs) and $(IN_CI)
unit-slow: $(VENV)
	$(call say,unit tests: the slow ones$(COMMA) and those that need other tools)
	@$(MIMALLOC) $(PYTEST) $(ALL_CORES) $(UNIT_TESTS)

unit-route53: $(VENV)
	$(call say,unit tests: the engine and the Route 53 controller)
	@$(PYTEST) $(addprefix --ignore=,$(LONG_TESTS)) $(ENGINE_TESTS)

unit-providers: $(VENV)
	$(call say,unit tests: the other providers)
	@$(PYTEST) $(PROVIDER_TESTS)

unit-core: $(VENV)
	$(call say,unit tests: core$(COMMA) the sources and what releases stored)
	@$(PYTEST) $(CORE_TESTS)

unit-plugin: $(VENV)
	$(call say,unit tests: kubectl dns)
	@$(PYTEST) $(PLUGIN_TESTS)

unit-others: $(VENV)
	$(call say,unit tests: all others)
	@$(PYTEST) $(addprefix --ignore=,$(LONG_TESTS) $(OTHER_TESTS) $(ENGINE_TESTS) $(PROVIDER_TESTS) $(CORE_TESTS) $(PLUGIN_TESTS)) tests

unit-quick: $(VENV)
	$(call say,unit tests: the quick ones)
	@$(MIMALLOC) $(PYTEST) $(ALL_CORES) $(QUICK_TESTS) $(addprefix --ignore=,$(LONG_TESTS) $(OTHER_TESTS) $(PLUGIN_TESTS) $(NOT_QUICK)) tests

long: $(VENV) ## unit tests that take long by their nature
	$(call say,long tests)
	@$(PYTEST) $(LONG_TESTS)
