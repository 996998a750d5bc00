"""Conventions of Kubernetes that are no kind of ours: CRD schemas, labels and selectors, Leases, and retries.

The services and the plugin both follow them. The plugin imports `retries` before any model, so that stays alone.
"""
