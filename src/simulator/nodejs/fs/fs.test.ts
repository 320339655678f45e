/** `node:fs` on a simulated disk, compared with the real one in a separate folder. */
import realFs from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { fc, test as property } from '@fast-check/vitest';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { scaled } from '../../../../test/support/size.ts';
import { seededRandom } from '../../../core/random.ts';
import type { SimulatedDisk } from '../../../runtimes/disks/model/disk.ts';
import { simulatedNode, type SimulatedNode } from '../../simulated-node.fixture.ts';
import { fsOf } from './fs.ts';
import { fsModuleOf } from './module.ts';

type Fs = typeof realFs;

const folder = '/data';

interface OwnNode extends SimulatedNode {
  /** The `node:fs` of the node's current process. */
  readonly fs: () => Fs;
  readonly disk: SimulatedDisk;
}

function newNode(seed = 1): OwnNode {
  const node = simulatedNode(seed);
  node.simulation.time.turnAfterEveryEvent();
  const disk = node.simulation.disk(node.id);
  disk.tree.provideFolder(folder, 0, false);
  // Without the wait for a thread, no call overtakes another; disorder.test.ts has that.
  const host = () => Object.assign(node.env(), { fileDelayMs: 0 });
  return { ...node, disk, fs: () => fsOf(host(), disk, ownProcess) as unknown as Fs };
}

const output = { write: () => true };
const ownProcess = { cwd: () => folder, stdout: output, stderr: output };

const names = ['a', 'b', 'a/x', 'b/y', 'a/x/z', 'c', 'missing/x'];
const name = fc.constantFrom(...names);
const text = fc.stringMatching(/^[a-z]{0,8}$/);
const small = fc.nat({ max: 12 });
const flags = fc.constantFrom('r', 'r+', 'w', 'wx', 'w+', 'a', 'ax', 'a+');

/** A call: the name of its function, and its arguments. `file` stands for the last opened file. */
const call = fc.oneof(
  fc.tuple(fc.constant('mkdir'), name, fc.constantFrom({}, { recursive: true })),
  fc.tuple(fc.constant('open'), name, flags),
  fc.tuple(fc.constant('close'), fc.constant('file')),
  fc.tuple(fc.constant('write'), fc.constant('file'), text, fc.option(small)),
  fc.tuple(fc.constant('ftruncate'), fc.constant('file'), small),
  fc.tuple(fc.constantFrom('fsync', 'fdatasync'), fc.constant('file')),
  fc.tuple(fc.constantFrom('writeFile', 'appendFile'), name, text),
  fc.tuple(fc.constant('readFile'), name, fc.constantFrom('utf8', 'hex')),
  fc.tuple(fc.constant('truncate'), name, small),
  fc.tuple(fc.constantFrom('rename', 'copyFile', 'link'), name, name),
  fc.tuple(fc.constantFrom('unlink', 'rmdir', 'access'), name),
  fc.tuple(fc.constant('rm'), name, fc.constantFrom({}, { force: true }, { recursive: true })),
  fc.tuple(fc.constant('readdir'), fc.constantFrom('', 'a', 'c'), fc.constant({ recursive: true })),
  fc.tuple(fc.constant('stat'), name, fc.constantFrom({}, { throwIfNoEntry: false })),
);

/** What a program can tell about the result: numbers of files and times differ. */
function told(called: () => unknown, tell = errorFields): unknown {
  try {
    const result = called();
    if (result instanceof realFs.Stats)
      return { isFile: result.isFile(), size: result.isFile() && result.size, mode: result.mode };
    return Array.isArray(result) ? result.map(String).toSorted((a, b) => (a < b ? -1 : 1)) : result;
  } catch (error) {
    return tell(error);
  }
}

function errorFields(error: unknown): unknown {
  const { message, code, errno, syscall } = error as NodeJS.ErrnoException;
  return { message, code, errno, syscall };
}

let real: string;
beforeEach(() => {
  real = realFs.mkdtempSync(join(tmpdir(), 'dsp-fs-'));
});
afterEach(() => realFs.rmSync(real, { recursive: true, force: true }));

