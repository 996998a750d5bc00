##@ The Python environment and the programs that tests need

.PHONY: env binaries promtool kubectl programs stack-programs needs clean

CACHE := $(or $(DNSAPI_CACHE),$(or $(XDG_CACHE_HOME),$(HOME)/.cache)/dnsapi)
UV_VERSION := 0.14.1
OWN_UV := $(CACHE)/uv-$(UV_VERSION)/bin/uv
UV := $(or $(shell command -v uv 2>/dev/null),$(OWN_UV))
PYTHON3 ?= python3

BIN := .venv/bin
PY := $(BIN)/python
VENV := .venv/.synced
# Links to commands that tests need and this machine lacks.
COMMANDS := $(CURDIR)/.local/bin
export PATH := $(PATH):$(COMMANDS)
# MARKS chooses tests by their markers.
PYTEST = $(PY) -m pytest -q $(if $(MARKS),-m '$(MARKS)')
# Tests that only compute use all cores. Those of one file stay in one process, where they share its fixtures.
ALL_CORES := --numprocesses=auto --dist=loadfile
# They are faster with mimalloc and huge pages. A Python that was built without that allocator does not start with it.
MIMALLOC = env $$(PYTHONMALLOC=mimalloc $(PY) -c 'print("PYTHONMALLOC=mimalloc MIMALLOC_ALLOW_LARGE_OS_PAGES=1")' 2>/dev/null)

env: $(VENV) ## the Python environment in .venv, as uv.lock says

$(OWN_UV):
	$(call say,uv $(UV_VERSION) into $(CACHE))
	@$(PYTHON3) -m venv "$(CACHE)/uv-$(UV_VERSION)" || { \
	  echo "error: cannot make a Python environment: Python with its venv module is needed" >&2; \
	  echo "       (on Debian and Ubuntu: apt-get install python3 python3-venv)" >&2; exit 1; }
	@"$(CACHE)/uv-$(UV_VERSION)/bin/pip" install --quiet --disable-pip-version-check "uv==$(UV_VERSION)"

ifeq ($(realpath $(PY)),)
.PHONY: $(VENV)# also if its Python was deleted with the cache
endif

# The search for a Python is itself written in Python. uv runs it with any recent one, outside of .venv.
FIND = "$(UV)" run --quiet --frozen --isolated --only-group conda --python '>=3.14' python -m e2e.toolchain.python
# Prints the Python of .python-version, or a newer one. UV_PYTHON takes precedence.
FIND_PYTHON = $(if $(UV_PYTHON),echo "$$UV_PYTHON",$(FIND))

# Other targets search only when they have to update the environment. The tests also replace its Python if it differs.
ifneq ($(filter test test-more test-repetitions test-all,$(MAKECMDGOALS)),)
.PHONY: $(VENV)
endif

# These goals start an API server. Say at once if there is none, because the environment would fail with a compiler's error.
ifneq ($(filter demo demo-% demos up binaries programs stack-programs test test-%,$(MAKECMDGOALS)),)
ifeq ($(KUBEBUILDER_ASSETS)$(shell uname -sm),Darwin x86_64)
# Under Rosetta, only the kernel's version names the real processor.
ifneq ($(findstring ARM64,$(shell uname -v)),)
$(error The local stack cannot run under Rosetta. Run: arch -arm64 make $(MAKECMDGOALS))
endif
$(error The local stack cannot run on an Intel Mac, because conda-forge has no Kubernetes API server for it. \
  Run this command in a Linux virtual machine or container)
endif
endif

$(VENV): pyproject.toml uv.lock | $(UV)
	$(call say,Python environment .venv)
	@python=$$($(FIND_PYTHON)) && "$(UV)" sync --frozen --all-extras --quiet --python "$$python"
	@touch $(VENV)

binaries: programs promtool ## find or get the control plane programs, helm, promtool, DNS servers, Pebble, Traefik and Chromium, fetch the kinds of other projects

promtool: $(VENV)
	$(call say,promtool)
	@$(PY) -m e2e.toolchain promtool

# The plugin reaches a cluster through kubectl, so each demo needs it.
kubectl: $(VENV)
	@$(PY) -m e2e.toolchain.commands "$(COMMANDS)" kubectl >/dev/null

stack-programs: kubectl
	$(call say,control plane programs and helm)
	@$(PY) -m e2e.controlplane binaries
	@$(PY) -m e2e.toolchain helm

programs: stack-programs
	$(call say,the oldest helm$(COMMA) jq$(COMMA) DNS servers$(COMMA) Pebble$(COMMA) Traefik and Chromium)
	@$(PY) -m e2e.toolchain helm3 pebble traefik
	@$(PY) -m e2e.toolchain.commands "$(COMMANDS)" jq
	@$(PY) -m e2e.foreign
	@$(PY) -m e2e.nameservers
	@$(PY) -m e2e.toolchain.chromium

needs: $(VENV) ## say what this machine lacks for `test-all`, then get the programs
	$(call say,the needs of all tests)
	@$(PY) -m e2e.needs
	@$(PARTS) --first binaries

clean: ## remove the environment, caches of tools and .local (after down)
	@if [ -x $(PY) ]; then for stack in .local .local/* .local/demo-switch/*; do \
	  if [ -e "$$stack/env" ]; then $(PY) -m e2e.stack down --directory "$$stack"; fi; \
	done; fi
	rm -rf .venv .local .mypy_cache .ruff_cache .pytest_cache .import_linter_cache .hypothesis dist site
