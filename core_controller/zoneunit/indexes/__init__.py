"""What core keeps in memory between passes: the caches, and the indexes, counts and timers that follow them."""
