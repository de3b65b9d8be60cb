import { test } from 'vitest';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { expectDesignProperties } from './properties.ts';
import { allDesignModels } from './configs.ts';

// `tests/optional/design/rules/design-properties.release.test.ts` checks the other configurations.
test.each(allDesignModels)('the default configuration of $id satisfies the design properties', (model) =>
  expectDesignProperties(model, completeSettings(model), 0),
);
