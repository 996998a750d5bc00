"""Everything that earlier releases do differently with today's objects, and what to do about it."""

from enum import Enum

from libdnsapi.api._retain_advice import KEEP_RECORD
from libdnsapi.api.externaldns.names import MANAGED_BY_LABEL

_DELETE_PIPELINE = "Delete the pipeline; its RecordSets stay."


class Hazard(Enum):
    """A risk of rolling back. A member's name is the finding's id, and its value is the advice."""

    MARKER_ADOPTION = (
        "0.7.0 and older ignore the annotation allow-marker-adoption. A migration then needs allow-adoption, which "
        "lets teams overwrite any unmanaged record. A pipeline sets it on its own Zones; set it on others yourself."
    )
    ACTIVATION = (
        "0.7.0 and older ignore spec.activePassive.activation. They leave the TXT records with receipts, which go "
        "stale. Until you upgrade again, a rebuilt cluster needs a person to get its names back."
    )

    LEVEL_3 = (
        "0.5.0 and 0.6.0 cannot read a pipeline of level 3, so its records would get no edit or deletion. Set "
        "spec.compatibility.level to 2. That also publishes the wildcards in the spec.tls of Ingresses."
    )
    BESIDE_CNAME = (
        "0.6.0 and older would delete this record, because its pipeline has a CNAME at the same name. To keep it, "
        f"remove the RecordSet's label {MANAGED_BY_LABEL}."
    )

    PASSIVE = (
        "0.5.0 ignores spec.activePassive. A passive cluster then owns nothing, but creates missing names and obeys "
        "spec.adoption. Pause the Zone until you upgrade again, or activate this cluster."
    )
    ROLES = "0.5.0 ignores spec.activePassive, and writes unless paused. Do not switch clusters until you upgrade."
    PLACEHOLDER = (
        "0.5.0 knows no placeholders, so this record would stay but get no edits or certificates. Add a rule without "
        "placeholders for it."
    )
    WAITS_FOR_QUOTA = "0.5.0 knows no quotas, and would publish this record. Delete the RecordSet, or raise the quota."
    QUOTAS = "0.5.0 ignores spec.quotas, so the limits end, and the deletions of disposable records can start a hold."
    MANY_RULES = "0.5.0 cannot read a Zone with more than 100 rules in spec.allowedRecordSets. Merge or remove some."
    ALIAS_COPIES = (
        "0.5.0 ignores spec.follows.aliases. The CNAMEs keep answering, but get no edit or deletion, and new aliases "
        "get none. Write overrides for the aliases."
    )
    RETIRED_KEYS = "0.5.0 ignores spec.dnssec.retiredKeys, and offers their DS again. Finish the change of keys first."

    DEFAULT_TARGETS = (
        "0.4.0 ignores spec.defaults.targets, and would publish each object's own address, or nothing. "
        + _DELETE_PIPELINE
    )
    LEVEL = "0.4.0 cannot read a pipeline with this spec.compatibility.level. Set it to 1."
    KEPT_ADDRESS = (
        "0.4.0 would delete this record, because its load balancer has no address. Repair the load balancer's "
        f"controller, or delete the RecordSet and with it the record. {KEEP_RECORD}"
    )
    WILDCARD_COPY = "0.4.0 would never remove this copy of a wildcard. Wait until its Challenge is over."
    FOLLOWING_DS = (
        "0.4.0 cannot read rdata.fromZone. Replace it by rdata.values with the values of status.ds. If there are none, "
        "delete the RecordSet."
    )
    SIGNING_KEY = "0.4.0 refuses a class with the parameter dnssec.kmsKeyARN. Remove dnssec; signed zones stay signed."
    DNSSEC = "0.4.0 ignores spec.dnssec, and drops status.dnssec. Signing stays as it is, and nothing guards the DS."
    WILDCARD_ANSWERS = "0.4.0 ignores keep-wildcard-answers, so a Challenge takes its host away from a wildcard again."
    TOGETHER = (
        "0.4.0 leaves both providers in the apex NS, so resolvers would get outdated copies. Take the follower out of "
        "the delegation, set spec.follows.serve to Standby, and wait until Leaving is over."
    )
    FOLLOWER_IN_PIPELINE = (
        "0.4.0 would take a follower for one of this pipeline's Zones, and stop with AmbiguousZone or publish into it. "
        "Change spec.zones so that it leaves out the follower."
    )
    FOLLOWER = "0.4.0 ignores spec.follows, so the copies freeze: they keep answering, but get no edit or deletion."

    CERTIFICATES = "0.3.0 has no solver and cleans up no tokens. Switch off certificates."
    RESTORE = "0.3.0 would trust what only the ledger asks for. Run `kubectl dns restore`."
    UNPROVEN_RECORD = (
        "0.3.0 could overwrite somebody else's record. Wait until the RecordSet is Programmed, or retain and delete it."
    )
    REPLACED_RECORDS = "0.3.0 would not put back a record whose replacement fails. Wait until the change is complete."
    WAITING_DELETION = (
        "0.3.0 could delete the record early. Apply the RecordSet again, or delete the record with "
        "`kubectl dns confirm`."
    )
    HELD_DELETIONS = (
        "0.3.0 could send the held deletions. Delete the records with `kubectl dns confirm`, or keep them with "
        "`kubectl dns keep`."
    )
    DELETION = "0.3.0 could complete this deletion without waiting. Resolve what its status says."
    PARENT_ZONE = "0.3.0 would delete this record, because a child Zone has the name too. Delegate the child Zone."
    ALIAS = "0.3.0 refuses this alias. Retain and delete the RecordSet."
    KEEP_TTL = "0.3.0 refuses spec.adoption.keepTTL. Stop the sources, and remove the field."
    COMPATIBILITY = f"0.3.0 ignores spec.compatibility, and could publish other names and addresses. {_DELETE_PIPELINE}"
    GATEWAYS = f"0.3.0 would select other Gateways for spec.gateways. {_DELETE_PIPELINE}"
    ZONE_ID_FILTER = f"0.3.0 cannot read an id of more than 63 characters in spec.zoneIDFilter. {_DELETE_PIPELINE}"
    INHERITED = (
        "0.3.0 would not update what a renamed pipeline inherited, and would create objects that conflict with it. "
        "Delete that pipeline; its Zones and RecordSets stay."
    )

    PROTECTION = "0.3.0 ignores spec.protection. Review deletions and adoptions yourself until you upgrade again."
    IMMEDIATE = "0.3.0 does not know deletion-policy: Immediate. Remove the annotation, or a deletion will wait."
    MOVE = "0.3.0 ignores the annotation move-to. Finish the move first."
    KEPT_RECORD = "0.3.0 lets no other RecordSet replace a kept record. To change it, create its RecordSet again."
    POLICY = "0.3.0 deletes records with their namespace, whatever spec.policy says. Retain them before you delete one."
    HANDOVER = "0.3.0 ignores spec.namespaceHandover. To move a name, delete its old RecordSet."
    ALIAS_TYPES = "0.3.0 ignores aliasTypes. Retain and delete the RecordSets that need it."


