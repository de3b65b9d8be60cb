/** Common words that say nothing about a text's subject. Search leaves them out of both its index and queries. */
export const stopWords: ReadonlySet<string> = new Set(
  'the and for that with this but not are was were you your its from have has had can may then than they them their there which what when where who how will would could one two into only also each more most other some such same both out all any been being does did too very here because while after before about over under between'.split(
    ' ',
  ),
);
