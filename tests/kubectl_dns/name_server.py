"""A name server on a loopback port that answers what a test says."""

import contextlib
import socketserver
import threading
from collections.abc import Iterator, Mapping
from unittest.mock import patch

import dns.message
import dns.rcode
import dns.rrset


class _Handler(socketserver.BaseRequestHandler):
    answers: Mapping[tuple[str, str], list[str]] = {}
    error = ""
    refers = False

    def handle(self) -> None:
        content, socket = self.request
        query = dns.message.from_wire(content)
        (question,) = query.question
        name, type_ = question.name.to_text(omit_final_dot=True), question.rdtype.name
        if (name, type_) not in self.answers and (name, "CNAME") in self.answers:
            type_ = "CNAME"
        reply = dns.message.make_response(query)
        if self.error:
            reply.set_rcode(dns.rcode.from_text(self.error))
        elif values := self.answers.get((name, type_)):
            section = reply.authority if self.refers else reply.answer
            section.append(dns.rrset.from_text_list(question.name, 60, "IN", type_, values))
        else:
            reply.authority.append(dns.rrset.from_text(question.name, 3600, "IN", "SOA", ". . 1 2 3 4 900"))
            if name not in {known for known, _ in self.answers}:
                reply.set_rcode(dns.rcode.NXDOMAIN)
        socket.sendto(reply.to_wire(), self.client_address)


@contextlib.contextmanager
def serving(answers: Mapping[tuple[str, str], list[str]], error: str = "", *, refers: bool = False) -> Iterator[str]:
    """Serve answers by full name and type, or only a response code; give the address with its port.

    With `refers`, answers are referrals, as a parent zone gives them for a delegation.
    Queries wait long meanwhile, because a busy machine may delay the server's thread.
    """
    handler = type("Handler", (_Handler,), {"answers": answers, "error": error, "refers": refers})
    with (
        socketserver.UDPServer(("127.0.0.1", 0), handler) as server,
        patch("kubectl_dns.shared.diagnosis.dns_queries.SECONDS", 60),
    ):
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
        thread.start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()
            thread.join()
