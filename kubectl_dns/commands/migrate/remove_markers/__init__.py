"""The parts of `kubectl dns migrate remove-markers`."""
