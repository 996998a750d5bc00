"""Outside programs that the tests need: how they get into the cache, and how they are started and stopped.

Each program has one source: a package of conda-forge (`conda`), a package of Debian (`debian`), or a Go module
(`gobuild`). A variable can name another build (`lookup`). Most programs are listed in `programs`.
"""
