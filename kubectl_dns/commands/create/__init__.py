"""The parts of `kubectl dns create`."""
