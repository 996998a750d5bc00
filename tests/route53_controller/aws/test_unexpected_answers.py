"""An answer that the API reference does not allow is named, and proves nothing."""

from collections.abc import Callable

import pytest
from structlog.testing import capture_logs

from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws import shapes
from route53_controller.aws.translation import translated

ZONE = {"Id": "/hostedzone/Z1", "Name": "example.com.", "CallerReference": "one"}
NO_RECORDS: JsonObject = {"ResourceRecordSets": []}
NEXT = {"NextRecordName": "www.example.com.", "NextRecordType": "A"}


@pytest.mark.parametrize(
    ("read", "answer", "field"),
    [
        (shapes.record_page, NO_RECORDS, "IsTruncated"),
        (shapes.record_page, {"IsTruncated": False}, "ResourceRecordSets"),
        (shapes.record_page, {**NO_RECORDS, "IsTruncated": True}, "NextRecordName"),
        (shapes.record_page, {**NO_RECORDS, **NEXT, "IsTruncated": True, "NextRecordName": ""}, "NextRecordName"),
        (shapes.record_page, {**NO_RECORDS, **NEXT, "IsTruncated": False}, "IsTruncated"),
        (shapes.zone_page, {"HostedZones": [ZONE]}, "IsTruncated"),
        (shapes.zone_page, {"HostedZones": [ZONE], "IsTruncated": True}, "NextMarker"),
        (shapes.named_zone_page, {"HostedZones": [ZONE], "IsTruncated": True}, "NextDNSName"),
        (shapes.named_zone_page, {"HostedZones": [ZONE] * 100}, "IsTruncated"),
        (shapes.named_zone_page, {"HostedZones": [ZONE], "MaxItems": "1"}, "IsTruncated"),
        (shapes.named_zone_page, {"HostedZones": [ZONE], "NextDNSName": "example.com."}, "IsTruncated"),
        (shapes.change_info, {"Id": "C1", "Status": "123456789012"}, "Status"),
    ],
)
def test_the_error_and_the_log_name_the_call_and_the_field(
    read: Callable[[JsonObject], object], answer: JsonObject, field: str
) -> None:
    with capture_logs() as lines, pytest.raises(ServiceError) as caught, translated("route53:Any"):
        read(answer)
    assert caught.value.failure is Failure.UNKNOWN_OUTCOME
    assert caught.value.message == f"the answer to route53:Any has no valid field {field}"
    assert [(each["event"], each["action"], each["problem"]) for each in lines] == [
        ("unexpected answer", "route53:Any", f"the field {field} is missing or invalid")
    ]


def test_a_short_list_of_zones_by_name_needs_no_flag() -> None:
    page = shapes.named_zone_page({"HostedZones": [ZONE]})
    assert (len(page.zones), page.next_name) == (1, "")


@pytest.mark.parametrize("key", ["123456789012", "AKIAIOSFODNNXEXAMPLE", "Ab" * 20])
def test_a_key_that_is_no_field_is_not_shown(key: str) -> None:
    with capture_logs() as lines, pytest.raises(ServiceError) as caught, translated("route53:Any"):
        raise KeyError(key)
    assert len(lines) == 1
    assert key not in f"{lines} {caught.value}"
