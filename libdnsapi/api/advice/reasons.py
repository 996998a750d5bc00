"""The meaning of each condition reason: who can solve the problem, and how.

`kubectl dns explain` shows it, and the reference of conditions is generated from it. A reason without an entry makes
the generator fail.
"""

from typing import NamedTuple

from libdnsapi.api.reasons import PREVIEW_REASONS, Reason


class Advice(NamedTuple):
    """What happened, and what to do, in words for people."""

    meaning: str
    action: str


NOTHING = "Nothing."
_R = Reason
_END_PREVIEW = "To switch, stop the old tool and remove `preview` from the pipeline or from `adoption`."

NOBODY = "nobody"
AUTHOR = "author"
ZONE_OWNER = "owner of the Zone"
CLASS_OWNER = "owner of the class"
OPERATOR = "operator"

ADVICE: dict[Reason, Advice] = {
    _R.ACCEPTED: Advice("References, policies and content are valid.", NOTHING),
    _R.PROGRAMMED: Advice("The provider matches the object, and no change is pending.", NOTHING),
    _R.READY: Advice("The credentials worked at the last check.", NOTHING),
    _R.RECONCILING: Advice(
        "The controller has not yet processed the latest version of the object, or cannot compare it.",
        "Wait some seconds. If it stays, read the condition Accepted.",
    ),
    _R.RECONCILE_ERROR: Advice(
        "The controller or the API server has a problem. The controller tries again.",
        "If this persists, look for the object's name in the controller's log.",
    ),
    _R.INVALID_ZONE_CLASS_REF: Advice(
        "`zoneClassRef` is not a valid object name.",
        "Create the Zone again with a valid name. The field cannot be edited.",
    ),
    _R.INVALID_ZONE_REF: Advice(
        "`zoneRef` is not a valid object name.",
        "Create the RecordSet again with a valid name. The field cannot be edited.",
    ),
    _R.NOT_ALLOWED_BY_ZONE_CLASS: Advice(
        "The ZoneClass does not allow this namespace or domain (`allowedZones`).",
        "Use another class, or ask the class's owner to allow it.",
    ),
    _R.NOT_ALLOWED_BY_ZONE: Advice(
        (
            "No rule of the Zone allows this namespace, name and type (`allowedRecordSets`), or it does not permit "
            "its adoption (`allow-adoption`). If the RecordSet is "
            "being deleted: the Zone does not allow it to keep its record (`deletion-policy: Retain`)."
        ),
        (
            "Check that `spec.name` does not include the Zone's domain. "
            "Otherwise ask the Zone's owner for a rule. A published record stays. If the RecordSet is being deleted, "
            "remove the annotation or ask for `allow-retain`."
        ),
    ),
    _R.QUOTA_EXCEEDED: Advice(
        "A quota of the Zone has no room for this new record. Deleted records count while they are still published.",
        "Delete RecordSets that you do not need, or ask the Zone's owner to raise the quota. "
        "A held deletion makes no room until the owner confirms it. "
        "The record is published by itself when there is room.",
    ),
    _R.ZONE_CLASS_NOT_ACCEPTED: Advice(
        "The ZoneClass is not accepted.", "Read the condition Accepted of the ZoneClass."
    ),
    _R.ZONE_NOT_ACCEPTED: Advice("The Zone is not accepted.", "Read the condition Accepted of the Zone."),
    _R.INVALID_IDENTITY_REF: Advice(
        (
            "The identity of the ZoneClass is not accepted, its name is invalid, or it belongs to another account "
            "or DNS server than the zone."
        ),
        (
            "Read the condition Accepted of the identity in `ZoneClass.spec.identityRef`. The Zone's message says "
            "which case it is."
        ),
    ),
    _R.INVALID_PROVIDER: Advice(
        (
            "The Provider or its version does not exist, belongs to another controller, or does not support this kind "
            "or record type."
        ),
        "Create the object again with another `spec.provider`, or install the Provider version.",
    ),
    _R.INVALID_PARAMETERS: Advice(
        "`parameters` do not match the Provider's schema or rules.",
        "Correct the field that the message names. The Provider object describes all fields.",
    ),
    _R.PROVIDER_MISMATCH: Advice(
        "`spec.provider` and the ZoneClass name different Providers.",
        "Create the object again with the class's Provider. The field cannot be edited.",
    ),
    _R.INVALID_PROVIDER_PAYLOAD: Advice(
        "`options` or `adoption` do not match the Provider's schema or rules.",
        "Correct the field that the message names.",
    ),
    _R.PROVIDER_CONVERSION_FAILED: Advice(
        "The content cannot be converted to the Provider's current version.",
        "Correct the content, or write it for the current version.",
    ),
    _R.PROVIDER_CONVERSION_UNAVAILABLE: Advice(
        "The Provider's conversion webhook does not respond. The last accepted version stays published.",
        "Check the webhook's Service, certificate and `caBundle`.",
    ),
    _R.PROVIDER_STORAGE_VERSION_NOT_RESOLVED: Advice(
        "The Provider or its current version does not exist.", "Install the Provider, or correct its versions."
    ),
    _R.INVALID_ADOPTION: Advice("The controller cannot use `spec.adoption`.", "Correct `spec.adoption`."),
    _R.MANAGED_RESOURCE_MISMATCH: Advice(
        (
            "`spec.adoption` does not name the record or zone that the object already manages. Nothing is changed at "
            "the provider."
        ),
        "Restore the old value. Or delete the object and create a new one. That deletes a RecordSet's record unless "
        "you retain it, and a Zone's zone under `zoneDeletionPolicy: Delete`. A Zone accepts a new id once its old "
        "zone is gone.",
    ),
    _R.DENIED_BY_POLICY: Advice(
        "A policy of the class, the provider or the platform forbids this.",
        "Change what the message names, or ask the owner of the policy.",
    ),
    _R.RECORD_SET_CONFLICT: Advice(
        "Another RecordSet has this name and type, or a CNAME prevents other types at this name.",
        (
            "Ask the owner that the message names to add your values, because one RecordSet holds all values. Or "
            "choose another name."
        ),
    ),
    _R.ZONE_NOT_RESOLVED: Advice(
        "The Zone or its namespace does not exist, or the child Zone of `ns.fromZone` has no name servers.",
        (
            "Check the Zone that the message names; if it is created later, the RecordSet is published "
            "automatically. You can correct a typo in `ns.fromZone`. A typo in `zoneRef` needs a new RecordSet."
        ),
    ),
    _R.ZONE_CLASS_NOT_RESOLVED: Advice(
        "The ZoneClass does not exist.", "Create it. Or create the Zone again with another `zoneClassRef`."
    ),
    _R.IDENTITY_NOT_RESOLVED: Advice(
        "The identity does not exist, or has not been checked yet.",
        "Create the identity. If it exists, check that its controller runs.",
    ),
    _R.OWNER_STATE_NOT_RESOLVED: Advice(
        (
            "The name is reserved for an object that does not exist: it is not restored yet, or was removed without "
            "its cleanup."
        ),
        "Restore that object. If it is no longer needed, create it again and delete it, which deletes its record. For "
        "a RecordSet, `kubectl dns restore` releases the name and keeps the record.",
    ),
    _R.PROVIDER_CHANGE_PENDING: Advice(
        "The provider is publishing the change, or the Zone is paused.",
        "Wait. If the message says paused, remove the annotation. If it shows a command for another account, send "
        "that to its owner.",
    ),
    _R.PROVIDER_CHANGE_DEFERRED: Advice(
        "The change is queued, or it waits for a confirmation of many deletions, a successor or the end of a pause. "
        "A DS waits for the NS record set of its name.",
        "If `status.waitsFor` needs no person, wait. Otherwise follow the message. "
        "For held deletions, the Zone's owner runs `kubectl dns confirm` or "
        "`kubectl dns keep`.",
    ),
    _R.PROVIDER_IDENTITY_NOT_READY: Advice(
        "The identity's credentials do not work.", "Read the condition Ready of the identity."
    ),
    _R.EXTERNAL_RESOURCE_NOT_FOUND: Advice(
        "The record or zone does not exist at the provider.",
        (
            "Correct `spec.adoption`, or add `whenMissing: Create`. If the zone was deleted at the provider, only "
            "the Zone's owner can act, as the Zone's message says."
        ),
    ),
    _R.EXTERNAL_RESOURCE_MISMATCH: Advice(
        "The record or zone at the provider differs from the object that wants to adopt it.",
        "If the RecordSet is right, ask the Zone's owner to take the record over with `kubectl dns take-over`. If the "
        "record is right, correct the RecordSet or its source object. An adopted zone needs a "
        "ZoneClass with the same `zoneType`; to use another class, create the Zone again.",
    ),
    _R.EXTERNAL_RESOURCE_NOT_MARKED: Advice(
        "A record exists at this name, and no TXT marker proves that it belongs to the ExternalDNS owner id that you "
        "take over from, and to this namespace.",
        "If the record is yours, check the owner id, prefix and suffix of the markers. Otherwise ask the Zone's "
        "owner to take it over with `kubectl dns take-over`. If it is somebody else's, stop publishing the name here.",
    ),
    _R.WOULD_ADOPT: Advice(
        "A preview: the provider has this record as declared. It would be taken over without a change.", _END_PREVIEW
    ),
    _R.WOULD_CORRECT: Advice(
        "A preview: the record would be taken over and get another TTL, comment or tags. Its answers would stay.",
        _END_PREVIEW,
    ),
    _R.WOULD_OVERWRITE: Advice(
        "A preview: the record would be taken over and give other answers.",
        "Check the difference in the message before you end the preview.",
    ),
    _R.WOULD_CREATE: Advice(
        "A preview: the provider does not have this record. It would be created.",
        "Check that the name should be published before you end the preview.",
    ),
    _R.PASSIVE: Advice(
        "This cluster is passive: it only compares the record with the provider, and does not publish it.",
        "Make changes in the active cluster too. To switch clusters, the Zone's owner runs `kubectl dns activate`.",
    ),
    _R.PROVIDER_CONFLICT: Advice(
        (
            "The provider has a record or zone with this name that dnsapi does not own, or a member of the group that "
            "does not fit this one. dnsapi does not overwrite it."
        ),
        "Follow the message. Before you delete or adopt a record, make sure that no other cluster or tool uses it.",
    ),
    _R.PROVIDER_ACCESS_DENIED: Advice(
        "The provider refused the call: a permission is missing, or one of its own rules forbids it.",
        "Check the causes that the message names.",
    ),
    _R.PROVIDER_INVALID_REQUEST: Advice(
        "The provider refused this change. Other changes continue.",
        "Correct the value that the message names. If it names a quota, have that raised or remove other records.",
    ),
    _R.PROVIDER_UNAVAILABLE: Advice(
        "The provider does not respond or limits requests. The controller tries again.",
        "Wait. If this persists, check the network.",
    ),
    _R.INVALID_REGION: Advice("`region` is not a known AWS region.", "Correct `spec.region`."),
    _R.INVALID_CREDENTIAL_SOURCE: Advice(
        "`credentials` does not name a usable source.", "Correct the field that the message names."
    ),
    _R.INVALID_ASSUME_ROLE_CHAIN: Advice(
        "A role in the chain is not valid.", "Correct the role that the message names."
    ),
    _R.CREDENTIAL_UNAVAILABLE: Advice(
        "There are no credentials: the Secret or its key does not exist, or the controller itself has none.",
        (
            "Create the Secret in a namespace that the controller may read, with the key that the identity names. "
            "If the identity names no Secret, give the controller's pod its own credentials."
        ),
    ),
    _R.ASSUME_ROLE_FAILED: Advice(
        "The controller cannot assume a role of the chain. The message has its position.",
        "Check that role's trust policy, the external ID and the role before it.",
    ),
    _R.ACCOUNT_MISMATCH: Advice(
        "The credentials belong to another account than `spec.accountID`. Nothing was changed in that account.",
        "Correct the account ID or the credentials.",
    ),
}

