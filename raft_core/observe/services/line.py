"""One line of a service's log: where and when it was printed, and what it says."""

import re
from dataclasses import dataclass, field
from typing import Final

from raft_core.observe.services.etcd import ETCD, TIKV
from raft_core.observe.services.hashicorp import HASHICORP
from raft_core.observe.services.labels import SOURCE, Labels, name_group, read_labels
from raft_core.observe.services.message import RATINGS, Message, Values, find_messages, gravity
from raft_core.observe.services.wrapping import MAX_LENGTH, unwrap

LIBRARIES: Final = (TIKV, ETCD, HASHICORP)
MAX_PREFIX: Final = 150
_PROCESS_ID: Final = re.compile(r"\[\d+\]: ")
_NOTABLE: Final = re.compile(
    r"leader|(?<!s)elect|campaign|quorum|vot(?:e[ds]?|ing)\b|err(?:or|o?\b)|warn|fail|panic|fatal|refus|reject"
    r"|unable|cannot|could not|timed out|corrupt|mismatch|\b[wec] \| |^[wef]\d{4}"
)
_SHUTDOWN: Final = re.compile(
    r"\bshut(?:ting|s)?[ -]?down\b(?![-=])|\b(?:caught|received):? (?:\w+ )?signal|closed etcd server|server stopped"
    r"|permanently removed from the cluster|main process exited|killed process|stopping server"
    r"|\bstopp(?:ed|ing) (?:hashicorp )?(?:etcd|consul|vault|nomad|tikv)\b"
)
"""The words with which a service, systemd or the kernel reports the end of a server's process."""
_MAY_STATE: Final = re.compile(r"member-id|_id=|leader|Node at")
"""A quick test for the `fields` of any library, which most lines lack."""
_SENTENCE_END: Final = re.compile(r'(?<=\.) (?=[A-Z"])')
_DISK_FAULT: Final = re.compile(r"no space left on device|disk (?:is )?full|input/output error|read-only file system")


@dataclass(slots=True)
class ServiceLine:
    """A log line. `text` is without its time and known prefixes, and has a JSON line's fields as `key=value`.

    `source` is its container or file. `message` and `library` are set if the line is recognised, and `cause` if it
    also quotes a known error. `values` has the server and the leader that it states in any case. `server` is the name
    under which it is shown, or "" if the log does not tell who printed it. `group` is the Raft group that a usual
    field names, and `seconds` is the time by which it is sorted. `loss` is a sentence on the saved state that the line
    shows its server to have lost.
    """

    number: int
    source: str
    time: str
    text: str
    is_fatal: bool
    message: Message | None = None
    cause: Message | None = None
    library: str = ""
    values: Values = field(default_factory=dict)
    server: str = ""
    prefix: str = ""
    labels: Labels = field(default_factory=dict)
    group: str = ""
    seconds: float = 0
    loss: str = ""

    @classmethod
    def parse(cls, number: int, raw: str, file: str) -> "ServiceLine":
        """Parse a line of a file."""
        parts = unwrap(raw)
        text = parts.text
        line = cls(number, (parts.source or file)[:MAX_LENGTH], parts.time[:MAX_LENGTH], text, parts.is_fatal)
        start = line._recognise()
        if line.message or _MAY_STATE.search(text):
            for library in LIBRARIES:
                if line.library in ("", library.name):
                    line.values = library.read_fields(text.replace('\\"', '"')) | line.values
        removed = _PROCESS_ID.sub(" ", parts.prefixes[:MAX_LENGTH].replace(parts.source, ""))
        line.prefix = removed + text[:start]
        return line

    def set_labels(self) -> None:
        """Set `labels` and `group`. `parse` doesn't, because it also runs on logs that aren't a service's."""
        self.labels = {SOURCE: self.source} | read_labels(self.prefix, self.text, self.values.get("server", ""))
        self.group = name_group(self.labels)

    def _recognise(self) -> int:
        """Set the message and its values. Return the length of the text that may be a prefix."""
        # An error is the line's message only if there is no other.
        matches = sorted(find_messages(self.text), key=lambda match: match[0].kind == "error")
        for message, found in matches:
            for library in LIBRARIES:
                if (values := library.read_values(message, found)) is not None:
                    self.message, self.library, self.values = message, library.name, values
                    errors = (other for other, _ in matches if other.kind == "error" and other is not message)
                    self.cause = max(errors, key=lambda error: gravity(error.rating), default=None)
                    return found.start()
        return MAX_PREFIX

    @property
    def kind(self) -> str:
        """The kind of the message, or "" if the line is not recognised."""
        return self.message.kind if self.message else ""

    @property
    def rating(self) -> str:
        """The graver of the ratings of the message and its cause, or "" if the line is not recognised."""
        if self.loss:
            return "action"
        return max([each.rating for each in (self.message, self.cause) if each], key=gravity, default="")

    @property
    def label(self) -> str:
        """The rating in words, who prints such a line, and in which library. It is "" for an unknown line."""
        if not self.message:
            return ""
        author = self.message.name_author(TIKV.name if self.library == TIKV.name else "")
        return f"{RATINGS[self.rating].capitalize()}. {author}"

    @property
    def headline(self) -> str:
        """The first sentence of the explanation."""
        return _SENTENCE_END.split(self.explanation, maxsplit=1)[0]

    @property
    def explanation(self) -> str:
        """The meaning of the line, or as much of it as its fields state, or ""."""
        if self.message:
            meanings = [each.explain(self.values) for each in (self.message, self.cause) if each]
            return " ".join(filter(None, [self.loss, *meanings]))
        # In an overview, the explanation takes the place of the text.
        says_more = self.is_fatal or self.is_shutdown or self.is_alarm
        return f"Named {self.leader} as the leader." if self.leader and not says_more else ""

    @property
    def is_notable(self) -> bool:
        """Whether the line belongs in a summary."""
        if self.message:
            return self.is_fatal or self.kind != "routine"
        return self.is_fatal or self.is_shutdown or self.is_alarm or bool(_NOTABLE.search(self.text.lower()))

    @property
    def is_alarm(self) -> bool:
        """Whether the line reports an alarm of the service, or a disk that is full or broken."""
        return self.kind == "alarm" or bool(_DISK_FAULT.search(self.text.lower()))

    @property
    def is_shutdown(self) -> bool:
        """Whether the line mentions that a server stops."""
        return self.kind in ("", "error") and bool(_SHUTDOWN.search(self.text.lower()))

    @property
    def claims_to_lead(self) -> bool:
        """Whether the line says that its own server was elected."""
        return self.values.get("role") == "leader" or "won" in self.values

    @property
    def voters(self) -> set[str]:
        """The voters that the line lists."""
        return set(self.values.get("voters", "").replace(",", " ").split())

    @property
    def servers_named(self) -> frozenset[str]:
        """The line's own server and all others that it names."""
        return frozenset({self.server, self.leader, self.values.get("peer", ""), *self.voters} - {""})

    @property
    def leader(self) -> str:
        """The leader that the line names, or ""."""
        return self.server if self.claims_to_lead else self.values.get("leader", "")
