"""One trust store for all calls to providers: the one that SSL_CERT_FILE and SSL_CERT_DIR name.

aiohttp reads these variables through OpenSSL. requests and botocore bring their own list of CAs, and ignore them.
Servers are verified as Go programs do it, so that an authority that works for kubectl works for dnsapi.
"""

import os
import ssl
from functools import lru_cache


def add_private_cas(context: ssl.SSLContext) -> None:
    """Add the CAs of `SSL_CERT_FILE` or `SSL_CERT_DIR` to an SDK's TLS context, if either variable is set.

    The context then accepts the same authorities as Go programs, also those without key identifiers or key usage.
    """
    verify_as_go(context)
    if os.environ.get("SSL_CERT_FILE") or os.environ.get("SSL_CERT_DIR"):
        context.set_default_verify_paths()


def verify_as_go(context: ssl.SSLContext) -> ssl.SSLContext:
    """Have a context check the chain, the dates and the name, with every trusted certificate as a root. Return it.

    Since 3.13, Python also demands key identifiers and a key usage, which many private authorities lack.
    """
    context.verify_flags = context.verify_flags & ~ssl.VERIFY_X509_STRICT | ssl.VERIFY_X509_PARTIAL_CHAIN
    return context


def system_trust() -> ssl.SSLContext:
    """Return a shared context that trusts the system's CAs, with `SSL_CERT_FILE` and `SSL_CERT_DIR`."""
    return _loaded(os.environ.get("SSL_CERT_FILE"), os.environ.get("SSL_CERT_DIR"))


@lru_cache(maxsize=1)
def _loaded(*_variables: str | None) -> ssl.SSLContext:
    """OpenSSL reads the variables itself. Loading all CAs is too slow to repeat for each session."""
    return verify_as_go(ssl.create_default_context())
