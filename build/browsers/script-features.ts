/**
 * Finds built-ins and regular expression flags in bundled code that our oldest browsers lack. Bundled code has no type
 * information, so a method is only reported if no older API has a method with the same name. TypeScript's `lib` setting
 * catches the rest, such as `map` on an iterator.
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

interface ScriptUsage {
  readonly file: string;
  /** Global names, such as `CompressionStream`, and their properties, such as `Response.json`. */
  readonly globals: Set<string>;
  readonly methods: Set<string>;
  readonly regexFlags: Set<string>;
  /** The names that the file feature-detects with `typeof`, `in` or `?.`. */
  readonly detectedFeatures: Set<string>;
}

const globalObjects = new Set(['window', 'self', 'globalThis']);
/** MDN lists the members of these globals under the name of their interface. */
const interfaceByGlobal: Readonly<Record<string, string>> = {
  navigator: 'Navigator',
  document: 'Document',
  crypto: 'Crypto',
  performance: 'Performance',
  history: 'History',
};

const BUILT_IN_ADVICE =
  'Use something older, or test for it in the same file (with typeof, in or ?.), or import a fallback in ' +
  'src/device/fallbacks/fallbacks.ts and list it under `polyfilledFeatures` in build/browsers/oldest-browsers.ts.';

/**
 * Returns the unsupported features that the scripts use, except those that are polyfilled or feature-detected in the
 * same file. Pass all the modules in a bundle together, because a name that any of them declares isn't treated as a
 * browser API.
 */
export function checkScriptCompat(scripts: readonly BundledScript[]): CompatIssue[] {
  const declaredNames = { variables: new Set<string>(), properties: new Set<string>() };
  const usages = scripts.map((script) => collectUsage(script, declaredNames));
  return usages.flatMap(({ file, globals, methods, regexFlags, detectedFeatures }) => {
    // Each candidate is a feature's name and the browser that lacks it, or `undefined` if none does.
    const builtIns = [
      ...[...globals]
        .filter((globalName) => !declaredNames.variables.has(globalName.split('.')[0] ?? ''))
        .map((globalName) => [globalName, findBrowserLackingGlobal(globalName)] as const),
      ...[...methods]
        .filter((name) => !declaredNames.properties.has(name))
        .map((name) => [name, findBrowserLackingMethod(name)] as const),
    ].filter(
      ([feature]) =>
        !Object.hasOwn(polyfilledFeatures, feature) && !feature.split('.').some((name) => detectedFeatures.has(name)),
    );
    const flags = [...regexFlags].map((name) => [name, findBrowserLackingFlag(name)] as const);
    const toIssues = (candidates: typeof builtIns, advice: string) =>
      candidates.flatMap(([feature, browser]) => (browser === undefined ? [] : { file, feature, browser, advice }));
    return [...toIssues(builtIns, BUILT_IN_ADVICE), ...toIssues(flags, REGEX_ADVICE)];
  });
}

