/**
 * The name of a module's accent colour, from `tokens.css` or the course's `hues`. Setting it as an element's `data-hue`
 * applies it to everything inside.
 */
export type Hue = string;
