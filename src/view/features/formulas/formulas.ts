/** Renders TeX as MathML, which the browser lays out. `service-worker/file-groups.ts` relies on this file's name. */
import fontUrl from '@fontsource/stix-two-math/files/stix-two-math-latin-400-normal.woff2?url';
import temml, { type Options } from 'temml';
import { MAX_FORMULA_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { adaptFormulaColours } from './formula-colours.ts';

/** The files that have to be cached for formulas to work offline: this chunk, which includes Temml, and the font. */
export const rendererFileUrls: readonly string[] = [import.meta.url, fontUrl];

/**
 * Many phones have no font with stretchy brackets and root signs. The content security policy doesn't let stylesheets
 * load fonts, so this one is fetched as data. Until it arrives, or if that fails, formulas use the system's fonts.
 */
async function loadFont(): Promise<void> {
  const bytes = await (await fetch(fontUrl)).arrayBuffer();
  document.fonts.add(await new FontFace('Quorum Math', bytes).load());
}
if ('FontFace' in globalThis) loadFont().catch(console.warn);

const TEMML_OPTIONS: Options = { throwOnError: true, trust: false, maxSize: [20, 300] };

/**
 * Detects risky macros. One that repeats its argument or itself can double the formula's size at every expansion. This
 * flags `\edef` and `\xdef`, and any other definition in a formula that uses `#` arguments or is over 500 characters
 * long.
 */
const canExpandExponentially = (tex: string): boolean =>
  /\\[ex]def/.test(tex) ||
  (/\\(?:g?def|\w*command|DeclareMathOperator)/.test(tex) && (tex.includes('#') || tex.length > 500));

/** Untrusted TeX can't set a CSS class, so a cloze is marked with this colour, which no author would use. */
export const CLOZE_MARKER_COLOUR = '#010203';

/** Replaces the marker colour with a `data-gap` attribute that the CSS can style. */
function markClozes(math: Element): void {
  for (const element of [math, ...math.querySelectorAll('*')] as MathMLElement[]) {
    if (![CLOZE_MARKER_COLOUR, 'rgb(1, 2, 3)'].includes(element.style?.color)) continue;
    element.style.color = '';
    if (!element.closest('[data-gap]')) element.setAttribute('data-gap', '');
  }
}

/** Returns `null` if the TeX is invalid, too long or unsafe. Commands that link, load or style anything are unsafe. */
export function renderTex(tex: string, isBlock: boolean): Element | null {
  if (tex.length > MAX_FORMULA_CHARACTERS || canExpandExponentially(tex)) return null;
  try {
    const math = isBlock ? renderBlock(tex) : renderInline(tex);
    markClozes(math);
    adaptFormulaColours(math);
    return math;
  } catch {
    return null;
  }
}

function renderBlock(tex: string): Element {
  const math = createMathElement();
  math.setAttribute('display', 'block');
  temml.render(tex, math, { ...TEMML_OPTIONS, displayMode: true });
  return math;
}

/** Chromium and Safari don't break lines inside a `math` element, so each unbreakable segment gets its own. */
function renderInline(tex: string): Element {
  // Temml only splits a formula into segments if it creates the `math` element itself.
  const container = document.createElement('span');
  temml.render(tex, container, { ...TEMML_OPTIONS, wrap: 'tex' });
  container.replaceChildren(
    ...[...(container.firstElementChild?.children ?? [])].map((segment) => createMathElement(segment)),
  );
  return container;
}

function createMathElement(...children: readonly Element[]): MathMLElement {
  const math = document.createElementNS('http://www.w3.org/1998/Math/MathML', 'math');
  math.append(...children);
  return math;
}
