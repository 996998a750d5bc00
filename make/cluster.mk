##@ A real node, without Docker

.PHONY: cluster e2e-cluster cluster-down cluster-clean

cluster: $(VENV) ## a cluster of one real node with images and charts (root; Debian packages, see e2e/cluster)
	$(call say,cluster of one node)
	@$(PY) -m e2e.cluster up
	@$(PY) -m e2e.cluster images
	@$(PY) -m e2e.cluster install

e2e-cluster: cluster ## the end-to-end suite on it, then an uninstall
	$(call say,end-to-end suite on the cluster)
	@$(PY) -m e2e.cluster suite
	@$(PY) -m e2e.cluster uninstall
	@$(PY) -m e2e.cluster down

cluster-down: $(VENV) ## end the cluster, and nothing else
	@$(PY) -m e2e.cluster down

cluster-clean: $(VENV) ## end the cluster and remove what it keeps on the disk (images: 2.4 GB)
	@$(PY) -m e2e.cluster clean
