"""Managed pipelines of the type azure-private-dns. Only their visibility differs from the type azure. Pure."""

from libdnsapi.sources.pipelines.accounts.azure import ACCOUNT

__all__ = ["ACCOUNT"]
