import { builtInHues, parseHexColour, surfaceColours, themes, computeWashColour } from '../hues.ts';
import { issueIf } from '../issue.ts';
import type { LintRule } from './lint-index.ts';

/** The contrast ratio that WCAG 2.2 requires for text at level AA. */
const MIN_CONTRAST_RATIO = 4.5;

/** Checks that each module's hue (accent colour) exists, and that text in a custom hue is readable in both themes. */
export const checkHues: LintRule = ({ track, modules }) => {
  const { hues = [] } = track.value;
  const hueIds = [...new Set([...builtInHues, ...hues.map(({ id }) => id)])];
  return [
    ...modules.flatMap(({ module }) => {
      const reason = `there is no hue ${module.value.hue}; choose one of ${hueIds.join(', ')}, or add it to hues in track.json`;
      return issueIf(!hueIds.includes(module.value.hue), module, 'hue', reason);
    }),
    ...hues.flatMap((hue, index) =>
      themes.flatMap((theme) => {
        // Text can appear on any surface, or on the hue's own pale background (its wash).
        const worstContrast = Math.min(
          ...[...surfaceColours[theme], computeWashColour(hue, theme)].map((background) =>
            computeContrastRatio(hue[theme], background),
          ),
        );
        const direction = theme === 'light' ? 'darker' : 'lighter';
        const reason = `its contrast is ${Math.floor(worstContrast * 10) / 10} and text needs ${MIN_CONTRAST_RATIO}, so choose a ${direction} colour`;
        return issueIf(worstContrast < MIN_CONTRAST_RATIO, track, `hues[${index}].${theme}`, reason);
      }),
    ),
  ];
};

/** The contrast ratio as defined in WCAG 2.2. */
export function computeContrastRatio(colourA: string, colourB: string): number {
  const luminances = [computeLuminance(colourA), computeLuminance(colourB)];
  return (Math.max(...luminances) + 0.05) / (Math.min(...luminances) + 0.05);
}

/** Computes relative luminance. The constants are from the formula in WCAG 2.2. */
function computeLuminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = parseHexColour(colour)
    .map((channel) => channel / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
