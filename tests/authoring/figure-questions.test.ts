import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readContent } from '#authoring/parse/read-content.ts';
import { simulation, type Simulation } from '#content/simulation.ts';
import { proofQuestion } from '#figures/proof/proof-questions.ts';
import { searching, type SearchQuestion } from '#workers/searcher.ts';

/** Every simulation in a file, wherever it stands. */
function simulationsIn(json: unknown): readonly Simulation[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) =>
    key === 'simulation' ? [simulation.parse(value)] : simulationsIn(value),
  );
}

const runs = readContent(join(import.meta.dirname, '../..'))
  .filter(({ path }) => path.includes('/sections/'))
  .flatMap(({ path, text }) =>
    simulationsIn(JSON.parse(text)).map((run) => ({ section: path.split('/').at(-1), run })),
  );

async function answerAfter({ moves = [], timed, ...cluster }: Simulation, limit: number) {
  const shown = [...moves, ...(timed?.faults ?? []).map(({ move }) => move)];
  const steps = searching({ ...cluster, shown, limit } as SearchQuestion);
  for (;;) {
    const step = await steps.next();
    if (step.done) return step.value;
  }
}

test('every protocol that a figure runs has a question of its own for its search', () => {
  const general = proofQuestion('');
  expect(runs.filter(({ run }) => proofQuestion(run.protocol) === general)).toEqual([]);
});

/**
 * The clocks in these figures make so many worlds that the search gives up before it finds the way. The lock with a lease
 * would need 40,000 worlds.
 */
const TOO_LARGE = new Set(['lease-lock', 'busy-server']);
const breaking = runs.filter(({ run }) => run.breaks !== undefined);

/** The app searches 50,000 worlds. The longest way to a broken invariant is in a run of Paxos, after 26,000 of them. */
test.each(breaking.filter(({ run }) => !TOO_LARGE.has(run.protocol)))(
  'a search never denies what the reader has just seen in $section ($run.breaks)',
  async ({ run }) => {
    expect(await answerAfter(run, 30_000)).toMatchObject({ kind: 'found', invariant: run.breaks });
  },
);

test.each(breaking.filter(({ run }) => TOO_LARGE.has(run.protocol)))(
  'a search that is too large says that it does not know in $section ($run.breaks)',
  async ({ run }) => {
    expect(await answerAfter(run, 12_000)).toMatchObject({ kind: 'unknown' });
  },
);
