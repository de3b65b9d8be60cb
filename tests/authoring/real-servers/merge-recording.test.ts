import { describe, expect, it } from 'vitest';
import { describeFactChanges, mergeRecording, type NewRecording } from '#authoring/real-servers/merge-recording.ts';
import type { RecordedRun } from '#content/figures/record.ts';

const recording: NewRecording = {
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
const authoredFields = {
  title: 'A pause',
  summary: 'A server is paused.',
  tryIt: ['etcdctl get x'],
  words: ['timeout'],
};
const { record: initialRecord } = mergeRecording(null, recording);
/** The record after an author has added their text, including a comment on the last step. */
const savedRecord: RecordedRun = {
  ...initialRecord,
  ...authoredFields,
  steps: initialRecord.steps.map((step, index) => (index === 2 ? { ...step, says: 'No answer.', marked: [0] } : step)),
};

describe('a new recording of a run', () => {
  it('reports which facts were changed, added or removed', () => {
    const facts = [
      { id: 'answer', text: 'The write is accepted.' },
      { id: 'result', text: 'The result is new.' },
    ];
    expect(describeFactChanges(recording, recording)).toEqual([]);
    expect(describeFactChanges(recording, { facts })).toEqual([
      'answer: was “The write is refused.”, is “The write is accepted.”',
      'result: was “not there”, is “The result is new.”',
    ]);
    expect(describeFactChanges({ facts }, recording)).toContain('result: was “The result is new.”, is “not there”');
  });

  it('preserves the authors’ text, including a comment on the second of two identical commands', () => {
    const delayedSteps = recording.steps.map((step) => ({ ...step, atMs: step.atMs + 100 }));
    const { record, orphanedComments } = mergeRecording(savedRecord, { ...recording, steps: delayedSteps });
    expect(orphanedComments).toEqual([]);
    expect(record).toMatchObject(authoredFields);
    expect(record.steps.map(({ atMs, says, marked }) => [atMs, says, marked])).toEqual([
      [105, undefined, undefined],
      [109, undefined, undefined],
      [112, 'No answer.', [0]],
    ]);
  });

  it('returns a comment whose step no longer exists, so that it isn’t silently lost', () => {
    expect(mergeRecording(savedRecord, { ...recording, steps: recording.steps.slice(0, 2) }).orphanedComments).toEqual([
      'No answer.',
    ]);
  });

  it('widens a timing’s range, but starts a new range for a different server version', () => {
    const slowerRecording = {
      ...recording,
      times: [{ id: 'wait', text: 'The client waited for', leastMs: 90, mostMs: 90 }],
    };
    expect(mergeRecording(savedRecord, slowerRecording).record.times).toMatchObject([{ leastMs: 40, mostMs: 90 }]);
    expect(mergeRecording(savedRecord, { ...slowerRecording, version: '3.5.0' }).record.times).toMatchObject([
      { leastMs: 90, mostMs: 90 },
    ]);
  });
});
