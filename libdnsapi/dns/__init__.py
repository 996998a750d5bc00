"""What the RFCs say about names and records: their form, their text, and which of them a resolver sees.

All functions are pure. They resolve no names, and never change what users wrote. A decision that dnsapi makes itself,
such as who may use a name, belongs in `libdnsapi.rules`. A record type is a row in `rdata`.
"""