/** Lists the features that a script uses. It also adds the names that the script declares to `declaredNames`. */
function collectUsage(
  { file, code }: BundledScript,
  declaredNames: Readonly<Record<'variables' | 'properties', Set<string>>>,
): ScriptUsage {
  const usage: ScriptUsage = {
    file,
    globals: new Set(),
    methods: new Set(),
    regexFlags: new Set(),
    detectedFeatures: new Set(),
  };
  const addName = (names: Set<string>, name: string | undefined) => void (name !== undefined && names.add(name));
  const recordDeclaration = (node: ESTree.Node | null | undefined) =>
    addName(declaredNames.variables, getIdentifierName(node));
  const recordFunction = (node: { readonly id?: ESTree.Node | null; readonly params: readonly ESTree.Node[] }) =>
    [node.id, ...node.params].forEach(recordDeclaration);
  const recordRegexFlags = (flags = '') => flags.includes('v') && addName(usage.regexFlags, 'unicodeSets');
  const recordCall = (callee: ESTree.Node, args: readonly ESTree.Node[]) => {
    addName(usage.globals, getIdentifierName(callee));
    if (getIdentifierName(callee) === 'RegExp') recordRegexFlags(getStringValue(args[1]));
  };
  new Visitor({
    VariableDeclarator: ({ id }) => recordDeclaration(id),
    AssignmentPattern: ({ left }) => recordDeclaration(left),
    ArrayPattern: ({ elements }) => elements.forEach(recordDeclaration),
    ObjectPattern: ({ properties }) =>
      properties.forEach((property) => recordDeclaration('value' in property ? property.value : null)),
    ClassDeclaration: ({ id }) => recordDeclaration(id),
    FunctionDeclaration: recordFunction,
    FunctionExpression: recordFunction,
    ArrowFunctionExpression: recordFunction,
    Property: ({ key }) => addName(declaredNames.properties, getIdentifierName(key)),
    MethodDefinition: ({ key }) => addName(declaredNames.properties, getIdentifierName(key)),
    AssignmentExpression: ({ left }) => addName(declaredNames.properties, getPropertyName(left)),
    UnaryExpression: ({ operator, argument }) =>
      operator === 'typeof' && addName(usage.detectedFeatures, getLastName(argument)),
    BinaryExpression: ({ operator, left, right }) => {
      if (operator === 'in') addName(usage.detectedFeatures, getStringValue(left));
      if (operator === 'instanceof') addName(usage.globals, getIdentifierName(right));
    },
    Literal: (node) => 'regex' in node && recordRegexFlags(node.regex.flags),
    NewExpression: (node) => recordCall(node.callee, node.arguments),
    CallExpression: (node) => {
      recordCall(node.callee, node.arguments);
      addName(node.optional ? usage.detectedFeatures : usage.methods, getPropertyName(node.callee));
    },
    MemberExpression: (node) => {
      if (node.optional) addName(usage.detectedFeatures, getLastName(node.object));
      const object = getIdentifierName(node.object);
      const property = getPropertyName(node);
      if (object !== undefined && property !== undefined) {
        usage.globals.add(globalObjects.has(object) ? property : `${object}.${property}`);
      }
    },
  }).visit(parseSync('module.js', code).program);
  return usage;
}

const getIdentifierName = (node: ESTree.Node | null | undefined) =>
  node?.type === 'Identifier' ? node.name : undefined;
const getPropertyName = (node: ESTree.Node) =>
  node.type === 'MemberExpression' && !node.computed ? getIdentifierName(node.property) : undefined;
/** Returns the last name in an expression, such as `b` for `a.b`, `a?.b` or just `b`. */
const getLastName = (node: ESTree.Node) =>
  getIdentifierName(node) ?? getPropertyName(node.type === 'ChainExpression' ? node.expression : node);

function getStringValue(node: ESTree.Node | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('');
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined;
}

const findBrowserLackingFlag = (name: string): string | undefined =>
  findUnsupportedBrowser(findCompatFeature('javascript', 'builtins', 'RegExp', name), 'script');

/** Takes a global or one of its members, such as `Response` or `Response.json`. */
function findBrowserLackingGlobal(globalName: string): string | undefined {
  const [name = '', property = ''] = globalName.split('.');
  const owner =
    findCompatFeature('javascript', 'builtins', name) ??
    findCompatFeature('api', name) ??
    findCompatFeature('api', 'Window', name);
  const member =
    findCompatFeature('javascript', 'builtins', name, property) ??
    findCompatFeature('api', name, `${property}_static`) ??
    findCompatFeature('api', interfaceByGlobal[name] ?? '', property);
  return findUnsupportedBrowser(owner, 'script') ?? findUnsupportedBrowser(member, 'script');
}

let unsupportedBrowserByMethod: Map<string, string | undefined> | undefined;

/**
 * Returns a browser that lacks the method. If several APIs have a method with this name, and our oldest browsers all
 * support one of those, it returns `undefined`.
 */
function findBrowserLackingMethod(name: string): string | undefined {
  if (!unsupportedBrowserByMethod) {
    unsupportedBrowserByMethod = new Map();
    const { api, javascript } = loadCompatData();
    for (const owner of [...Object.values(javascript.builtins ?? {}), ...Object.values(api)]) {
      for (const [key, feature] of Object.entries(owner)) {
        const member = key.replace(/_static$/, '');
        // A stored `undefined` means that some API's method with this name is supported, so never overwrite that.
        if (!unsupportedBrowserByMethod.has(member) || unsupportedBrowserByMethod.get(member) !== undefined) {
          unsupportedBrowserByMethod.set(member, findUnsupportedBrowser(feature, 'script'));
        }
      }
    }
  }
  return unsupportedBrowserByMethod.get(name);
}
