"""The parts of `kubectl dns set`: the choice of the RecordSet, the edit, and who else writes the object."""
