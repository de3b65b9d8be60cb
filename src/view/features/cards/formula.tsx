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

const typesetter = signal<{
  readonly renderTex: typeof renderTex;
  readonly CLOZE_MARKER_COLOUR: typeof CLOZE_MARKER_COLOUR;
} | null>(null);

/** The library is fetched when a learner first needs it. Until then, and without a network, a formula shows its TeX. */
export const loadFormulas = (): Promise<unknown> =>
  import('./formulas.ts').then(
    (file) => (typesetter.value = file),
    () => null,
  );

export function Formula({ runs, isBlock, isShown }: FormulaProps) {
  const box = useRef<HTMLSpanElement>(null);
  const loaded = typesetter.value;
  const isInGap = isShown && runs.every(({ isCloze }) => isCloze);
  const texWith = (gap: (text: string) => string): string =>
    runs.map(({ text, isCloze }) => (isCloze && !isInGap ? gap(text) : text)).join('');
  const hint = (text: string): string => text.trim().replaceAll(/[\\{}$%&#^_~]/g, ' ') || '?';
  useLayoutEffect(() => {
    if (!loaded) void loadFormulas();
    const marked = texWith((text) =>
      isShown ? `{\\textcolor{${loaded?.CLOZE_MARKER_COLOUR}}{{${text}}}}` : `{\\boxed{\\text{ ${hint(text)} }}}`,
    );
    const source = texWith((text) => (isShown ? text : `[${hint(text)}]`));
    // A gap may begin inside a pair of braces and end outside it, and can then have no mark.
    const math = loaded?.renderTex(marked, isBlock) ?? loaded?.renderTex(source, isBlock);
    const shown = math ?? Object.assign(document.createElement('code'), { textContent: source });
    // A formula on a line of its own may be long, so a screen reader can still walk through its parts.
    if (!math || !isBlock) shown.setAttribute('aria-hidden', 'true');
    box.current?.replaceChildren(shown);
  }, [loaded, runs]);
  const words = texToSpeech(texWith((text) => (isShown ? text : `\\text{blank ${text.trim() && hint(text)}}`)));
  return (
    <>
      <span class="hidden-text">{` ${words} `}</span>
      <span
        ref={box}
        class={classNames(styles.formula, isBlock && styles.display, isInGap && styles.inGap)}
        dir="ltr"
        translate={false}
        data-scrolls
        data-formula
      />
    </>
  );
}
