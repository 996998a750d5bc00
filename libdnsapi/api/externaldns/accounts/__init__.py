"""Builds a provider's identity from a pipeline's settings, one provider in each file.

Managed pipelines and `kubectl dns init` both use it, so that they make the same identity.
"""
