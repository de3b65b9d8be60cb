import { withUnits } from './unit-breaks.tsx';

/** Shows words of a model, in which backticks mark code. Other markup has no meaning here, since `*` can be a value. */
export function WithCode({ text }: { readonly text: string }) {
  return (
    <>{text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : withUnits(part)))}</>
  );
}

/** The same words as they are spoken. */
export const withoutBackticks = (text: string): string => text.replaceAll('`', '');
