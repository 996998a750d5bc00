"""The parts of `kubectl dns history`."""
