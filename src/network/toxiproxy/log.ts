/** The server's log: one JSON object per line, with the same fields as the real server's log. */
import { visibleJson } from '../../core/text/visible-text.ts';

export type LogLevel = 'debug' | 'info' | 'warn' | 'error';
export type LogFields = Readonly<Record<string, string | number>>;
export type Log = (level: LogLevel, message: string, fields?: LogFields) => void;

export const logTo =
  (stream: NodeJS.WritableStream): Log =>
  (level, message, fields = {}) => {
    const time = new Date().toISOString();
    stream.write(`${visibleJson(JSON.stringify({ level, ...fields, time, message }))}\n`);
  };

export const noLog: Log = () => {};
