"""A Cloudflare emulator for tests: the calls that our provider makes, answered as the published API schema says.

It keeps to the rules that a controller can break: what may stand beside what, the order and atomicity of batches, the
limits of plans, paging, rate limits and who may see which account. It persists nothing and never ships in an image.

`records` and `contents` have the rules of records, `batch` those of a batch, `world` the state, `endpoints` the calls.
`api.answer` carries out a call without a socket, and `app` serves it over HTTP. `control` is what tests do behind the
API.
"""
