"""Who can solve a problem, as the reference explains it; `libdnsapi.api.advice.reasons` says what they do."""

from libdnsapi.api.advice.reasons import AUTHOR, CLASS_OWNER, NOBODY, OPERATOR, ZONE_OWNER

WHO = {
    NOBODY: "No action is needed, or the problem ends by itself.",
    AUTHOR: "The person who wrote the object. For a RecordSet, this is usually an application team.",
    ZONE_OWNER: "The person who wrote the Zone, decides who may publish in it and confirms many deletions.",
    CLASS_OWNER: "The person who wrote the ZoneClass and identity, and is responsible for accounts and permissions.",
    OPERATOR: "The person who runs the controllers and the cluster.",
}
"""By the name that the tables use: who that is."""
