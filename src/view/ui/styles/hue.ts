/**
 * The name of a course module's accent colour, from `tokens.css` or the course's `hues`. An element's `data-hue`
 * attribute sets the accent for everything inside it.
 */
export type Hue = string;
