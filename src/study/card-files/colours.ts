/** Names the colours of CSS by their hue, so that two shades of red count as one colour. */
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';

const hues = [
  [15, 'red'],
  [45, 'orange'],
  [70, 'yellow'],
  [170, 'green'],
  [255, 'blue'],
  [290, 'purple'],
  [340, 'pink'],
  [361, 'red'],
] as const;

const namesByHue = {
  red: /red|crimson|maroon|tomato|firebrick|salmon/,
  orange: /orange|coral|brown|chocolate/,
  yellow: /yellow|gold|khaki/,
  green: /green|lime|olive|teal/,
  blue: /blue|navy|cyan|aqua|turquoise/,
  purple: /purple|violet|indigo|orchid/,
  pink: /pink|magenta|fuchsia/,
};

/** Text that was copied from a page brings the page's nearly black ink and nearly white paper, which mean nothing. */
const LEAST_CHROMA = 60;

/** Empty for black, white, grey and whatever is no colour. */
export function getHueName(colour: string): string {
  const channels = channelsOf(colour);
  if (channels === null) return Object.entries(namesByHue).find(([, names]) => names.test(colour))?.[0] ?? '';
  const [red = 0, green = 0, blue = 0, alpha = 1] = channels;
  if (alpha < 0.2 || Math.max(red, green, blue) - Math.min(red, green, blue) < LEAST_CHROMA) return '';
  const degrees = ((Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) * 180) / Math.PI + 360) % 360;
  return hues.find(([end]) => degrees < end)?.[1] ?? '';
}

function channelsOf(colour: string): readonly number[] | null {
  const hex = /^#?([\da-f]{3}|[\da-f]{6})$/.exec(colour)?.[1];
  if (hex) {
    return (hex.match(hex.length === 3 ? /./g : /../g) ?? []).map((pair) => Number.parseInt(pair.padEnd(2, pair), 16));
  }
  return colour.startsWith('rgb') ? (colour.match(/[\d.]+/g) ?? []).map(Number) : null;
}

const KEYWORD =
  /^(?:def|class|function|func|fn|const|let|var|import|from|return|public|private|static|void|int|new|if|for|while|select|create|insert|update|echo|sudo|git|docker|kubectl)\b/i;

/** Whether the words in each colour are those that an editor has picked out of code. */
export function isSyntaxHighlighting(colours: ReadonlyMap<string, string>, text: string): boolean {
  if (colours.size === 0) return false;
  const hasKeyword = [...colours.values()].some((words) => KEYWORD.test(words));
  if (hasKeyword && /\w\(|[={*]|;$| --?\w|["']$/m.test(text)) return true;
  // The code may follow a question or an explanation.
  const lines = text.split('\n', 200);
  return lines.some((_, at) => looksLikeCode(lines.slice(at, at + 3).join('\n')));
}
