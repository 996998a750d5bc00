"""What waits under load, so that DNS changes reach the ledger first. `limits` has all numbers."""
