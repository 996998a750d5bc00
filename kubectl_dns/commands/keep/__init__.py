"""The parts of `kubectl dns keep`."""
