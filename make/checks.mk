##@ Several checks at once

.PHONY: test test-more test-repetitions test-all check quick

STATIC_CHECKS := types drift contracts
PARTS = $(PY) -m tools.parts --make "$(MAKE)"

IN_CI := not repetition and not nightly
MORE := not smoke and $(IN_CI)
# A part runs all its tests. These three endings run a share of them, as in `make simulation.smoke`.
%.smoke: $(VENV)
	@$(MAKE) --no-print-directory $* MARKS='smoke'
%.more: $(VENV)
	@$(MAKE) --no-print-directory $* MARKS='$(MORE)'
%.repetitions: $(VENV)
	@$(MAKE) --no-print-directory $* MARKS='repetition or nightly'

# Every stack starts an API server, which spends less time on garbage if it may take more memory.
test test-more test-repetitions: export GOGC ?= 400

# In each list, the long parts come first. Those that wait for servers leave the processor to the others meanwhile.
test: $(VENV) ## static checks, the fast unit tests, released data, some stories and one real stack; about ten minutes
	@$(PARTS) --first stack-programs --waiting e2e.smoke --computing unit-fast types simulation.smoke drift lint contracts
	@printf '\033[1m==> passed, with %s. Left out: %s\033[0m\n' "$$($(PY) --version)" \
	  'slow unit tests, most stories, charts, upgrades and all other tests with servers; `make test-all` runs them'

test-more: needs ## the main scenarios of every kind of test that `test` leaves out; `.ci/run` runs the two
	@$(PARTS) --waiting $(addsuffix .more,e2e apiserver upgrade shared-stack acceptance faults certificates \
	  judge-everyday dns-servers followers-short replacement kubernetes-versions) \
	  --computing simulation.more unit-slow charts-others.more alerts.more

# The parts e2e and certificates run whole, because their audit of rights needs the requests of all scenarios in one log.
test-repetitions: needs ## the further seeds, providers and versions that `.ci/run` leaves out, and the nightly tests
	@$(PARTS) --waiting e2e certificates $(addsuffix .repetitions,trials upgrade monitoring apiserver replacement acceptance \
	  faults judge-everyday followers-short gitops browser dnssec-short dns-servers kubernetes-versions) \
	  --computing $(addsuffix .repetitions,simulation unit long charts-others alerts)

test-all: needs ## test, test-more and test-repetitions; needs Linux, Go and the history of the checkout
	@$(MAKE) --no-print-directory --keep-going -j1 test test-more test-repetitions
	@printf '\033[1m==> everything passed, with %s\033[0m\n' "$$($(PY) --version)"

check: $(VENV) ## lint, types, import contracts, generated files, unit tests
	@$(PARTS) --first lint --computing unit $(STATIC_CHECKS)

quick: $(VENV) ## for everyday edits: check, but only with the unit tests of planners, rules, commands and the manual
	@$(PARTS) --first lint --computing unit-quick unit-plugin $(STATIC_CHECKS)
