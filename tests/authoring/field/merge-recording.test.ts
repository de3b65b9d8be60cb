import { describe, expect, it } from 'vitest';
import { describeFactChanges, mergeRecording, type NewRecording } from '#authoring/field/merge-recording.ts';
import type { RecordedRun } from '#content/figures/record.ts';

const recorded: NewRecording = {
  id: 'pause',
  system: 'etcd',
  version: '3.4.23',
  recorded: '2026-12-17',
  facts: [{ id: 'answer', text: 'The write is refused.' }],
  times: [{ id: 'wait', text: 'The client waited for', leastMs: 40, mostMs: 40 }],
  steps: [
    { atMs: 5, who: 'client', at: 'A', command: 'etcdctl get x', output: ['x', '1'] },
    { atMs: 9, who: 'A', event: 'kill -STOP' },
    { atMs: 12, who: 'client', at: 'A', command: 'etcdctl get x', output: ['Error'] },
  ],
};
const written = { title: 'A pause', summary: 'A server is paused.', tryIt: ['etcdctl get x'], words: ['timeout'] };
const { record: fresh } = mergeRecording(null, recorded);
const kept: RecordedRun = {
  ...fresh,
  ...written,
  steps: fresh.steps.map((step, index) => (index === 2 ? { ...step, says: 'No answer.', marked: [0] } : step)),
};

describe('a new recording of a run', () => {
  it('says which facts have changed, appeared or gone', () => {
    const facts = [
      { id: 'answer', text: 'The write is accepted.' },
      { id: 'result', text: 'The result is new.' },
    ];
    expect(describeFactChanges(recorded, recorded)).toEqual([]);
    expect(describeFactChanges(recorded, { facts })).toEqual([
      'answer: was “The write is refused.”, is “The write is accepted.”',
      'result: was “not there”, is “The result is new.”',
    ]);
    expect(describeFactChanges({ facts }, recorded)).toContain('result: was “The result is new.”, is “not there”');
  });

  it('keeps what people have written, also about the second of two equal commands', () => {
    const later = recorded.steps.map((step) => ({ ...step, atMs: step.atMs + 100 }));
    const { record, homeless } = mergeRecording(kept, { ...recorded, steps: later });
    expect(homeless).toEqual([]);
    expect(record).toMatchObject(written);
    expect(record.steps.map(({ atMs, says, marked }) => [atMs, says, marked])).toEqual([
      [105, undefined, undefined],
      [109, undefined, undefined],
      [112, 'No answer.', [0]],
    ]);
  });

  it('returns a sentence whose step no longer exists, so that it is not lost silently', () => {
    expect(mergeRecording(kept, { ...recorded, steps: recorded.steps.slice(0, 2) }).homeless).toEqual(['No answer.']);
  });

  it('widens the range of a time, and begins a new one for another version of the server', () => {
    const slower = { ...recorded, times: [{ id: 'wait', text: 'The client waited for', leastMs: 90, mostMs: 90 }] };
    expect(mergeRecording(kept, slower).record.times).toMatchObject([{ leastMs: 40, mostMs: 90 }]);
    expect(mergeRecording(kept, { ...slower, version: '3.5.0' }).record.times).toMatchObject([
      { leastMs: 90, mostMs: 90 },
    ]);
  });
});
