"""The parts of `kubectl dns move`."""
