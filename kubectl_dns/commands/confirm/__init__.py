"""The parts of `kubectl dns confirm`."""
