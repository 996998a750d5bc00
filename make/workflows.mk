##@ What the workflows run beside the tests

.PHONY: demos e2e-kind audit licences

PIP_AUDIT := pip-audit==2.10.1
AGAIN = $(MAKE) --no-print-directory
PROVIDER_NAMES = $(PY) -c 'from libdnsapi.api.provider_table import BUILT_IN; print(*(row.name for row in BUILT_IN))'

demos: $(VENV) ## `demo` for every provider; then one that stays, `status` and `down`
	@test ! -e .local/env || { echo "error: the demos need the directory of your local stack: run make down first" >&2; exit 1; }
	@set -e; names=$$($(PROVIDER_NAMES)); for name in $$names; do $(AGAIN) demo PROVIDER=$$name KEEP=; done
	@set -e; trap '$(AGAIN) down' EXIT; $(AGAIN) demo PROVIDER= KEEP=1; $(AGAIN) status

e2e-kind: $(VENV) ## images, charts, the end-to-end suite and an upgrade, after `kind create cluster --config e2e/kind.yaml`
	$(call say,end-to-end suite on kind)
	@$(PY) -m e2e.kind $(E2E_ARGS)

# With --strict, a package that the index does not know is a failure.
audit: | $(UV) ## known vulnerabilities of the packages in the images; it asks the package index
	$(call say,known vulnerabilities)
	@mkdir -p .local
	@"$(UV)" export --frozen --all-extras --no-dev --no-emit-project --quiet --output-file .local/shipped.txt
	@python=$$($(FIND_PYTHON)) && "$(UV)" tool run --quiet --python "$$python" \
	  $(PIP_AUDIT) --strict --requirement .local/shipped.txt --require-hashes --disable-pip

licences: $(VENV) ## the licences of the packages in the images
	$(call say,licences)
	@$(PY) -m tools.licences
