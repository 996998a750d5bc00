"""A sentence that core and the provider controllers both say about held deletions."""


def deleted_before(count: int | None) -> str:
    """Return the sentence to append if records were deleted before a hold began, or ""."""
    return f" {count} {'other was' if count == 1 else 'others were'} deleted shortly before." if count else ""
