import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseDelimitedRows } from '#optional/card-files/rules/table/source-rows.ts';

/** Parses the text, and returns each row with its cells joined by `|`. */
const parseRows = (text: string, separator = ',') =>
  Array.from(parseDelimitedRows(text.split('\n'), separator), ({ cells }) => cells.join('|'));

test('any cells that a spreadsheet has quoted are parsed back unchanged', async () => {
  const cell = fc.string({ unit: fc.constantFrom('a', ' ', '"', ',', ';', '\t', '\n') });
  const sheet = fc.array(fc.array(cell, { minLength: 1 }), { minLength: 1 });
  await fc.assert(
    fc.property(sheet, fc.constantFrom(',', ';', '\t'), (rows, separator) => {
      const text = rows
        .map((row) => row.map((cellText) => `"${cellText.replaceAll('"', '""')}"`).join(separator))
        .join('\n');
      expect(Array.from(parseDelimitedRows(text.split('\n'), separator), ({ cells }) => cells)).toEqual(rows);
    }),
  );
});

test.each([
  ['spaces around a quoted cell', 'a, "b,\nc" ,d\ne,f', ['a|b,\nc|d', 'e|f']],
  ['marks that were not doubled', 'a,"the "real" time, here"\nb,c', ['a|the "real" time, here', 'b|c']],
  ['a quotation at the start of a cell', '"Once" means?,"a, b"\nc,d', ['"Once" means?|a, b', 'c|d']],
  ['marks in code that were not doubled', '"a","print("%d" % x)"', ['a|print("%d" % x)']],
  ['an inch that was not doubled', '"a 5" disk, old",b', ['a 5" disk, old|b']],
  ['quotations at both ends of a cell', 'a,"1" + "2" is "12",b', ['a|"1" + "2" is "12"|b']],
  ['a comma in such a quotation', '"a, b" or "c", "d, e"', ['"a, b" or "c"|d, e']],
  ['quotations at the ends of two cells', '"Once" means?,Just "once",b', ['"Once" means?|Just "once"|b']],
  ['a quotation before a quoted cell', '"Once" means?,"a, b",c', ['"Once" means?|a, b|c']],
  ['a cell that is never closed', 'a,"b\nc,d', ['a|"b', 'c|d']],
  ['a stray mark above a quoted cell', 'a,"b\nc,"d, e"', ['a|"b', 'c|d, e']],
  ['the byte order mark of a joined file', 'a,b\n\uFEFF"c, d",e', ['a|b', 'c, d|e']],
])('a sheet is parsed despite %s', (_name, text, rows) => {
  expect(parseRows(text)).toEqual(rows);
});

test('row and line numbers stay correct after a cell with line breaks', () => {
  expect([...parseDelimitedRows(['a,"b', '', 'c"', 'd,e'], ',')].at(-1)).toEqual({
    number: 2,
    line: 3,
    cells: ['d', 'e'],
  });
});

test('a quotation mark that stays open for thousands of lines doesn’t swallow them', () => {
  expect(parseRows(`a,"b${'\nc,d'.repeat(5000)}"`)).toHaveLength(5001);
});
