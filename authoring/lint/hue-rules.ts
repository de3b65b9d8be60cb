import { builtInHues, parseHexColour, surfaceColours, themes, computeWashColour } from '../hues.ts';
import { issueIf } from '../issue.ts';
import type { LintRule } from './lint-index.ts';

/** What WCAG 2.2 asks of text at level AA. */
const LEAST_CONTRAST = 4.5;

/** Every module has a colour that exists, and text in the course's own colours can be read in both themes. */
export const checkHues: LintRule = ({ track, modules }) => {
  const { hues = [] } = track.value;
  const names = [...new Set([...builtInHues, ...hues.map(({ id }) => id)])];
  return [
    ...modules.flatMap(({ module }) => {
      const reason = `there is no hue ${module.value.hue}; choose one of ${names.join(', ')}, or add it to hues in track.json`;
      return issueIf(!names.includes(module.value.hue), module, 'hue', reason);
    }),
    ...hues.flatMap((hue, index) =>
      themes.flatMap((theme) => {
        const least = Math.min(
          ...[...surfaceColours[theme], computeWashColour(hue, theme)].map((behind) =>
            computeContrastRatio(hue[theme], behind),
          ),
        );
        const better = theme === 'light' ? 'darker' : 'lighter';
        const reason = `its contrast is ${Math.floor(least * 10) / 10} and text needs ${LEAST_CONTRAST}, so choose a ${better} colour`;
        return issueIf(least < LEAST_CONTRAST, track, `hues[${index}].${theme}`, reason);
      }),
    ),
  ];
};

/** The contrast ratio as defined in WCAG 2.2. */
export function computeContrastRatio(one: string, other: string): number {
  const both = [luminance(one), luminance(other)];
  return (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = parseHexColour(colour)
    .map((channel) => channel / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
