import { readFileSync } from 'node:fs';
import { createRandom, shuffle } from '#base/random.ts';
import { designText, type DesignText } from '#content/simulations/design.ts';
import { designModels } from '#optional/design/rules/catalog.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';

export const allDesignModels = await Promise.all(Object.values(designModels).map((load) => load()));

const designTextCache = new Map<string, DesignText>();

export function readDesignText({ id }: DesignModel): DesignText {
  const file = `content/distributed-systems/designs/${id}.json`;
  const text = designTextCache.get(id) ?? designText.parse(JSON.parse(readFileSync(file, 'utf8')));
  designTextCache.set(id, text);
  return text;
}

/** Lists every combination of settings that the form offers and the model doesn't reject. */
export function listOfferedSettings(model: DesignModel): SettingValues[] {
  let combinations: SettingValues[] = [{}];
  for (const { id, choices } of model.settings) {
    combinations = combinations.flatMap((precedingSettings) => {
      const offeredChoices = choices(precedingSettings);
      return offeredChoices.length === 0
        ? [precedingSettings]
        : offeredChoices.map(({ value }) => ({ ...precedingSettings, [id]: value }));
    });
  }
  return combinations.filter((settings) => !model.refusal?.(settings));
}

export const sampleOfferedSettings = (model: DesignModel, count: number, seed = 1): SettingValues[] =>
  shuffle(listOfferedSettings(model), createRandom(seed)).slice(0, count);
