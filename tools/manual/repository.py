"""Links that leave docs work in the repository. This makes them work on the site too.

The site gets a copy of the pages at the repository's top. A link to any other file leads to the repository, or
becomes that file's path while the project has no address.
"""

import posixpath
import re

from libdnsapi.project import ADDRESS, find_source
from tools.generated import ROOT

TOP_PAGES = {
    f"repository/{name}": name for name in ("ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
}
"""The path of each copy on the site, with the path of its original in the repository."""
_COPIES = {original: copy for copy, original in TOP_PAGES.items()}
_LINK = re.compile(r"\[(?P<text>[^\[\]]+)\]\((?!\w+:)(?P<file>[^)#\s]+)(?P<anchor>#[^)\s]*)?\)")


def with_site_links(markdown: str, page: str, address: str = ADDRESS) -> str:
    """Return the text of a page with links that the site can follow. `page` is its path on the site."""
    return _LINK.sub(lambda link: _site_link(link, page, address), markdown)


def without_requests(html: str) -> str:
    """Return a page whose link to the repository is only a link. The theme would ask GitHub for its stars."""
    return html.replace(' data-md-component="source"', "")


def _site_link(link: re.Match[str], page: str, address: str) -> str:
    original = TOP_PAGES.get(page, f"docs/{page}")
    target = posixpath.normpath(posixpath.join(posixpath.dirname(original), link["file"]))
    if not (ROOT / target).exists():
        return link[0]  # a regular expression that looks like a link, or a broken link, which MkDocs reports

    on_site = _path_on_site(target)
    if on_site is not None:
        relative = posixpath.relpath(on_site, posixpath.dirname(page) or ".")
        return f"[{link['text']}]({relative}{link['anchor'] or ''})"
    if address:
        return f"[{link['text']}]({find_source(target, address)}{link['anchor'] or ''})"
    if link["text"].strip("`/") == target:
        return f"`{target}` (in the repository)"
    return f"{link['text']} (`{target}` in the repository)"


def _path_on_site(target: str) -> str | None:
    if target.startswith("docs/") and (ROOT / target).is_file():
        return target.removeprefix("docs/")
    return _COPIES.get(target)
