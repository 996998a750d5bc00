"""Delays less urgent work under load, so that DNS changes reach the ledger first. The numbers are in `limits`."""
