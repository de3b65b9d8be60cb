import { shuffle, type Random } from '#base/random.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

/** "Lock granted" happens at the lock service, and all other events at the storage service. */
interface LockEvent {
  readonly name: 'First write' | 'Lock granted' | 'Read' | 'Write x' | 'Write y';
  readonly token: number;
}

/** `accepts` says whether write x and write y are accepted. */
const outcomes = [
  { id: 'both', text: 'Both x and y', accepts: [true, true] },
  { id: 'x', text: 'Only x', accepts: [true, false] },
  { id: 'y', text: 'Only y', accepts: [false, true] },
  { id: 'neither', text: 'Neither x nor y', accepts: [false, false] },
];

/** Asks which of two writes a storage service accepts, given the fencing tokens that it has seen. */
export const fencedWrite: DrillFamily<readonly LockEvent[]> = {
  id: 'fenced-write',
  title: 'Is this write fenced off?',

  draw(random, level) {
    const { id, accepts } = pickRandom(random, outcomes);
    const matchesOutcome = (events: readonly LockEvent[]) => findMisjudgedWrites(events, accepts).length === 0;
    // At level 3, the answer must change if the read is removed, unless both writes are accepted anyway.
    const mustReadMatter = level === 3 && id !== 'both';
    return sampleUntil(
      () => drawEvents(random, level),
      (events) =>
        matchesOutcome(events) && !(mustReadMatter && matchesOutcome(events.filter(({ name }) => name !== 'Read'))),
    );
  },

  ask(events) {
    const verdicts = getAskedWrites(events).map(
      (write) =>
        `${write.name} has token ${write.token}, and the highest token seen before it is ${findHighestTokenEvent(events, write).token}, so it’s ${isAccepted(events, write) ? 'accepted' : 'rejected'}.`,
    );
    return {
      kind: 'single',
      prompt:
        'A lock service issues fencing tokens, and a separate storage service checks them on every read and write. Which writes are accepted?',
      grid: {
        caption: 'Events in the order they happen',
        rows: events.map(({ name, token }) => ({ name, cells: [{ text: `token ${token}` }] })),
      },
      options: outcomes.map(({ id, text, accepts }) => {
        const [misjudgedWrite] = findMisjudgedWrites(events, accepts);
        const why = misjudgedWrite
          ? explainWrite(events, misjudgedWrite)
          : 'The storage service rejects a write only if it has already seen a higher token.';
        return { id, text, isRight: !misjudgedWrite, why };
      }),
      solution: { text: verdicts.join(' ') },
    };
  },
};

/**
 * Puts "Write x" between "First write" and "Write y". Level 2 adds a new lock grant, and level 3 also adds a read, with
 * these middle events in random order.
 */
function drawEvents(random: Random, level: DrillLevel): readonly LockEvent[] {
  const newestToken = randomIntBetween(random, 14, 60);
  const middleNames = (['Write x', 'Lock granted', 'Read'] as const).slice(0, level);
  const names = ['First write', ...shuffle(middleNames, random), 'Write y'] as const;
  const grantIndex = names.indexOf('Lock granted');
  // No client can use the newest token before it has been granted.
  return names.map((name, index) => ({
    name,
    token: index === grantIndex ? newestToken : newestToken - randomIntBetween(random, index < grantIndex ? 1 : 0, 3),
  }));
}

const getAskedWrites = (events: readonly LockEvent[]) =>
  events.filter(({ name }) => name === 'Write x' || name === 'Write y');
const getEventsBefore = (events: readonly LockEvent[], write: LockEvent) => events.slice(0, events.indexOf(write));

/** Returns the event with the highest token among those that reached the storage service before this write. */
const findHighestTokenEvent = (events: readonly LockEvent[], write: LockEvent): LockEvent =>
  getEventsBefore(events, write)
    .filter(({ name }) => name !== 'Lock granted')
    .reduce((highest, event) => (event.token > highest.token ? event : highest));

const isAccepted = (events: readonly LockEvent[], write: LockEvent): boolean =>
  write.token >= findHighestTokenEvent(events, write).token;

/** Returns the writes for which `accepts` is wrong. */
const findMisjudgedWrites = (events: readonly LockEvent[], accepts: readonly boolean[]) =>
  getAskedWrites(events).filter((write, index) => isAccepted(events, write) !== accepts[index]);

function explainWrite(events: readonly LockEvent[], write: LockEvent): string {
  const { name, token } = findHighestTokenEvent(events, write);
  if (write.token < token) {
    return `${write.name} is too late, because the storage service remembers token ${token} from ${name === 'Read' ? 'the read' : 'an earlier write'}.`;
  }
  if (getEventsBefore(events, write).some((event) => event.token > write.token)) {
    return `${write.name} gets through even though the lock has a new holder, because the storage service hasn’t heard from that holder yet.`;
  }
  return write.token === token
    ? `${write.name} gets through, because a holder can use its token more than once.`
    : `${write.name} gets through, because its token is higher than any the storage service has seen.`;
}
