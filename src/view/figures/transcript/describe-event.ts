import { capitalise } from '#base/capitalise.ts';
import type { RecordedStep } from '#content/figures/record.ts';

/** What the signals do that a run sends to a process. */
const signals: Readonly<Record<string, string>> = {
  'kill -9': 'is killed with `kill -9`',
  'kill -STOP': 'is paused with `kill -STOP`',
  'kill -CONT': 'resumes after `kill -CONT`',
};

/** Something that happened in a recorded run, as markup: "B is the new leader" */
export function describeRecordedEvent({ who, event = '' }: Pick<RecordedStep, 'who' | 'event'>): string {
  // The network has only one thing to say of itself: which of its links work.
  return capitalise(who === 'network' ? event : `${who} ${signals[event] ?? event}`);
}
