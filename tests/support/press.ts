import { fireEvent, screen } from '@testing-library/preact';

export type ButtonName = string | RegExp | ((name: string) => boolean);

/** Waits for each button in turn, and clicks it. */
export async function press(...names: readonly ButtonName[]): Promise<void> {
  for (const name of names) fireEvent.click(await screen.findByRole('button', { name }));
}

/** Matches the name of the move with this sentence, which its label may follow. */
export const moveName =
  (sentence: string) =>
  (name: string): boolean =>
    name === sentence || name.startsWith(`${sentence}. `);

/** Makes the move with this sentence on a board. A fault's move only appears once its fault is selected. */
export async function pressMove(sentence: string): Promise<void> {
  const moves = await screen.findByRole('group', { name: 'Possible moves' });
  for (const faultButton of moves.querySelectorAll('[data-fault]')) {
    if (!screen.queryByRole('button', { name: moveName(sentence) })) fireEvent.click(faultButton);
  }
  await press(moveName(sentence));
}
