# ruff: noqa: INP001 — MkDocs loads this file by its path
"""Connects `tools/manual` to MkDocs. It is not in `tools`, because only `make docs` installs MkDocs."""

from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from tools.generated import ROOT
from tools.manual import clipboard, exact_names, repository, search, tables

_names_by_section: dict[str, list[str]] = {}


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the pages from the repository's top."""
    for copy, original in repository.TOP_PAGES.items():
        files.append(File.generated(config, copy, abs_src_path=str(ROOT / original)))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Set a page's weight in the search, and mend the links that leave docs."""
    page.meta.update(search.front_matter(page.file.src_uri))
    return repository.with_site_links(markdown, page.file.src_uri)


def on_page_content(html: str, page: Page, **_: object) -> str:
    """Note a page's names for the search. Tell the copy buttons what to copy, and long field names where to break."""
    for anchor, names in exact_names.list_names(page.file.src_uri, html).items():
        _names_by_section[f"{page.url}#{anchor}".removesuffix("#")] = names
    return tables.with_breaks(clipboard.with_copy_texts(html))


def on_post_build(config: MkDocsConfig) -> None:
    """Let the search prefer the pages that have a whole name."""
    exact_names.extend_worker(Path(config.site_dir), _names_by_section)


def on_post_page(html: str, **_: object) -> str:
    """Keep a page from asking GitHub about the repository."""
    return repository.without_requests(html)


def on_post_template(html: str, **_: object) -> str:
    """Do the same for the theme's own pages, such as 404.html."""
    return repository.without_requests(html)
