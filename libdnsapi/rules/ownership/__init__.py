"""Who has a name, and who may take it: another RecordSet, ExternalDNS by its marker, or a record made by hand.

It also decides which other names a new record would harm, and who may be told the owner.
"""
