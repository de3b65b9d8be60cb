import { fireEvent, render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { Dial } from '#view/screens/lesson/step/dial.tsx';

test.each([
  [['0 retries', '1 retry', '2 retries'], '2 retries'],
  [['2 s', '5 s', '10 s'], '5 s'],
  [['2 ms', '1 s', '2 s'], '1 s'],
])('on a dial of %j, the key 2 chooses %s', (labels, expectedLabel) => {
  const selectedIds: string[] = [];
  const positions = labels.map((label) => ({ id: label, label, screenReaderText: '', isRight: undefined }));
  render(<Dial name="Dial" positions={positions} selectedId="" onSelect={(id) => selectedIds.push(id)} />);
  fireEvent.keyDown(document.body, { key: '2' });
  expect(selectedIds).toEqual([expectedLabel]);
});
