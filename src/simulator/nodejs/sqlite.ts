/** `node:sqlite`, restricted to in-memory databases, because files would be on the real disk. */
import { createRequire } from 'node:module';
import type * as Sqlite from 'node:sqlite';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';

type Authorizer = NonNullable<Parameters<Sqlite.DatabaseSync['setAuthorizer']>[0]>;

export function sqliteOf(host: Pick<NodeJsHost, 'refuse'>): object {
  // Loaded when it is used, because Node.js warns that it is experimental.
  const sqlite = createRequire(import.meta.url)('node:sqlite') as typeof Sqlite;
  const { SQLITE_ATTACH, SQLITE_OK } = sqlite.constants;
  class DatabaseSync extends sqlite.DatabaseSync {
    constructor(path: string, options: Sqlite.DatabaseSyncOptions = {}) {
      if (path !== ':memory:') host.refuse('a database file of node:sqlite');
      if (options.allowExtension === true) host.refuse('an extension of node:sqlite');
      super(path, options);
      // Installs the check of the overridden method below.
      if (this.isOpen) this.setAuthorizer(null);
    }

    override open(): void {
      super.open();
      this.setAuthorizer(null);
    }

    /**
     * Refuses to attach files. `VACUUM INTO` attaches its target too, and a plain `VACUUM` attaches
     * an unnamed database.
     */
    override setAuthorizer(authorizer: Authorizer | null): void {
      super.setAuthorizer((action, file, ...more) => {
        if (action === SQLITE_ATTACH && file !== '' && file !== ':memory:')
          host.refuse('a database file of node:sqlite');
        return authorizer === null ? SQLITE_OK : authorizer(action, file, ...more);
      });
    }
  }
  return { ...refusing(host, 'sqlite', sqlite, 'StatementSync Session'), DatabaseSync };
}
