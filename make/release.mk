##@ Releases

.PHONY: dist images rehearsal release-check release-image release-sboms release-files release-scan release-push release-charts

PUSH ?= 1
# The plugin for Headlamp needs Node.js, so it is included only if it was built before. That build may be stale.
dist: $(VENV) $(if $(wildcard headlamp/dist/main.js),headlamp-build) ## the files of a release in dist/: charts, manifests, wheel and checksums; REGISTRY=HOST/PATH has the images
	$(call say,a release in dist/)
	@$(PY) -m tools.release.dist --registry="$(REGISTRY)"

images: $(VENV) ## build all images and push them to REGISTRY=HOST/PATH; docs/how-to/images.md has more variables
	$(call say,images)
	@$(PY) -m tools.release.images --registry="$(REGISTRY)" --images="$(IMAGES)" --engine="$(ENGINE)" \
	  --platforms="$(PLATFORMS)" --build-args="$(BUILD_ARGS)" --push="$(PUSH)"

rehearsal: $(VENV) ## the steps of the release with a registry on loopback; then a real node installs from there (root, as `make cluster`)
	$(call say,rehearsal of a release)
	@$(PY) -m e2e.cluster rehearse

# The steps of the release workflow, in their order. They read its variables.
PUBLISH = $(PY) -m tools.release.publish
release-check: $(VENV)
	@$(PUBLISH) check

release-image: $(VENV)
	@$(PUBLISH) image

# Only for a scan outside of a release. release-files includes it.
release-sboms: $(VENV)
	@$(PUBLISH) sboms

release-files: $(VENV) headlamp-build
	@$(PUBLISH) files

release-scan: $(VENV)
	@$(PUBLISH) scan

release-push: $(VENV)
	@$(PUBLISH) push

release-charts: release-push
