/**
 * Copies extended attributes between a served disk and the host's files. Node.js has no calls for
 * them, so Perl makes those. Without Perl, or on a file system that refuses them, none is copied.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Inode } from '../model/inodes.ts';
import { isSupportedXattr, setXattr, xattrNamesOf, xattrOf } from './extended-attributes.ts';
import type { Volume } from './volume.ts';

/** The numbers of the system calls `lsetxattr`, `lgetxattr` and `llistxattr`. */
const callsByArchitecture: Partial<Record<string, readonly string[]>> = {
  x64: ['189', '192', '195'],
  arm64: ['6', '9', '12'],
};

/** Each line has hexadecimal fields. A path is listed, and a path with a name and value is set. */
const program = String.raw`
  my ($set, $get, $list) = @ARGV;
  my $buffer = ' ' x 65536;
  while (<STDIN>) {
    chomp;
    my ($path, $name, $value) = map { pack('H*', $_) } split(/,/, $_, -1);
    if (defined $name) {
      syscall($set, $path, $name, $value, length($value), 0);
      next;
    }
    my $size = syscall($list, $path, $buffer, 65536);
    next if $size <= 0;
    for my $each (split(/\0/, substr($buffer, 0, $size))) {
      $size = syscall($get, $path, $each, $buffer, 65536);
      next if $size < 0;
      print join(',', map { unpack('H*', $_) } $path, $each, substr($buffer, 0, $size)), "\n";
    }
  }
`;

/** The files with these names in the folder must have been imported, and still exist. */
export function importXattrs(volume: Volume, folder: string, names: readonly string[]): void {
  const inodes = inodesByPath(volume, folder);
  const paths = names.map((name) => join(folder, name));
  for (const path of paths)
    if (inodes.get(path)?.kind === 'folder')
      for (const child of readdirSync(path)) paths.push(join(path, child));
  for (const [path, name, value] of runProgram(paths.map((each) => [each]))) {
    const key = name!.toString('latin1');
    if (isSupportedXattr(key)) setXattr(volume, inodes.get(String(path))!, key, value);
  }
}

/** The disk's files must have been exported to the folder. */
export function exportXattrs(volume: Volume, folder: string): void {
  runProgram(
    [...inodesByPath(volume, folder)].flatMap(([path, inode]) =>
      xattrNamesOf(inode)
        // The others could give a file on the host privileges, as `security.capability` does.
        .filter((name) => name.startsWith('user.'))
        .map((name) => [path, Buffer.from(name, 'latin1'), xattrOf(inode, name)!]),
    ),
  );
}

function inodesByPath({ disk: { tree } }: Volume, folder: string): Map<string, Inode> {
  const inodes = new Map<string, Inode>([[folder, tree.root]]);
  tree.walk((path, inode) => inodes.set(join(folder, path), inode));
  return inodes;
}

function runProgram(lines: readonly (readonly (string | Uint8Array)[])[]): Buffer[][] {
  const calls = callsByArchitecture[process.arch];
  if (lines.length === 0 || calls === undefined) return [];
  const { status, stdout } = spawnSync('perl', ['-e', program, ...calls], {
    input: lines.map((fields) => `${fields.map(hexOf).join()}\n`).join(''),
    env: { PATH: process.env['PATH'] },
    encoding: 'latin1',
    maxBuffer: Infinity,
  });
  const output = status === 0 ? stdout.split('\n').slice(0, -1) : [];
  return output.map((line) => line.split(',').map((field) => Buffer.from(field, 'hex')));
}

const hexOf = (field: string | Uint8Array): string => Buffer.from(field).toString('hex');
