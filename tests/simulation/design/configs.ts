import { readFileSync } from 'node:fs';
import { createRandom, shuffle } from '#base/random.ts';
import { designText, type DesignText } from '#content/simulations/design.ts';
import { designModels } from '#simulation/design/catalog.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';

export const allDesignModels = await Promise.all(Object.values(designModels).map((load) => load()));

const prose = new Map<string, DesignText>();

export function readDesignText({ id }: DesignModel): DesignText {
  const file = `content/distributed-systems/designs/${id}.json`;
  const text = prose.get(id) ?? designText.parse(JSON.parse(readFileSync(file, 'utf8')));
  prose.set(id, text);
  return text;
}

/** Every combination that the form offers and the model does not refuse. */
export function listOfferedSettings(model: DesignModel): SettingValues[] {
  let all: SettingValues[] = [{}];
  for (const { id, choices } of model.settings) {
    all = all.flatMap((earlier) => {
      const offered = choices(earlier);
      return offered.length === 0 ? [earlier] : offered.map(({ value }) => ({ ...earlier, [id]: value }));
    });
  }
  return all.filter((settings) => !model.refusal?.(settings));
}

export const sampleOfferedSettings = (model: DesignModel, count: number, seed = 1): SettingValues[] =>
  shuffle(listOfferedSettings(model), createRandom(seed)).slice(0, count);
