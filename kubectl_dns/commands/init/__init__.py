"""`kubectl dns init`: the manifests for one zone, and the instructions that go with them. Pure."""
