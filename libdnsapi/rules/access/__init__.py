"""Who may use a name: a Zone's `allowedRecordSets` with their patterns, its permissions and its quotas.

These rules ask what the Zone's owner allows. Whether somebody else has the name is a question for `ownership`.
"""
