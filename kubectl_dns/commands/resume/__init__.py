"""The parts of `kubectl dns resume`."""
