##@ Tests with real servers on this machine

.PHONY: served apiserver dns-servers charts charts-others alerts e2e gitops certificates kubernetes-versions faults
.PHONY: acceptance faults-and-upgrade upgrade upgrade-first upgrade-later soak browser dnssec dnssec-short
.PHONY: followers followers-short judge judge-everyday judge-bind shared-stack replacement monitoring

# These need promtool.
ALERT_TESTS := tests/charts/test_alerts.py tests/charts/incidents \
  tests/charts/test_instances.py::test_an_absent_instance_is_told_while_another_runs
# The services of a stack start before pytest does, and must not reach other hosts either.
GUARDED := DNSAPI_TEST_GUARD="$(CURDIR)/.local/refused" PYTHONPATH="$${PYTHONPATH:+$$PYTHONPATH:}$(CURDIR)/e2e/guard"
# All rights must be used by a whole part, and by the share of it that `make test-more` runs.
IS_PARTIAL = $(E2E_ARGS)$(subst $(MORE),,$(MARKS))

served: $(VENV)
	@$(MAKE) --no-print-directory --keep-going apiserver dns-servers charts

apiserver: $(VENV) ## tests against a real API server
	$(call say,API server tests)
	@$(PYTEST) tests/apiserver

dns-servers: $(VENV) ## tests against BIND, Knot DNS and PowerDNS
	$(call say,DNS server tests)
	@$(PYTEST) tests/dns_servers

charts: $(VENV) ## the charts render and the API server accepts them
	@$(MAKE) --no-print-directory --keep-going charts-others alerts

charts-others: $(VENV)
	$(call say,chart tests)
	@$(PYTEST) $(addprefix --deselect=,$(ALERT_TESTS)) tests/charts

alerts: promtool
	$(call say,alert tests)
	@$(PYTEST) $(ALERT_TESTS)

e2e: $(VENV) ## the end-to-end suite on a fresh local stack of its own
	$(call say,end-to-end suite)
	@mkdir -p .local && : > .local/refused
	@DNSAPI_AUDIT=1 $(GUARDED) $(PY) -m e2e.stack run --directory .local/e2e -- $(PYTEST) $(E2E_ARGS) e2e/suite
	$(call say,no secret in any log$(COMMA) each granted right used and none missing)
	@$(PY) -m e2e.leaks .local/e2e
	@$(if $(IS_PARTIAL),echo "rights: only a run of the whole suite tells",$(PY) -m e2e.rights .local/e2e)

GITOPS = mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/gitops -- $(PYTEST) $(E2E_ARGS) e2e/gitops
gitops: $(VENV) ## renames, prunes and reverts with Helm 3.17 and 4, and with the requests of Flux and Argo CD
	$(call say,Helm$(COMMA) and the requests of Flux and Argo CD)
	@unset KUSTOMIZE_CONTROLLER ARGO_SYNC; $(GITOPS)

CERTIFICATES = mkdir -p .local && DNSAPI_AUDIT=1 $(GUARDED) $(PY) -m e2e.stack run --directory .local/certificates -- \
  $(PYTEST) $(E2E_ARGS) e2e/acme && $(PY) -m e2e.leaks .local/certificates
certificates: $(VENV) ## Pebble issues certificates through the solver, with the requests of cert-manager
	$(call say,certificates$(COMMA) with the requests of cert-manager)
	@unset CERT_MANAGER; $(CERTIFICATES)
	@$(if $(IS_PARTIAL),echo "rights: only a run of all tests tells",$(PY) -m e2e.rights .local/certificates)

browser: $(VENV) ## the console in Chromium, with screenshots in .local/browser; SCREENSHOT=1 renews the one of README
	$(call say,the console in Chromium)
	@mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/browser -- $(PYTEST) $(E2E_ARGS) e2e/browser
	$(if $(call given,SCREENSHOT,screenshot),cp .local/browser/screenshots/owner-zone.png docs/images/console.png)

DNSSEC = mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/$@ -- $(PYTEST) $(E2E_ARGS)
dnssec: $(VENV) ## Unbound and BIND validate while zones are signed, moved, restored and unsigned, and keys roll
	$(call say,DNSSEC with validating resolvers)
	@$(DNSSEC) e2e/dnssec

