import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

const guarantees = { write: 'read-your-writes', read: 'monotonic reads' };
type Kind = keyof typeof guarantees;

interface SessionOperation {
  readonly session: string;
  readonly kind: Kind;
  /** The number of the comment that was posted, or of the last one that was seen. */
  readonly comment: number;
}
interface Thread {
  /** The kinds of its own steps that a session's reads must not fall behind. */
  readonly promised: readonly Kind[];
  readonly reader: string;
  readonly steps: readonly SessionOperation[];
}

export const readInASession: DrillFamily<WithMistakes<Thread>> = {
  id: 'read-in-a-session',
  title: 'What can this client see next?',

  draw: (random, level) => sampleWithMistakes(random, () => drawThread(random, level), answersOf),

  ask(thread) {
    const { promised, reader, steps, mistakes } = thread;
    const isDevice = reader !== 'Ann';
    const who = isDevice ? `her ${reader.toLowerCase()}` : reader;
    const decisive = binding(thread).at(-1) as SessionOperation;
    const gridOf = (highlighted?: SessionOperation) => ({
      caption: 'A busy thread; replicas get comments in order',
      columns: ['', ''],
      rows: steps.map((step, at) => ({
        name: `Step ${at + 1}`,
        cells: toGridCells(
          [step.session, step.kind === 'write' ? `posts no. ${step.comment}` : `sees 1 to ${step.comment}`],
          step === highlighted,
        ),
      })),
    });
    return {
      kind: 'single',
      prompt: `A forum only guarantees ${formatList(promised.map((kind) => `*${guarantees[kind]}*`))}.${isDevice ? ' Each of Ann’s devices has its own session.' : ''} What’s the smallest number of comments ${who} could see next?`,
      grid: gridOf(),
      options: buildAnswerOptions(answersOf(thread), mistakes),
      solution: {
        text: `In step ${steps.indexOf(decisive) + 1}, ${who} ${decisive.kind === 'write' ? 'posted' : 'saw'} comment ${decisive.comment}. With *${guarantees[decisive.kind]}*, the replica that serves the read must have reached that comment, but it doesn’t need anything newer.`,
        grid: gridOf(decisive),
      },
    };
  },
};

function drawThread(random: Random, level: DrillLevel): Thread {
  const [reader, other] = (level === 3 ? shuffle(['Phone', 'Laptop'], random) : ['Ann', 'Ben']) as [string, string];
  const kinds = ['write', 'read'] as const;
  const promised = level > 1 && random() < 0.35 ? kinds : [pickRandom(random, kinds)];
  const turns = [reader, other].flatMap((session) => kinds.map((kind) => ({ session, kind })));
  const steps: SessionOperation[] = [];
  let newest = randomIntBetween(random, 3, 30);
  for (const { session, kind } of shuffle(turns.slice(0, level === 1 ? 3 : 4), random)) {
    newest += randomIntBetween(random, 1, 3);
    const lag = kind === 'read' && level > 1 ? randomIntBetween(random, 0, 2) : 0;
    steps.push({
      session,
      kind,
      comment: Math.max(newest - lag, highest(binding({ promised, reader: session, steps }))),
    });
  }
  return { promised, reader, steps };
}

const highest = (steps: readonly SessionOperation[]) => Math.max(0, ...steps.map(({ comment }) => comment));
const binding = ({ promised, reader, steps }: Thread) =>
  steps.filter(({ session, kind }) => session === reader && promised.includes(kind));

function answersOf(thread: Thread): CandidateAnswers {
  const { promised, reader, steps } = thread;
  const least = highest(binding(thread));
  const own = (kind: Kind, verb: string, otherVerb: string) => {
    const comment = highest(binding({ reader, steps, promised: [kind] }));
    const reason =
      comment > least
        ? `the forum doesn’t guarantee *${guarantees[kind]}*`
        : `it also ${otherVerb} comment ${least}, which it must now see`;
    return [`own-${kind}`, comment, `This session ${verb} comment ${comment}, but ${reason}.`] as const;
  };
  const others = steps.filter(({ session }) => session !== reader);
  return [
    [
      'promised',
      least,
      `Showing fewer would break ${promised.length > 1 ? 'a' : 'the'} guarantee, and nothing requires the forum to show more.`,
    ],
    own('write', 'posted', 'saw'),
    own('read', 'saw', 'posted'),
    [
      'always-current',
      highest(steps),
      'Another session has reached this comment, but session guarantees don’t ensure that a read is up to date.',
    ],
    ...others.map(
      ({ kind, comment }) =>
        [
          `other-${kind}`,
          comment,
          `This is based on another session’s ${kind}, but only the reader’s own session counts.`,
        ] as const,
    ),
  ];
}
