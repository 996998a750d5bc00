"""The steps of `kubectl dns restore`: load a backup, list what would change, and finish."""
