"""Keys of DKIM and DNSSEC, and a DS record."""

DKIM_KEY = (
    "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAwN1Ojosr4wXEiLzsLdVHnuLdbxjIk/Up6WhXvykSXOwubupFXcAeSQ"
    "CX9fsJSwIoIhoiWWXTeq13CSJ92gi9CcwUMmri6Q0XJY15p/r9+LG1qVZxRrY7JXOqo83KAszq8XqSds9bAjml2JDAtHE+952e"
    "wPXxpE3e3Q8gaBi0inj4zcHLyJtBgOndcjFuvaFQlYLoaBwCereRuCZKa2IGXi22fmsH2jhoWxg/w0THz23BeKCCayvoHET55J"
    "wti8wigpeg/dnPemNd4AKUydGdLohjzZMGklKJXCcBSs8sYuz0tFHt6Yr7kUlO/naaTlAExYJR5CpEMed8u+IoahiHMQIDAQAB"
)
# RFC 6605, section 6.1
KEY = "257 3 13 GojIhhXUN/u4v54ZQqGSnyhWJwaubCvTmeexv7bR6edbkrSqQpF64cYbcB7wNcP+e+MAnLr+Wi9xMWyQLc8NAA=="
DS = "55648 13 2 b4c8c1fe2e7477127b27115656ad6256f424625bf5c1e2770ce6d6e37df61d17"
OTHER = f"1 13 2 {'ab' * 32}"
