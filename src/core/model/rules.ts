/**
 * The version of the procedure that a run follows. A plan records it, so that a recorded simulated
 * run replays exactly after the procedure has changed (docs/adr/0021-rules.md).
 *
 * 1. Plans without a number. One successful operation starts the load and proves recovery, and a
 *    fault counts once it is installed.
 * 2. The load starts when writes work, recovery needs a success of every kind of operation, and a
 *    fault counts when it hit something.
 * 3. A power loss records all lost bytes and files, not only by how much the disk's content shrank.
 * 4. After a duplicate, `once` still waits for the actions that are missing. Simulated Node.js
 *    programs get merged and split reads, backpressure, resets and file calls out of order; their
 *    busy waits take time, and they exit when they are idle.
 * 5. The nodes' assertions are recorded and judged, and so are the bounds of a calm cluster. A node
 *    that answered none of the final reads is read once more.
 * 6. A run ends before its load if no role has used a database, and a simulation does not start if
 *    a role's definition names a database outside it. Simulated Compose services have mounts.
 */
export const currentRules = 6;

export const rulesOf = ({ rules = 1 }: { readonly rules?: number | undefined }): number => rules;
