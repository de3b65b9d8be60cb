import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import {
  truncateReplay,
  findMoveIndexes,
  extendReplay,
  replayAll,
  startReplay,
  lastState,
} from '#simulation/simulator/replay.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';

const RANDOM_RUN_COUNT = chooseSweepSize(5, 15);

const isEntry = (value: unknown): value is CatalogEntry =>
  typeof value === 'object' && value !== null && 'example' in value && 'brokenRules' in value;
const entries = Object.values(
  import.meta.glob<Record<string, unknown>>('../../../../src/simulation/protocols/**/*.ts', { eager: true }),
)
  .flatMap((module) => Object.values(module))
  .filter(isEntry);
const uniqueEntries = [...new Set(entries)];

/** Returns the facts and cells that exceed the limits described in `node-summary.ts`. */
const findOversizedParts = ({ facts = [], row }: NodeSummary): readonly unknown[] => [
  ...facts.slice(3),
  ...facts.filter(({ name, value }) => `${name} ${value}`.length > 24),
  ...(row?.cells ?? []).filter(({ text, tag = '' }) => text.length > 12 || tag.length > 7),
];

describe.each(uniqueEntries.map((entry) => [entry.id, entry] as const))(
  '%s, with all its rules and with each rule broken',
  (_, { example, brokenRules }) => {
    const examples = [undefined, ...Object.keys(brokenRules)].map((broken) => example(broken));
    const serialiseWorld = (variant: (typeof examples)[number], world: World<AnyProtocol>) =>
      canonicalJson(systemOf(variant.config).toJson?.(world));

    /** Calls `check` on every world of one timed run, and of several runs with random moves. */
    const checkRuns = async (
      variant: (typeof examples)[number],
      check: (world: World<AnyProtocol>) => void,
    ): Promise<void> => {
      let moveCount = 0;
      for (const { world } of schedule(variant.config, 7, variant.timed)) {
        check(world);
        if (++moveCount > 120) break;
      }
      const system = systemOf(variant.config, variant.within);
      await fc.assert(
        fc.property(fc.array(fc.nat(50), { maxLength: 25 }), (choices) => {
          let replay = startReplay(system);
          for (const choice of choices) {
            replay =
              extendReplay(system, replay, choice % Math.max(1, system.moves(lastState(replay)).length)) ?? replay;
          }
          replay.states.forEach(check);
        }),
        { numRuns: RANDOM_RUN_COUNT },
      );
    };

    it('gives the same run for the same seed, and the same worlds when its moves are replayed', () => {
      for (const variant of examples) {
        for (const seed of [1, 2]) {
          const run = [];
          for (const timedMove of schedule(variant.config, seed, variant.timed)) if (run.push(timedMove) >= 60) break;
          const secondRun = schedule(variant.config, seed, variant.timed);
          const { key } = systemOf(variant.config);
          let world = initialWorld(variant.config);
          for (const { at, move, world: expectedWorld } of run) {
            expect(secondRun.next().value).toMatchObject({ at, move });
            world = applyMove(variant.config, world, move);
            expect(serialiseWorld(variant, world)).toBe(serialiseWorld(variant, expectedWorld));
            expect(key(world)).toBe(key(expectedWorld));
          }
        }
      }
    });

    it('gives the same key only to equal worlds, uses plain JSON, and never mutates a state', async () => {
      for (const variant of examples) {
        const system = systemOf(variant.config, variant.within);
        const contentByKey = new Map<string, string>();
        const keyByContent = new Map<string, string>();
        await fc.assert(
          fc.property(fc.array(fc.nat(50), { maxLength: 25 }), fc.nat(25), (choices, rewindLength) => {
            let replay = startReplay(system);
            for (const choice of choices) {
              const world = lastState(replay);
              const content = serialiseWorld(variant, world);
              const key = system.key(world);
              expect(canonicalJson(JSON.parse(JSON.stringify(system.toJson?.(world))))).toBe(content);
              const nextReplay = extendReplay(system, replay, choice % Math.max(1, system.moves(world).length));
              expect(serialiseWorld(variant, world)).toBe(content);
              expect(contentByKey.get(key) ?? content).toBe(content);
              expect(keyByContent.get(content) ?? key).toBe(key);
              contentByKey.set(key, content);
              keyByContent.set(content, key);
              replay = nextReplay ?? replay;
            }
            // Replaying the moves gives the same worlds, and so does rewinding and redoing them.
            const keys = replay.states.map(system.key);
            expect(
              replayAll(system, findMoveIndexes(system, replay.moves) ?? []).replay.states.map(system.key),
            ).toEqual(keys);
            const length = Math.min(rewindLength, replay.moves.length);
            const redoneReplay = replay.indexes
              .slice(length)
              .reduce(
                (partialReplay, index) => extendReplay(system, partialReplay, index) ?? partialReplay,
                truncateReplay(replay, length),
              );
            expect(redoneReplay.states.map(system.key)).toEqual(keys);
          }),
          { numRuns: RANDOM_RUN_COUNT },
        );
      }
    });

    it('summarises each node briefly enough for a phone, and only shows what is on disk if the node is down', async () => {
      for (const variant of examples) {
        const { summary } = variant.config.protocol.labels;
        await checkRuns(variant, ({ nodes }) =>
          nodes.forEach(({ durable, volatile, clock }, self) => {
            expect(findOversizedParts(summary(durable, volatile, self, clock))).toEqual([]);
            const { facts = [], row } = summary(durable, null, self, clock);
            expect([...facts, ...(row ? [row] : [])].filter(({ isOnDisk }) => !isOnDisk)).toEqual([]);
          }),
        );
      }
    });

    it('labels each message in at most 24 characters, and describes each move in a sentence with no missing parts', async () => {
      for (const variant of examples) {
        const { config } = variant;
        await checkRuns(variant, (world) => {
          for (const { message } of world.network) {
            const { brief, noun } = config.protocol.labels.describeMessage(message);
            expect(brief).toMatch(/^.{1,24}$/u);
            expect(noun).not.toBe('');
          }
          for (const move of listPossibleMoves(config, world)) {
            expect(moveSentence(config, world, move)).not.toMatch(/undefined| {2}|\.$/u);
          }
        });
      }
    });
  },
);
