"""The settings in a pipeline's `spec.config`, one provider in each file.

`table` collects them for the CRD and for the rules of admission.
"""
