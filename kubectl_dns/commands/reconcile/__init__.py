"""The parts of `kubectl dns reconcile`."""
