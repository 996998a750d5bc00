"""The metrics of the runtime, with the names from controller-runtime and client-go where these exist.

Each process has one `Metrics`. Without a registry it creates its own, so tests do not share one.
"""

from collections.abc import Callable, Mapping

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram

SECONDS_OF_WORK = (0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60)
SECONDS_OF_WAIT = (0.001, 0.01, 0.1, 0.5, 1, 5, 10, 60, 300, 900)
QUEUE = ("name", "controller")
_Readers = Mapping[Gauge, Callable[[], float]]


class Metrics:
    """The runtime's metrics in one registry."""

    def __init__(self, registry: CollectorRegistry | None = None) -> None:
        """Register all metrics. Without a registry, create one."""
        self.registry = registry or CollectorRegistry()
        self._register_client()
        self._register_queues()
        self._register_controllers()
        self._register_informers()
        self._register_process()

    def _register_client(self) -> None:
        self.requests = Counter(
            "rest_client_requests",
            "Requests to the API server by method and status code. <error>: no response.",
            ("code", "method"),
            registry=self.registry,
        )
        self.request_seconds = Histogram(
            "rest_client_request_duration_seconds",
            "Duration of requests to the API server, without watches.",
            ("verb",),
            buckets=SECONDS_OF_WORK,
            registry=self.registry,
        )

    def _register_queues(self) -> None:
        self.queue_depth = Gauge("workqueue_depth", "Objects that wait to be processed.", QUEUE, registry=self.registry)
        self.queue_adds = Counter("workqueue_adds", "Objects added to the queue.", QUEUE, registry=self.registry)
        self.queue_retries = Counter(
            "workqueue_retries", "Objects added to the queue again after a failure.", QUEUE, registry=self.registry
        )
        self.queue_wait_seconds = Histogram(
            "workqueue_queue_duration_seconds",
            "Time that objects waited in the queue.",
            QUEUE,
            buckets=SECONDS_OF_WAIT,
            registry=self.registry,
        )
        self.queue_work_seconds = Histogram(
            "workqueue_work_duration_seconds",
            "Time to process an object.",
            QUEUE,
            buckets=SECONDS_OF_WORK,
            registry=self.registry,
        )
        self.queue_unfinished_seconds = Gauge(
            "workqueue_unfinished_work_seconds",
            "Seconds that all current work has taken so far.",
            QUEUE,
            registry=self.registry,
        )
        self.queue_longest_seconds = Gauge(
            "workqueue_longest_running_processor_seconds",
            "Seconds that the longest current work has taken so far.",
            QUEUE,
            registry=self.registry,
        )

    def _register_controllers(self) -> None:
        controller = ("controller",)
        self.reconciles = Counter(
            "controller_runtime_reconcile",
            "Reconciles by result.",
            ("controller", "result"),
            registry=self.registry,
        )
        self.reconcile_errors = Counter(
            "controller_runtime_reconcile_errors", "Failed reconciles.", controller, registry=self.registry
        )
        self.terminal_errors = Counter(
            "controller_runtime_terminal_reconcile_errors",
            "Reconciles that failed with an error that a retry cannot solve.",
            controller,
            registry=self.registry,
        )
        self.failing_objects = Gauge(
            "dnsapi_controller_failing_objects",
            "Objects whose last reconcile failed. `error` is retried or terminal.",
            ("controller", "error"),
            registry=self.registry,
        )
        self.reconcile_seconds = Histogram(
            "controller_runtime_reconcile_time_seconds",
            "Duration of a reconcile.",
            controller,
            buckets=SECONDS_OF_WORK,
            registry=self.registry,
        )
        self.max_workers = Gauge(
            "controller_runtime_max_concurrent_reconciles",
            "Maximum number of concurrent reconciles.",
            controller,
            registry=self.registry,
        )
        self.active_workers = Gauge(
            "controller_runtime_active_workers",
            "Reconciles that are running.",
            controller,
            registry=self.registry,
        )

    def _register_informers(self) -> None:
        resource = ("resource",)
        self._cache_users: dict[str, dict[object, _Readers]] = {}
        self.cached_objects = Gauge(
            "dnsapi_informer_objects", "Objects in the cache.", resource, registry=self.registry
        )
        self.watch_age_seconds = Gauge(
            "dnsapi_informer_last_event_age_seconds",
            "Seconds since the API server last sent something.",
            resource,
            registry=self.registry,
        )
        self.lists = Counter(
            "dnsapi_informer_lists", "Complete lists of the kind that were read.", resource, registry=self.registry
        )
        self.watch_failures = Counter(
            "dnsapi_informer_failures",
            "Failed lists and watches by reason.",
            ("resource", "reason"),
            registry=self.registry,
        )
        self.undecodable = Counter(
            "dnsapi_informer_undecodable_objects",
            "Versions of objects that could not be read.",
            resource,
            registry=self.registry,
        )
        self.unfit_objects = Gauge(
            "dnsapi_informer_unfit_objects",
            "Objects that cannot be read and are ignored.",
            resource,
            registry=self.registry,
        )

    def _register_process(self) -> None:
        self.started = Gauge(
            "dnsapi_process_start_time_seconds",
            "Start time of the process in seconds since 1970.",
            registry=self.registry,
        )
        self.leading = Gauge(
            "leader_election_master_status",
            "1 while this process leads.",
            ("name",),
            registry=self.registry,
        )
        self.events = Counter(
            "dnsapi_events",
            "Events by outcome: created, updated, dropped-rate, dropped-full, failed.",
            ("outcome",),
            registry=self.registry,
        )
