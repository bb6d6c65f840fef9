"""The legibility check finds planted faults, and accepts what a person can read."""

from tests.browser.legibility import illegible

AT = "position: absolute; left: 20px; top: 20px;"
TEXT = f'<div style="{AT}">Candidate</div>'
COVER = f"{AT} width: 30px; height: 20px; background: red;"
LABEL = '<text x="20" y="30">Candidate</text>'
DISC = '<circle cx="30" cy="25" r="12" pointer-events="none"/>'
NARROW = "width: 40px; overflow: hidden;"
STYLES = "[...document.querySelectorAll('[style]')].map(({ style }) => style.cssText)"
PAGES = {
    "overprinted": [
        f'{TEXT}<div style="{AT} translate: 30px 4px">Leader</div>',
        f'<svg>{LABEL}<g transform="translate(40 34)"><text>Leader</text></g></svg>',
        f"<svg>{LABEL}</svg>{TEXT}",
    ],
    "covered": [
        f'{TEXT}<div style="{COVER} pointer-events: none"></div>',
        f'<div style="{COVER} z-index: 1">S1</div>{TEXT}',
        f"<svg>{LABEL}{DISC}</svg>",
        f'<div style="pointer-events: none">{TEXT}<div style="{COVER}"></div></div>',
    ],
    "cut off": [
        f'<div style="{NARROW}"><b>Candidate</b></div>',
        f'<div style="{NARROW} text-overflow: ellipsis">Candidate</div>',
        f'<div style="{NARROW} height: 20px">S1 S2 S3 S4</div>',
        '<div style="width: 40px; overflow: auto; scrollbar-width: none">Candidate</div>',
        '<div style="clip-path: inset(0 0 0 20px)">Candidate</div>',
        '<div style="position: fixed; right: -20px">Candidate</div>',
        f'<svg width="50">{LABEL}</svg>',
        f'<svg><clipPath id="c"><rect width="50" height="50"/></clipPath><g clip-path="url(#c)">{LABEL}</g></svg>',
    ],
    "too small": [
        '<div style="font-size: 10.5px">Candidate</div>',
        '<div style="transform: scale(.8)"><div style="scale: .8">Candidate</div></div>',
        f'<svg width="100" viewBox="0 0 200 200">{LABEL}</svg>',
        '<html data-mode="projector">Candidate',
    ],
    None: [
        '<div style="font-size: 11px; line-height: 1">Candidate<br>term <b>1</b>2</div>',
        f'<div style="{COVER}"></div>{TEXT}',
        f"<svg>{DISC}{LABEL}</svg>",
        f'{TEXT}<div style="opacity: .1">{TEXT}</div><div style="visibility: hidden">{TEXT}</div>',
        f'{TEXT}<div style="{COVER} opacity: .4"></div><div style="{COVER} width: 2px"></div>',
        f'{TEXT}<div class="toast" style="{COVER}">S1</div>',
        f'{TEXT}<div role="menu" style="{COVER}">S1</div>',
        f'{TEXT}<div style="{AT} clip-path: inset(50%)">Leader</div>',
        f'<div style="{NARROW}">{TEXT}</div>',
        '<div style="width: 40px; height: 30px; overflow: auto">S1 S2 S3 S4 S5</div>',
    ],
}


def test_exactly_the_planted_faults_are_found(page):
    for kind, pages in PAGES.items():
        for html in pages:
            page.set_content(f"<!doctype html>{html}")
            styles = page.evaluate(STYLES)
            assert [fault.partition(":")[0] for fault in illegible(page)] == ([kind] if kind else []), html
            assert page.evaluate(STYLES) == styles
