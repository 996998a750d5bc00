"""The parts of `kubectl dns release`."""
