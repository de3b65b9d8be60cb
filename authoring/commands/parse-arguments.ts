import { parseArgs, type ParseArgsConfig } from 'node:util';

/** Like `parseArgs`, but a bad argument ends the process with one line, because a stack trace would bury its name. */
export function parseArguments<Config extends ParseArgsConfig>(config: Config): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    console.error((error as Error).message);
    return process.exit(1);
  }
}
