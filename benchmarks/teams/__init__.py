"""Many teams in one Zone: how long a quiet team waits for an edit while a neighbour misbehaves."""
