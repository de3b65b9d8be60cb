import { listed } from '#base/format-list.ts';
import { shuffled, type Random } from '#base/random.ts';
import { drawWithMistakes, offeredAnswers, type Answers, type WithMistakes } from '../candidate-answers.ts';
import { cellsOf } from '../cells.ts';
import { between, oneOf } from '../sampling.ts';
import type { Level } from '#study/assessment/drill-metadata.ts';
import type { Family } from '../family.ts';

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

export const readInASession: Family<WithMistakes<Thread>> = {
  id: 'read-in-a-session',
  title: 'What can this client see next?',

  draw: (random, level) => drawWithMistakes(random, () => drawThread(random, level), answersOf),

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
        cells: cellsOf(
          [step.session, step.kind === 'write' ? `posts no. ${step.comment}` : `sees 1 to ${step.comment}`],
          step === highlighted,
        ),
      })),
    });
    return {
      kind: 'single',
      prompt: `A forum only guarantees ${listed(promised.map((kind) => `*${guarantees[kind]}*`))}.${isDevice ? ' Each of Ann’s devices has its own session.' : ''} What’s the smallest number of comments ${who} could see next?`,
      grid: gridOf(),
      options: offeredAnswers(answersOf(thread), mistakes),
      solution: {
        text: `In step ${steps.indexOf(decisive) + 1}, ${who} ${decisive.kind === 'write' ? 'posted' : 'saw'} comment ${decisive.comment}. With *${guarantees[decisive.kind]}*, the replica that serves the read must have reached that comment, but it doesn’t need anything newer.`,
        grid: gridOf(decisive),
      },
    };
  },
};

function drawThread(random: Random, level: Level): Thread {
  const [reader, other] = (level === 3 ? shuffled(['Phone', 'Laptop'], random) : ['Ann', 'Ben']) as [string, string];
  const kinds = ['write', 'read'] as const;
  const promised = level > 1 && random() < 0.35 ? kinds : [oneOf(random, kinds)];
  const turns = [reader, other].flatMap((session) => kinds.map((kind) => ({ session, kind })));
  const steps: SessionOperation[] = [];
  let newest = between(random, 3, 30);
  for (const { session, kind } of shuffled(turns.slice(0, level === 1 ? 3 : 4), random)) {
    newest += between(random, 1, 3);
    const lag = kind === 'read' && level > 1 ? between(random, 0, 2) : 0;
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

function answersOf(thread: Thread): Answers {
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
