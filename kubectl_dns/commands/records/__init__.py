"""The parts of `kubectl dns records`."""
