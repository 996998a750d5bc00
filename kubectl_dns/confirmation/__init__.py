"""What the owner of a Zone sees before deletions are confirmed, or a pause ends."""
