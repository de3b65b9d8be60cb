/**
 * Building blocks for the sample items. The `__NO_SIDE_EFFECTS__` annotations let the bundler tree-shake the samples.
 * Without them, it would have to assume that these calls have side effects.
 */
import type { Run } from '#content/figures/figure.ts';

/* @__NO_SIDE_EFFECTS__ */
export const sampleCorrectOption = (id: string) => ({ id, text: `Text of ${id}`, why: 'It is so.', isRight: true });
/* @__NO_SIDE_EFFECTS__ */
export const sampleWrongOption = (id: string) => ({ id, text: `Text of ${id}`, why: 'It is not so.' });

export const sampleRun: Run = {
  nodes: [
    { id: 'client', name: 'Client' },
    { id: 'server', name: 'Server' },
  ],
  events: [
    { kind: 'local', at: 1, node: 'client', label: 'pay', text: 'The client pays.' },
    { kind: 'crash', at: 2, node: 'server', text: 'The server crashes.' },
  ],
};
