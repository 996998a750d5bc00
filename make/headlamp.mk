##@ The plugin for Headlamp (needs Node.js 26 or newer)

.PHONY: headlamp headlamp-build

HEADLAMP_SDK := headlamp/node_modules/.package-lock.json

$(HEADLAMP_SDK): headlamp/package.json headlamp/package-lock.json
	$(call say,the SDK for Headlamp plugins)
	@command -v npm >/dev/null || { echo "error: the plugin for Headlamp needs Node.js 26 or newer, with npm" >&2; exit 1; }
	@cd headlamp && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error

headlamp-build: $(HEADLAMP_SDK) ## check the plugin's types and format, and build it; `make dist` then includes it
	$(call say,the plugin in headlamp/dist)
	@cd headlamp && npm run --silent check && npm run --silent build

headlamp: $(VENV) headlamp-build ## build the plugin and test it in Chromium; HEADLAMP=PATH names a real headlamp-server
	$(call say,the plugin in $(or $(HEADLAMP),a page with the components of Headlamp))
	@mkdir -p .local && $(GUARDED) $(PY) -m e2e.stack run --directory .local/headlamp -- $(PY) -m pytest -q $(E2E_ARGS) e2e/headlamp
