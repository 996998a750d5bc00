"""The parts of `kubectl dns take-over`."""
