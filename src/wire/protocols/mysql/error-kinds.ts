/** What the errors of MySQL say about the server's health. */
import type { ErrorKinds } from '../protocol.ts';

// `perror` explains each number. Galera replies with 1047 while it has no quorum.
export const mysqlErrorKinds: ErrorKinds = [
  [/^(1007|1050|1060|1061|1062):/, 'conflict'],
  [/^(1051|1054|1146|1451|1452):/, 'served'],
  [/^(1021|1040|1047|1053|1114|1205|1290):/, 'refused'],
];
