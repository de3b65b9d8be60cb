import { capitalise } from '#base/capitalise.ts';
import type { RecordedStep } from '#content/figures/record.ts';

/** Describes the effect of each signal that a recorded run can send to a process. */
const SIGNAL_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'kill -9': 'is killed with `kill -9`',
  'kill -STOP': 'is paused with `kill -STOP`',
  'kill -CONT': 'resumes after `kill -CONT`',
};

/** Describes an event in a recorded run as markup, such as "B is the new leader". */
export function describeRecordedEvent({ who, event = '' }: Pick<RecordedStep, 'who' | 'event'>): string {
  // Network events only report which links work, so they don't need a subject.
  return capitalise(who === 'network' ? event : `${who} ${SIGNAL_DESCRIPTIONS[event] ?? event}`);
}
