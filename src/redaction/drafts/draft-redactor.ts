/**
 * The redactor for what `dsp init` writes. A draft must still run, so a name alone hides nothing:
 * `password: 'example'` from a Compose file is as public as that file.
 */
import { basename } from 'node:path';
import { repositoryOf, unignoredFilesWith } from '../../core/host/git.ts';
import { addEnvironment } from '../current.ts';
import { replaceIssuedKeys } from '../patterns.ts';
import { Redactor } from '../redactor.ts';

/** Such a file is private even where nothing tells git so. */
export const isEnvFile = (path: string): boolean =>
  /^\.env(\.|$)(?!.*(example|sample|template|dist|defaults)$)/.test(basename(path));

export class DraftRedactor {
  /** Begins with the secrets of the shell and of the folder's `.env` files. */
  readonly secrets = new Redactor();
  readonly #folder: string;
  readonly #committed = new Map<string, boolean>();

  constructor(folder: string) {
    this.#folder = folder;
    addEnvironment([folder], this.secrets);
  }

  /** Replaces issued keys, and each encoding of a known secret that the project does not commit. */
  redact(text: string, replacement: string): string {
    const withoutKnown = this.secrets.replaceKnown(text, (form, secret) =>
      this.#isCommitted(secret) ? form : replacement,
    );
    return replaceIssuedKeys(withoutKnown, replacement);
  }

  /** A password in `.env` is often a copy of the sample's, or the name of the project. */
  #isCommitted(secret: string): boolean {
    return this.#committed.getOrInsertComputed(secret, () =>
      unignoredFilesWith(repositoryOf(this.#folder), secret).some((path) => !isEnvFile(path)),
    );
  }
}
