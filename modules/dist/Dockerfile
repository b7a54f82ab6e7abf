# An image of the command, from the delivery archive: after 'mvn package', docker build -t biplane modules/dist
ARG JAVA=eclipse-temurin:25-jre

FROM ${JAVA} AS unpacked
ARG VERSION=0.4.0-SNAPSHOT
ADD target/biplane-${VERSION}.tar.gz /opt/
RUN mv /opt/biplane-${VERSION} /opt/biplane

FROM ${JAVA}
COPY --from=unpacked /opt/biplane /opt/biplane
# The AOT cache is part of the image, because a container's own cache folder is deleted with it.
ENV XDG_CACHE_HOME=/opt/biplane/cache
RUN BIPLANE_CLASS_ARCHIVE=wait /opt/biplane/biplane --version
ENV BIPLANE_CLASS_ARCHIVE=off
WORKDIR /data
ENTRYPOINT ["/opt/biplane/biplane"]
