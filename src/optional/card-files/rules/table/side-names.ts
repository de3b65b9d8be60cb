/**
 * Extra column names for a card's two sides. Many are also ordinary words, so they only count if a table's first row
 * names both sides. Those in `findColumnRole` also affect the choice of separators, JSON lists and Markdown styles.
 */
import { normaliseColumnName, findColumnRole } from './column-names.ts';

/** Column indexes. */
export interface SideColumns {
  readonly question: number;
  readonly answer: number;
}

/** Returns the question and answer columns, if this row names both. */
export function findSideColumns(cells: readonly string[]): SideColumns | undefined {
  const sideByColumn = cells.map(detectSide);
  const question = sideByColumn.indexOf('question');
  const answer = sideByColumn.indexOf('answer');
  return question >= 0 && answer >= 0 ? { question, answer } : undefined;
}

const toNameSet = (names: string): ReadonlySet<string> => new Set(normaliseColumnName(names).split(/\s+/));

/** Names are listed without spaces or punctuation. */
const frontNames =
  toNameSet(`obverse cue clue ques qn 1 one first vorne vorn vokabel avant devant faceavant delante frontal
  partedelantera carafrontal davanti domande voorzijde vragen woord begrip forside framside fremside ord begrepp frågor
  etupuoli sana awers pytania słowo pojęcie přednístrana líc slovo pojem előlap szó față cuvânt önyüz sorular kelime
  terim depan kata istilah mặttrước từ thuậtngữ лицо лицеваясторона передняясторона вопросы запитання термін μπροστά λέξη
  السؤال الكلمة كلمة المصطلح الوجه מילה सवाल शब्द ด้านหน้า คำศัพท์ 前面 题目 題目 單字 單詞 词语 术语 おもて 問い 問 앞 용어`);

const backNames =
  toNameSet(`reverse rear flip ans def 2 two second hinten rueckseite loesung uebersetzung arrière dos derrière
  facearrière detrás atrás trasera partetrasera posterior caraposterior trás dietro risposte significato traduzione
  achterzijde antwoorden betekenis vertaling definitie bagside bakside betydning betydelse översättning takapuoli
  käännös rewers odpowiedzi tłumaczenie definicja znaczenie zadnístrana rub překlad význam definice hátlap jelentés spate
  traducere arkayüz cevaplar anlam tanım belakang arti definisi mặtsau nghĩa địnhnghĩa оборот обратнаясторона
  оборотнаясторона задняясторона ответы значение переклад визначення πίσω μετάφραση الجواب الإجابة المعنى معنى التعريف الظهر
  תרגום जवाब अर्थ ด้านหลัง ความหมาย 反面 后面 後面 意思 定义 定義 解释 翻译 翻譯 うら 答 訳 뒤 의미 정의`);

/** Matches the filler words around the name in "FRONTSIDE", "questionText" or "Back of the card". */
const FILLER_PATTERN =
  /^(?:(?:flash)?card|side)|(?:(?:of(?:the)?)?(?:flash)?card|side|face|text|content|field|html)+$/g;

function detectSide(cell: string): keyof SideColumns | undefined {
  if (cell.length > 40) return undefined;
  // Ignore punctuation, spaces and any note in parentheses, as in "Front (English)".
  const fullName = normaliseColumnName(cell).replaceAll(/\(.*\)|[\s*:._-]/g, '');
  const name = fullName.replaceAll(FILLER_PATTERN, '');
  // "Side one" names a side, but "one" on its own could be a vocabulary word.
  if (/^(?:[a-z\d]|one|two|first|second)$/.test(name) && !fullName.includes('side')) return undefined;
  const role = findColumnRole(cell) ?? findColumnRole(fullName.replace(/^side/, 'side ')) ?? findColumnRole(name);
  if (role === 'question' || role === 'term' || frontNames.has(name)) return 'question';
  return role === 'answer' || role === 'meaning' || backNames.has(name) ? 'answer' : undefined;
}
