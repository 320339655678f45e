/** Operations on the files of the data folder. None of them hides an error. */
import * as fs from 'node:fs';
import { join } from 'node:path';

export const pathOf = (name: string): string => join(process.env['DATA']!, name);

export function exists(name: string): boolean {
  try {
    fs.statSync(pathOf(name));
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}

export const readOrEmpty = (name: string): Buffer =>
  exists(name) ? fs.readFileSync(pathOf(name)) : Buffer.alloc(0);

export function readJson(name: string): unknown {
  const json = fs.readFileSync(pathOf(name), 'utf8');
  try {
    return JSON.parse(json);
  } catch (cause) {
    throw new Error(`${name} is corrupt`, { cause });
  }
}

export function withFile(name: string, flags: string, use: (file: number) => void): void {
  const file = fs.openSync(pathOf(name), flags);
  try {
    use(file);
  } finally {
    fs.closeSync(file);
  }
}

export const syncFolder = (): void => withFile('.', 'r', fs.fsyncSync);

export function writeAndSync(file: number, content: string | Buffer): void {
  fs.writeFileSync(file, content);
  fs.fsyncSync(file);
}

/** Makes the content durable, but not the name. It is not atomic. */
export const writeFile = (name: string, content: string | Buffer): void =>
  withFile(name, 'w', (file) => writeAndSync(file, content));

/** Atomic and durable. */
export function replaceFile(name: string, content: string | Buffer): void {
  writeFile(`${name}.tmp`, content);
  fs.renameSync(pathOf(`${name}.tmp`), pathOf(name));
  syncFolder();
}
