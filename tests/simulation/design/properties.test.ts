import { test } from 'vitest';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { expectDesignProperties } from './properties.ts';
import { allDesignModels } from './configs.ts';

// `tests/long/design-laws.release.test.ts` checks the other set-ups.
test.each(allDesignModels)('the defaults of $id keep the laws', (model) =>
  expectDesignProperties(model, completeSettings(model), 0),
);
