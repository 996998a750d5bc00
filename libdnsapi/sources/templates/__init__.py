"""The part of Go's text/template that target-from and fqdn templates use.

Actions, pipelines, variables, if/else/with/range/break/continue/end, the comparison and logic functions, index, slice,
len, print, printf, println and the functions of ExternalDNS. Not: define, template, block, call, html, js, urlquery,
methods.
What is not supported is a parse error with its position. Every evaluation is bounded in steps, in the size of every
value and of the output. Pure. Expected outputs of the tests come from Go itself.
"""

from libdnsapi.sources.templates.errors import EvaluationError, LimitError, ParseError, TemplateError
from libdnsapi.sources.templates.evaluation import MissingKey
from libdnsapi.sources.templates.template import TextTemplate, parse

__all__ = ["EvaluationError", "LimitError", "MissingKey", "ParseError", "TemplateError", "TextTemplate", "parse"]
