/** Chooses the few facts that the strip shows for a machine. */
import { formatRowCell, formatNodeTag, buildNodeTags, type NodeTag } from '#view/figures/board/node-tags.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { selectStripFacts, type TimelineOptions } from './deciding-facts.ts';
import { preventNameBreaks } from './name-breaks.ts';

export interface StripConfig {
  readonly telling: TimelineOptions;
  /** Whether a machine can restart, so that it matters what is on disk. */
  readonly showsDisk: boolean;
}

export interface StripLine {
  readonly text: string;
  readonly kind: 'trouble' | 'fact' | 'heading';
  /** Whether the last tap changed it. */
  readonly isNew: boolean;
}

interface Fact {
  readonly text: string;
  readonly isTrouble: boolean;
  readonly isOnDisk: boolean;
}

const MOST_FACTS = 3;

export function buildStripLines(
  node: BoardNode,
  before: BoardNode | undefined,
  setting: StripConfig,
): readonly StripLine[] {
  const facts = factsOf(node, setting.telling);
  const earlier = before ? factsOf(before, setting.telling) : facts;
  const lineOf = ({ text, isTrouble }: Fact): StripLine => ({
    text: preventNameBreaks(text),
    kind: isTrouble ? 'trouble' : 'fact',
    isNew: earlier.every((old) => old.text !== text),
  });
  const onDisk = facts.filter(({ isOnDisk }) => setting.showsDisk && isOnDisk);
  return [
    ...facts.filter((fact) => !onDisk.includes(fact)).map(lineOf),
    ...(onDisk.length > 0 ? [{ text: 'on disk:', kind: 'heading', isNew: false } as const] : []),
    ...onDisk.map(lineOf),
  ];
}

function factsOf(node: BoardNode, { strip, hides = [] }: TimelineOptions): readonly Fact[] {
  const all = buildNodeTags(node, undefined, [], []);
  if (strip) {
    return [
      ...all.filter(({ kind }) => kind === 'trouble').map(factOfTag),
      ...selectStripFacts(node, all, strip)
        .filter(({ tags }) => tags.length > 0 || node.status === 'up')
        .slice(0, MOST_FACTS)
        .map(({ label, tags }) => ({
          text: label,
          isTrouble: false,
          isOnDisk: tags.length > 0 && tags.every(({ isOnDisk }) => isOnDisk),
        })),
    ];
  }
  // The past shows how requests lie in time. A leader's role is never hidden, because its crown may have scrolled away.
  const shown = buildNodeTags(node, undefined, hides, []).filter(({ kind }) => kind !== 'timing');
  const needsRole = node.summary.isInCharge && shown.every(({ kind }) => kind !== 'role');
  return [...(needsRole ? all.filter(({ kind }) => kind === 'role') : []), ...shown].map(factOfTag);
}

const factOfTag = (tag: NodeTag): Fact => ({
  text: tag.row ? `${tag.name}: ${tag.row.cells.map(formatRowCell).join(', ') || 'empty'}` : formatNodeTag(tag),
  isTrouble: tag.kind === 'trouble',
  isOnDisk: tag.isOnDisk === true,
});
