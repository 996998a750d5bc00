"""The figures that the benchmarks of a failover and of a first address share."""

from benchmarks.failover_run import divide_cpu


def test_the_control_planes_share_is_that_of_the_api_server_and_etcd() -> None:
    assert divide_cpu({"core": 3.0, "sources": 1.0, "kube-apiserver": 5.0, "etcd": 1.0}) == {
        "programs_cpu_seconds": 4.0,
        "control_plane_cpu_seconds": 6.0,
        "control_plane_cpu_percent": 60,
    }