ACTORS: dict[Reason, str] = {
    _R.ACCEPTED: NOBODY,
    _R.PROGRAMMED: NOBODY,
    _R.READY: NOBODY,
    _R.RECONCILING: NOBODY,
    _R.RECONCILE_ERROR: OPERATOR,
    _R.INVALID_ZONE_CLASS_REF: AUTHOR,
    _R.INVALID_ZONE_REF: AUTHOR,
    _R.NOT_ALLOWED_BY_ZONE_CLASS: CLASS_OWNER,
    _R.NOT_ALLOWED_BY_ZONE: ZONE_OWNER,
    _R.QUOTA_EXCEEDED: AUTHOR,
    _R.ZONE_CLASS_NOT_ACCEPTED: CLASS_OWNER,
    _R.ZONE_NOT_ACCEPTED: ZONE_OWNER,
    _R.INVALID_IDENTITY_REF: CLASS_OWNER,
    _R.INVALID_PROVIDER: AUTHOR,
    _R.INVALID_PARAMETERS: CLASS_OWNER,
    _R.PROVIDER_MISMATCH: AUTHOR,
    _R.INVALID_PROVIDER_PAYLOAD: AUTHOR,
    _R.PROVIDER_CONVERSION_FAILED: AUTHOR,
    _R.PROVIDER_CONVERSION_UNAVAILABLE: OPERATOR,
    _R.PROVIDER_STORAGE_VERSION_NOT_RESOLVED: OPERATOR,
    _R.INVALID_ADOPTION: AUTHOR,
    _R.MANAGED_RESOURCE_MISMATCH: AUTHOR,
    _R.DENIED_BY_POLICY: AUTHOR,
    _R.RECORD_SET_CONFLICT: AUTHOR,
    _R.ZONE_NOT_RESOLVED: AUTHOR,
    _R.ZONE_CLASS_NOT_RESOLVED: CLASS_OWNER,
    _R.IDENTITY_NOT_RESOLVED: CLASS_OWNER,
    _R.OWNER_STATE_NOT_RESOLVED: OPERATOR,
    _R.PROVIDER_CHANGE_PENDING: NOBODY,
    _R.PROVIDER_CHANGE_DEFERRED: ZONE_OWNER,
    _R.PROVIDER_IDENTITY_NOT_READY: CLASS_OWNER,
    _R.EXTERNAL_RESOURCE_NOT_FOUND: AUTHOR,
    _R.EXTERNAL_RESOURCE_MISMATCH: AUTHOR,
    _R.EXTERNAL_RESOURCE_NOT_MARKED: AUTHOR,
    **dict.fromkeys(PREVIEW_REASONS, AUTHOR),
    _R.PASSIVE: AUTHOR,
    _R.PROVIDER_CONFLICT: AUTHOR,
    _R.PROVIDER_ACCESS_DENIED: CLASS_OWNER,
    _R.PROVIDER_INVALID_REQUEST: AUTHOR,
    _R.PROVIDER_UNAVAILABLE: OPERATOR,
    _R.INVALID_REGION: CLASS_OWNER,
    _R.INVALID_CREDENTIAL_SOURCE: CLASS_OWNER,
    _R.INVALID_ASSUME_ROLE_CHAIN: CLASS_OWNER,
    _R.CREDENTIAL_UNAVAILABLE: CLASS_OWNER,
    _R.ASSUME_ROLE_FAILED: CLASS_OWNER,
    _R.ACCOUNT_MISMATCH: CLASS_OWNER,
}
"""Who can solve it. If several can, the one who should act first."""
