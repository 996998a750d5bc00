"""Derives the chart, the CRD and the alerts of a provider from its row, its code and its `packaging.yaml`."""
