/** The option with which a command prints one JSON document, and nothing else. */
import { Option } from 'commander';
import { say } from './say.ts';

export interface JsonOptions {
  readonly json?: boolean;
}

export function jsonOption(): Option {
  return new Option('--json', say({ en: 'print the results as JSON', zh: '以 JSON 输出结果' }));
}
