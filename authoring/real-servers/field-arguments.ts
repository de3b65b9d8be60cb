import { parseArgs } from 'node:util';

/** Parses the arguments of `npm run field`, which `commands/field.ts` documents. Throws if an option is unknown. */
export const parseFieldArguments = (args: string[]) =>
  parseArgs({
    args,
    options: {
      write: { type: 'boolean', default: false },
      lists: { type: 'boolean', default: false },
      blocks: { type: 'boolean', default: false },
      zsh: { type: 'boolean', default: false },
    },
    allowPositionals: true,
  });
