import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';
import { DownloadFailureText } from '#view/features/page/download-failure.tsx';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import styles from '#view/features/cards/formatted-text.module.css';
import { texToSpeech } from './formula-speech.ts';
import type { CLOZE_MARKER_COLOUR, renderTex } from './formulas.ts';

interface FormulaProps {
  /** The formula's TeX, split at its clozes. The text of a hidden cloze is its hint. */
  readonly runs: readonly TextRun[];
  readonly isBlock: boolean;
  /** Whether the clozes are revealed. */
  readonly isShown: boolean;
}

const texRenderer = signal<{
  readonly renderTex: typeof renderTex;
  readonly CLOZE_MARKER_COLOUR: typeof CLOZE_MARKER_COLOUR;
} | null>(null);

const hasDownloadFailed = signal(false);

/** Loads the TeX renderer on demand. Until it loads, or if the download fails, a formula shows its TeX source. */
export const loadFormulas = (): Promise<unknown> =>
  import('./formulas.ts').then(
    (file) => (texRenderer.value = file),
    () => (hasDownloadFailed.value = true),
  );

/** Explains why formulas are shown as TeX after a failed download, and tries again when the device is back online. */
export function MissingRendererNote(): VNode | null {
  const isMissing = texRenderer.value === null && hasDownloadFailed.value;
  useLayoutEffect(() => (isMissing ? onWindowEvents({ online: () => void loadFormulas() }) : undefined), [isMissing]);
  if (!isMissing) return null;
  return (
    <p role="note" class={styles.missingRenderer}>
      <DownloadFailureText offlineMessage="Formulas are shown as TeX, because their renderer hasn’t been downloaded yet. Go online and reload the page." />
    </p>
  );
}

/** Renders a formula, along with a spoken version for screen readers. */
export function Formula({ runs, isBlock, isShown }: FormulaProps) {
  const containerRef = useRef<HTMLSpanElement>(null);
  const renderer = texRenderer.value;
  // If the whole formula is a revealed cloze, it's highlighted with CSS instead of TeX.
  const isInsideCloze = isShown && runs.every(({ isCloze }) => isCloze);
  const buildTex = (formatCloze: (text: string) => string): string =>
    runs.map(({ text, isCloze }) => (isCloze && !isInsideCloze ? formatCloze(text) : text)).join('');
  /** Replaces TeX's special characters with spaces. An empty hint becomes "?". */
  const sanitiseHint = (text: string): string => text.trim().replaceAll(/[\\{}$%&#^_~]/g, ' ') || '?';
  useLayoutEffect(() => {
    if (!renderer) void loadFormulas();
    const highlightedTex = buildTex((text) =>
      isShown
        ? `{\\textcolor{${renderer?.CLOZE_MARKER_COLOUR}}{{${text}}}}`
        : `{\\boxed{\\text{ ${sanitiseHint(text)} }}}`,
    );
    const plainTex = buildTex((text) => (isShown ? text : `[${sanitiseHint(text)}]`));
    // Fall back to `plainTex` if the highlight breaks the TeX, as when a cloze starts inside a pair of braces and ends
    // outside it.
    const math = renderer?.renderTex(highlightedTex, isBlock) ?? renderer?.renderTex(plainTex, isBlock);
    const element = math ?? Object.assign(document.createElement('code'), { textContent: plainTex });
    // Screen readers use `spokenText` instead. A rendered block formula may be long, so it stays accessible too, and a
    // screen reader can step through its parts.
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
