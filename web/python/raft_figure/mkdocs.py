"""The MkDocs plugin: `plugins: [raft]`."""

import re
from pathlib import Path

from mkdocs.config import base, config_options
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.plugins import BasePlugin, event_priority, get_plugin_logger
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.utils import normalize_url

from .block_info import is_block_info
from .engine import SCRIPT
from .errors import FigureError
from .fences import CUSTOM_FENCE, RaftFences, fence_line
from .figure import render

_SCRIPT_URI = f"assets/{SCRIPT.name}"
_STILL = re.compile(r"<svg\b.*</svg>", re.DOTALL)
_STILL_MARKER = re.compile(r"<!--raft-still (\d+)-->")
_CODE_BLOCK = re.compile(r"<pre\b.*?</pre>", re.DOTALL)
# What Python-Markdown makes of a fence that it does not recognise: inline code, or plain text.
_UNREAD_FENCE = re.compile(r"(?:<code>|<p>(?:`{3,}|~{3,}))( *[\w.]*(?: +\w+=.*| *\{.*\})?) *(?:<br />)?\n")

_log = get_plugin_logger("raft")


class RaftConfig(base.Config):  # type: ignore[no-untyped-call]
    playground = config_options.Type(str, default="")
    """The Playground that figures link to: a URL, or a path from the site's root."""


class RaftPlugin(BasePlugin[RaftConfig]):  # type: ignore[no-untyped-call]
    def __init__(self) -> None:
        self._fences = RaftFences(self._draw)
        self._page: Page | None = None
        self._language: str | None = None
        self._html_by_block: dict[str, str] = {}
        self._stills: list[str] = []

    def on_config(self, config: MkDocsConfig) -> None:
        # Plugins for translated sites build several times with one configuration.
        if self._fences in config["markdown_extensions"]:
            return
        config["markdown_extensions"].append(self._fences)
        # These settings are read only if the site enables SuperFences, by itself or as a part of Extra.
        for settings in (config.mdx_configs, config.mdx_configs.setdefault("pymdownx.extra", {})):
            settings.setdefault("pymdownx.superfences", {}).setdefault("custom_fences", []).append(CUSTOM_FENCE)
        # On every page, because instant navigation keeps the scripts of the page that the reader opened first.
        script = config_options.ExtraScriptValue(_SCRIPT_URI)
        script.defer = True
        config.extra_javascript.append(script)

    def on_files(self, files: Files, /, *, config: MkDocsConfig) -> None:
        if _SCRIPT_URI not in files.src_uris:
            files.append(File.generated(config, _SCRIPT_URI, abs_src_path=str(SCRIPT)))

    def on_page_markdown(self, markdown: str, /, *, page: Page, config: MkDocsConfig, files: Files) -> None:
        self._page = page
        # Material has `language`, and the built-in themes have `locale`.
        self._language = str(config.theme.get("language") or config.theme.locale).replace("_", "-")

    def on_page_content(self, html: str, /, *, page: Page, config: MkDocsConfig, files: Files) -> None:
        self._page = None
        if any(map(is_block_info, _UNREAD_FENCE.findall(_CODE_BLOCK.sub("", html)))):
            _log.warning(
                f"{_path_of(page)}: Markdown did not recognise a raft block. Check its closing fence. A block in a "
                "list, quotation or admonition needs pymdownx.superfences in markdown_extensions."
            )

    @event_priority(100)  # before a minifier removes comments
    def on_post_page(self, output: str, /, *, page: Page, config: MkDocsConfig) -> str:
        return _STILL_MARKER.sub(lambda marker: self._stills[int(marker[1])], output)

    def _draw(self, block: str) -> str:
        page = self._page
        # Material's blog converts a post again for its excerpt, when no page is current.
        if page is None and block in self._html_by_block:
            return self._html_by_block[block]
        playground = self.config.playground and normalize_url(self.config.playground, page)
        try:
            figure = render(block, file=_path_of(page) if page else None, lang=self._language, playground=playground)
        except FigureError as error:
            raise PluginError(_placed(error, block, page)) from None
        self._html_by_block[block] = _STILL.sub(self._hold_back, figure.html)
        return self._html_by_block[block]

    def _hold_back(self, still: re.Match[str]) -> str:
        """Stills enter a page after the search has indexed it, which would take their labels for words."""
        self._stills.append(still[0])
        return f"<!--raft-still {len(self._stills) - 1}-->"


def _path_of(page: Page) -> Path:
    path = Path(page.file.abs_src_path or page.file.src_uri)
    return path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path


def _placed(error: FigureError, block: str, page: Page | None) -> str:
    """The error with its line in the page's file. A block from a snippet or a macro has none, and is quoted."""
    fence = fence_line(block, page.file.content_string) if page else None
    if fence is None:
        return str(FigureError(f"line {error.line} of this block: {error.message}\n\n{block[:2000]}", error.file))
    return str(FigureError(error.message, error.file, fence + (error.line or 1)))
