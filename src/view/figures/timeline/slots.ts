export type SlottedButton<Button> = Button & { readonly slot: number };

/**
 * Keeps buttons from moving. Each keeps the slot that it had among the `earlier` ones, and a new one takes the first that
 * is free in its group.
 */
export function assignButtonSlots<Button extends { readonly key: string; readonly group?: number }>(
  buttons: readonly Button[],
  earlier: readonly SlottedButton<Pick<Button, 'key'>>[],
): readonly SlottedButton<Button>[] {
  const slots = new Map<string, number>(earlier.map(({ key, slot }) => [key, slot]));
  return buttons.map((button) => {
    const neighbours = buttons.filter((other) => other !== button && other.group === button.group);
    const taken = new Set(neighbours.map(({ key }) => slots.get(key)));
    let slot = slots.get(button.key) ?? 0;
    while (taken.has(slot)) slot++;
    slots.set(button.key, slot);
    return { ...button, slot };
  });
}

export const countSlotRows = (buttons: readonly SlottedButton<object>[], across: number): number =>
  Math.max(0, ...buttons.map(({ slot }) => 1 + Math.floor(slot / across)));
