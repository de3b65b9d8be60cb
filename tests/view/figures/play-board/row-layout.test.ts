import { expect, test } from 'vitest';
import { createRandom } from '#base/random.ts';
import type { MessageButton } from '#view/figures/play-board/message-buttons.ts';
import { layOutRows } from '#view/figures/play-board/row-layout.ts';

const PHONE = { widthPx: 340, scale: 1, isMeasured: true };
const LANES = [0, 1, 2];
const isNeverHinted = (): boolean => false;

const buildMessages = (receivers: readonly number[], label = 'vote?'): readonly MessageButton[] =>
  receivers.map((receiver, index) => ({ key: `${index}`, label, receiver, kind: 'message' }));

test('each row is sorted by receiver, and its buttons never overlap each other, the edges or the cell for the rest', () => {
  const random = createRandom(1);
  for (let trial = 0; trial < 200; trial++) {
    const messages = buildMessages(Array.from({ length: trial % 17 }, () => Math.floor(random() * LANES.length)));
    const maxRows = 1 + (trial % 3);
    const { buttons, width } = layOutRows(messages, LANES, PHONE, isNeverHinted, maxRows);
    const rows = Array.from({ length: maxRows }, (_, row) => buttons.filter((button) => button.row === row));
    expect(rows.flat()).toHaveLength(messages.length > 5 * maxRows ? 5 * maxRows - 1 : messages.length);
    for (const [row, rowButtons] of rows.entries()) {
      const end = row === 0 && buttons.length < messages.length ? 1 - width : 1;
      const centres = [-width / 2, ...rowButtons.map(({ x }) => x), end + width / 2];
      for (const [index, x] of centres.slice(1).entries()) expect(x - centres[index]!).toBeGreaterThan(width - 1e-9);
      const receivers = rowButtons.map(({ receiver }) => receiver);
      expect(receivers).toEqual(receivers.toSorted((a, b) => a - b));
    }
  }
});

test('a lone message sits in its receiver’s lane', () => {
  expect(layOutRows(buildMessages([1]), LANES, PHONE, isNeverHinted, 1).buttons[0]?.x).toBeCloseTo(0.5);
});

test('five short labels fit, but long labels or large text get fewer and wider buttons', () => {
  const countButtons = (label: string, scale: number): number =>
    layOutRows(buildMessages([0, 0, 1, 1, 2], label), LANES, { ...PHONE, scale }, isNeverHinted, 1).buttons.length;
  expect([countButtons('heartbeat', 1), countButtons('replicating', 1), countButtons('heartbeat', 1.2)]).toEqual([
    5, 3, 3,
  ]);
});

test('the newest messages get the buttons, along with the one that a hint points at', () => {
  const { buttons } = layOutRows(buildMessages([0, 0, 0, 0, 0, 0, 0]), LANES, PHONE, ({ key }) => key === '0', 1);
  expect(buttons.map(({ key }) => key)).toEqual(['0', '4', '5', '6']);
});
