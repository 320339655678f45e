# The image of dsp's own nodes, of the agent, and of the helper that sets the links' addresses.
# node-image.ts builds its context, which has only the code that runs in it. The base image needs
# Node 26 and either iproute2 or apt.
ARG BASE
FROM ${BASE}
RUN command -v ip >/dev/null || (apt-get update && apt-get install --yes --no-install-recommends iproute2 && rm -rf /var/lib/apt/lists/*)
# Only the guards of servers need nftables.
ARG HAS_FIREWALL
RUN [ "$HAS_FIREWALL" != true ] || command -v nft >/dev/null || (apt-get update && apt-get install --yes --no-install-recommends nftables && rm -rf /var/lib/apt/lists/*)
RUN install -d -m 1777 /data
WORKDIR /dsp
COPY . .
# Starting from compiled code takes a quarter of the processor time. Node.js only uses a cache of
# the same user. Without their configuration, the programs below exit after they are compiled.
ARG USER_OF_NODES
ENV NODE_COMPILE_CACHE=/var/cache/dsp
RUN install -d -m 700 -o "${USER_OF_NODES%:*}" -g "${USER_OF_NODES#*:}" "$NODE_COMPILE_CACHE"
RUN node src/runtimes/docker/agent-main.* 2>/dev/null || :
USER ${USER_OF_NODES}
RUN for program in nodes/*/main.*; do node "$program" 2>/dev/null || :; done
USER root
