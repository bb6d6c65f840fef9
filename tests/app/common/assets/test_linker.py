"""Linked scripts behave like their unlinked modules. deno runs both, and the tests compare the output."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

from app.common.assets.linker import link, link_standalone
from app.common.assets.modules import ModuleError
from tools import bundles

MODULES = {
    "main.js": """// The entry.
import { count, twice as doubled } from "./parts/count.js";
import * as words from "./words.js";
import greet from "./greet.js";
import "./log.js";

console.log(count(), doubled(4), words.hello.en, words.pattern.test("/"), greet.say("hi"));
const { later } = await import("./later.js");
console.log(later(), count());
await undefined;
""",
    "parts/count.js": """import { log } from "../log.js";
log("count runs");
/** @import { Nothing } from "./nothing.js" */
let counted = 0;
export function count() { return (counted += 1); }
export const twice = (/** @type {number} */ n) => 2 * n; // two times
""",
    "words.js": """import * as all from "./words.js";
import { log } from "./log.js";
export const hello = { en: "hello" };
const slash = /[/"]/; // a pattern
export { slash as pattern };
log(Object.keys(all).sort().join());
""",
    "greet.js": """export default {
  say: (word) => `${word}
  // no comment`,
};
""",
    "log.js": """export const log = console.log;
""",
    "later.js": """import { count } from "./parts/count.js";
import { own } from "./own.js";
export const later = () => [count(), own];
""",
    "own.js": """import { log } from "./log.js";
log("own runs");
export const own = import.meta.url.split("/").at(-1);
""",
}

VALID = {
    "regex after return": r"export const f = (x) => { return /^https?:\/\//.test(x); }, r = f('http://a');",
    "regex after arrow": r"export const r = ['a//'].map((x) => /\/\//.test(x));",
    "regex with quotes": 'export const r = /[/*"`]/.source; // import("./nothing.js")',
    "division": "const a = 8, g = 2; export const r = a / 2 /g; // half",
    "nested template": "export const r = `a ${[1].map((n) => `http://host/${n} /* b */`)} // c`;",
    "empty line in template": 'export const r = `\n\n  \nimport "./nothing.js";\n`;',
    "several constants": "export const a = 1, b = 2;",
    "destructuring": "const d = 4; export const { a, x: [b, , c = d], e = d, ...rest } = { a: 1, x: [2], y: 5 };",
    "declarations": "export class A {} export async function b() {} export function* c() {}",
    "default function": "export default function f() { return 1; }\nexport const r = f();",
    "default without semicolon": "export default function () {}\nexport const r = 1",
    "default in a list": "const a = 1; export { a as default };",
    "re-export": 'export { default, one as two, one } from "./other.js";',
    "hoisted import": "export const r = [one, first];\nimport first, { /* c */ one } from './other.js';",
    "import between statements": 'let a = 1\nimport "./other.js";\n[2].map((n) => a += n)\nexport const r = a',
    "comment as separator": "export const r = (() => { return/** @type {A} */1; })();",
    "comment with line break": "export const r = (() => { return /*\n*/ 1; })();",
    "await in a declaration": "export const r = await Promise.resolve(1);",
    "for await": "export const r = []; for await (const n of [1]) r.push(n);",
    "import.meta in a string": 'export const r = "import.meta.url";',
    "non-ASCII text": '/* 注释 */ export const 名 = "é"; // ü\r\nexport const $r = 1;\r\n',
    "export named like a global": 'import { kind } from "./other.js"; export const atob = kind();',
}
OTHER = "export default 0; export const one = 1, kind = () => typeof atob;"
PRINT_EXPORTS = """
for (const url of Deno.args) {
  delete globalThis.$modules;
  const exports = Object.entries(await import(url));
  console.log(JSON.stringify(exports, (_, value) => typeof value === "function" ? "function" : value));
}
"""


def deno(*arguments: str | Path, stdin: str = "") -> list[str]:
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", "--allow-read"]
    result = subprocess.run([*command, *arguments], input=stdin, capture_output=True, encoding="utf-8", check=False)
    assert result.returncode == 0, result.stderr
    return result.stdout.splitlines()


def write(folder: Path, files: dict[str, str]) -> None:
    for path, code in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(code.encode())


def build(folder: Path, modules: dict[str, str], *dynamic: str) -> list[Path]:
    """Write three versions of `main.js` and return their paths: unlinked, linked and standalone."""
    write(folder / "js", modules)
    write(folder / "scripts", {name: link(modules.__getitem__, name).code for name in ("main.js", *dynamic)})
    write(folder, {"standalone.js": link_standalone(modules.__getitem__, ["main.js"]).code})
    return [folder / "js" / "main.js", folder / "scripts" / "main.js", folder / "standalone.js"]


@pytest.mark.parametrize("code", VALID.values(), ids=VALID)
@pytest.mark.slow
def test_linking_preserves_exports(tmp_path: Path, code: str) -> None:
    paths = build(tmp_path, {"main.js": code, "other.js": OTHER})
    unlinked, linked, standalone = deno("-", *map(Path.as_uri, paths), stdin=PRINT_EXPORTS)
    assert json.loads(unlinked)
    assert linked == standalone == unlinked


def test_linking_preserves_execution_order_and_module_state(tmp_path: Path) -> None:
    unlinked, linked, standalone = map(deno, build(tmp_path, MODULES, "main.js+later.js"))
    expected = ["count runs", "hello,pattern", "1 8 hello true hi", "  // no comment", "own runs"]
    assert linked == unlinked == [*expected, '[ 2, "own.js" ] 3']
    assert standalone == [*expected, '[ 2, "standalone.js" ] 3']


def test_shared_async_module_runs_once(tmp_path: Path) -> None:
    modules = {
        "main.js": 'console.log((await Promise.all([import("./a/a.js"), import("./b.js")])).map((m) => m.n).join());',
        "a/a.js": 'export { n } from "../slow.js"; await import("../c.js");',
        "b.js": 'export { n } from "./slow.js";',
        "c.js": 'console.log("c");',
        "slow.js": 'console.log("slow"); export const n = await new Promise((done) => setTimeout(done, 50, 1));',
    }
    for path in build(tmp_path, modules, "main.js+a/a.js", "main.js+b.js", "main.js+a/a.js+c.js"):
        assert deno(path) == ["slow", "c", "1,1"]


def test_dynamic_script_omits_loaded_modules() -> None:
    script = link(MODULES.__getitem__, "main.js+later.js")
    assert [module.path for module in script.modules] == ["own.js", "later.js"]


def test_standalone_script_contains_each_reachable_module_once() -> None:
    script = link_standalone({**MODULES, "unused.js": ""}.__getitem__, ["words.js", "main.js"])
    assert sorted(module.path for module in script.modules) == sorted(MODULES)


def test_comments_are_removed() -> None:
    code = link(MODULES.__getitem__, "main.js").code
    assert not [comment for comment in ("The entry", "@import", "@type", "two times") if comment in code]


def test_source_map_points_to_original_lines() -> None:
    script = link(MODULES.__getitem__, "own.js")
    source_map = json.loads(script.source_map)
    assert source_map["sources"] == ["../js/log.js", "../js/own.js"]
    line = script.lines.index('log("own runs");')
    assert script.origins[line] == (1, 1)
    # Relative to the previous segment: the next module, and the same line number.
    assert source_map["mappings"].split(";")[line] == "ACAA"


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ("\nexport let a = 1;", "a.js:2: only constants, functions and classes can be exported"),
        ("export var a = 1;", "not `let` or `var`"),
        ("let a = 1; export { a };", "not `let` or `var`"),
        ('import { b } from "./b.js";\nexport const a = 1;', "circular import: a.js -> b.js -> a.js"),
        ('import { gone } from "./log.js";', "a.js imports gone, which log.js does not export"),
        ('export { gone } from "./log.js";', "a.js imports gone, which log.js does not export"),
        ('import { a } from "./a.js"; export const a = 1;', "import itself only"),
        ('export * from "./log.js";', "`export *` is not supported"),
        ('export * as log from "./log.js";', "`export *` is not supported"),
        ('const a = 1; export { a as "a b" };', "must be identifiers"),
        ('import a from "./log.js" with { type: "json" };', "import attributes"),
        ("import(`./${name}.js`);", "exactly one string literal"),
        ("import.meta.resolve('./log.js');", "only `url`"),
        ("export default function () {}\n[1].map(String);", "add a semicolon"),
        ("const $exports = 1;", "$exports is reserved"),
        ("const a = 1;\nconst b = (;", "a.js:2: syntax error"),
        *(
            (f'import {{ a }} from "{specifier}";', f"{specifier!r} is not a relative path")
            for specifier in ("react", "https://host.example/a.js", "../outside.js", "/static/js/a.js")
        ),
    ],
)
def test_unsupported_code_is_rejected(code: str, message: str) -> None:
    modules = {"a.js": code, "b.js": 'import { a } from "./a.js";', "log.js": ""}
    with pytest.raises(ModuleError, match=re.escape(message)):
        link(modules.__getitem__, "a.js")


def test_bundle_check_finds_page_entries() -> None:
    assert {"entry/live.js", "entry/home.js", "teaching/homework/student.js"} <= bundles.page_entries()


def test_bundle_check_reports_syntax_errors() -> None:
    assert bundles.syntax_error({"good.js": "document.title = 'not run';"}) is None
    assert "bad.js" in bundles.syntax_error({"good.js": "", "bad.js": "() => { const a = 1, a = 2; };"})


def test_a_licence_notice_is_kept_and_other_comments_are_not() -> None:
    modules = {"main.js": "/** @license BSD-3-Clause */\n// A remark.\nexport const a = 1;\n"}
    code = link(modules.__getitem__, "main.js").code
    assert "@license BSD-3-Clause" in code
    assert "remark" not in code
