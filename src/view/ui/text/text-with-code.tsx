import { preventUnitBreaks } from './unit-breaks.tsx';

/** Shows words of a model, in which backticks mark code. Other markup has no meaning here, since `*` can be a value. */
export function TextWithCode({ text }: { readonly text: string }) {
  return (
    <>
      {text
        .split('`')
        .map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : preventUnitBreaks(part)))}
    </>
  );
}

/** The same words as they are spoken. */
export const stripBackticks = (text: string): string => text.replaceAll('`', '');
