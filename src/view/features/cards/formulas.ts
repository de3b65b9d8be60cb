/** Sets TeX as MathML, which the browser lays out itself. `service-worker/file-groups.ts` knows this file by its name. */
import fontUrl from '@fontsource/stix-two-math/files/stix-two-math-latin-400-normal.woff2?url';
import temml, { type Options } from 'temml';
import { MAX_FORMULA_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { adaptFormulaColours } from './formula-colours.ts';

/**
 * Many phones have no font whose brackets and roots can grow. The pages' policy lets no style sheet load a font, so it is
 * fetched as data. Until it is here, or if that fails, the system's fonts set the formulas.
 */
async function loadFont(): Promise<void> {
  const bytes = await (await fetch(fontUrl)).arrayBuffer();
  document.fonts.add(await new FontFace('Quorum Math', bytes).load());
}
if ('FontFace' in globalThis) loadFont().catch(console.warn);

const OPTIONS: Options = { throwOnError: true, trust: false, maxSize: [20, 300] };

/** A macro that repeats its argument or itself can double the formula at every step. */
const canGrow = (tex: string): boolean =>
  /\\[ex]def/.test(tex) ||
  (/\\(?:g?def|\w*command|DeclareMathOperator)/.test(tex) && (tex.includes('#') || tex.length > 500));

/** TeX cannot name a class without being trusted, so a gap is written in this colour, which no author uses. */
export const CLOZE_MARKER_COLOUR = '#010203';

function markGaps(math: Element): void {
  for (const part of [math, ...math.querySelectorAll('*')] as MathMLElement[]) {
    if (![CLOZE_MARKER_COLOUR, 'rgb(1, 2, 3)'].includes(part.style?.color)) continue;
    part.style.color = '';
    if (!part.closest('[data-gap]')) part.setAttribute('data-gap', '');
  }
}

/** Returns `null` for TeX that cannot be set. Commands that link, load or style anything count as such. */
export function renderTex(tex: string, isBlock: boolean): Element | null {
  if (tex.length > MAX_FORMULA_CHARACTERS || canGrow(tex)) return null;
  try {
    const math = isBlock ? blockOf(tex) : piecesOf(tex);
    markGaps(math);
    adaptFormulaColours(math);
    return math;
  } catch {
    return null;
  }
}

function blockOf(tex: string): Element {
  const math = mathAround();
  math.setAttribute('display', 'block');
  temml.render(tex, math, { ...OPTIONS, displayMode: true });
  return math;
}

/** Chromium and Safari don't break lines inside a `math` element, so each unbreakable piece gets its own. */
function piecesOf(tex: string): Element {
  // Temml only divides a formula if it makes the `math` element itself.
  const box = document.createElement('span');
  temml.render(tex, box, { ...OPTIONS, wrap: 'tex' });
  box.replaceChildren(...[...(box.firstElementChild?.children ?? [])].map((piece) => mathAround(piece)));
  return box;
}

function mathAround(...parts: readonly Element[]): MathMLElement {
  const math = document.createElementNS('http://www.w3.org/1998/Math/MathML', 'math');
  math.append(...parts);
  return math;
}