describe('simulated files', () => {
  property.prop([fc.array(call, { maxLength: 40 })], { numRuns: scaled(1000) })(
    'answer every sequence of calls as real ones do',
    (calls) => {
      realFs.rmSync(real, { recursive: true });
      realFs.mkdirSync(real);
      const answers = (fs: Fs, top: string): unknown[] => {
        const functions = fs as unknown as Record<string, (...given: unknown[]) => unknown>;
        let file = 999_999;
        const opened = new Set<number>();
        const results = calls.map(([what, first, ...others]) => {
          const paths = ['rename', 'copyFile', 'link'].includes(what);
          const given = [
            first === 'file' ? file : join(top, first),
            ...(paths ? others.map((each) => join(top, each as string)) : others),
          ];
          return told(() => {
            const result = functions[`${what}Sync`]!(...given);
            if (what === 'close') opened.delete(file);
            if (what !== 'open') return result;
            file = result as number;
            opened.add(file);
            return 'opened';
          });
        });
        for (const each of opened) fs.closeSync(each);
        return JSON.parse(JSON.stringify(results).replaceAll(top, folder)) as unknown[];
      };
      expect(answers(newNode().fs(), folder)).toEqual(answers(realFs, real));
    },
  );
});

describe('calls that wait for the disk', () => {
  test('take effect in the order of the calls on one file, each with its time', async () => {
    const node = newNode();
    const fs = node.fs();
    const { time } = node.simulation;
    const file = fs.openSync('log', 'w');
    const done: string[] = [];
    const begin = (what: string) => () => void done.push(`${what} ${time.nowMs.toFixed(2)}`);
    fs.write(file, 'ab', begin('write'));
    fs.fsync(file, begin('sync'));
    fs.write(file, 'cd', begin('write'));
    expect(fs.readFileSync('log', 'utf8')).toBe('');
    await node.simulation.run(10);
    expect(done).toEqual(['write 0.02', 'sync 0.32', 'write 0.34']);
    expect(fs.readFileSync('log', 'utf8')).toBe('abcd');
  });

  test('never run once the node was killed', async () => {
    const node = newNode();
    const writing = node.fs().promises.writeFile('f', 'text');
    node.restart('kill');
    await node.simulation.run(10);
    expect(node.fs().existsSync('f')).toBe(false);
    void writing;
  });

  test('throw for invalid arguments at once, and pass file errors to the callback', async () => {
    const node = newNode();
    const fs = node.fs();
    expect(() => fs.readFile(undefined as never, () => {})).toThrow('The "path" argument must be');
    expect(() => fs.writeFileSync('f', {} as never)).toThrow('The "data" argument must be');
    expect(() => fs.stat('f', undefined as never)).toThrow('The "cb" argument must be');
    const errors: unknown[] = [];
    fs.readFile('missing', (error) => void errors.push(error));
    await node.simulation.run(10);
    expect(errors).toMatchObject([
      { message: "ENOENT: no such file or directory, open 'missing'", path: 'missing', errno: -2 },
    ]);
  });
});

test('synchronous calls take effect at once, and occupy the program as long as the disk', () => {
  const node = newNode();
  const spent: number[] = [];
  const host = { ...node.env(), occupy: (ms: number) => void spent.push(ms) };
  const fs = fsOf(host, node.disk, ownProcess) as unknown as Fs;
  const file = fs.openSync('f', 'w');
  node.disk.syncMs = 250;
  fs.fsyncSync(file);
  expect(spent).toEqual([0.02, 250]);
});

test('stack traces of errors begin with the call', async () => {
  const node = newNode();
  const fs = node.fs();
  const ownSync = (): string => fs.readFileSync('missing', 'utf8');
  const ownAsync = async (): Promise<string> => {
    const text = await fs.promises.readFile('missing', 'utf8');
    return text;
  };
  const stackOf = (error: unknown): string => (error as Error).stack!;
  const stacks = [told(ownSync, stackOf), await node.settle(ownAsync().catch(stackOf))];
  expect(stacks).toEqual([
    expect.stringMatching(/^Error: ENOENT: [^\n]+\n +at ownSync /),
    expect.stringMatching(/^Error: ENOENT: [^\n]+\n +at (async )?ownAsync /),
  ]);
});

