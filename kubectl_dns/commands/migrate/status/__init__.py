"""The parts of `kubectl dns migrate status`."""
