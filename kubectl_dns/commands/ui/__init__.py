"""The console of `kubectl dns ui`. Its pages show the values that the commands print.

A request passes `guard` in `server`. A function in `pages` then answers it from the `snapshot` or the cluster, and
`rendering` fills a template.
"""
