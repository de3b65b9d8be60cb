import { test } from 'vitest';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { checkLaws } from './properties.ts';
import { models } from './configs.ts';

// `tests/long/design-laws.release.test.ts` checks the other set-ups.
test.each(models)('the defaults of $id keep the laws', (model) => checkLaws(model, completeSettings(model), 0));
