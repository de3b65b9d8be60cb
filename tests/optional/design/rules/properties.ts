import { expect } from 'vitest';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import {
  computeDesignAnswers,
  listSingleFaults,
  type DesignAnswer,
  type Finding,
} from '#optional/design/rules/answers.ts';
import { matchesCondition } from '#optional/design/rules/condition.ts';
import type { AnyHarmSearch, DesignModel, SettingValues, DesignConfig } from '#optional/design/rules/model.ts';
import { countFindingFaults, getEasiestFinding } from '#optional/design/rules/risks.ts';
import { toConfigFragment, parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { createStateGraph } from '#optional/design/rules/state-graph.ts';
import { readDesignText } from './configs.ts';
import { countFaultsNeeded } from './faults-needed.ts';

/**
 * Checks the properties that every configuration must satisfy. One is that ruling out a kind of fault never makes a
 * harm easier to cause. `faultIndex` picks that kind, wrapping around the model's list.
 */
export function expectDesignProperties(model: DesignModel, settings: SettingValues, faultIndex: number): void {
  const config: DesignConfig = { model: model.id, settings, ruledOut: [] };
  const label = `${model.id}#${toConfigFragment(model, config)}`;
  expect(parseConfigFragment(model, toConfigFragment(model, config)), label).toEqual({ ok: true, value: config });
  const searches = model.searches(settings);
  for (const system of new Set(Object.values(searches).map((search) => search.system))) {
    const graph = createStateGraph(system);
    expect(graph.canReach(graph.start, system.hasSucceeded), `${label} can succeed without a fault`).toBe(true);
  }
  const { answers } = computeDesignAnswers(model, config);
  // `servers` is the run with the fewest faults and no lost zone, `zone` is a run with one, and `others` has the other
  // single-fault runs.
  for (const { question, servers, others, zone } of answers) {
    for (const finding of [servers, ...others, zone]) {
      if (finding) checkReplay(model, searches[question.id] as AnyHarmSearch, finding, `${label} ${question.id}`);
    }
  }
  checkImplications(answers, label);
  // If data loss takes two faults, the pair in the displayed run must be among the listed pairs.
  for (const { question, servers, pairs } of answers.filter((answer) => answer.question.severity === 'loss')) {
    if (servers?.faults.length === 2) {
      expect(
        pairs.map((pair) => pair.toSorted()),
        `${label} ${question.id}`,
      ).toContainEqual(servers.faults.toSorted());
    }
  }
  for (const { question } of answers) {
    const assumption = readDesignText(model).assumes?.[question.id]?.find(({ when = {} }) =>
      matchesCondition(when, settings),
    );
    expect(assumption, `${label} says what could lower the count of ${question.id}`).toBeDefined();
  }
  checkAlternatives(model, config, answers, label);
  const ruledOut = model.faults.filter((_, index) => index === faultIndex % model.faults.length);
  const restrictedAnswers = computeDesignAnswers(model, { ...config, ruledOut }).answers;
  checkImplications(restrictedAnswers, `${label} without ${ruledOut.join()}`);
  restrictedAnswers.forEach((restrictedAnswer, index) => {
    for (const scope of ['servers', 'zone'] as const) {
      const unrestrictedCount = countFaultsNeeded(answers[index] as typeof restrictedAnswer, scope);
      expect(countFaultsNeeded(restrictedAnswer, scope), `${label} without ${ruledOut.join()}`).toBeGreaterThanOrEqual(
        unrestrictedCount,
      );
    }
  });
}

/** A harm that follows from another harm must not take more faults than that one. */
function checkImplications(answers: readonly DesignAnswer[], label: string): void {
  for (const answer of answers) {
    for (const impliedAnswer of answers.filter(({ question }) => answer.question.implies?.includes(question.id))) {
      const message = `${label}: ${answer.question.id} implies ${impliedAnswer.question.id}`;
      expect(countFindingFaults(impliedAnswer.servers), message).toBeLessThanOrEqual(
        countFindingFaults(answer.servers),
      );
      expect(countFindingFaults(getEasiestFinding(impliedAnswer)), message).toBeLessThanOrEqual(
        countFindingFaults(getEasiestFinding(answer)),
      );
    }
  }
}

/**
 * Checks each alternative against a full search, because `findAlternatives` only runs a partial one. No alternative may
 * make data loss easier.
 */
function checkAlternatives(
  model: DesignModel,
  config: DesignConfig,
  answers: readonly DesignAnswer[],
  label: string,
): void {
  for (const { changes, settings, gains } of findAlternatives(
    model,
    config,
    answers,
    readDesignText(model).advice ?? [],
  )) {
    // Advice must leave the operating settings alone. One that only applies after the change gets its `unarranged`
    // value.
    for (const { id, operating } of model.settings) {
      if (operating && id in settings) {
        expect(settings[id], `${label}: ${changes.join()} leaves ${id} alone`).toBe(
          config.settings[id] ?? operating.unarranged,
        );
      }
    }
    const changedAnswers = computeDesignAnswers(model, { ...config, settings }).answers;
    for (const after of changedAnswers.filter(({ question }) => question.severity === 'loss')) {
      const before = answers.find(({ question }) => question === after.question);
      const message = `${label}: ${changes.join()} makes ${after.question.id} no easier`;
      expect(countFindingFaults(after.servers), message).toBeGreaterThanOrEqual(
        countFindingFaults(before?.servers ?? null),
      );
      expect(countFindingFaults(getEasiestFinding(after)), message).toBeGreaterThanOrEqual(
        countFindingFaults(before ? getEasiestFinding(before) : null),
      );
    }
    // Each claimed gain must be real: the harm disappears, takes more faults, or loses one of its causes.
    for (const { before, scope, question } of gains) {
      const message = `${label}: ${changes.join()} helps against ${question} (${scope})`;
      expect(before[scope], message).not.toBeNull();
      const after = changedAnswers.find((answer) => answer.question.id === question);
      if (after === undefined) continue;
      const isCauseRemoved =
        listSingleFaults(before).some((kind) => !listSingleFaults(after).includes(kind)) ||
        after.pairs.length < before.pairs.length;
      expect(
        countFindingFaults(after[scope]) > countFindingFaults(before[scope]) || (scope === 'servers' && isCauseRemoved),
        message,
      ).toBe(true);
    }
  }
}

/** A model that prunes moves to save time must give the same fault counts and causes as it does without pruning. */
export function expectLosslessPruning(
  model: DesignModel,
  settings: SettingValues,
  ruledOut: DesignConfig['ruledOut'],
): void {
  const getUnprunedSearches = (searchSettings: SettingValues) => {
    const unprunedSystems = new Map();
    const entries = Object.entries(model.searches(searchSettings)).map(([id, { system, ...rest }]) => {
      if (!unprunedSystems.has(system)) {
        unprunedSystems.set(system, { ...system, moves: system.allMoves ?? system.moves });
      }
      return [id, { ...rest, system: unprunedSystems.get(system) }];
    });
    return Object.fromEntries(entries);
  };
  const config = { model: model.id, settings, ruledOut };
  const computeFaultCounts = (searchedModel: DesignModel) =>
    computeDesignAnswers(searchedModel, config).answers.map((answer) => ({
      question: answer.question.id,
      servers: countFindingFaults(answer.servers),
      zone: countFindingFaults(answer.zone),
      causes: listSingleFaults(answer).toSorted(),
    }));
  expect(computeFaultCounts(model), `${model.id}#${toConfigFragment(model, config)}`).toEqual(
    computeFaultCounts({ ...model, searches: getUnprunedSearches }),
  );
}

/** Checks that a finding's moves can be replayed, end in the harm and are narrated without glitches. */
function checkReplay(model: DesignModel, { system, isHarmed }: AnyHarmSearch, finding: Finding, label: string): void {
  let state = system.init();
  for (const { move } of finding.steps) {
    const moveJson = JSON.stringify(move);
    const isOffered = system.moves(state).some((candidate) => JSON.stringify(candidate) === moveJson);
    if (!isOffered) expect.fail(`${label} cannot replay ${moveJson}`);
    state = system.apply(state, move);
  }
  const graph = createStateGraph({ ...system, init: () => state });
  expect(
    isHarmed(state, (goal) => graph.canReach(graph.start, goal)),
    `${label} ends in its harm`,
  ).toBe(true);
  expect(model.faults, label).toEqual(expect.arrayContaining([...finding.faults]));
  const narration = [...finding.steps.map(({ sentence }) => `${sentence}.`), finding.outcome].join(' ');
  expect(narration, label).not.toMatch(/undefined|NaN|\.\./);
}
