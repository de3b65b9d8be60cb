import { announce } from '#ui/layout/live-region.tsx';

/** Copies a text, and says whether the browser has allowed it. The text should also be on the screen. */
export const copyText = (text: string): Promise<void> =>
  navigator.clipboard.writeText(text).then(
    () => announce('Copied.'),
    () => announce('This browser does not copy. Select the text instead.'),
  );
