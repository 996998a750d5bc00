"""Record sets from files of other tools. Each format has a reader; all share the code that writes manifests."""

from libdnsapi.api.provider_table import BUILT_IN

_OF_CLOUDS = (row.import_format for row in BUILT_IN if row.import_format)
FORMATS = ("bind", "route53", *_OF_CLOUDS, "octodns", "terraform", "dnsendpoint", "manifests", "csv", "tsv")
