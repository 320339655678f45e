/**
 * Makes sure that a checkout has a Node that can run dsp, after npm has installed its packages.
 *
 * The pinned Node is optional: a release may lack the build for a platform, and the Linux build
 * does not start without glibc and libatomic. The Node that runs npm then takes over, if it is new
 * enough. That Node also runs this script, which therefore is plain JavaScript.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = new URL('../../', import.meta.url);
const pinnedNode = fileURLToPath(new URL('node_modules/.bin/node', root));
const manifest = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'));
const neededMajor = Number.parseInt(manifest.optionalDependencies.node, 10);

if (spawnSync(pinnedNode, ['--version']).status !== 0) {
  // npm puts this folder first on PATH, where a broken program would hide the machine's own.
  rmSync(pinnedNode, { force: true });
  const problem = `the pinned Node could not be installed for ${process.platform}-${process.arch}`;
  if (Number.parseInt(process.versions.node, 10) >= neededMajor) {
    process.stdout.write(`dsp: ${problem}; using this machine's Node ${process.versions.node}\n`);
  } else {
    process.stderr.write(
      `dsp: ${problem}, and this machine's Node ${process.versions.node} is too old\n` +
        `  hint: install Node ${neededMajor} or newer, and run npm ci again\n`,
    );
    process.exitCode = 69;
  }
}
