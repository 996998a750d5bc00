"""Decides which RecordSet has a name, and keeps its item up to date. `plan/names.py` calls these rules in order.

A new rule goes here:

    it keeps a new RecordSet out because of the name's owners   `entry_conflict` in `entry_rules.py`
    two record sets can never exist together                    `conflict` in `libdnsapi/rules/ownership/owners.py`
    it refuses a new RecordSet for another reason               `NEWCOMER_CHECKS` in `new_claims.py`
    it refuses an edit                                          `decide_live` in `live_claims.py`
    it says who may replace a deleted record                    `successors.py`

A rule that needs no other RecordSet belongs in `plan/acceptance`.

Two other programs predict these rules, and need a new one too: `kubectl_dns/shared/plans/contests.py` for
`kubectl dns plan`, and `webhook/validators/previews.py` for the warnings of `kubectl apply`. Put what they share into
`libdnsapi/rules/ownership`, as `addresses.py` does.
`tests/kubectl_dns/commands/plan/test_same_as_core.py` compares `plan` with core.
"""
