/** Builds the image of `dsp container` from the Dockerfile that the package ships. */
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { environmentError, usageError } from '../../core/errors.ts';
import { printMessage } from '../output.ts';
import { packageFolder } from '../package-folder.ts';

export interface ImageSettings {
  readonly base: string | undefined;
  readonly packages: readonly string[];
}

/** A Debian package name, with or without a version. */
const packageName = /^[a-z\d][a-z\d+.-]+(=[\w.+:~-]+)?$/;
const quotedLinesMax = 8;
/** A build from Docker's cache ends sooner, and needs no announcement. */
const silentMs = 3000;

/** Resolves to the image's name. */
export async function buildImage({ base, packages }: ImageSettings): Promise<string> {
  const invalid = packages.find((name) => !packageName.test(name));
  if (invalid !== undefined)
    throw usageError(`--install: "${invalid}" is not the name of a package`, '--install a,b');
  const settings = [
    ...(base === undefined ? [] : [`--build-arg=BASE=${base}`]),
    `--build-arg=PACKAGES=${packages.join(' ')}`,
  ];
  const digest = createHash('sha256').update(settings.join()).digest('hex');
  const image = `dsp-container:${digest.slice(0, 16)}`;
  const context = fileURLToPath(new URL('container', packageFolder));
  using _announcement = setTimeout(() => printMessage(`building the image ${image}`), silentMs);
  const build = await execa('docker', ['build', '--force-rm', '-t', image, ...settings, context], {
    all: true,
    reject: false,
    stdin: 'ignore',
  });
  if (!build.failed) return image;
  const lines = build.all.split('\n').filter((line) => line.trim() !== '');
  const errors = lines.filter((line) => /\bE: /.test(line));
  printMessage([...new Set([...errors, ...lines.slice(-quotedLinesMax)])]);
  throw environmentError(
    'the image of the container cannot be built',
    '--base must be Debian or Ubuntu with Node.js 26, and --install must name its packages',
  );
}
