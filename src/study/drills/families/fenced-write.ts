import { shuffle, type Random } from '#base/random.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

/** A grant happens at the lock service, and everything else at the storage. */
interface LockEvent {
  readonly name: 'First write' | 'Lock granted' | 'Read' | 'Write x' | 'Write y';
  readonly token: number;
}

const outcomes = [
  { id: 'both', text: 'Both x and y', accepts: [true, true] },
  { id: 'x', text: 'Only x', accepts: [true, false] },
  { id: 'y', text: 'Only y', accepts: [false, true] },
  { id: 'neither', text: 'Neither x nor y', accepts: [false, false] },
];

export const fencedWrite: DrillFamily<readonly LockEvent[]> = {
  id: 'fenced-write',
  title: 'Is this write fenced off?',

  draw(random, level) {
    const { id, accepts } = pickRandom(random, outcomes);
    const fits = (steps: readonly LockEvent[]) => misjudged(steps, accepts).length === 0;
    const mustReadMatter = level === 3 && id !== 'both';
    return sampleUntil(
      () => drawSteps(random, level),
      (steps) => fits(steps) && !(mustReadMatter && fits(steps.filter(({ name }) => name !== 'Read'))),
    );
  },

  ask(steps) {
    const verdicts = askedIn(steps).map(
      (write) =>
        `${write.name} has token ${write.token}, and the highest token seen before it is ${highestBefore(steps, write).token}, so it’s ${isAccepted(steps, write) ? 'accepted' : 'rejected'}.`,
    );
    return {
      kind: 'single',
      prompt:
        'A lock service issues fencing tokens, and a separate storage service checks them on every read and write. Which writes are accepted?',
      grid: {
        caption: 'Events in the order they happen',
        rows: steps.map(({ name, token }) => ({ name, cells: [{ text: `token ${token}` }] })),
      },
      options: outcomes.map(({ id, text, accepts }) => {
        const [mistake] = misjudged(steps, accepts);
        const why = mistake
          ? whyOf(steps, mistake)
          : 'The storage service rejects a write only if it has already seen a higher token.';
        return { id, text, isRight: !mistake, why };
      }),
      solution: { text: verdicts.join(' ') },
    };
  },
};

function drawSteps(random: Random, level: DrillLevel): readonly LockEvent[] {
  const newest = randomIntBetween(random, 14, 60);
  const others = (['Write x', 'Lock granted', 'Read'] as const).slice(0, level);
  const names = ['First write', ...shuffle(others, random), 'Write y'] as const;
  const grantedAt = names.indexOf('Lock granted');
  // Nobody can use the newest token before it has been granted.
  return names.map((name, at) => ({
    name,
    token: at === grantedAt ? newest : newest - randomIntBetween(random, at < grantedAt ? 1 : 0, 3),
  }));
}

const askedIn = (steps: readonly LockEvent[]) => steps.filter(({ name }) => name === 'Write x' || name === 'Write y');
const before = (steps: readonly LockEvent[], write: LockEvent) => steps.slice(0, steps.indexOf(write));

const highestBefore = (steps: readonly LockEvent[], write: LockEvent): LockEvent =>
  before(steps, write)
    .filter(({ name }) => name !== 'Lock granted')
    .reduce((highest, step) => (step.token > highest.token ? step : highest));

const isAccepted = (steps: readonly LockEvent[], write: LockEvent): boolean =>
  write.token >= highestBefore(steps, write).token;

const misjudged = (steps: readonly LockEvent[], accepts: readonly boolean[]) =>
  askedIn(steps).filter((write, at) => isAccepted(steps, write) !== accepts[at]);

function whyOf(steps: readonly LockEvent[], write: LockEvent): string {
  const { name, token } = highestBefore(steps, write);
  if (write.token < token) {
    return `${write.name} is too late, because the storage service remembers token ${token} from ${name === 'Read' ? 'the read' : 'an earlier write'}.`;
  }
  if (before(steps, write).some((step) => step.token > write.token)) {
    return `${write.name} gets through even though the lock has a new holder, because the storage service hasn’t heard from that holder yet.`;
  }
  return write.token === token
    ? `${write.name} gets through, because a holder can use its token more than once.`
    : `${write.name} gets through, because its token is higher than any the storage service has seen.`;
}
