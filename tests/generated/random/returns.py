"""Whether the clients of the application came back: by exits, successes and commits.

The rules of docs/reference/check.md are finer. Between what surely forbids a pass and what may justify a
failure, both verdicts are allowed.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterator

from capture import FETCH, SHARE_FETCH, Capture
from cluster import ACCURACY, Cluster
from spans import FOREVER, SECOND, Spans, between, union

# A client that is silent for so long has not come back. A shorter silence than a moment is none.
PATIENCE, MOMENT = 50 * SECOND, 5 * SECOND
CLIENT_ACTIONS = ("restart-application", "deploy", "expire-sessions", "stop-client", "kill-client", "pause-client")


class Returns:
    def __init__(self, cluster: Cluster, capture: Capture) -> None:
        self.cluster, self.run, self.capture = cluster, cluster.run, capture
        actions = self.run.events("action", step="requested")
        self.first_fault = self.run.first_fault
        # When kchaos stopped or restarted a part of the application.
        self.touches = [
            event["t"]
            for event in actions
            if event["kind"] in CLIENT_ACTIONS or any(node < -1 for node in event["nodes"])
        ]
        self.ends = [*self.touches, self.run.measurement.end]

    def exits(self) -> Iterator[tuple[str, int, int]]:
        """Name, time and exit code of the services and programs that ended by themselves."""
        for service in self.run.companions:
            signalled = self.cluster.by_docker(service["id"], "kill", "start")
            for event in self.run.events("engine", node=service["id"], what="die"):
                if not signalled & between(event["t"] - 1, event["t"]):
                    yield service["name"], event["t"], event["exit_code"]
        for event in self.run.events("program"):
            yield event["name"], event["t"], event["exit_code"]

    def served(self, by_origin: bool) -> dict[Hashable, Spans]:
        """For writes and fetches apart. A client may be replaced by another one of its origin."""
        spans = defaultdict(list)
        for note in self.capture.notes("served"):
            client = self.capture.clients[note["connection"]]
            who = client._replace(client_id="any") if by_origin else client
            name = f"{who}, {'fetches' if note['request'] in (FETCH, SHARE_FETCH) else 'writes'}"
            spans[name].append((note["at_ns"], note["until_ns"] + 1))
        return {name: Spans(found) for name, found in spans.items()}

    def commits(self) -> dict[Hashable, Spans]:
        """By group and partition."""
        spans = defaultdict(list)
        for event in self.run.events("offsets"):
            for offset in event["offsets"] if "group" in event else []:
                key = event["group"], event["topic"], offset["partition"]
                spans[key].append((event["t"], event["t"] + 1))
        return {key: Spans(found) for key, found in spans.items()}

    def has_silence(self, length: int) -> bool:
        """Of a client or group, until an end that it did not bring about itself."""
        return any(
            spans & between(-FOREVER, end) and not spans & between(end - length + ACCURACY, end)
            for spans in (*self.served(by_origin=False).values(), *self.commits().values())
            for end in self.ends
        )

    def surely_absent(self) -> list[str]:
        """Clients that crashed, and those that worked steadily and then never again."""
        services = {client.service for client in self.capture.clients.values()}
        end = min(self.ends)
        poisons = [event["t"] for event in self.run.events("action", kind="poison")]
        judged_until = min([self.run.measurement.end, *poisons])
        absent = [
            f"{name} ended with {code}"
            for name, at, code in self.exits()
            if code and name in services and self.first_fault < at < judged_until
        ]
        # A restart soon after an outage leaves a client no time to come back by itself.
        recent = between(end - 2 * MOMENT, end - ACCURACY)
        if self.touches and union(self.cluster.maybe_down.values()) & recent:
            return absent
        return absent + [
            f"{name} are not served"
            for name, spans in self.served(by_origin=True).items()
            if (spans & between(self.first_fault - MOMENT, self.first_fault)).length() > SECOND
            and not spans & between(end - PATIENCE, end + SECOND)
        ]

    def has_exit(self) -> bool:
        return any(at >= self.first_fault or code for _, at, code in self.exits())

    def may_be_absent(self) -> bool:
        """After a restart, a client that knows one bootstrap server fails without a long silence."""
        is_start_tested = bool(self.touches) and not self.run.is_replaced
        return self.has_exit() or self.has_silence(PATIENCE) or is_start_tested

    def may_be_in_doubt(self) -> bool:
        served = self.served(by_origin=False)
        never_served = any(
            not any(str(name).startswith(str(client)) for name in served)
            for client in self.capture.clients.values()
        )
        return self.has_exit() or self.has_silence(MOMENT) or never_served

    def has_traffic(self) -> bool:
        """A client or group worked after the first fault."""
        all_spans = (*self.served(by_origin=False).values(), *self.commits().values())
        return bool(union(all_spans) & between(self.first_fault, FOREVER))
