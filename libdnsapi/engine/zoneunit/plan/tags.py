"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.zone.tags import TagChange, desired_tags, former_owner, tag_change, work_on_tags

__all__ = ["TagChange", "desired_tags", "former_owner", "tag_change", "work_on_tags"]
