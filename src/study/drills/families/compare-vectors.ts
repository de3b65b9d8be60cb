import { formatList } from '#base/format-list.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

type Vector = readonly number[];

interface Versions {
  readonly ann: Vector;
  readonly ben: Vector;
}

const outcomes = ['ann', 'ben', 'both'] as const;
const people = { ann: 'Ann', ben: 'Ben' } as const;

export const compareVectors: DrillFamily<Versions> = {
  id: 'compare-vectors',
  title: 'Are these version vectors ordered or concurrent?',

  draw(random, level) {
    const wanted = pickRandom(random, outcomes);
    return sampleUntil(
      () => {
        const ann = Array.from({ length: level + 1 }, () => randomIntBetween(random, 2, 7));
        return { ann, ben: ann.map((count) => count + randomIntBetween(random, -2, 2)) };
      },
      // The sums differ, so that there is always an answer for somebody who compares sums.
      (versions) => kept(versions) === wanted && sum(versions.ann) !== sum(versions.ben),
    );
  },

  ask(versions) {
    const answer = kept(versions);
    const only = (who: keyof Versions) => ({
      id: who,
      text: `Only ${people[who]}’s version`,
      isRight: answer === who,
      why: whyOnly(versions, who),
    });
    return {
      kind: 'single',
      prompt: 'A store that must not lose any change receives these two versions of a cart. Which must it keep?',
      grid: gridOf(versions, false),
      options: [
        only('ann'),
        only('ben'),
        {
          id: 'both',
          text: 'Both versions',
          isRight: answer === 'both',
          why:
            answer === 'both'
              ? 'Each version contains a change that the other is missing, so they’re concurrent.'
              : `Different vectors don’t always conflict: ${people[answer]} had already seen everything in the other version.`,
        },
      ],
      solution: {
        text: `Compare the vectors entry by entry: ${lead(versions, 'ann')}, and ${lead(versions, 'ben')}.`,
        grid: gridOf(versions, true),
      },
    };
  },
};

const otherThan = (who: keyof Versions) => (who === 'ann' ? 'ben' : 'ann');
const sum = (vector: Vector): number => vector.reduce((total, count) => total + count, 0);

/** The copies at which one version has counted more changes than the other. */
const aheadAt = (versions: Versions, who: keyof Versions): readonly string[] =>
  versions[who].flatMap((count, copy) => (count > (versions[otherThan(who)][copy] ?? 0) ? [serverName(copy)] : []));

function kept(versions: Versions): (typeof outcomes)[number] {
  if (aheadAt(versions, 'ben').length === 0) return 'ann';
  return aheadAt(versions, 'ann').length === 0 ? 'ben' : 'both';
}

function lead(versions: Versions, who: keyof Versions): string {
  const copies = aheadAt(versions, who);
  return `${people[who]}’s version is ${copies.length > 0 ? `ahead in ${copies.length > 1 ? 'entries' : 'entry'} ${formatList(copies)}` : 'not ahead in any entry'}`;
}

function whyOnly(versions: Versions, who: keyof Versions): string {
  const other = otherThan(who);
  if (kept(versions) === who) return `It includes every change in ${people[other]}’s version.`;
  const loss = `${lead(versions, other)}, so dropping it would lose a change.`;
  return sum(versions[who]) > sum(versions[other]) ? `Its entries add up to more, but ${loss}` : loss;
}

const gridOf = (versions: Versions, marksLeads: boolean) => ({
  caption: 'The version vectors',
  columns: versions.ann.map((_, copy) => serverName(copy)),
  rows: (['ann', 'ben'] as const).map((who) => ({
    name: people[who],
    cells: versions[who].map((count, copy) => ({
      text: `${count}`,
      ...(marksLeads && aheadAt(versions, who).includes(serverName(copy)) && { mark: 'current' as const }),
    })),
  })),
});
