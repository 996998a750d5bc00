"""Every command of `kubectl dns`, and the console's first page, beside the nearest command of kubectl."""
