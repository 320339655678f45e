# The image of `dsp container`. dsp itself is not in it, but in the project, which is mounted.
# BASE must be Debian or Ubuntu with Node.js 26. PACKAGES are further packages for apt.
ARG BASE=node:26-trixie-slim
FROM ${BASE}
ARG PACKAGES=
USER root
# Separate networks need iproute2 and nftables, and `dsp init` needs strace and git. The other programs that dsp calls
# are in every Debian. A base that has every package needs no mirror.
RUN set -- iproute2 nftables strace git ${PACKAGES} \
  && { dpkg --status "$@" >/dev/null 2>&1 \
    || { apt-get update \
      && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$@" \
      && rm -rf /var/lib/apt/lists/*; }; }
# dsp is root here, and git refuses a repository of another user.
RUN git config --system --add safe.directory '*'
# The volume for temporary files gets this mode.
RUN mkdir --mode=1777 /dsp-tmp
COPY entrypoint /usr/local/bin/dsp-entrypoint
ENTRYPOINT ["bash", "/usr/local/bin/dsp-entrypoint"]
