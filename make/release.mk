##@ Releases

.PHONY: dist images

PUSH ?= 1
# The plugin for Headlamp needs Node.js, so it is included only if it was built before. That build may be stale.
dist: $(VENV) $(if $(wildcard headlamp/dist/main.js),headlamp-build) ## the files of a release in dist/: charts, manifests, wheel and checksums; REGISTRY=HOST/PATH has the images
	$(call say,a release in dist/)
	@$(PY) -m tools.release.dist --registry="$(REGISTRY)"

images: $(VENV) ## build all images and push them to REGISTRY=HOST/PATH; docs/how-to/images.md has more variables
	$(call say,images)
	@$(PY) -m tools.release.images --registry="$(REGISTRY)" --images="$(IMAGES)" --engine="$(ENGINE)" \
	  --platforms="$(PLATFORMS)" --build-args="$(BUILD_ARGS)" --push="$(PUSH)"
