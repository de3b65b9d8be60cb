import fc from 'fast-check';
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

const RANDOM_RUNS = chooseSweepSize(5, 15);

const isEntry = (value: unknown): value is CatalogEntry =>
  typeof value === 'object' && value !== null && 'example' in value && 'brokenRules' in value;
const entries = Object.values(
  import.meta.glob<Record<string, unknown>>('../../../../src/simulation/protocols/**/*.ts', { eager: true }),
)
  .flatMap((module) => Object.values(module))
  .filter(isEntry);
const unique = [...new Set(entries)];

/** The limits that `node-summary.ts` names. */
const tooLong = ({ facts = [], row }: NodeSummary): readonly unknown[] => [
  ...facts.slice(3),
  ...facts.filter(({ name, value }) => `${name} ${value}`.length > 24),
  ...(row?.cells ?? []).filter(({ text, tag = '' }) => text.length > 12 || tag.length > 7),
];

describe.each(unique.map((entry) => [entry.id, entry] as const))(
  '%s, with all its rules and with each rule missing',
  (_, { example, brokenRules }) => {
    const examples = [undefined, ...Object.keys(brokenRules)].map((broken) => example(broken));
    const contentOf = (one: (typeof examples)[number], world: World<AnyProtocol>) =>
      canonicalJson(systemOf(one.config).toJson?.(world));

    /** Checks the worlds of one timed run, and of runs whose moves are chosen at random. */
    const checkRuns = (one: (typeof examples)[number], check: (world: World<AnyProtocol>) => void): void => {
      let length = 0;
      for (const { world } of schedule(one.config, 7, one.timed)) {
        check(world);
        if (++length > 120) break;
      }
      const system = systemOf(one.config, one.within);
      fc.assert(
        fc.property(fc.array(fc.nat(50), { maxLength: 25 }), (choices) => {
          let replay = startReplay(system);
          for (const choice of choices) {
            replay =
              extendReplay(system, replay, choice % Math.max(1, system.moves(lastState(replay)).length)) ?? replay;
          }
          replay.states.forEach(check);
        }),
        { numRuns: RANDOM_RUNS },
      );
    };

    it('gives the same run for the same seed, and the same worlds when its moves are replayed', () => {
      for (const one of examples) {
        for (const seed of [1, 2]) {
          const run = [];
          for (const happening of schedule(one.config, seed, one.timed)) if (run.push(happening) >= 60) break;
          const again = schedule(one.config, seed, one.timed);
          const { key } = systemOf(one.config);
          let world = initialWorld(one.config);
          for (const { at, move, world: reached } of run) {
            expect(again.next().value).toMatchObject({ at, move });
            world = applyMove(one.config, world, move);
            expect(contentOf(one, world)).toBe(contentOf(one, reached));
            expect(key(world)).toBe(key(reached));
          }
        }
      }
    });

    it('gives the same key only to equal worlds, uses plain JSON, and never changes the states that it is given', () => {
      for (const one of examples) {
        const system = systemOf(one.config, one.within);
        const contentByKey = new Map<string, string>();
        const keyByContent = new Map<string, string>();
        fc.assert(
          fc.property(fc.array(fc.nat(50), { maxLength: 25 }), fc.nat(25), (choices, back) => {
            let replay = startReplay(system);
            for (const choice of choices) {
              const world = lastState(replay);
              const content = contentOf(one, world);
              const key = system.key(world);
              expect(canonicalJson(JSON.parse(JSON.stringify(system.toJson?.(world))))).toBe(content);
              const next = extendReplay(system, replay, choice % Math.max(1, system.moves(world).length));
              expect(contentOf(one, world)).toBe(content);
              expect(contentByKey.get(key) ?? content).toBe(content);
              expect(keyByContent.get(content) ?? key).toBe(key);
              contentByKey.set(key, content);
              keyByContent.set(content, key);
              replay = next ?? replay;
            }
            const keys = replay.states.map(system.key);
            expect(
              replayAll(system, findMoveIndexes(system, replay.moves) ?? []).replay.states.map(system.key),
            ).toEqual(keys);
            const length = Math.min(back, replay.moves.length);
            const forth = replay.indexes
              .slice(length)
              .reduce((run, index) => extendReplay(system, run, index) ?? run, truncateReplay(replay, length));
            expect(forth.states.map(system.key)).toEqual(keys);
          }),
          { numRuns: RANDOM_RUNS },
        );
      }
    });

    it('sums up what a node holds so that it fits a phone, and names only what is on disk if the node is down', () => {
      for (const one of examples) {
        const { summary } = one.config.protocol.labels;
        checkRuns(one, ({ nodes }) =>
          nodes.forEach(({ durable, volatile, clock }, self) => {
            expect(tooLong(summary(durable, volatile, self, clock))).toEqual([]);
            const { facts = [], row } = summary(durable, null, self, clock);
            expect([...facts, ...(row ? [row] : [])].filter(({ isOnDisk }) => !isOnDisk)).toEqual([]);
          }),
        );
      }
    });

    it('names each message in at most 24 characters, and describes each move in a sentence without gaps', () => {
      for (const one of examples) {
        const { config } = one;
        checkRuns(one, (world) => {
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
