"""Carries out a plan: writes to the ledger, calls to the provider, and Events."""
