/** Recognises a row of column names. The learner can correct the result, because no list has every language. */
import { findLanguageCode } from './language-names.ts';
import { dropBlankCells, containsCloze, fractionWhere } from './source-rows.ts';

/** The earlier a role stands here, the surer its names are. A `term` is the question only if no column is a `question`. */
const namesByRole = {
  question: `question q front prompt frage vorderseite recto pregunta anverso frente pergunta domanda fronte vraag voorkant
    pytanie przód otázka fråga framsida spørgsmål spørsmål kysymys kérdés întrebare soru ön pertanyaan câu_hỏi вопрос питання
    ερώτηση سؤال سوال שאלה प्रश्न คำถาม 问题 問題 正面 質問 表面 表 질문 문제 앞면 side_1 side_a`,
  answer: `answer a back response solution antwort rückseite lösung réponse verso respuesta reverso dorso resposta risposta
    retro antwoord achterkant odpowiedź tył odpověď odpoveď svar baksida vastaus válasz răspuns cevap yanıt arka jawaban
    trả_lời câu_trả_lời đáp_án ответ відповідь απάντηση جواب إجابة پاسخ תשובה उत्तर คำตอบ 答案 回答 背面 答え 解答 裏面 裏 답 답변 정답
    뒷면 side_2 side_b`,
  term: `term word concept phrase text cloze expression vocabulary acronym command begriff wort terme mot término palabra
    concepto termo palavra termine parola термин слово 单词 単語 用語 단어`,
  meaning: `definition meaning translation description bedeutung übersetzung erklärung définition traduction definición
    significado traducción definição tradução definizione определение перевод 释义 意味 뜻`,
  remark: `extra back_extra explanation remark`,
  tags: `tag label schlagwort schlagwörter étiquette etiqueta метки теги 标签 タグ 태그`,
  topic: `topic category subject deck chapter section thema kategorie thème catégorie tema categoría тема 分类`,
  guid: `guid`,
  other: `id no nr # number note comment hint example source target key value author owner date difficulty level type status english german
    french spanish italian portuguese dutch russian japanese chinese korean deutsch englisch français anglais español inglés
    kanji kana romaji reading pinyin hanzi`,
} as const;

export type ColumnRole = keyof typeof namesByRole;

export const normaliseColumnName = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFKD')
    .replaceAll(/[\u0300-\u036f]/g, '');

const roles = new Map(
  Object.entries(namesByRole).flatMap(([role, names]) =>
    names.split(/\s+/).map((name) => [normaliseColumnName(name).replaceAll('_', ' '), role as ColumnRole] as const),
  ),
);

