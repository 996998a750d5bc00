"""An emulator of Google Cloud DNS and of Google's token endpoints, with only the calls that dnsapi makes.

Each rule names its source, or says "assumed":

- discovery: the discovery document `dns.v1.json` in google-api-python-client.
- quotas, errors, records: Google's pages "Quotas and limits", "Error messages" and "DNS records overview".
- java: the integration test `ITDnsTest` of googleapis/java-dns.
- `owner/name#number`: a real answer that a user quotes in this issue on GitHub.
- google-auth: what this library sends and reads.
"""
