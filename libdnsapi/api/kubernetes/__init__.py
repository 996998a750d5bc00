"""Conventions of Kubernetes itself: CRD schemas, labels and selectors, Leases, and retries.

The services and the plugin both follow them. `retries` must not import a model, because the plugin starts with it.
"""
