/** Connection URLs, in the form that the drivers of all three servers accept. */
import type { Address } from '../../core/seams/system.ts';

export interface Login {
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: string | undefined;
}

export function urlOf(scheme: string, { host, port }: Address, login: Login): string {
  const { user = '', password, database } = login;
  const account = encodeURIComponent(user) + (password ? `:${encodeURIComponent(password)}` : '');
  const path = database === undefined ? '' : `/${encodeURIComponent(database)}`;
  return `${scheme}://${account === '' ? '' : `${account}@`}${host}:${port}${path}`;
}
