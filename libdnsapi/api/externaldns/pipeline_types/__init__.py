"""The settings in a pipeline's `spec.config`, one provider in each file.

`table` collects them for the CRD and for the rules of admission. The settings for Route 53 and Cloudflare have
their rules in `libdnsapi.contract.pipeline_config`.
"""
