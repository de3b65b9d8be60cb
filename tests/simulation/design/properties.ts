import { expect } from 'vitest';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import {
  computeDesignAnswers,
  countFaultsNeeded,
  listSingleFaults,
  type DesignAnswer,
  type Finding,
} from '#simulation/design/answers.ts';
import { matchesCondition } from '#simulation/design/condition.ts';
import type { AnyHarmSearch, DesignModel, SettingValues, DesignConfig } from '#simulation/design/model.ts';
import { countFindingFaults, getEasiestFinding } from '#simulation/design/risks.ts';
import { toConfigFragment, parseConfigFragment } from '#simulation/design/config-link.ts';
import { createStateGraph } from '#simulation/design/state-graph.ts';
import { readDesignText } from './configs.ts';

/** Checks the laws for one set-up. `turn` chooses the kind of fault that is ruled out for the comparison. */
export function expectDesignProperties(model: DesignModel, settings: SettingValues, turn: number): void {
  const setUp: DesignConfig = { model: model.id, settings, ruledOut: [] };
  const name = `${model.id}#${toConfigFragment(model, setUp)}`;
  expect(parseConfigFragment(model, toConfigFragment(model, setUp)), name).toEqual({ ok: true, value: setUp });
  const searches = model.searches(settings);
  for (const system of new Set(Object.values(searches).map((one) => one.system))) {
    const graph = createStateGraph(system);
    expect(graph.canReach(graph.start, system.hasSucceeded), `${name} can succeed without a fault`).toBe(true);
  }
  const { answers } = computeDesignAnswers(model, setUp);
  for (const { question, servers, others, zone } of answers) {
    for (const finding of [servers, ...others, zone]) {
      if (finding) checkReplay(model, searches[question.id] as AnyHarmSearch, finding, `${name} ${question.id}`);
    }
  }
  checkImplications(answers, name);
  for (const { question, servers, pairs } of answers.filter((one) => one.question.severity === 'loss')) {
    if (servers?.faults.length === 2) {
      expect(
        pairs.map((pair) => pair.toSorted()),
        `${name} ${question.id}`,
      ).toContainEqual(servers.faults.toSorted());
    }
  }
  for (const { question } of answers) {
    const fitting = readDesignText(model).assumes?.[question.id]?.find(({ when = {} }) =>
      matchesCondition(when, settings),
    );
    expect(fitting, `${name} says what could lower the count of ${question.id}`).toBeDefined();
  }
  checkAlternatives(model, setUp, answers, name);
  const ruledOut = model.faults.filter((_, index) => index === turn % model.faults.length);
  const withFewerKinds = computeDesignAnswers(model, { ...setUp, ruledOut }).answers;
  checkImplications(withFewerKinds, `${name} without ${ruledOut.join()}`);
  withFewerKinds.forEach((fewer, index) => {
    for (const scope of ['servers', 'zone'] as const) {
      const withAll = countFaultsNeeded(answers[index] as typeof fewer, scope);
      expect(countFaultsNeeded(fewer, scope), `${name} without ${ruledOut.join()}`).toBeGreaterThanOrEqual(withAll);
    }
  });
}

function checkImplications(answers: readonly DesignAnswer[], name: string): void {
  for (const answer of answers) {
    for (const implied of answers.filter(({ question }) => answer.question.implies?.includes(question.id))) {
      const which = `${name}: ${answer.question.id} implies ${implied.question.id}`;
      expect(countFindingFaults(implied.servers), which).toBeLessThanOrEqual(countFindingFaults(answer.servers));
      expect(countFindingFaults(getEasiestFinding(implied)), which).toBeLessThanOrEqual(
        countFindingFaults(getEasiestFinding(answer)),
      );
    }
  }
}

/** Holds each alternative to its complete answers, of which `alternativesFor` only searches a part. */
function checkAlternatives(
  model: DesignModel,
  setUp: DesignConfig,
  answers: readonly DesignAnswer[],
  name: string,
): void {
  for (const { changes, settings, gains } of findAlternatives(
    model,
    setUp,
    answers,
    readDesignText(model).advice ?? [],
  )) {
    for (const { id, operating } of model.settings) {
      if (operating && id in settings) {
        expect(settings[id], `${name}: ${changes.join()} leaves ${id} alone`).toBe(
          setUp.settings[id] ?? operating.unarranged,
        );
      }
    }
    const changed = computeDesignAnswers(model, { ...setUp, settings }).answers;
    for (const after of changed.filter(({ question }) => question.severity === 'loss')) {
      const before = answers.find(({ question }) => question === after.question);
      const which = `${name}: ${changes.join()} makes ${after.question.id} no easier`;
      expect(countFindingFaults(after.servers), which).toBeGreaterThanOrEqual(
        countFindingFaults(before?.servers ?? null),
      );
      expect(countFindingFaults(getEasiestFinding(after)), which).toBeGreaterThanOrEqual(
        countFindingFaults(before ? getEasiestFinding(before) : null),
      );
    }
    for (const { before, scope, question } of gains) {
      const which = `${name}: ${changes.join()} helps against ${question} (${scope})`;
      expect(before[scope], which).not.toBeNull();
      const after = changed.find((answer) => answer.question.id === question);
      if (after === undefined) continue;
      const isCauseGone =
        listSingleFaults(before).some((kind) => !listSingleFaults(after).includes(kind)) ||
        after.pairs.length < before.pairs.length;
      expect(
        countFindingFaults(after[scope]) > countFindingFaults(before[scope]) || (scope === 'servers' && isCauseGone),
        which,
      ).toBe(true);
    }
  }
}

/** A model that leaves out moves to save time must give the same counts and causes as it does with all of them. */
export function expectLosslessPruning(
  model: DesignModel,
  settings: SettingValues,
  ruledOut: DesignConfig['ruledOut'],
): void {
  const searches = (wanted: SettingValues) => {
    const systems = new Map();
    const entries = Object.entries(model.searches(wanted)).map(([id, { system, ...rest }]) => {
      if (!systems.has(system)) systems.set(system, { ...system, moves: system.allMoves ?? system.moves });
      return [id, { ...rest, system: systems.get(system) }];
    });
    return Object.fromEntries(entries);
  };
  const setUp = { model: model.id, settings, ruledOut };
  const countsOf = (searched: DesignModel) =>
    computeDesignAnswers(searched, setUp).answers.map((answer) => ({
      question: answer.question.id,
      servers: countFindingFaults(answer.servers),
      zone: countFindingFaults(answer.zone),
      causes: listSingleFaults(answer).toSorted(),
    }));
  expect(countsOf(model), `${model.id}#${toConfigFragment(model, setUp)}`).toEqual(countsOf({ ...model, searches }));
}

function checkReplay(model: DesignModel, { system, isHarmed }: AnyHarmSearch, finding: Finding, name: string): void {
  let state = system.init();
  for (const { move } of finding.steps) {
    const text = JSON.stringify(move);
    const isOffered = system.moves(state).some((one) => JSON.stringify(one) === text);
    if (!isOffered) expect.fail(`${name} cannot replay ${text}`);
    state = system.apply(state, move);
  }
  const graph = createStateGraph({ ...system, init: () => state });
  expect(
    isHarmed(state, (goal) => graph.canReach(graph.start, goal)),
    `${name} ends in its harm`,
  ).toBe(true);
  expect(model.faults, name).toEqual(expect.arrayContaining([...finding.faults]));
  const told = [...finding.steps.map(({ sentence }) => `${sentence}.`), finding.outcome].join(' ');
  expect(told, name).not.toMatch(/undefined|NaN|\.\./);
}