dnssec-short: $(VENV)
	$(call say,DNSSEC with validating resolvers: the short scenarios)
	@$(DNSSEC) e2e/dnssec/test_short.py

# These three leave a stack as the next one needs it, which saves two starts.
shared-stack: $(VENV)
	$(call say,the console$(COMMA) GitOps and the short scenarios of DNSSEC)
	@unset KUSTOMIZE_CONTROLLER ARGO_SYNC; mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/$@ -- \
	  sh -c "failed=0; $(PYTEST) e2e/browser || failed=1; $(PYTEST) e2e/gitops || failed=1; \
	    $(PYTEST) e2e/dnssec/test_short.py || failed=1; exit \$$failed"

FOLLOWERS = mkdir -p .local && $(GUARDED) $(PY) -m e2e.followers.port53 \
  $(PY) -m e2e.stack run --directory .local/$@ -- $(PYTEST) $(E2E_ARGS)
followers: $(VENV) ## Unbound and BIND resolve while a Zone follows another, through outages, crashes and a move
	$(call say,followers with real resolvers)
	@$(FOLLOWERS) e2e/followers

followers-short: $(VENV)
	$(call say,followers with real resolvers: the short scenarios)
	@$(FOLLOWERS) $(filter-out %/test_long.py %/test_moves.py,$(wildcard e2e/followers/test_*.py))

judge: $(VENV) ## Unbound judges what kubectl dns says of generated zones; NAMES=1000 SEED=2 for other ones
	@$(MAKE) --no-print-directory --keep-going -j1 judge-everyday judge-bind

judge-everyday: $(VENV)
	$(call say,a resolver judges the commands at Route 53 and Cloudflare)
	@mkdir -p .local && $(GUARDED) $(PY) -m e2e.followers.port53 $(PYTEST) --capture=no $(E2E_ARGS) e2e/judge

judge-bind: $(VENV)
	$(call say,a resolver judges the commands on BIND)
	@$(FOLLOWERS) e2e/followers/test_judge.py

replacement: $(VENV) ## two clusters switch, or one is rebuilt, at five providers; needs the history of the checkout
	$(call say,active and passive clusters)
	@unset CERT_MANAGER; mkdir -p .local && $(GUARDED) $(PYTEST) $(E2E_ARGS) e2e/active_passive

monitoring: $(VENV) ## Prometheus watches every provider through incidents; needs the history of the checkout
	$(call say,alerts$(COMMA) runbooks and the dashboard with a real Prometheus)
	@mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/monitoring -- $(PYTEST) $(E2E_ARGS) e2e/monitoring

KUBERNETES ?= 1.31 1.32 1.33 1.34
kubernetes-versions: $(VENV) ## the quickstart on each promised Kubernetes that has packages; for another, set KUBERNETES=1.36 and KUBEBUILDER_ASSETS
	$(call say,quickstart on Kubernetes $(KUBERNETES))
	@KUBERNETES="$(KUBERNETES)" $(PYTEST) tests/harness/stack

faults: $(VENV) ## services, API server, etcd and AWS misbehave for a minute; then all must be as desired
	$(call say,a short bad day)
	@$(PYTEST) tests/faults

acceptance: export PYTHONHASHSEED := 0
acceptance: $(VENV) ## accidents in protected Zones cost no answer, at Route 53 (emulated) and on BIND, also with killed controllers
	$(call say,accidents in protected Zones)
	@$(PYTEST) tests/acceptance

faults-and-upgrade: $(VENV)
	@$(MAKE) --no-print-directory --keep-going faults upgrade

upgrade: $(VENV) ## each release settles zones, today's services take over; needs the history of the checkout
	$(call say,upgrades and a rollback)
	@$(PYTEST) tests/upgrade

upgrade-first: upgrade.more
upgrade-later: upgrade.repetitions

soak: $(VENV) ## `faults` for long: MINUTES=30, SEED=n plays a run again
	$(call say,bad days for $(MINUTES) minutes)
	@$(PY) -m e2e.soak --minutes $(MINUTES) $(if $(SEED),--seed $(SEED))
