##@ The stack on this machine

.PHONY: demo demo-certificate demo-failover demo-switch demo-ui up down status

demo: $(VENV) ## from nothing to a team's Ingress in DNS, at Route 53 (emulated); KEEP=1 leaves it running, PROVIDER=name is another provider, such as cloudflare or bridge
	$(call say,demo: one team is published and another is refused)
	@$(PY) -m e2e.stack demo $(if $(PROVIDER),--provider "$(PROVIDER)") $(if $(KEEP),--keep)

demo-certificate: $(VENV) ## a team gets a wildcard certificate from a local CA, and another is refused; KEEP=1 leaves it running
	$(call say,demo: a certificate without cloud keys)
	@$(PY) -m e2e.acme.demo $(if $(KEEP),--keep)

demo-failover: $(VENV) ## two DNS servers serve one domain; one stops, and a resolver still gets every answer
	$(call say,demo: one of two DNS servers stops)
	@$(PY) -m e2e.followers.demo

demo-switch: stack-programs ## all names move to a second cluster and back, and a resolver misses no answer; KEEP=1 leaves both running
	$(call say,demo: one cluster replaces another)
	@$(PY) -m e2e.active_passive.demo $(if $(KEEP),--keep)

demo-ui: $(VENV) ## the console, on a stack with two teams, a conflict and a waiting deletion; Ctrl-C stops both
	$(call say,demo: the console)
	@$(PY) -m e2e.browser.demo

up: $(VENV) ## the same stack without the example; .local/env says where everything is; VALUES=file sets chart values
	$(call say,local stack up)
	@$(PY) -m e2e.stack up $(if $(VALUES),--values "$(VALUES)")

down: $(VENV) ## end what up or demo started, and nothing else
	$(call say,local stack down)
	@$(PY) -m e2e.stack down
	@if [ -e .local/demo-certificate/env ]; then $(PY) -m e2e.stack down --directory .local/demo-certificate; fi
	@if [ -e .local/demo-failover/env ]; then $(PY) -m e2e.stack down --directory .local/demo-failover; fi
	@if [ -e .local/demo-switch/green/env ]; then $(PY) -m e2e.stack down --directory .local/demo-switch/green; fi
	@if [ -e .local/demo-switch/blue/env ]; then $(PY) -m e2e.stack down --directory .local/demo-switch/blue; fi
	@if [ -e .local/demo-ui/env ]; then $(PY) -m e2e.stack down --directory .local/demo-ui; fi

status: $(VENV) ## what of the local stack runs
	@$(PY) -m e2e.stack status
