"""The kinds of the group dns.appthrust.io, one in each file, and their annotations.

`fields` has the parts that several kinds share, and `bodies` the values of each record type.
"""
