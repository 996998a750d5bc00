"""The results of a RecordSet that is only compared with the provider: a preview, or one in a passive cluster."""

from libdnsapi.api.reasons import PREVIEW_REASONS, Reason

COMPARED_REASONS = PREVIEW_REASONS | {Reason.PASSIVE}
"""With these, Programmed=False is neither a failure nor a wait."""
