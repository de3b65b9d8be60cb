import type { CoverDrawing } from '#content/figures/drawing.ts';

export const syncDrawing: CoverDrawing = {
  meaning: 'A phone and a laptop exchange progress through your own storage.',
  isWide: true,
  nodes: [
    { id: 'phone', at: [40, 40], name: 'Phone', state: 'filled', hue: 'amber' },
    { id: 'storage', at: [160, 40], name: 'Your storage', size: 'large', hue: 'teal' },
    { id: 'laptop', at: [280, 40], name: 'Laptop', state: 'filled', hue: 'indigo' },
  ],
  wires: [
    { from: 'phone', to: 'storage', hue: 'amber', message: {} },
    { from: 'laptop', to: 'storage', hue: 'indigo', message: {} },
  ],
};
