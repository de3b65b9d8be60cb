import { preventUnitBreaks } from './unit-breaks.tsx';

/** Renders a design model's text, in which backticks mark code. Other markup is ignored, because `*` can be a value. */
export function TextWithCode({ text }: { readonly text: string }) {
  return (
    <>
      {text
        .split('`')
        .map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : preventUnitBreaks(part)))}
    </>
  );
}

/** Returns the plain text, for screen readers. */
export const stripBackticks = (text: string): string => text.replaceAll('`', '');
