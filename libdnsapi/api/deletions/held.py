"""Sentences that core and the provider controllers both say about held deletions."""

FOR_PREVIEWS = (
    " If these are preview environments, make them disposable in spec.quotas; `kubectl dns confirm` shows how."
)
"""The sentence to append to a hold that the number of deletions has caused."""
NAMESPACE_CAUSE = "the Zone's namespace is being deleted"


def explain_namespace_hold(count: int, zone: str = "") -> str:
    """Return why deletions are held while the Zone's own namespace is being deleted, and both ways out."""
    subject = "1 deletion is" if count == 1 else f"{count} deletions are"
    argument = f" {zone}" if zone else ""
    return (
        f"{subject} held because {NAMESPACE_CAUSE}. To keep the records, run `kubectl dns keep{argument}`. "
        f"To delete them, run `kubectl dns confirm{argument}`."
    )


def advise_choice(namespaces: int | None) -> str:
    """Return the sentences to append if a hold has the deletions of several namespaces, or ""."""
    advice = "To confirm only some, run `kubectl dns confirm ZONE --only NAMESPACE`."
    return f" They belong to {namespaces} namespaces. {advice}" if (namespaces or 0) > 1 else ""


def deleted_before(count: int | None) -> str:
    """Return the sentence to append if records were deleted before a hold began, or ""."""
    return f" {count} {'other was' if count == 1 else 'others were'} deleted shortly before." if count else ""
