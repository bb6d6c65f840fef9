"""Fills in a rule's form in a browser, for benchmarks and tests."""

from __future__ import annotations

from collections.abc import Iterator

from playwright.sync_api import Locator

from app.learning.lessons.questions.form import RuleForm


def controls_to_change(panel: Locator, form: RuleForm, rule: str) -> Iterator[Locator]:
    """Yield each switch or radio button that must be pressed to build a rule."""
    for blank, option in zip(form.blanks, form.chosen(rule).values(), strict=True):
        if form.table is not None:
            control, wanted = panel.locator(f'button[data-blank="{blank.id}"]'), option == blank.options[0].id
        else:
            control, wanted = panel.locator(f'[data-blank="{blank.id}"] input[value="{option}"]'), True
        if control.is_checked() != wanted:
            yield control
