import { fireEvent, screen } from '@testing-library/preact';

/** Waits for each button in turn, and clicks it. */
export async function press(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) fireEvent.click(await screen.findByRole('button', { name }));
}
