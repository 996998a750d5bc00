"""The parts of `kubectl dns plan`."""
