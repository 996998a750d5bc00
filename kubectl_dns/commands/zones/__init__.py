"""The parts of `kubectl dns zones`."""
