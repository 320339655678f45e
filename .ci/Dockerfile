# The machine that .ci/run expects. .ci/in-container builds it with the values of .ci/versions.
ARG node_image
ARG go_image
ARG micromamba_image
FROM $go_image AS go
FROM $micromamba_image AS micromamba

FROM $node_image
COPY --from=go /usr/local/go /usr/local/go
COPY --from=micromamba /bin/micromamba /usr/local/bin/
ENV PATH=/usr/local/go/bin:$PATH LANG=C.UTF-8
COPY versions install-packages /opt/ci/
RUN . /opt/ci/versions && npm install --global "npm@$npm_version"
RUN bash /opt/ci/install-packages all
