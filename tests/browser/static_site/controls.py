"""A visitor who uses every menu item and one control of each other kind, on one page of each kind.

It knows no control and no page: it finds them on the pages, including those that appear after another one was used.
"""

from collections import deque
from pathlib import Path

from playwright.sync_api import Error

SCRIPT = Path(__file__).with_suffix(".js")
MAX_REPEATED = 3
"""The longest way that is worth opening its page again. It leads through a server, *More* and a prompt."""


class Visitor:
    def __init__(self, page, watch):
        self.page, self._watch = page, watch
        self.used = []
        self._seen = set()
        self._pages = deque()
        page.add_init_script(path=SCRIPT)
        page.on("filechooser", lambda _: None)
        page.on("dialog", self._answer)

    def visit(self, *openers):
        """Use everything that can be reached from the pages that these functions open."""
        self._pages.extend(openers)
        while self._pages:
            self._open(opener := self._pages.popleft())
            self._explore(opener, ())

    def _explore(self, opener, way):
        """Use the new kinds that are on offer after `way`, each followed by those that it reveals."""
        new = {kind: url for kind, url in self._call("list").items() if kind not in self._seen}
        self._seen |= new.keys()
        self._pages.extend(lambda url=url: self.page.goto(url) for url in new.values() if url)
        count = len(self.used)
        for kind in (kind for kind, url in new.items() if not url):
            # The items of one menu can leave a cluster in which the next menu has little to offer.
            if not way and any(each.startswith("menuitem") for each in self.used[count:]):
                self._open(opener)
                count = len(self.used)
            if self._reach(opener, way, kind):
                self.used.append(kind)
                self._explore(opener, (*way, kind))
                assert self._watch.errors == [], f"at {self.page.url}, after {(*way, kind)}"
            else:
                # It depended on the state of the run. It may appear again elsewhere.
                self._seen.remove(kind)

    def _reach(self, opener, way, kind):
        """Use a control. If it has gone, repeat the last steps that revealed it, or else the whole way."""
        if self._call("use", kind) or (self._call("close") and self._follow((kind,))):
            return True
        if any(self._follow((*way[-count:], kind)) for count in range(1, min(len(way), 2) + 1)):
            return True
        if len(way) > MAX_REPEATED:
            return False
        self._open(opener)
        return self._follow((*way, kind))

    def _follow(self, kinds):
        return all(kind in self._call("list") and self._call("use", kind) for kind in kinds)

    def _open(self, opener):
        self.page.goto("about:blank")
        opener()
        self._call("list")

    def _call(self, name, argument=None):
        while True:
            try:
                self.page.wait_for_load_state()
                return self.page.evaluate(f"(argument) => siteControls.{name}(argument)", argument)
            except Error as error:
                # The last control has opened another page.
                if "context was destroyed" not in error.message:
                    raise

    def _answer(self, dialog):
        if dialog.type == "alert":
            self._watch.errors.append(dialog.message)
        dialog.accept()
