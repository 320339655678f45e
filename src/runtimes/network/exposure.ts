/** What nodes can reach without isolation, in the words of every warning and hint. */

export const exposure =
  "nodes can reach and change this host's databases and any outside service, with the credentials that they have";

export const hostNetworkHint = `with --network host, ${exposure}`;
