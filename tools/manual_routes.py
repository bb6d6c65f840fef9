"""The manual's tables of HTTP routes, from each route's path, request model and the first sentence of its docstring."""

from __future__ import annotations

import ast
import inspect
import re
import textwrap
from collections.abc import Callable, Mapping
from functools import cache
from typing import Final, Literal, get_args, get_origin
from unittest.mock import Mock

from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from pydantic import BaseModel
from pydantic.fields import FieldInfo

from app.common.settings import Settings
from app.server.application import routers

AREAS: Final = {
    "sign-in": r"/api/(instructor|session)|/sign-in",
    "rooms": r"/api/(rooms|saved-work|progress)",
    "graded problems": r"/api/(homework/ID|courses/ID/me/assignments/ASSIGNMENT)/problems",
    "lectures": r"/api/(classes|lectures|lists)",
    "homework": r"/api/(homework|qr)",
    "platforms": r"/lti/|/api/courses/.*/platform",
    "students": r"/api/courses/ID/(me|welcome|sign-in|sign-out|qr)\b",
    "rosters": r"/api/(tables|courses/ID/(roster|students))",
    "grades": r"/api/courses/ID/(gradebook|export|understanding|assignments/ASSIGNMENT/(students|submissions|scores))",
    "assignments": r"/api/courses/ID/(assignments|movable|moves)",
    "material": r"/api/courses/ID/material",
    "courses": r"/api/courses",
    "uploads": r"/api/uploads",
    "practice": r"/api/(practice|proofs)",
    "public": r"/(api/|schema/|healthz|readyz|metrics|\.well-known/)",
}
"""The start of the paths in each table. The first match counts, and a route without any is a page."""
BODY_READERS: Final = ("body", "parse_body")
"""The functions that validate a request against the model in their second argument."""
PLACEHOLDERS: Final = {"identity": "ID", "number": "N", "other": "MEMBER"}


@cache
def list_routes() -> dict[str, list[tuple[str, str]]]:
    """Return the request and the summary of each route, by area."""
    # The routers use the server's services only while they handle a request.
    context = Mock(settings=Settings.model_construct(security_contact=("mailto:security@example.org",)))
    areas: dict[str, list[tuple[str, str]]] = {area: [] for area in AREAS}
    for route in iter_route_contexts([route for router in routers(context) for route in router.routes]):
        if not isinstance(route.original_route, APIRoute):
            continue
        path = re.sub(r"\{(\w+?)(?:_id|_name)?\}", _format_placeholder, route.path_format or "")
        if area := next((area for area, start in AREAS.items() if re.match(start, path)), None):
            request = f"`{'/'.join(sorted(route.methods or ()))} {path}{_format_query(route)}`"
            if (model := find_body_model(route.original_route.endpoint)) and model.model_fields:
                request += f" `{format_fields(model)}`"
            areas[area].append((request, re.split(r"(?<=\.)\s", route.description)[0]))
    return areas


def find_body_model(handler: Callable[..., object]) -> type[BaseModel] | None:
    """Return the model of the body that a handler reads, itself or through a function of its module."""
    variables = inspect.getclosurevars(handler)
    names = {**handler.__globals__, **variables.nonlocals}
    for call in ast.walk(ast.parse(textwrap.dedent(inspect.getsource(handler)))):
        if not isinstance(call, ast.Call):
            continue
        called = ast.unparse(call.func)
        if called.rpartition(".")[2] in BODY_READERS and len(call.args) > 1:
            return _look_up_model(ast.unparse(call.args[1]), names)
        helper = names.get(called)
        is_local = inspect.iscoroutinefunction(helper) and helper.__module__ == handler.__module__
        if is_local and callable(helper) and (model := find_body_model(helper)):
            return model
    return None


def format_fields(model: type[BaseModel]) -> str:
    """Return a model's fields in the manual's notation, such as `{name, role?=learner|viewer}`."""
    return "{" + ", ".join(_format_field(name, field) for name, field in model.model_fields.items()) + "}"


def _look_up_model(dotted_name: str, names: Mapping[str, object]) -> type[BaseModel]:
    module, _, name = dotted_name.rpartition(".")
    model = getattr(names[module], name) if module else names[name]
    if not (isinstance(model, type) and issubclass(model, BaseModel)):
        raise TypeError(f"{dotted_name} is not a pydantic model")
    return model


def _format_field(name: str, field: FieldInfo) -> str:
    alternatives = (field.annotation, *get_args(field.annotation))
    values = [str(value) for each in alternatives if get_origin(each) is Literal for value in get_args(each)]
    values.sort(key=lambda value: value != field.default)
    shown = "true" if field.default is True else "|".join(values)
    return f"{field.alias or name}{'' if field.is_required() else '?'}{shown and f'={shown}'}"


def _format_placeholder(parameter: re.Match[str]) -> str:
    return PLACEHOLDERS.get(parameter[1], parameter[1].upper())


def _format_query(route: RouteContext) -> str:
    """Return the query parameters that a handler declares, with their defaults."""
    fields: dict[str, FieldInfo] = {}
    for parameter in route.dependant.query_params:
        fields |= getattr(parameter.field_info.annotation, "model_fields", {parameter.alias: parameter.field_info})
    defaults = {name: field.default if isinstance(field.default, str | int) else "" for name, field in fields.items()}
    query = "&".join(f"{name}={str(default).lower()}" for name, default in defaults.items())
    return query and f"?{query}"