WARNINGS = frozenset(
    {
        Hazard.MARKER_ADOPTION,
        Hazard.ACTIVATION,
        Hazard.ROLES,
        Hazard.QUOTAS,
        Hazard.ALIAS_COPIES,
        Hazard.RETIRED_KEYS,
        Hazard.WILDCARD_ANSWERS,
        Hazard.DNSSEC,
        Hazard.FOLLOWER,
        Hazard.PROTECTION,
        Hazard.IMMEDIATE,
        Hazard.MOVE,
        Hazard.KEPT_RECORD,
        Hazard.POLICY,
        Hazard.HANDOVER,
        Hazard.ALIAS_TYPES,
    }
)
"""A feature is lost, but the rollback itself changes no record."""
_OF_ALL = Hazard.MARKER_ADOPTION, Hazard.ACTIVATION
_OF_MANY_TEAMS = Hazard.PLACEHOLDER, Hazard.MANY_RULES, Hazard.WAITS_FOR_QUOTA, Hazard.QUOTAS
_OF_THIRD_LEVEL = Hazard.LEVEL_3, Hazard.BESIDE_CNAME
OF_RELEASE = {
    # Level 2 is still too high for 0.3.0 and 0.4.0, so they get other advice than LEVEL_3.
    "0.3.0": tuple(hazard for hazard in Hazard if hazard is not Hazard.LEVEL_3),
    "0.4.0": (
        *_OF_ALL,
        Hazard.BESIDE_CNAME,
        *_OF_MANY_TEAMS,
        Hazard.PASSIVE,
        Hazard.ROLES,
        Hazard.DEFAULT_TARGETS,
        Hazard.LEVEL,
        Hazard.KEPT_ADDRESS,
        Hazard.WILDCARD_COPY,
        Hazard.WILDCARD_ANSWERS,
        Hazard.FOLLOWING_DS,
        Hazard.SIGNING_KEY,
        Hazard.TOGETHER,
        Hazard.FOLLOWER_IN_PIPELINE,
        Hazard.FOLLOWER,
        Hazard.DNSSEC,
    ),
    "0.5.0": (
        *_OF_ALL,
        *_OF_THIRD_LEVEL,
        Hazard.PASSIVE,
        Hazard.ROLES,
        *_OF_MANY_TEAMS,
        Hazard.ALIAS_COPIES,
        Hazard.RETIRED_KEYS,
    ),
    "0.6.0": (*_OF_ALL, *_OF_THIRD_LEVEL),
    "0.7.0": _OF_ALL,
}
"""The hazards of a rollback to each release."""
