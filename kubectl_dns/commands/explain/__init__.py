"""The parts of `kubectl dns explain`."""
