/** Shell commands that give the copy of a kept disk the owners, modes and times of its image. */
import { quoted } from '../../../core/text/shell-quoting.ts';
import type { ImageEntry } from '../../../runtimes/disks/served/disk-images.ts';
import type { ScriptWords } from './words.ts';

const pathsPerCommand = 50;

/** For the content of the current folder. They also create its folders and links. */
export function entryCommands(entries: readonly ImageEntry[], words: ScriptWords): string[] {
  const folders = entries.filter(({ kind }) => kind === 'folder');
  const links = entries.filter((entry) => entry.kind === 'link');
  return [
    ...commandsFor(folders, () => 'mkdir -p'),
    ...commandsFor(links, () => 'rm -rf'),
    ...links.map((link) => `ln -s -- ${words.path(link.target)} ${pathOf(link)}`),
    ...attributeCommands(entries),
  ];
}

/** The mode comes last, because a new owner clears the set-user-ID bit. */
export function attributeCommands(entries: readonly ImageEntry[]): string[] {
  const withModes = entries.filter(({ kind }) => kind !== 'link');
  return [
    ...commandsFor(entries, ({ modifiedMs }) => `touch -h -d ${timeText(modifiedMs)}`),
    ...commandsFor(entries, ({ uid, gid }) => `[ "$USER_ID" != 0 ] || chown -h ${uid}:${gid}`),
    ...commandsFor(withModes, ({ mode }) => `chmod ${(mode & 0o7777).toString(8)}`),
  ];
}

/** Entries with the same command share it. */
function commandsFor(
  entries: readonly ImageEntry[],
  commandOf: (entry: ImageEntry) => string,
): string[] {
  const commands: string[] = [];
  for (const [command, same] of Map.groupBy(entries, commandOf))
    for (let start = 0; start < same.length; start += pathsPerCommand)
      commands.push([command, ...same.slice(start, start + pathsPerCommand).map(pathOf)].join(' '));
  return commands;
}

const pathOf = ({ path }: ImageEntry): string => quoted(`./${path}`);

/** With microseconds, since a server may order its files by their times. */
function timeText(timeMs: number): string {
  const wholeMs = Math.floor(timeMs);
  const microseconds = String(Math.floor((timeMs - wholeMs) * 1000)).padStart(3, '0');
  return new Date(wholeMs).toISOString().replace('Z', `${microseconds}Z`);
}
