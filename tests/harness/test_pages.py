from pathlib import Path

import pytest

from e2e.pages import commands, inline, manifests, pasted

PAGE = """# Page

Run `make check`, or `KEEP=1 make
demo`; `kubectl` alone is a word, and `spec.name` is none.

    make demo     # from nothing
    helm install one charts/one \\
      --set a=b

1. In a list:

       kubectl get pods

    $ kubectl get rset
    NAME   ZONE

```yaml
apiVersion: v1
kind: Namespace
metadata: {name: team-a}
```

```yaml
global: {image: {}}
```

```sh
make last
```
"""


@pytest.fixture
def page(tmp_path: Path) -> Path:
    file = tmp_path / "page.md"
    file.write_text(PAGE)
    return file


def test_commands_come_in_order_with_their_continued_lines_and_without_comments_and_output(page: Path) -> None:
    assert commands(page) == [
        "make demo",
        "helm install one charts/one --set a=b",
        "kubectl get pods",
        "kubectl get rset",
        "make last",
    ]


def test_commands_in_sentences_are_found_even_where_a_line_ends(page: Path) -> None:
    assert inline(page) == ["make check", "KEEP=1 make demo"]


def test_a_command_that_is_only_spoken_of_is_not_pasted(tmp_path: Path) -> None:
    file = tmp_path / "page.md"
    file.write_text("Not with `kubectl apply --force`, but with `kubectl get rset`.")

    assert pasted(file) == ["kubectl get rset"]


def test_manifests_are_the_kubernetes_objects_alone(page: Path) -> None:
    assert [one["kind"] for one in manifests(page)] == ["Namespace"]


def test_a_section_ends_at_the_next_heading_of_its_level_and_not_at_a_comment(tmp_path: Path) -> None:
    file = tmp_path / "page.md"
    file.write_text("## One\n\n```sh\n# a comment\nmake a\n```\n\n### Below\n\n    make b\n\n## Two\n\n    make c\n")

    assert commands(file, "One") == ["make a", "make b"]
