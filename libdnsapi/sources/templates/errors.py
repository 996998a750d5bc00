"""The errors of templates. Their texts are for the template's author and never contain values from the data."""


class TemplateError(Exception):
    """A template that cannot be used; `line` and `column` count from 1, and columns count characters."""

    def __init__(self, message: str, line: int = 0, column: int = 0) -> None:
        """Store the message and the position. Line 0 means no particular position."""
        self.message = message
        self.line = line
        self.column = column
        super().__init__(f"line {line}, column {column}: {message}" if line else message)


class ParseError(TemplateError):
    """The text is not a valid template, or uses an unsupported feature."""


class EvaluationError(TemplateError):
    """The template does not fit the data: a missing key, a wrong type."""


class MissingKeyError(EvaluationError):
    """The template names a field that the data lacks."""

    def __init__(self, key: str, line: int = 0, column: int = 0) -> None:
        """Store the field's name, which is a part of the template."""
        super().__init__(f'map has no entry for key "{key}"', line, column)
        self.key = key


class LimitError(EvaluationError):
    """The evaluation took too many steps, or made too large a value."""