/** "Question", "QUESTIONS:", "front_text", "Correct answer" and "Back (English)" all name their column. */
export function findColumnRole(cell: string): ColumnRole | undefined {
  if (cell.length > 40) return undefined;
  const name = normaliseColumnName(cell)
    .replaceAll(/\(.*\)|[*:._]/g, ' ')
    .trim()
    .replace(/^(?:#|correct|card|the)\s*(?=\S)| +(?:text|side)$/g, '');
  return roles.get(name) ?? (name.length > 3 ? roles.get(name.replace(/[sn]$/, '')) : undefined);
}

/** Whether a row names both sides of a card, which is certain enough to believe it below a title too. */
export function hasBothSideNames(cells: readonly string[]): boolean {
  const found = cells.map(findColumnRole);
  const has = (...wanted: ColumnRole[]) => wanted.some((role) => found.includes(role));
  return has('question', 'term') && has('answer', 'meaning', 'remark');
}

/** Whether the first row of a table holds names. In doubt it is a card, because a lost card is worse than a silly one. */
export function isHeaderRow(cells: readonly string[], below: readonly (readonly string[])[]): boolean {
  const filled = dropBlankCells(cells);
  const known = filled.filter((cell) => cell.trim().length > 1 && findColumnRole(cell) !== undefined);
  if (hasBothSideNames(cells)) return true;
  // In a deck about languages, every row names some.
  if (looksLikeColumnNames(cells) && namesLanguage(cells) && fractionWhere(below, namesLanguage) > 0.5) return false;
  if (new Set(known).size >= 2 || areLanguages(filled) || areNumberedAlike(filled, below)) return true;
  if (isUnlikeOthers(cells, below)) return true;
  if (!filled.every((cell) => /^[\p{L}\p{M}_#]+(?: [\p{L}\p{M}]+)?$/u.test(cell.trim()))) return false;
  if (known.some((cell) => findColumnRole(cell) === 'question' || findColumnRole(cell) === 'answer')) return true;
  // In a language that we do not know, bare words above a column of questions are still names.
  const asks = (column: number) => fractionWhere(below, (row) => looksLikeQuestion(row[column] ?? '')) >= 0.8;
  return below.length >= 2 && filled.every((cell) => !cell.trim().includes(' ')) && cells.some((_, at) => asks(at));
}

const namesLanguage = (cells: readonly string[]): boolean => cells.some((cell) => findLanguageCode(cell) !== undefined);

/** As in "de,en", "Polski,Español", "word_de,word_en" or "Term,FR". The same language twice is a card about its name. */
function areLanguages(filled: readonly string[]): boolean {
  if (!looksLikeColumnNames(filled)) return false;
  const languages = filled.flatMap((cell) => findLanguageCode(cell) ?? []);
  const areAllNames = filled.every(
    (cell) => findLanguageCode(cell) !== undefined || findColumnRole(cell) !== undefined,
  );
  return new Set(languages).size > 1 || (languages.length === 1 && areAllNames);
}

/** As in "Field 1,Field 2" or "col_a,col_b", unless the rows below are like that too. */
function areNumberedAlike(filled: readonly string[], below: readonly (readonly string[])[]): boolean {
  const isNumbered = (cells: readonly string[]): boolean => {
    const [one = '', other = ''] = cells.map((cell) => cell.trim().toLowerCase());
    const stem = /^(\p{L}{3,12}[ _-]?)[01]$|^(\p{L}{3,12}[ _-])a$/u.exec(one);
    return stem !== null && other.slice(0, -1) === one.slice(0, -1) && /[12b]$/.test(other) && one !== other;
  };
  return isNumbered(filled) && !below.some(isNumbered);
}

const LEAST_OTHERS = 5;
const wordsIn = (cell: string): number => cell.trim().slice(0, 200).split(/\s+/).length;
const isLatin = (cell: string): boolean => !/[^\P{L}\p{Script=Latin}]/u.test(cell.slice(0, 200));

const isLabel = (cell: string): boolean =>
  cell.length <= 40 &&
  wordsIn(cell) <= 3 &&
  /\p{L}/u.test(cell) &&
  !/[?？؟.!。]\s*$/.test(cell) &&
  !containsCloze(cell);

/** Whether a row could be names in some language, as the first row of most word lists could. */
export const looksLikeColumnNames = (cells: readonly string[]): boolean =>
  dropBlankCells(cells).length > 1 && dropBlankCells(cells).every((cell) => isLabel(cell) || cell.trim() === '#');

/** Whether a row has only short labels, above a column of questions, of long sentences or in another script. */
function isUnlikeOthers(cells: readonly string[], below: readonly (readonly string[])[]): boolean {
  if (below.length < LEAST_OTHERS || !dropBlankCells(cells).every(isLabel)) return false;
  return cells.some((name, column) => {
    const differs = (cell = ''): boolean =>
      looksLikeQuestion(cell) || wordsIn(cell) > wordsIn(name) + 3 || isLatin(cell) !== isLatin(name);
    return name.trim() !== '' && fractionWhere(below, (row) => differs(row[column])) >= 0.95;
  });
}

export const looksLikeQuestion = (cell: string): boolean => /[?？؟]\s*$/.test(cell) || containsCloze(cell);
