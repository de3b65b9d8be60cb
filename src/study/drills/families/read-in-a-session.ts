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

/** The session guarantee that covers each kind of earlier operation. */
const guarantees = { write: 'read-your-writes', read: 'monotonic reads' };
type OperationKind = keyof typeof guarantees;

interface SessionOperation {
  readonly session: string;
  readonly kind: OperationKind;
  /** The number of the comment that was posted or, for a read, of the last comment seen. */
  readonly comment: number;
}
interface Thread {
  /**
   * The session guarantees on offer: a session's reads must not fall behind its own earlier operations of these kinds.
   */
  readonly promised: readonly OperationKind[];
  /** The name of the session whose next read the question asks about. */
  readonly reader: string;
  readonly steps: readonly SessionOperation[];
}

/** Asks for the fewest comments that a session's next read could show, given the forum's session guarantees. */
export const readInASession: DrillFamily<WithMistakes<Thread>> = {
  id: 'read-in-a-session',
  title: 'What can this client see next?',

  draw: (random, level) => sampleWithMistakes(random, () => drawThread(random, level), listAnswers),

  ask(thread) {
    const { promised: guaranteedKinds, reader, steps, mistakes } = thread;
    const isDevice = reader !== 'Ann';
    const readerText = isDevice ? `her ${reader.toLowerCase()}` : reader;
    const decisiveStep = findGuaranteedSteps(thread).at(-1) as SessionOperation;
    const buildGrid = (highlightedStep?: SessionOperation) => ({
      caption: 'A busy thread; replicas get comments in order',
      columns: ['', ''],
      rows: steps.map((step, index) => ({
        name: `Step ${index + 1}`,
        cells: toGridCells(
          [step.session, step.kind === 'write' ? `posts no. ${step.comment}` : `sees 1 to ${step.comment}`],
          step === highlightedStep,
        ),
      })),
    });
    return {
      kind: 'single',
      prompt: `A forum only guarantees ${formatList(guaranteedKinds.map((kind) => `*${guarantees[kind]}*`))}.${isDevice ? ' Each of Ann’s devices has its own session.' : ''} What’s the smallest number of comments ${readerText} could see next?`,
      grid: buildGrid(),
      options: buildAnswerOptions(listAnswers(thread), mistakes),
      solution: {
        text: `In step ${steps.indexOf(decisiveStep) + 1}, ${readerText} ${decisiveStep.kind === 'write' ? 'posted' : 'saw'} comment ${decisiveStep.comment}. With *${guarantees[decisiveStep.kind]}*, the replica that serves the read must have reached that comment, but it doesn’t need anything newer.`,
        grid: buildGrid(decisiveStep),
      },
    };
  },
};

/**
 * Draws a write and a read for each of two sessions, in random order. Level 1 omits the other session's read. At level
 * 3, the sessions are Ann's two devices.
 */
function drawThread(random: Random, level: DrillLevel): Thread {
  const [reader, otherSession] = (level === 3 ? shuffle(['Phone', 'Laptop'], random) : ['Ann', 'Ben']) as [
    string,
    string,
  ];
  const kinds = ['write', 'read'] as const;
  const guaranteedKinds = level > 1 && random() < 0.35 ? kinds : [pickRandom(random, kinds)];
  const operations = [reader, otherSession].flatMap((session) => kinds.map((kind) => ({ session, kind })));
  const steps: SessionOperation[] = [];
  let newestComment = randomIntBetween(random, 3, 30);
  for (const { session, kind } of shuffle(operations.slice(0, level === 1 ? 3 : 4), random)) {
    newestComment += randomIntBetween(random, 1, 3);
    const lag = kind === 'read' && level > 1 ? randomIntBetween(random, 0, 2) : 0;
    // A read may lag behind the newest comment, but not so far that it breaks its own session's guarantees.
    steps.push({
      session,
      kind,
      comment: Math.max(
        newestComment - lag,
        getHighestComment(findGuaranteedSteps({ promised: guaranteedKinds, reader: session, steps })),
      ),
    });
  }
  return { promised: guaranteedKinds, reader, steps };
}

const getHighestComment = (steps: readonly SessionOperation[]) => Math.max(0, ...steps.map(({ comment }) => comment));
/** Returns the reader's own steps that its next read is guaranteed to reflect. */
const findGuaranteedSteps = ({ promised: guaranteedKinds, reader, steps }: Thread) =>
  steps.filter(({ session, kind }) => session === reader && guaranteedKinds.includes(kind));

function listAnswers(thread: Thread): CandidateAnswers {
  const { promised: guaranteedKinds, reader, steps } = thread;
  const minComments = getHighestComment(findGuaranteedSteps(thread));
  // The wrong answer that comes from looking only at the reader's own write, or only at its own read.
  const createOwnStepAnswer = (kind: OperationKind, verb: string, otherVerb: string) => {
    const comment = getHighestComment(findGuaranteedSteps({ reader, steps, promised: [kind] }));
    const reason =
      comment > minComments
        ? `the forum doesn’t guarantee *${guarantees[kind]}*`
        : `it also ${otherVerb} comment ${minComments}, which it must now see`;
    return [`own-${kind}`, comment, `This session ${verb} comment ${comment}, but ${reason}.`] as const;
  };
  const otherSessionSteps = steps.filter(({ session }) => session !== reader);
  return [
    [
      'promised',
      minComments,
      `Showing fewer would break ${guaranteedKinds.length > 1 ? 'a' : 'the'} guarantee, and nothing requires the forum to show more.`,
    ],
    createOwnStepAnswer('write', 'posted', 'saw'),
    createOwnStepAnswer('read', 'saw', 'posted'),
    [
      'always-current',
      getHighestComment(steps),
      'Another session has reached this comment, but session guarantees don’t ensure that a read is up to date.',
    ],
    ...otherSessionSteps.map(
      ({ kind, comment }) =>
        [
          `other-${kind}`,
          comment,
          `This is based on another session’s ${kind}, but only the reader’s own session counts.`,
        ] as const,
    ),
  ];
}
