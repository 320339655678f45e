/** The wording that all warnings and hints use for what nodes can reach without isolation. */

export const exposure =
  "nodes can reach and change this host's databases and any outside service, with the credentials that they have";

export const hostNetworkHint = `with --network host, ${exposure}`;
