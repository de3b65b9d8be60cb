/** Recognises a language's name or code, as used in the column headers of a word list. */

const LANGUAGE_CODES =
  'ar bg bn ca cs cy da de el en eo es et eu fa fi fr ga he hi hr hu id is it ja ko la lt lv ms nb nl no pl pt ro ru sk sl sr sv sw ta th tr uk ur vi zh'.split(
    ' ',
  );

/** We recognise each language's name in these locales, as well as in the language itself. */
const NAME_LOCALES = ['en', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'pl', 'ru', 'tr', 'ja', 'ko', 'zh'];

/** People also use country codes and three-letter codes. Each entry is `alias:code`. */
const CODE_ALIASES =
  'jp:ja cn:zh kr:ko cz:cs dk:da gr:el se:sv ua:uk eng:en ger:de deu:de fre:fr fra:fr spa:es esp:es ita:it por:pt rus:ru jpn:ja zho:zh kor:ko nld:nl pol:pl';

let codesByName: ReadonlyMap<string, string> | undefined;

function buildCodesByName(): ReadonlyMap<string, string> {
  const formatters = NAME_LOCALES.map((locale) => new Intl.DisplayNames(locale, { type: 'language' }));
  const entries = LANGUAGE_CODES.flatMap((code) =>
    [...formatters, new Intl.DisplayNames(code, { type: 'language' })]
      .map((formatter) => formatter.of(code) ?? code)
      .concat(code)
      .map((name) => [name.toLowerCase(), code] as const),
  );
  return new Map([...entries, ...CODE_ALIASES.split(' ').map((pair) => pair.split(':') as [string, string])]);
}

/**
 * Finds the language code for a cell such as "de", "en-GB", "Français", "Spanish (Mexico)", "word_de" or "Text (EN)".
 */
export function findLanguageCode(cell: string): string | undefined {
  if (cell.length > 40) return undefined;
  codesByName ??= buildCodesByName();
  const name = cell.trim().toLowerCase().normalize();
  // Split a two-part name, such as "word_de", "text (en)" or "en-gb".
  const [, prefix = '', suffix = ''] = /^([^_(]+?)(?:_| ?\(|-(?=\w\w$))([^()]+)\)?$/.exec(name) ?? [];
  return codesByName.get(name) ?? codesByName.get(prefix) ?? codesByName.get(suffix);
}
