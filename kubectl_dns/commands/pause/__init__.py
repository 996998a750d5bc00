"""The parts of `kubectl dns pause`."""
