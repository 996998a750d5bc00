##@ Tests with other projects' programs, and in real zones

.PHONY: interop interop-tables interop-sources interop-bridge interop-gitops interop-certificates live

NEEDS_EXTERNAL_DNS = command -v "$(EXTERNAL_DNS)" >/dev/null || { echo "error: name the binary of ExternalDNS: make interop EXTERNAL_DNS=PATH" >&2; exit 1; }
interop: interop-bridge interop-sources ## the bridge, the sources, then a switch from a real ExternalDNS and back at Route 53, Cloudflare and BIND; EXTERNAL_DNS=PATH names its binary
	$(call say,from ExternalDNS and back)
	@EXTERNAL_DNS="$(EXTERNAL_DNS)" $(PY) -m e2e.stack run --directory .local/e2e -- $(PY) -m pytest -q $(E2E_ARGS) e2e/interop/test_external_dns.py

# Tests reach no other host, so the source is fetched first.
FIND_SOURCE = $(PY) -c 'import sys; from e2e.toolchain.externaldns import find_source; print(find_source(sys.argv[1]))'
interop-tables: $(VENV) ## compare our tables with ExternalDNS's flags, chart and properties; SOURCE=latest, a version or an absolute path
	$(call say,our tables beside the source of ExternalDNS)
	@folder=$$($(FIND_SOURCE) "$(SOURCE)") && echo "$$folder" && \
	  EXTERNAL_DNS_SOURCE="$$folder" $(PY) -m pytest -q tests/tools/test_external_dns_source.py

interop-sources: $(VENV) ## that ExternalDNS and the sources read the objects of e2e/interop/table
	$(call say,the sources beside ExternalDNS)
	@$(NEEDS_EXTERNAL_DNS)
	@EXTERNAL_DNS="$(EXTERNAL_DNS)" $(PY) -m e2e.stack run --directory .local/e2e -- $(PY) -m pytest -q $(TABLE_ARGS) e2e/interop/test_sources.py

interop-bridge: $(VENV) ## the conformance suite through that ExternalDNS as a webhook server; it needs port 8888
	$(call say,the bridge in front of ExternalDNS)
	@$(NEEDS_EXTERNAL_DNS)
	@EXTERNAL_DNS="$(EXTERNAL_DNS)" $(PY) -m pytest -q --maxfail=5 $(BRIDGE_ARGS) e2e/interop/test_bridge_*.py

interop-gitops: $(VENV) ## `gitops` with the real programs: KUSTOMIZE_CONTROLLER=PATH, ARGO_SYNC=PATH (see e2e/gitops/argocd.py), or both
	@test -n "$(KUSTOMIZE_CONTROLLER)$(ARGO_SYNC)" || { echo "error: name a program: make interop-gitops KUSTOMIZE_CONTROLLER=PATH ARGO_SYNC=PATH" >&2; exit 1; }
	$(call say,Flux: $(or $(KUSTOMIZE_CONTROLLER),played); Argo CD: $(or $(ARGO_SYNC),played))
	@$(GITOPS)

interop-certificates: $(VENV) ## `certificates` with cert-manager's controller: CERT_MANAGER=PATH, and CERT_MANAGER_CRDS=PATH (a file or folder)
	@test -n "$(CERT_MANAGER)" -a -n "$(CERT_MANAGER_CRDS)" || { echo "error: name its controller and its CRDs: make interop-certificates CERT_MANAGER=PATH CERT_MANAGER_CRDS=PATH" >&2; exit 1; }
	$(call say,certificates with $(CERT_MANAGER))
	@$(CERTIFICATES)

live: $(VENV) ## test PROVIDER=name in the real zone ZONE=domain with IDENTITY=file; without these, at its emulator
	@exec $(PY) -m e2e.live "$(PROVIDER)" $(call given,ZONE,zone) $(call given,IDENTITY,identity) \
	  $(call given,URL,url) $(call given,ZONE_ID,zone-id) $(call given,ONLY,only) $(call given,CLEAN,clean) \
	  $(call given,KMS_KEY,kms-key)
