/**
 * Finds the built-ins and regular expression flags in bundled code that the oldest browsers lack. The code has no types
 * any more, so a method is found only if its name belongs to nothing older. TypeScript's `lib` keeps out the rest, such
 * as `map` on an iterator.
 */
import { parseSync, Visitor, type ESTree } from 'vite';
import {
  loadCompatData,
  polyfilledFeatures,
  findCompatFeature,
  findUnsupportedBrowser,
  type CompatIssue,
} from './oldest-browsers.ts';
import { REGEX_ADVICE } from './regex-features.ts';

export interface BundledScript {
  readonly file: string;
  readonly code: string;
}

interface Uses {
  readonly file: string;
  /** Names, as in `CompressionStream`, and their properties, as in `Response.json`. */
  readonly globals: Set<string>;
  readonly methods: Set<string>;
  readonly regexFlags: Set<string>;
  /** What the file asks about with `typeof`, `in` or `?.` before it uses it. */
  readonly tested: Set<string>;
}

const globalObjects = new Set(['window', 'self', 'globalThis']);
const instances: Readonly<Record<string, string>> = {
  navigator: 'Navigator',
  document: 'Document',
  crypto: 'Crypto',
  performance: 'Performance',
  history: 'History',
};

const BUILT_IN_ADVICE =
  'Use something older, or test for it in the same file (with typeof, in or ?.), or import a fallback in ' +
  'src/device/fallbacks/fallbacks.ts and list it under `fallbacks` in build/browsers/oldest-browsers.ts.';

/** Pass all modules of one program, because a name that any of them declares is not the browser's. */
export function checkScriptCompat(scripts: readonly BundledScript[]): CompatIssue[] {
  const own = { variables: new Set<string>(), properties: new Set<string>() };
  const allUses = scripts.map((script) => usesIn(script, own));
  return allUses.flatMap(({ file, globals, methods, regexFlags, tested }) => {
    const builtIns = [
      ...[...globals]
        .filter((path) => !own.variables.has(path.split('.')[0] ?? ''))
        .map((path) => [path, globalLackedBy(path)] as const),
      ...[...methods].filter((name) => !own.properties.has(name)).map((name) => [name, methodLackedBy(name)] as const),
    ].filter(([path]) => !Object.hasOwn(polyfilledFeatures, path) && !path.split('.').some((name) => tested.has(name)));
    const syntax = [...regexFlags].map((name) => [name, flagLackedBy(name)] as const);
    const findings = (found: typeof builtIns, advice: string) =>
      found.flatMap(([feature, browser]) => (browser === undefined ? [] : { file, feature, browser, advice }));
    return [...findings(builtIns, BUILT_IN_ADVICE), ...findings(syntax, REGEX_ADVICE)];
  });
}

function usesIn({ file, code }: BundledScript, own: Readonly<Record<'variables' | 'properties', Set<string>>>): Uses {
  const uses: Uses = { file, globals: new Set(), methods: new Set(), regexFlags: new Set(), tested: new Set() };
  const add = (names: Set<string>, name: string | undefined) => void (name !== undefined && names.add(name));
  const declare = (node: ESTree.Node | null | undefined) => add(own.variables, variableName(node));
  const declareFunction = (node: { readonly id?: ESTree.Node | null; readonly params: readonly ESTree.Node[] }) =>
    [node.id, ...node.params].forEach(declare);
  const readFlags = (flags = '') => flags.includes('v') && add(uses.regexFlags, 'unicodeSets');
  const readCall = (callee: ESTree.Node, parameters: readonly ESTree.Node[]) => {
    add(uses.globals, variableName(callee));
    if (variableName(callee) === 'RegExp') readFlags(textOf(parameters[1]));
  };
  new Visitor({
    VariableDeclarator: ({ id }) => declare(id),
    AssignmentPattern: ({ left }) => declare(left),
    ArrayPattern: ({ elements }) => elements.forEach(declare),
    ObjectPattern: ({ properties }) => properties.forEach((each) => declare('value' in each ? each.value : null)),
    ClassDeclaration: ({ id }) => declare(id),
    FunctionDeclaration: declareFunction,
    FunctionExpression: declareFunction,
    ArrowFunctionExpression: declareFunction,
    Property: ({ key }) => add(own.properties, variableName(key)),
    MethodDefinition: ({ key }) => add(own.properties, variableName(key)),
    AssignmentExpression: ({ left }) => add(own.properties, propertyName(left)),
    UnaryExpression: ({ operator, argument }) => operator === 'typeof' && add(uses.tested, lastName(argument)),
    BinaryExpression: ({ operator, left, right }) => {
      if (operator === 'in') add(uses.tested, textOf(left));
      if (operator === 'instanceof') add(uses.globals, variableName(right));
    },
    Literal: (node) => 'regex' in node && readFlags(node.regex.flags),
    NewExpression: (node) => readCall(node.callee, node.arguments),
    CallExpression: (node) => {
      readCall(node.callee, node.arguments);
      add(node.optional ? uses.tested : uses.methods, propertyName(node.callee));
    },
    MemberExpression: (node) => {
      if (node.optional) add(uses.tested, lastName(node.object));
      const object = variableName(node.object);
      const property = propertyName(node);
      if (object !== undefined && property !== undefined) {
        uses.globals.add(globalObjects.has(object) ? property : `${object}.${property}`);
      }
    },
  }).visit(parseSync('module.js', code).program);
  return uses;
}

const variableName = (node: ESTree.Node | null | undefined) => (node?.type === 'Identifier' ? node.name : undefined);
const propertyName = (node: ESTree.Node) =>
  node.type === 'MemberExpression' && !node.computed ? variableName(node.property) : undefined;
const lastName = (node: ESTree.Node) =>
  variableName(node) ?? propertyName(node.type === 'ChainExpression' ? node.expression : node);

function textOf(node: ESTree.Node | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('');
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

const flagLackedBy = (name: string): string | undefined =>
  findUnsupportedBrowser(findCompatFeature('javascript', 'builtins', 'RegExp', name), 'script');

function globalLackedBy(path: string): string | undefined {
  const [name = '', property = ''] = path.split('.');
  const owner =
    findCompatFeature('javascript', 'builtins', name) ??
    findCompatFeature('api', name) ??
    findCompatFeature('api', 'Window', name);
  const member =
    findCompatFeature('javascript', 'builtins', name, property) ??
    findCompatFeature('api', name, `${property}_static`) ??
    findCompatFeature('api', instances[name] ?? '', property);
  return findUnsupportedBrowser(owner, 'script') ?? findUnsupportedBrowser(member, 'script');
}

let methods: Map<string, string | undefined> | undefined;

/** If objects of several kinds have a method of this name, it is found only if each of them is lacking somewhere. */
function methodLackedBy(name: string): string | undefined {
  if (!methods) {
    methods = new Map();
    const { api, javascript } = loadCompatData();
    for (const owner of [...Object.values(javascript.builtins ?? {}), ...Object.values(api)]) {
      for (const [key, feature] of Object.entries(owner)) {
        const member = key.replace(/_static$/, '');
        if (!methods.has(member) || methods.get(member) !== undefined)
          methods.set(member, findUnsupportedBrowser(feature, 'script'));
      }
    }
  }
  return methods.get(name);
}
