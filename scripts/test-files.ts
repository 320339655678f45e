/** Prints the test files of `quick`, `all` or an area, for `.ci/run`. */
import { messageOf } from '../src/core/errors.ts';
import { testFilesOf } from '../test/support/areas.ts';

try {
  process.stdout.write(`${testFilesOf(process.argv[2] ?? '').join('\n')}\n`);
} catch (error) {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exitCode = 64;
}
