"""The checks of `kubectl dns check`."""
