"""The manifests of the tests: examples/quickstart with namespaces and a domain of its own."""

import json
from copy import deepcopy

from e2e.kube import Document
from e2e.stack import demo


class Repository:
    """`platform` has the namespaces, the identity, the class and `zone`. `others` are the RecordSets beside `www`."""

    def __init__(self, name: str) -> None:
        """Read the example. The Zone is protected."""
        text = json.dumps(demo.documents())
        for word in ("dns-platform", "team-a", "quickstart.example.com"):
            text = text.replace(word, f"{name}-{word}")
        documents: list[Document] = json.loads(text)
        records = [one for one in documents if one["kind"] == "RecordSet"]
        self.name = name
        self.platform = [one for one in documents if one not in records]
        self.zone = next(one for one in documents if one["kind"] == "Zone")
        self.zone["spec"]["protection"] = {}
        self.host = f"www.{self.zone['spec']['domainName']}"
        self.www = [one for one in records if one["spec"]["name"] == "www"]
        self.others = [one for one in records if one not in self.www]

    def renamed(self) -> list[Document]:
        """Return the RecordSets of `www` with other object names."""
        return [one | {"metadata": one["metadata"] | {"name": f"new-{one['metadata']['name']}"}} for one in self.www]

    def cname(self) -> Document:
        """Return a CNAME that replaces them."""
        found = deepcopy(next(one for one in self.others if one["spec"]["type"] == "CNAME"))
        found["metadata"]["name"] = "www-cname"
        found["spec"] |= {"name": "www", "cname": {"target": "lb.example.net"}}
        return found
