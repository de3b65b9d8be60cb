/** Each module has one accent colour. Set as `data-hue` on an element, it applies to everything inside. */
export type Hue = 'amber' | 'indigo' | 'teal';
