"""The parts of `kubectl dns restore`."""
