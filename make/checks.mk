##@ Several checks at once

.PHONY: test check quick

STATIC_CHECKS := types drift contracts
# The parts of `make test`, the long ones first; its end prints their times. Some mostly wait for servers, and the others
# use the processor meanwhile.
WAITING := e2e apiserver dns-servers acceptance gitops certificates browser faults upgrade-later kubernetes-versions upgrade-first followers-short dnssec-short
COMPUTING = $(SIMULATION) alerts $(UNIT) long charts-others oldest-python $(STATIC_CHECKS)
PARTS = $(PY) -m tools.parts --make "$(MAKE)"

# Every stack starts an API server, which spends less time on garbage if it may take more memory.
test: export GOGC ?= 400
test: $(VENV) ## everything: check, long tests, the simulation, API server tests, chart tests, the end-to-end suite, a short bad day, an upgrade
	@$(PARTS) --first programs lint --waiting $(WAITING) --computing $(COMPUTING)
	@printf '\033[1m==> everything passed, with %s\033[0m\n' "$$($(PY) --version)"

check: $(VENV) ## lint, types, import contracts, generated files, unit tests
	@$(PARTS) --first lint --computing $(UNIT) $(STATIC_CHECKS)

quick: $(VENV) ## for everyday edits: check, but only with the unit tests of planners, rules, commands and the manual
	@$(PARTS) --first lint --computing unit-quick unit-plugin $(STATIC_CHECKS)
