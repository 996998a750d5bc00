##@ Help

# `##@` starts a section. `##` after a target describes it; a target without it is a step of another one.
LISTING = awk -F ':.*\#\# ' '/^\#\#@/ {title = "\n" substr($$0, 5) "\n"} \
  /^[a-z0-9-]+:.*\#\# / {printf "%s  make %-20s %s\n", title, $$1, $$2; title = ""}'

.PHONY: help
help: ## list the targets
	@echo 'Every day'
	@for target in $(EVERYDAY); do grep -h "^$$target:" $(MAKEFILE_LIST); done | $(LISTING)
	@grep -hv $(patsubst %,-e '^%:',$(EVERYDAY)) $(MAKEFILE_LIST) | $(LISTING)
