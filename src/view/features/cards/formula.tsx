import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from './formatted-text.module.css';
import { texToSpeech } from './formula-speech.ts';
import type { CLOZE_MARKER_COLOUR, renderTex } from './formulas.ts';

interface FormulaProps {
  readonly runs: readonly TextRun[];
  readonly isBlock: boolean;
  readonly isShown: boolean;
}

const texRenderer = signal<{
  readonly renderTex: typeof renderTex;
  readonly CLOZE_MARKER_COLOUR: typeof CLOZE_MARKER_COLOUR;
} | null>(null);

/** Loads the TeX renderer on demand. Until it loads, or if the download fails, a formula shows its TeX source. */
export const loadFormulas = (): Promise<unknown> =>
  import('./formulas.ts').then(
    (file) => (texRenderer.value = file),
    () => null,
  );

export function Formula({ runs, isBlock, isShown }: FormulaProps) {
  const containerRef = useRef<HTMLSpanElement>(null);
  const renderer = texRenderer.value;
  // If the whole formula is a revealed cloze, it's highlighted with CSS instead of TeX.
  const isInsideCloze = isShown && runs.every(({ isCloze }) => isCloze);
  const buildTex = (formatCloze: (text: string) => string): string =>
    runs.map(({ text, isCloze }) => (isCloze && !isInsideCloze ? formatCloze(text) : text)).join('');
  const sanitiseHint = (text: string): string => text.trim().replaceAll(/[\\{}$%&#^_~]/g, ' ') || '?';
  useLayoutEffect(() => {
    if (!renderer) void loadFormulas();
    const highlightedTex = buildTex((text) =>
      isShown
        ? `{\\textcolor{${renderer?.CLOZE_MARKER_COLOUR}}{{${text}}}}`
        : `{\\boxed{\\text{ ${sanitiseHint(text)} }}}`,
    );
    const plainTex = buildTex((text) => (isShown ? text : `[${sanitiseHint(text)}]`));
    // A cloze may start inside a pair of braces and end outside it, and then it can't be highlighted.
    const math = renderer?.renderTex(highlightedTex, isBlock) ?? renderer?.renderTex(plainTex, isBlock);
    const element = math ?? Object.assign(document.createElement('code'), { textContent: plainTex });
    // A block formula may be long, so it stays accessible, and a screen reader can step through its parts.
    if (!math || !isBlock) element.setAttribute('aria-hidden', 'true');
    containerRef.current?.replaceChildren(element);
  }, [renderer, runs]);
  const spokenText = texToSpeech(
    buildTex((text) => (isShown ? text : `\\text{blank ${text.trim() && sanitiseHint(text)}}`)),
  );
  return (
    <>
      <span class="hidden-text">{` ${spokenText} `}</span>
      <span
        ref={containerRef}
        class={classNames(styles.formula, isBlock && styles.display, isInsideCloze && styles.inGap)}
        dir="ltr"
        translate={false}
        data-scrolls
        data-formula
      />
    </>
  );
}
