##@ The stack on this machine

.PHONY: demo demo-certificate demo-failover demo-switch demo-ui up down status

# The tests give these targets another folder, so that they leave your stacks alone.
STACKS := .local

demo: kubectl ## from nothing to a team's Ingress in DNS, at Route 53 (emulated); KEEP=1 leaves it running, PROVIDER=name is another provider, such as cloudflare or bridge
	$(call say,demo: one team is published and another is refused)
	@$(PY) -m e2e.stack demo --directory "$(STACKS)" $(if $(PROVIDER),--provider "$(PROVIDER)") $(if $(KEEP),--keep)

demo-certificate: kubectl ## a team gets a wildcard certificate from a local CA, and another is refused; KEEP=1 leaves it running
	$(call say,demo: a certificate without cloud keys)
	@$(PY) -m e2e.acme.demo --directory "$(STACKS)/$@" $(if $(KEEP),--keep)

demo-failover: kubectl ## two DNS servers serve one domain; one stops, and a resolver still gets every answer
	$(call say,demo: one of two DNS servers stops)
	@$(PY) -m e2e.followers.demo --directory "$(STACKS)/$@"

demo-switch: stack-programs ## all names move to a second cluster and back, and a resolver misses no answer; KEEP=1 leaves both running
	$(call say,demo: one cluster replaces another)
	@$(PY) -m e2e.active_passive.demo --directory "$(STACKS)/$@" $(if $(KEEP),--keep)

demo-ui: kubectl ## the console, on a stack with two teams, their Ingresses, a conflict and a waiting deletion; Ctrl-C stops both
	$(call say,demo: the console)
	@$(PY) -m e2e.browser.demo --directory "$(STACKS)/$@"

up: $(VENV) ## the same stack without the example; .local/env says where everything is; VALUES=file sets chart values
	$(call say,local stack up)
	@$(PY) -m e2e.stack up --directory "$(STACKS)" $(if $(VALUES),--values "$(VALUES)")

down: $(VENV) ## end what up or demo started, and nothing else
	$(call say,local stack down)
	@$(PY) -m e2e.stack down --directory "$(STACKS)"
	@set -e; for demo in demo-certificate demo-failover demo-switch/green demo-switch/blue demo-ui; do \
	  if [ -e "$(STACKS)/$$demo/env" ]; then $(PY) -m e2e.stack down --directory "$(STACKS)/$$demo"; fi; \
	done

status: $(VENV) ## what of the local stack runs
	@$(PY) -m e2e.stack status --directory "$(STACKS)"
