"""Small mechanical changes of Python source, each of which imitates a slip."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from typing import Final

FLIPPED: Final[dict[type[ast.cmpop], tuple[type[ast.cmpop], ...]]] = {
    ast.Lt: (ast.LtE, ast.Gt),
    ast.LtE: (ast.Lt, ast.GtE),
    ast.Gt: (ast.GtE, ast.Lt),
    ast.GtE: (ast.Gt, ast.LtE),
    ast.Eq: (ast.NotEq,),
    ast.NotEq: (ast.Eq,),
    ast.In: (ast.NotIn,),
    ast.NotIn: (ast.In,),
}


def alter_expressions(source: str, tree: ast.Module) -> Iterator[str]:
    """Yield the source with one comparison flipped, one index off by one, or one condition or saved value dropped."""
    for node in ast.walk(tree):
        for part, text in _alterations(node):
            yield _replace(source, part, f"({text})")


def _alterations(node: ast.AST) -> Iterator[tuple[ast.expr, str]]:
    match node:
        case ast.Compare(left, [operator], right):
            for flipped in FLIPPED.get(type(operator), ()):
                yield node, ast.unparse(ast.Compare(left, [flipped()], right))
        case ast.BinOp(left, ast.Add() | ast.Sub(), ast.Constant(1)):
            yield node, ast.unparse(left)
        case ast.BinOp(_, ast.Add() | ast.Sub(), ast.Name() | ast.Attribute() | ast.Subscript() | ast.Call()):
            yield from ((node, f"{ast.unparse(node)} {sign} 1") for sign in "+-")
        case ast.keyword(str(name), value) if name.endswith(("Index", "Commit")):
            yield from ((value, f"{ast.unparse(value)} {sign} 1") for sign in "+-")
        case ast.BoolOp(operator, values):
            for dropped in values:
                yield node, ast.unparse(ast.BoolOp(operator, [each for each in values if each is not dropped]))
        case ast.If(test, body):
            yield test, str(not isinstance(body[-1], ast.Return | ast.Continue))
        case ast.Call(ast.Attribute(attr="save" | "set_timer") as method, [], [_, _, *_] as keywords):
            for omitted in keywords:
                yield node, ast.unparse(ast.Call(method, [], [each for each in keywords if each is not omitted]))


def omit_parts(source: str, tree: ast.Module) -> Iterator[str]:
    """Yield the source without one call, assignment or bound. Cosmic Ray has no such operators."""
    for node in ast.walk(tree):
        match node:
            case ast.Expr(ast.Call()) | ast.Assign([ast.Attribute() | ast.Subscript()]) | ast.AugAssign():
                yield _replace(source, node, "pass")
            case ast.Call(ast.Name("min" | "max"), [first, second]):
                yield _replace(source, node, f"({ast.unparse(first)})")
                yield _replace(source, node, f"({ast.unparse(second)})")


def _replace(source: str, node: ast.stmt | ast.expr, text: str) -> str:
    lines, numbers = source.encode().splitlines(keepends=True), lines_of(node)
    start = b"".join(lines[: numbers[0] - 1]) + lines[numbers[0] - 1][: node.col_offset]
    end = lines[numbers[-1] - 1][node.end_col_offset :] + b"".join(lines[numbers[-1] :])
    return start.decode() + text + end.decode()


def lines_of(node: ast.AST) -> range:
    """Return the numbers of the lines that a node spans."""
    return range(getattr(node, "lineno", 0), getattr(node, "end_lineno", 0) + 1)
