"""Tools for testing providers: an in-memory cluster and provider, and scenarios that every adapter must pass.

No service imports this package. `conformance` explains how to plug in an adapter.
"""
