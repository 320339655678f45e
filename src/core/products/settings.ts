/** Patterns for a server's settings, which may be flags, variables or lines of a file. */
import type { SourcedSetting } from './product.ts';

/** Values, as sources of patterns. */
export const on = 'true|on|yes|1';
export const off = 'false|off|no|0';

/**
 * Captures the value of a setting, if it is one of `values`. The name `sync_interval` also matches
 * `--sync-interval` and `NATS_SYNC_INTERVAL`, but not `fsync_interval` or `sync_interval_max`.
 */
export const setting = (name: string, values: string): RegExp =>
  new RegExp(
    String.raw`(?<![a-z\d])${name.replaceAll(/[-_.]/g, '[-_.]?')}(?:[\\"']*[ \t]*[=:]|[ \t])[ \t\\"']*(${values})(?![\w.])`,
    'i',
  );

/** A boolean setting that is on. As a flag, it needs no value. */
export const enabled = (name: string): RegExp =>
  anyOf(
    setting(name, on),
    new RegExp(
      String.raw`(?<!\S)--?${name.replaceAll(/[-_]/g, '[-_]')}(?![^\s"'])(?![ \t]+(${off})\b)`,
    ),
  );

export const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'im');

/** The patterns may match in any order. */
export const allOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(`^${patterns.map(({ source }) => `(?=[^]*?(?:${source}))`).join('')}`, 'i');

/** `passOf` says how a server gets the setting of this name, with `{}` for its value. */
export const variedSettings = (
  source: string,
  passOf: (name: string) => string,
  values: Readonly<Record<string, readonly string[]>>,
  { tags, unless }: Pick<SourcedSetting, 'tags' | 'unless'> = {},
): SourcedSetting[] =>
  Object.entries(values).map(([name, each]) => ({
    name,
    values: each,
    pass: passOf(name),
    source,
    tags,
    unless,
  }));
