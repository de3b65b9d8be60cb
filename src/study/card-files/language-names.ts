/** Recognises the name or the code of a language, as it heads a column of a word list. */

const CODES =
  'ar bg bn ca cs cy da de el en eo es et eu fa fi fr ga he hi hr hu id is it ja ko la lt lv ms nb nl no pl pt ro ru sk sl sr sv sw ta th tr uk ur vi zh'.split(
    ' ',
  );

/** Besides its own, a language's name is known in these. */
const NAMED_IN = ['en', 'de', 'fr', 'es', 'it', 'pt', 'nl', 'pl', 'ru', 'tr', 'ja', 'ko', 'zh'];

/** People also write the code of a country, or three letters. */
const otherCodes =
  'jp:ja cn:zh kr:ko cz:cs dk:da gr:el se:sv ua:uk eng:en ger:de deu:de fre:fr fra:fr spa:es esp:es ita:it por:pt rus:ru jpn:ja zho:zh kor:ko nld:nl pol:pl';

let codesByName: ReadonlyMap<string, string> | undefined;

function allNames(): ReadonlyMap<string, string> {
  const namers = NAMED_IN.map((locale) => new Intl.DisplayNames(locale, { type: 'language' }));
  const named = CODES.flatMap((code) =>
    [...namers, new Intl.DisplayNames(code, { type: 'language' })]
      .map((namer) => namer.of(code) ?? code)
      .concat(code)
      .map((name) => [name.toLowerCase(), code] as const),
  );
  return new Map([...named, ...otherCodes.split(' ').map((pair) => pair.split(':') as [string, string])]);
}

/** The code of the language in "de", "en-GB", "Français", "Spanish (Mexico)", "word_de" or "Text (EN)". */
export function findLanguageCode(cell: string): string | undefined {
  if (cell.length > 40) return undefined;
  codesByName ??= allNames();
  const name = cell.trim().toLowerCase().normalize();
  const [, head = '', tail = ''] = /^([^_(]+?)(?:_| ?\(|-(?=\w\w$))([^()]+)\)?$/.exec(name) ?? [];
  return codesByName.get(name) ?? codesByName.get(head) ?? codesByName.get(tail);
}
