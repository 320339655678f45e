/** For servers that refuse to run as root, such as PostgreSQL. */

/**
 * In a user namespace the caller has the id 65534 and keeps its own files, which also works where
 * the caller is only root of another user namespace.
 */
export const asOtherUser = ['unshare', '--map-user=65534', '--map-group=65534'] as const;