test('file handles and streams read what they wrote', async () => {
  const node = newNode();
  const fs = node.fs();
  const readAndWrite = async (): Promise<unknown[]> => {
    await using handle = await fs.promises.open('f', 'w+');
    await handle.write('first\n');
    await handle.appendFile('second\n');
    const { bytesRead, buffer } = await handle.read(Buffer.alloc(5), 0, 5, 0);
    await pipeline(fs.createReadStream('f'), fs.createWriteStream('copy', { flush: true }));
    const lines: string[] = [];
    for await (const line of (await fs.promises.open('copy')).readLines()) lines.push(line);
    return [bytesRead, buffer.toString(), lines, (await handle.stat()).size];
  };
  expect(await node.settle(readAndWrite())).toEqual([5, 'first', ['first', 'second'], 13]);
});

test('functions that are not simulated are refused by name, when they are called', () => {
  const node = newNode();
  const host = {
    ...node.env(),
    disk: node.disk,
    await: <T>(work: Promise<T>): Promise<T> => work,
    refuse(what: string): never {
      throw new Error(`refused: ${what}`);
    },
  };
  const fs = fsModuleOf(host, ownProcess) as Fs;
  expect(() => fs.symlinkSync('f', 'g')).toThrow('refused: fs.symlinkSync');
  expect(() => fs.promises.symlink('f', 'g')).toThrow('refused: fs.promises.symlink');
  expect(fs.readdirSync(folder)).toEqual([]);
});

test('folders are copied with what is in them', () => {
  const fs = newNode().fs();
  fs.mkdirSync('a/b', { recursive: true });
  fs.writeFileSync('a/b/f', 'text');
  expect(() => fs.cpSync('a', 'copy')).toThrow('a is a directory (not copied)');
  fs.cpSync('a', 'copy', { recursive: true });
  expect(fs.readFileSync('copy/b/f', 'utf8')).toBe('text');
});

test('folders are read entry by entry', async () => {
  const node = newNode();
  const fs = node.fs();
  for (const name of ['b', 'a']) fs.writeFileSync(name, '');
  const read = async (): Promise<string[]> => {
    const found: string[] = [];
    for await (const { name } of await fs.promises.opendir('.')) found.push(name);
    return found;
  };
  expect(await node.settle(read())).toEqual(['a', 'b']);
  expect(fs.realpathSync.native('a')).toBe(`${folder}/a`);
});

test('programs see real files, but change only their own disk', () => {
  const fs = newNode().fs();
  const other = newNode().fs();
  const path = fileURLToPath(import.meta.url);
  const source = realFs.readFileSync(path, 'utf8');
  expect(fs.readFileSync(path, 'utf8')).toBe(source);
  fs.writeFileSync(path, 'changed');
  expect(fs.readFileSync(path, 'utf8')).toBe('changed');
  fs.unlinkSync(path);
  expect(fs.readdirSync(dirname(path))).not.toContain(basename(path));
  expect(other.readdirSync(dirname(path))).toContain(basename(path));
  expect(realFs.readFileSync(path, 'utf8')).toBe(source);
});

test('files of other programs in the temporary folder are not visible', () => {
  expect(realFs.existsSync(real)).toBe(true);
  expect(newNode().fs().existsSync(real)).toBe(false);
});

test('an error of the disk is the error of the call', () => {
  const node = newNode();
  const fs = node.fs();
  const file = fs.openSync('f', 'w');
  node.disk.fail({ of: 'sync', lasting: false }, seededRandom(1));
  expect(() => fs.fsyncSync(file)).toThrow(
    expect.objectContaining({ message: 'EIO: i/o error, fsync', code: 'EIO', errno: -5 }),
  );
  fs.fsyncSync(file);
});
