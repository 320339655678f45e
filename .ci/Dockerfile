# The machine that .ci/run expects. .ci/in-container builds it with the values of .ci/versions.
ARG node_image
ARG go_image
ARG maven_image
ARG micromamba_image
FROM $go_image AS go
FROM $maven_image AS maven
FROM $micromamba_image AS micromamba

FROM $node_image
COPY --from=go /usr/local/go /usr/local/go
COPY --from=maven /opt/java/openjdk /opt/java
COPY --from=maven /usr/share/maven /opt/maven
COPY --from=micromamba /bin/micromamba /usr/local/bin/
ENV PATH=/usr/local/go/bin:/opt/java/bin:/opt/maven/bin:$PATH LANG=C.UTF-8
COPY versions install-toolchains install-packages /opt/ci/
RUN . /opt/ci/versions && npm install --global "npm@$npm_version"
RUN bash /opt/ci/install-toolchains /usr/local
RUN bash /opt/ci/install-packages all
