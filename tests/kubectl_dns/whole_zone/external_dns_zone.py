"""The hosted zone that ExternalDNS leaves for a table of `make interop`: its column, and the markers."""

from e2e.interop.table import records
from e2e.interop.table.rows import Table
from e2e.kube import Document
from e2e.switch.installation import marker_text
from libdnsapi.engine.adapter import RecordSet
from route53_controller.aws import shapes

OWNER = "blue"
WILDCARD = "any"
_DEFAULT_TTL = 300
_ROUTING = ("id", "weight", "failover", "latencyRegion", "geolocation", "multiValueAnswer", "geoProximityLocation")
_OPTIONS = (*_ROUTING, "ttl", "zone", "no-health")


def list_record_sets(table: Table, zone_id: str) -> list[RecordSet]:
    listed = []
    for row in table.rows:
        for text in row.external_dns:
            record = records.Record(row.name, text)
            shape = _to_shape(record, zone_id)
            assert records.of_route53(shape, zone_id) == record
            listed.append(shape)
            # The marker of the apex would be outside the zone.
            if shape["Name"] != records.DOMAIN:
                listed.append(_make_marker(shape))
    return [shapes.record_set(shape) for shape in listed]


def _make_marker(shape: Document) -> Document:
    is_a_alias = shape["Type"] == "A" and "AliasTarget" in shape
    word = "cname" if is_a_alias else shape["Type"].lower()
    marker = {key: value for key, value in shape.items() if key != "AliasTarget"}
    marker["Name"] = f"{word}-{shape['Name'].replace('*', WILDCARD)}"
    return marker | {"Type": "TXT", "TTL": _DEFAULT_TTL, "ResourceRecords": [{"Value": f'"{marker_text(OWNER)}"'}]}


def _to_shape(record: records.Record, zone_id: str) -> Document:
    """Return a record of the table as Route 53 lists it."""
    name, type_ = record.key
    words, options = [], {}
    for word in record.text.replace("$", records.host_of(record.row)).split()[2:]:
        key, _, value = word.partition("=")
        if key in _OPTIONS:
            options[key] = value
        else:
            words.append(word)

    shape = {"Name": name, "Type": type_} | _read_routing(options)
    if words[0] == "alias":
        target, target_zone = records.AWS_HOSTS.get(words[1], (words[1], zone_id))
        alias = {"DNSName": target, "HostedZoneId": options.get("zone", target_zone)}
        return shape | {"AliasTarget": alias | {"EvaluateTargetHealth": "no-health" not in options}}

    words = [records.AWS_HOSTS[word][0] if word in records.AWS_HOSTS else word for word in words]
    values = words if type_ in {"A", "AAAA", "NS"} else " ".join(words).split(" | ")
    ttl = int(options.get("ttl", _DEFAULT_TTL))
    return shape | {"TTL": ttl, "ResourceRecords": [{"Value": value} for value in values]}


def _read_routing(options: dict[str, str]) -> Document:
    routing: Document = {}
    for key, value in options.items():
        match key:
            case "id":
                routing["SetIdentifier"] = value
            case "weight":
                routing["Weight"] = int(value)
            case "failover":
                routing["Failover"] = value.upper()
            case "latencyRegion":
                routing["Region"] = value
            case "multiValueAnswer":
                routing["MultiValueAnswer"] = True
            case "geolocation" if "/" in value:
                country, subdivision = value.upper().split("/")
                routing["GeoLocation"] = {"CountryCode": country, "SubdivisionCode": subdivision}
            case "geolocation":
                routing["GeoLocation"] = {"ContinentCode": value.upper()}
            case "geoProximityLocation":
                region, bias = value.split("/")
                routing["GeoProximityLocation"] = {"AWSRegion": region, "Bias": int(bias)}
    return routing
